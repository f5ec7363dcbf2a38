/** What instrumented code calls. The probes are inert unless a listener is set, so properties and observers run unchanged. */
import { loadSource, type SourceFile } from '../../../kernel/user-code/source/index.js'
import { dependsOnIdentity, type IdentityUse } from './identity.js'
import { ENTRY_PROBE, insertProbes, type ProbeDetail, type Site } from './instrument.js'

export interface ProbeListener {
  /** The only expression that it needs, if it does not need all. */
  readonly only?: Site
  /** A changed model often computes NaN, on which a package may loop forever, where no probe counts its steps. */
  readonly refusesNaN?: boolean
  reach(site: Site, id: number): void
  /** The code compares a value by identity with an object, which may be one that only this copy of the model has. */
  compareIdentity?(): void
  /** Returns the value that the expression takes. `operands` are the values of `site.operands`. */
  pass(site: Site, value: unknown, operands: readonly unknown[]): unknown
}

/** The probes of one file, which pass the index of their site in it. */
export interface ProbeCalls {
  reach(index: number): void
  pass(index: number, value: unknown): unknown
  compare(use: IdentityUse, value: unknown): unknown
}

/** Instruments a file for the loader. */
export type Instrumenter = (file: string) => { readonly text: string; readonly probes?: ProbeCalls }

const NONE: readonly unknown[] = []

/** The probes of one copy of a model. */
export class Probes {
  /** By id. The sites of a file are consecutive. */
  readonly sites: Site[] = []
  readonly sources: SourceFile[] = []
  listener: ProbeListener | undefined
  /** The operands that await their expression. A stack, because evaluating a later operand may recurse. */
  readonly #pending: (readonly [Site, unknown])[] = []

  constructor(readonly detail: ProbeDetail) {}

  /** Throws if the file cannot be read or parsed. */
  readonly instrument: Instrumenter = (file) => {
    const source = loadSource(file)
    if (source.nodes.length === 0) throw new Error(`${file} cannot be parsed`)
    const first = this.sites.length
    const { text, sites } = insertProbes(source, this.detail, first)
    for (const site of sites) this.sites.push(site)
    this.sources.push(source)
    const probes: ProbeCalls = {
      reach: (index) => this.listener?.reach(sites[index]!, first + index),
      pass: (index, value) => (this.listener === undefined ? value : this.#pass(sites[index]!, value)),
      compare: (use, value) => {
        if (dependsOnIdentity(use, value)) this.listener?.compareIdentity?.()
        return value
      },
    }
    return { text, probes }
  }

  /** Takes the text of an instrumented function. Needs the detail `values`. */
  siteOfFunction(text: string): Site | undefined {
    return this.sites[Number(ENTRY_PROBE.exec(text)?.[1])]
  }

  /** Calls `action` with a listener. */
  during<T>(listener: ProbeListener, action: () => T): T {
    const outer = this.listener
    this.listener = listener
    try {
      return action()
    } finally {
      this.listener = outer
      if (outer === undefined) this.#pending.length = 0
    }
  }

  #pass(site: Site, given: unknown): unknown {
    const { only, refusesNaN } = this.listener!
    if (refusesNaN && Number.isNaN(given)) throw new RangeError('the changed code computes NaN')
    if (only !== undefined && only !== site) {
      if (site.isOperand && only.operands.includes(site)) this.#pending.push([site, given])
      return given
    }
    const value = this.listener!.pass(site, given, site.operands.length === 0 ? NONE : this.#takeOperands(site))
    if (site.isOperand && only === undefined) this.#pending.push([site, value])
    return value
  }

  /** An optional call may have skipped its arguments. */
  #takeOperands({ operands }: Site): unknown[] {
    const values = operands.map((): unknown => undefined)
    for (let i = operands.length - 1; i >= 0; i--)
      if (this.#pending.at(-1)?.[0] === operands[i]) values[i] = this.#pending.pop()![1]
    return values
  }
}

export interface CodeRecorder {
  start(): void
  /** Returns the ids of the sites that the work since `start` depends on, in ascending order; null if they are not known. */
  stop(): number[] | null
}
