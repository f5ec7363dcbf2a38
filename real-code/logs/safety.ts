/** Judges safety properties along a matched run, while the kernel confirms it. */
import { HistoryError } from '../../checkers/history/index.js'
import { Judge } from '../../explore/index.js'
import { needsEveryPrefix } from '../../explore/judging/index.js'
import { firstIndexWhere } from '../../kernel/base/index.js'
import { isHistoryProperty } from '../../kernel/base/property-kinds/index.js'
import type { State } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { Confirmation, type GrowingPart } from './confirm.js'
import type { LogSpace, PathEntry } from './space.js'

/** A violation after this many steps of the run, or the reason why there is no verdict. */
export type SafetyFinding = { readonly steps: number } | { readonly reason: string }

export class SafetyJudgement {
  /** A property without a finding holds, once `run` has returned and the kernel has taken every step. */
  readonly findings = new Map<AnyProperty, SafetyFinding>()
  readonly judge: Judge
  confirmation: Confirmation
  readonly #readers = new Set<AnyProperty>()

  constructor(
    private readonly space: LogSpace,
    private readonly path: readonly PathEntry<unknown>[],
    private readonly properties: readonly AnyProperty[],
  ) {
    this.judge = new Judge(space.system)
    for (const property of properties.filter(isHistoryProperty)) this.#noteReads(property, new Set(['history']))
    this.confirmation = new Confirmation(space, path, new Set(this.#readers.size > 0 ? ['history'] : []))
  }

  /** Yields from time to time, so that the caller can stop it. */
  *run(): Generator<void, void> {
    for (let missing = yield* this.#pass(); missing.length > 0; missing = yield* this.#pass())
      this.confirmation = new Confirmation(this.space, this.path, new Set([...this.confirmation.kept, ...missing]))
    for (const property of this.#open) {
      const reason = this.judge.undecidedReasonOf(property)
      if (reason !== undefined) this.findings.set(property, { reason })
      else if (this.#readers.has(property) && this.confirmation.replay.hasLostResponse)
        this.findings.set(property, {
          reason: 'too many operations without a client overlap; give each line its client',
        })
    }
  }

  get #open(): AnyProperty[] {
    return this.properties.filter((property) => !this.findings.has(property))
  }

  /** Ends early if a property reads a part that the windows drop, and returns those parts. */
  *#pass(): Generator<void, GrowingPart[]> {
    const { viewed } = this.space.system
    const parts = Object.keys(viewed) as GrowingPart[]
    let last = this.space.start
    for (const { run, offset } of this.confirmation.windows()) {
      last = run.last
      yield
      for (const property of this.#open) {
        if (isHistoryProperty(property) && !needsEveryPrefix(property.checker)) continue
        for (const part of parts) viewed[part] = false
        const steps = this.#unlessMalformed(property, () => this.judge.failsAt(run, property))
        const read = new Set(parts.filter((part) => viewed[part]))
        if (!this.#noteReads(property, read)) continue
        const missing = [...read.difference(this.confirmation.kept)]
        if (missing.length > 0) return missing
        if (steps !== undefined) this.findings.set(property, { steps: offset + steps })
      }
    }
    for (const property of this.#open.filter(isHistoryProperty)) {
      yield
      this.#unlessMalformed(property, () => this.#judgeHistory(property, last))
    }
    return []
  }

  /** The operations of a log need not keep the rules of a checker, such as that each value is appended once. */
  #unlessMalformed<Result>(property: AnyProperty, judge: () => Result): Result | undefined {
    try {
      return judge()
    } catch (error) {
      if (!(error instanceof HistoryError)) throw error
      this.findings.set(property, { reason: `its checker refuses the history: ${error.message}` })
      return undefined
    }
  }

  /** Returns `false` if the property cannot be judged. The past of a log that begins in mid-run could explain any anomaly. */
  #noteReads(property: AnyProperty, parts: ReadonlySet<GrowingPart>): boolean {
    if (this.space.start !== this.space.system.origin && (parts.has('history') || parts.has('observers'))) {
      const part = parts.has('history') ? 'the history' : 'an observer'
      this.findings.set(property, {
        reason: `it reads ${part}, which a log that begins in mid-run does not show in full`,
      })
      return false
    }
    if (parts.has('history')) this.#readers.add(property)
    return true
  }

  #judgeHistory(property: Extract<AnyProperty, { readonly checker: unknown }>, last: State): void {
    const { confirmation, judge } = this
    const result = judge.verdict(property.checker, last)
    if (result.verdict === 'unknown') this.findings.set(property, { reason: result.reason })
    if (result.verdict !== 'invalid') return
    const { starts } = confirmation
    const after = firstIndexWhere(
      starts.length,
      (i) => judge.verdict(property.checker, starts[i]!.state).verdict === 'invalid',
    )
    const from = starts[after - 1]?.offset ?? 0
    const { run } = confirmation.excerpt(from, starts[after]?.offset ?? confirmation.length)
    this.findings.set(property, { steps: from + (judge.failsAt(run, property) ?? run.length) })
  }
}
