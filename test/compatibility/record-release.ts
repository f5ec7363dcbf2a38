/**
 * Records a release. Its manual replaces the snapshot of the release before it, and its stored data joins that of the others.
 *
 *     npx tsx test/compatibility/record-release.ts <release> <its built checkout> <folder>
 *
 * The folder holds programs, and the data that the release stored for them: see `Snapshot.files`. Afterwards, add the
 * release to `RELEASE_IDS`, and empty the table in `breaks.ts`.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Snapshot } from './calls.js'
import { commandKey, fieldsOf, MANUAL_FILE, type Manual, observe, type Project, type Step } from './manual.js'
import { projectsOf, readFolder } from './manual-projects.js'

/** A command that takes longer runs only in the long test. */
const SHORT_CPU_SECONDS = 1
/** The first commands of a user, and those that guard the JSON fields, run in every test. */
const NEVER_LONG = ['init', 'init --from two-phase-commit', 'JSON']

const [release, checkout, folder] = process.argv.slice(2) as [string, string, string]
const home = resolve(checkout)
const read = (path: string): string => readFileSync(join(home, path), 'utf8')
const write = (file: URL, content: Manual | Snapshot): void =>
  writeFileSync(file, gzipSync(JSON.stringify(content), { level: 9 }))

const temporary = mkdtempSync(join(tmpdir(), 'faultline-release-'))
const given = {
  tsconfig: read('cli/init/template/tsconfig.json'),
  commands: read('docs/reference/command-line.md').match(/(?<=^### `)[a-z ]+(?=`$)/gm)!,
  projects: projectsOf(home, mkdtempSync(join(temporary, 'init-'))),
}
const scratch = mkdtempSync(join(temporary, 'run-'))
const { facts: observed, replies } = await observe(given, { home, scratch, withLong: true })
rmSync(temporary, { recursive: true })

/** The names that the reference lists. Any other key in JSON is the model's own data, such as a field of its state. */
const listed = new Set(
  Object.values(readFolder(join(home, 'docs/reference/api'))).flatMap((page) => page.match(/\w+(?=\??: )/g) ?? []),
)
const isListed = (path: string): boolean =>
  path.split('.').every((name, i) => i === 0 || listed.has(name.replaceAll('[]', '')))

const facts = Object.fromEntries(Object.entries(observed).filter(([key]) => !/^(command|field) /.test(key)))

/** Adds the facts of a project's commands. Drops those that the release refuses, since they need the reader's own files. */
function withMeasuredSteps(project: Project): Project {
  const steps: Step[] = []
  const recorded = { ...project, steps }
  for (const step of project.steps) {
    if (step.type === 'edit') {
      steps.push(step)
      continue
    }
    const key = commandKey(project, step)
    const { code = Infinity, stdout, stderr, cpuSeconds } = replies.get(key)!
    if (code > 2) {
      console.log(`Left out: ${key}: ${stderr.split('\n')[0]}`)
      continue
    }
    const isShort = NEVER_LONG.includes(project.name) || step.argv[1] === 'list' || cpuSeconds! <= SHORT_CPU_SECONDS
    const command = { ...step, isLong: cpuSeconds === undefined || !isShort }
    steps.push(command)
    facts[commandKey(recorded, command)] = code
    if (command.isLong || !stdout.startsWith('{')) continue
    for (const path of fieldsOf(JSON.parse(stdout)).filter(isListed)) facts[`field ${step.argv[1]} ${path}`] = true
  }
  if (facts[`types ${project.name}`] === undefined)
    console.log(`Does not compile: ${project.name}: ${replies.get(`types ${project.name}`)!.stderr}`)
  return recorded
}

const projects = given.projects.map(withMeasuredSteps)
write(MANUAL_FILE, { release, ...given, projects, facts })
write(new URL(`./releases/${release}.json.gz`, import.meta.url), { files: readFolder(folder) })
