/** Bundles a user's code synchronously, under the loader's compile rule. */
import { spawnSync } from 'node:child_process'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { BuildFailure, BuildOptions, Message, Metafile } from 'esbuild'
import { programUrl } from '../platform/package-paths.js'
import type { BuildInputs } from './build-inputs.js'
import { buildOnce } from './build-once.js'
import { needsProjectPlugin } from './bundler-plugin.js'

export interface BundleOutput {
  readonly outputFiles: readonly { readonly path: string; readonly text: string }[]
  readonly metafile: Metafile
}

/** `dependencies` are the files that the project's compiler has read, such as those with only types. */
type ChildResult = (BundleOutput | { readonly errors: readonly Message[] }) & { readonly dependencies: string[] }

/** Makes the successive builds of one program, and adds what they look for to `inputs`. */
export class ProjectBundler {
  /** `buildSync` takes no plugins, so a project that needs one is bundled in a child process. */
  private needsPlugin = false

  constructor(
    private readonly folder: string,
    private readonly inputs: BuildInputs,
  ) {}

  /** Like esbuild's `buildSync`, and throws as that does. */
  build(given: BuildOptions): BundleOutput {
    const options = { ...given, absWorkingDir: this.folder, write: false, metafile: true } as const
    if (!this.needsPlugin)
      try {
        const output = this.record(buildOnce(options), options)
        if (!this.findsPluginFile(Object.keys(output.metafile.inputs))) return output
      } catch (error) {
        const { errors = [] } = error as Partial<BuildFailure>
        if (!this.findsPluginFile(this.recordErrors(errors))) throw error
      }
    const result = bundleInChild(options)
    for (const file of result.dependencies) this.inputs.addFile(file)
    if (!('errors' in result)) return this.record(result, options)
    this.recordErrors(result.errors)
    throw Object.assign(new Error(result.errors[0]?.text), result)
  }

  private findsPluginFile(files: readonly string[]): boolean {
    this.needsPlugin = files.some((file) => needsProjectPlugin(resolve(this.folder, file)))
    return this.needsPlugin
  }

  private record(output: BundleOutput, { alias = {} }: BuildOptions): BundleOutput {
    const root = resolve(this.folder, '<stdin>')
    for (const [name, { imports }] of Object.entries(output.metafile.inputs)) {
      const file = name.startsWith('<') ? root : resolve(this.folder, name)
      this.inputs.addFile(file)
      for (const { path, original, external } of imports) {
        const specifier = original ?? (external ? path : undefined)
        if (specifier === undefined) continue
        this.inputs.addImport(specifier, file)
        // The replacement of an alias is resolved from the working directory.
        for (const [from, to] of Object.entries(alias))
          if (`${specifier}/`.startsWith(`${from}/`)) this.inputs.addImport(to + specifier.slice(from.length), root)
      }
    }
    return output
  }

  /** A failed build has no metafile, but it decides what the next one leaves out. Returns the files with errors. */
  private recordErrors(errors: readonly Message[]): string[] {
    return errors.flatMap(({ text, location }) => {
      if (location === null) return []
      const file = resolve(this.folder, location.file)
      this.inputs.addFile(file)
      const specifier = /^Could not resolve \w*\(?"([^"]+)"/.exec(text)?.[1]
      if (specifier !== undefined) this.inputs.addImport(specifier, file)
      return location.file
    })
  }
}

function bundleInChild(options: BuildOptions): ChildResult {
  const { stdout, stderr, status, error } = spawnSync(
    process.execPath,
    [fileURLToPath(programUrl('runner/compiler/bundle-host'))],
    {
      input: JSON.stringify(options),
      encoding: 'utf8',
      maxBuffer: Infinity,
    },
  )
  if (status !== 0) throw error ?? new Error(`the bundler failed: ${stderr}`)
  return JSON.parse(stdout) as ChildResult
}
