/** The files of a new project: those in `template/`, and a package.json that matches this version of Faultline. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { PACKAGE, TEMPLATE } from '../../runner/platform/index.js'
import { originFor } from './origin.js'

interface Manifest {
  readonly dependencies: Readonly<Record<string, string>>
  readonly devDependencies: Readonly<Record<string, string>>
}

/** All starters share this file. It is stored without its dot, because npm omits `.gitignore` from packages. */
const GITIGNORE = 'gitignore'

/** All starters share the instructions for coding agents too. */
const AGENTS = 'AGENTS.md'

/** A kind of project that `init` creates. */
export interface ProjectTemplate {
  /** Returns its own files by path. */
  readonly files: () => ReadonlyMap<string, string>
  /** The files to add to an existing project. Without them, the template needs a folder of its own. */
  readonly sources?: () => ReadonlyMap<string, string>
  /** What to do once its checks pass. */
  readonly nextStep: string
  /** The same in an existing project, which gets no README. Default: `nextStep`. */
  readonly nextStepInProject?: string
  /** The file with its suite. */
  readonly checkTarget: string
  /** Set if its suite expects violations, so that it passes only with `--expected`. */
  readonly expectsViolations?: true
  /** A description of what `npm test` runs. */
  readonly testSummary: string
  /** The packages that it needs besides Faultline. */
  readonly dependencies: readonly string[]
  readonly devDependencies: readonly string[]
}

const readTemplateFiles = (template: URL): Map<string, string> =>
  new Map(
    readdirSync(template, { withFileTypes: true })
      .filter((entry) => entry.isFile() && entry.name !== GITIGNORE)
      .map(({ name }) => [name, readFileSync(new URL(name, template), 'utf8')]),
  )

/** The files of a template without those that an existing project has its own version of. */
const readSourceFiles = (template: URL): Map<string, string> =>
  new Map([...readTemplateFiles(template)].filter(([name]) => name !== 'README.md' && name !== 'tsconfig.json'))

const plantBugHint = (sourceFile: string): string =>
  `Then break it: README.md says which line of ${sourceFile} to change, and what you will see.`

export const PROJECT_TEMPLATES: Readonly<Record<'protocol' | 'async' | 'postgres', ProjectTemplate>> = {
  protocol: {
    files: () => readTemplateFiles(TEMPLATE),
    nextStep: plantBugHint('model.ts'),
    checkTarget: 'model.ts',
    testSummary: 'every property is a test, and so is a planted bug',
    dependencies: ['immutable'],
    devDependencies: ['fast-check', 'typescript', 'vitest'],
  },
  async: {
    files: () => readTemplateFiles(new URL('async/', TEMPLATE)),
    nextStep: plantBugHint('booking.ts'),
    checkTarget: 'booking.check.ts',
    testSummary: 'every property is a test',
    dependencies: [],
    devDependencies: ['@types/node', 'typescript', 'vitest'],
  },
  postgres: {
    files: () => readTemplateFiles(new URL('postgres/', TEMPLATE)),
    sources: () => readSourceFiles(new URL('postgres/', TEMPLATE)),
    nextStep: plantBugHint('shop.ts'),
    nextStepInProject: 'Then name your own code and migrations in shop.check.ts, in place of shop.ts and schema.sql.',
    checkTarget: 'shop.check.ts',
    testSummary: 'every property is a test',
    dependencies: ['pg'],
    devDependencies: ['@types/node', '@types/pg', 'typescript', 'vitest'],
  },
}

/** Returns the contents of a project in `folder`, by file name. */
export function scaffold(folder: string, starter: ProjectTemplate): Map<string, string> {
  const manifest = JSON.parse(readFileSync(PACKAGE, 'utf8')) as Manifest
  const { specifier, isFolder } = originFor(folder, dirname(fileURLToPath(PACKAGE)))
  return new Map([
    ...starter.files(),
    [AGENTS, readFileSync(new URL(AGENTS, TEMPLATE), 'utf8').replaceAll('model.ts', starter.checkTarget)],
    ['.gitignore', readFileSync(new URL(GITIGNORE, TEMPLATE), 'utf8')],
    ['package.json', `${JSON.stringify(packageJson(packageName(folder), starter, manifest, specifier), null, 2)}\n`],
    // Install a checkout as a copy, like a registry package. A link would load a second Vitest.
    ...(isFolder ? ([['.npmrc', 'install-links=true\n']] as const) : []),
  ])
}

function packageJson(name: string, starter: ProjectTemplate, manifest: Manifest, faultline: string): object {
  const versions = { ...manifest.dependencies, ...manifest.devDependencies }
  const withVersions = (names: readonly string[]) => Object.fromEntries(names.map((each) => [each, versions[each]]))
  // Some slips make a property pass, and only the type checker finds them. Without `--expected`, a planted
  // bug that is no longer caught would not fail the check. The folder also covers the suites that are added later.
  const check = 'tsc && faultline check . --expected'
  return {
    name,
    version: '0.0.0',
    private: true,
    type: 'module',
    scripts: { test: 'vitest run', check: `${check} --quick`, 'check:ci': check, typecheck: 'tsc' },
    dependencies: { faultline, ...withVersions(starter.dependencies) },
    devDependencies: withVersions(starter.devDependencies),
  }
}

/** Derives a valid npm package name from the folder's name. */
function packageName(folder: string): string {
  const name = basename(resolve(folder))
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replaceAll(/^-|-$/g, '')
    .slice(0, 100)
  return ['', 'faultline', 'vitest', 'immutable', 'typescript', 'fast-check', 'node-modules'].includes(name)
    ? `my-${name || 'protocol'}`
    : name
}
