/**
 * Compiles with the project's own TypeScript. `emitDecoratorMetadata` needs the types of imports, which esbuild does not
 * have. The command line is the only interface that all versions of TypeScript share.
 */

import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, isAbsolute, join, parse, relative, resolve } from 'node:path'
import { onReload } from '../../kernel/base/index.js'
import { type Computed, cachedOnDisk } from './disk-cache.js'
import { CompileError, withSourceMap } from './esbuild.js'
import { isInNodeModules, readJsonObject, TYPESCRIPT_FILE } from './paths.js'
import type { CompilerOptions, Tsconfig } from './tsconfig.js'

export interface ProjectTypeScript {
  readonly tsc: string
  readonly version: string
  readonly major: number
  readonly minor: number
}

export function findTypeScript(from: string): ProjectTypeScript | undefined {
  try {
    const manifest = createRequire(from).resolve('typescript/package.json')
    const { version } = readJsonObject<{ version: string }>(manifest)
    const [major = 0, minor = 0] = version.split('.').map(Number)
    return { tsc: join(dirname(manifest), 'bin/tsc'), version, major, minor }
  } catch {
    return undefined
  }
}

/** By source file: the text that was compiled, and the JavaScript with an inline source map. */
type Outputs = Readonly<Record<string, { readonly source: string; readonly code: string }>>

/** By tsconfig.json. One run of tsc also compiles all that its root files import. */
const outputs = new Map<string, Outputs>()
onReload(() => outputs.clear())

/**
 * Keeps the file's import and export statements. `importers` are compiled in the same run, because they are likely to
 * import more decorated files.
 */
export function compileWithTypeScript(
  file: string,
  source: string,
  config: Tsconfig,
  importers: readonly string[],
): string {
  const known = outputs.get(config.file)?.[file]
  if (known?.source === source) return known.code
  const typescript = findTypeScript(file)
  const reason = `${file} has decorators and ${config.file} sets emitDecoratorMetadata, which needs the project's TypeScript`
  if (typescript === undefined)
    throw new CompileError(`${reason}, but none is installed. Run: npm install --save-dev typescript`)
  // Without `noCheck`, a model would cost many seconds of type checking.
  const isCheap = (root: string) => isAtLeast(typescript, 5, 6) || !readFileSync(root, 'utf8').includes('faultline')
  const roots = importers.filter((root) => existsSync(root) && isCheap(root))
  const project = {
    compilerOptions: emitOptions(config.options, typescript),
    files: [...new Set([file, ...roots])].sort(),
  }
  const compiled = cachedOnDisk([typescript, project, source], () => runTypeScript(typescript, project, file, reason))
  outputs.set(config.file, { ...outputs.get(config.file), ...compiled })
  return compiled[file]!.code
}

/** Options that change the emitted code. */
const FORWARDED_OPTIONS = [
  'useDefineForClassFields',
  'strict',
  'strictNullChecks',
  'isolatedModules',
  'verbatimModuleSyntax',
  'jsx',
  'jsxFactory',
  'jsxFragmentFactory',
  'jsxImportSource',
]

const isAtLeast = ({ major, minor }: ProjectTypeScript, sinceMajor: number, sinceMinor: number): boolean =>
  major > sinceMajor || (major === sinceMajor && minor >= sinceMinor)

function emitOptions(options: CompilerOptions, typescript: ProjectTypeScript): object {
  const { baseUrl, paths } = options
  // For a target that it does not know, TypeScript emits ES3.
  const target = isAtLeast(typescript, 4, 6) ? 'es2022' : 'es2018'
  return {
    ...Object.fromEntries(FORWARDED_OPTIONS.map((name) => [name, options[name]])),
    target,
    lib: [target],
    module: isAtLeast(typescript, 5, 4) ? 'preserve' : 'esnext',
    moduleResolution: isAtLeast(typescript, 5, 0) ? 'bundler' : 'node',
    paths: { ...(baseUrl && { '*': [join(baseUrl, '*')] }), ...paths },
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
    preserveConstEnums: true,
    types: [],
    skipLibCheck: true,
    sourceMap: true,
    ...(isAtLeast(typescript, 5, 6) && { noCheck: true }),
  }
}

function runTypeScript(
  { tsc, version }: ProjectTypeScript,
  { compilerOptions, files }: { readonly compilerOptions: object; readonly files: readonly string[] },
  file: string,
  reason: string,
): Computed<Outputs> {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-tsc-'))
  const [rootDir, outDir] = [parse(file).root, join(folder, 'out')]
  try {
    const project = { compilerOptions: { ...compilerOptions, rootDir, outDir }, files }
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(project))
    // The exit code is ignored: like the other compilers here, this one runs code that has type errors.
    const { stdout, stderr, error } = spawnSync(process.execPath, [tsc, '--listFiles', '--pretty', 'false'], {
      cwd: folder,
      encoding: 'utf8',
      maxBuffer: Infinity,
    })
    const lines = (stdout ?? '').split(/\r?\n/)
    const dependencies = lines.filter((line) => isAbsolute(line) && existsSync(line)).map((line) => resolve(line))
    const value: Outputs = Object.fromEntries(
      dependencies
        .filter((input) => TYPESCRIPT_FILE.test(input) && !isInNodeModules(input))
        .flatMap((input) => {
          const code = readOutput(join(outDir, relative(rootDir, input)), input)
          return code === undefined ? [] : [[input, { source: readFileSync(input, 'utf8'), code }]]
        }),
    )
    if (value[file] !== undefined) return { value, dependencies }
    const message = error?.message ?? lines.find((line) => line.includes('error')) ?? stderr.trim()
    throw new CompileError(`${reason}, but TypeScript ${version} did not compile the file: ${message}`)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

function readOutput(mirrored: string, input: string): string | undefined {
  const names = ['.$1js', '.jsx'].map((extension) => mirrored.replace(/\.([cm]?)tsx?$/, extension))
  const output = names.find((name) => existsSync(`${name}.map`))
  if (output === undefined) return undefined
  const code = readFileSync(output, 'utf8').replace(/\/\/# sourceMappingURL=\S*\s*$/, '')
  return withSourceMap(code, readFileSync(`${output}.map`, 'utf8'), input)
}
