/** Compiles the declarations of an installed package. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

// biome-ignore lint/suspicious/noExplicitAny: objects of TypeScript 5's compiler API, which is installed only for the test
type Api = any

/** Returns the declaration file of each entry point, as the compiler resolves it. */
function entryPointsOf(ts: Api, home: string, options: object): [specifier: string, file: string][] {
  const { exports } = JSON.parse(readFileSync(join(home, 'package.json'), 'utf8'))
  const models = readdirSync(join(home, 'models')).filter((name) => existsSync(join(home, 'models', name, 'index.ts')))
  return Object.keys(exports)
    .filter((entry) => !entry.endsWith('.json'))
    .flatMap((entry) => (entry.includes('*') ? models.map((name) => entry.replace('*', name)) : [entry]))
    .map((entry) => {
      const specifier = entry.replace('.', 'faultline')
      const args = [join(home, 'user.mts'), options, ts.sys, undefined, undefined, ts.ModuleKind.ESNext]
      const { resolvedModule } = ts.resolveModuleName(specifier, ...args)
      if (resolvedModule?.extension !== '.d.ts') throw new Error(`${specifier} has no declarations`)
      return [specifier, resolvedModule.resolvedFileName]
    })
}

export class Declarations {
  readonly #ts: Api
  readonly #program: Api
  readonly #home: string
  readonly #entryPoints: [specifier: string, file: string][]

  constructor(ts: Api, home: string) {
    const options = { strict: true, module: ts.ModuleKind.NodeNext, types: [], noEmit: true }
    this.#ts = ts
    this.#home = home
    this.#entryPoints = entryPointsOf(ts, home, options)
    this.#program = ts.createProgram(
      this.#entryPoints.map(([, file]) => file),
      options,
    )
  }

  /** The compiler's errors in the package's own files. Those of other packages may need Node or DOM types. */
  errors(): string[] {
    const program = this.#program
    return program
      .getSourceFiles()
      .filter((file: Api) => this.#isOwn(file))
      .flatMap((file: Api) => [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)])
      .map(
        ({ file, messageText }: Api) => `${file.fileName}: ${this.#ts.flattenDiagnosticMessageText(messageText, ' ')}`,
      )
  }

  #isOwn(file: Api): boolean {
    return file.fileName.startsWith(this.#home)
  }
}
