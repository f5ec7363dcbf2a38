/** The entry point of exhaustive search, for protocols and machines. Starts over without an unsound reduction, or with a better encoding. */

import { isStepProperty } from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, ModelError } from '../../kernel/index.js'
import { InapplicableReduction, ReductionError } from '../../kernel/system/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { Trace } from '../../traces/index.js'
import { CannotRejudge, ModelMismatch } from '../engine/query-log.js'
import { TRANSITIONS_NOT_STORED } from '../engine/stored-watches.js'
import type { ShortestOptions } from '../judging/results.js'
import type { Checkpoint, Checkpoints } from './explicit/breadth-first.js'
import type { TraceBuilder } from './explicit/counterexample.js'
import { BetterEncoding, type EncodingOptions, FIRST_ENCODING } from './explicit/encoding.js'
import { ModelChecker, type SearchAttempt } from './explicit/model-checker.js'
import type { OutlineSource } from './explicit/outline/index.js'
import type { ReductionDeclaration } from './explicit/reduction/index.js'
import type { SearchReport } from './explicit/search-report.js'
import { type Model, toModel } from './model/index.js'
import type { ProtocolSearchOptions } from './model/protocol-instance.js'
import type { SymbolicOptions } from './symbolic/index.js'

type Options = ProtocolSearchOptions
type Finding = SearchReport['findings'][number]

/** Throws `ModelError` when the model cannot be set up, or cannot be checked with these options. */
export const searchOf = (
  protocol: AnyProtocol,
  properties: readonly AnyProperty[],
  options: Options = {},
): ExplicitSearch =>
  new ExplicitSearch(toModel(protocol), properties, options, (model, given) => {
    return new ModelChecker(model.instantiate(properties, given), given)
  })

/** The same with decision diagrams. Properties and models that it does not support end as unknown. */
export const symbolicSearchOf = (
  protocol: AnyProtocol,
  properties: readonly AnyProperty[],
  options: SymbolicOptions = {},
): Pick<SearchAttempt, 'run' | 'report' | 'counterexample' | 'outlineSource' | 'release' | 'unaccountedBytes'> =>
  new SoundSearch(toModel(protocol), properties, options, (model, given) => model.searchSymbolically(properties, given))

class SoundSearch<Attempt extends SearchAttempt> {
  #attempt: Attempt
  #dropped: readonly ReductionDeclaration[]
  #restartReason: string | undefined
  #rejudges = false
  #storage: EncodingOptions
  /** What the attempts with other encodings have restored and called. */
  #beforeEncoding: Pick<SearchReport, 'resumed' | 'handlerCalls'> = { handlerCalls: 0 }
  /** Why the checkpoint does not fit with today's ids of values. Set once the former ones are being tried. */
  #firstObstacle: ModelMismatch | undefined
  /** Confirmed violations of abandoned attempts, by property: the larger search may end before it reaches them. */
  readonly #earlier = new Map<string, { readonly trace: TraceBuilder; readonly finding: Finding }>()

  constructor(
    readonly model: Model,
    readonly properties: readonly AnyProperty[],
    readonly options: Options,
    readonly createAttempt: (model: Model, options: Options) => Attempt,
  ) {
    const last = options.checkpoints?.last
    this.#restartReason = options.checkpoints?.restartReason
    this.#dropped = last?.progress.dropped ?? []
    this.#storage = options.storage ?? FIRST_ENCODING
    if (last !== undefined) this.#storage = { ...this.#storage, encoding: last.progress.encoding ?? {} }
    this.#attempt = this.#start(last)
  }

  protected get attempt(): Attempt {
    return this.#attempt
  }

  get unaccountedBytes(): number {
    return this.#attempt.unaccountedBytes
  }

  /** See `ModelChecker.run`. */
  run(shouldStop?: () => string | undefined): SearchReport {
    for (;;) {
      try {
        return this.#merge(this.#attempt.run(shouldStop))
      } catch (error) {
        if (error instanceof ModelMismatch) {
          this.#recover(error)
          continue
        }
        if (error instanceof BetterEncoding) {
          this.#changeEncoding(error)
          continue
        }
        if (!(error instanceof ModelError)) throw error
        if (error instanceof ReductionError && this.#dropReduction(error)) continue
        if (this.#earlier.size === 0) throw error
        this.#attempt.abort(error)
        return this.report()
      }
    }
  }

  report(): SearchReport {
    return this.#merge(this.#attempt.report())
  }

  counterexample(name: string, options: ShortestOptions): Trace {
    const earlier = this.#earlier.get(name)
    const isFound = ({ property, length }: Finding): boolean => property === name && length !== undefined
    return earlier === undefined || this.#attempt.report().findings.some(isFound)
      ? this.#attempt.counterexample(name, options)
      : earlier.trace(options)
  }

  outlineSource(): OutlineSource | undefined {
    return this.#attempt.outlineSource()
  }

  release(): void {
    this.#attempt.release()
  }

  #merge(report: SearchReport): SearchReport {
    const findings = report.findings.map((finding) =>
      finding.length === undefined ? (this.#earlier.get(finding.property)?.finding ?? finding) : finding,
    )
    const restarted = this.#restartReason
    const resumed = restarted === undefined ? {} : { resumed: { states: 0, levels: 0, restarted } }
    const declarations = [...report.declarations, ...this.#dropped]
    const handlerCalls = report.handlerCalls + this.#beforeEncoding.handlerCalls
    return { ...report, ...this.#beforeEncoding, handlerCalls, findings, declarations, ...resumed }
  }

  #changeEncoding({ encoding }: BetterEncoding): void {
    const { resumed, handlerCalls } = this.report()
    this.#beforeEncoding = { handlerCalls, ...(resumed && { resumed }) }
    this.#keepViolations()
    this.#attempt.release()
    this.#storage = { ...this.#storage, encoding }
    this.#rejudges = false
    // The new attempt has no stored ids to agree with.
    if (this.#firstObstacle !== undefined) this.options.checkpoints?.useFormerIds?.(false)
    this.#attempt = this.#start(undefined)
  }

  #keepViolations(): void {
    const attempt = this.#attempt
    const confirmed = attempt.confirmedViolations()
    for (const finding of attempt.report().findings)
      if (confirmed.includes(finding.property))
        this.#earlier.set(finding.property, { finding, trace: attempt.detachCounterexample(finding) })
  }

  /** First assumes that only the properties have changed. If that fails too, with either kind of ids, starts over or throws the mismatch. */
  #recover(mismatch: ModelMismatch): void {
    const { last, setAside, useFormerIds } = this.options.checkpoints!
    const hasStepProperties = this.properties.some(isStepProperty)
    const obstacle = this.#rejudges ? attributeMismatch(mismatch, hasStepProperties) : findRejudgingObstacle(last!)
    this.#rejudges = obstacle === undefined
    if (obstacle !== undefined) {
      const triesFormerIds = useFormerIds !== undefined && this.#firstObstacle === undefined
      this.#firstObstacle ??= obstacle
      useFormerIds?.(triesFormerIds)
      if (!triesFormerIds) {
        this.#restartReason = setAside?.(this.#firstObstacle)
        if (this.#restartReason === undefined) throw this.#firstObstacle
        this.#dropped = []
        this.#storage = this.options.storage ?? FIRST_ENCODING
      }
    }
    this.#attempt.release()
    this.#attempt = this.#start(this.#restartReason === undefined ? last : undefined)
  }

  /** Starts over without the failed reduction. Returns false if the error is for the model's author to fix. */
  #dropReduction(error: ReductionError): boolean {
    const attempt = this.#attempt
    const { reductions, declarations } = attempt.report()
    if (reductions[error.reduction] === null) return false
    this.#keepViolations()
    const isInherited = this.model.mayInheritDeclarations(error.role)
    if (!isInherited && !(error instanceof InapplicableReduction) && this.#earlier.size === 0) return false
    const dropped = declarations
      .filter(({ reduction }) => reduction === error.reduction)
      .map((declaration): ReductionDeclaration => ({ ...declaration, status: 'dropped', reason: error.message }))
    if (dropped.length === 0) return false
    this.#dropped = [...this.#dropped, ...dropped]
    attempt.release()
    this.#attempt = this.#start(undefined)
    return true
  }

  #start(last: Checkpoint | undefined): Attempt {
    const disabled = Object.fromEntries(this.#dropped.map(({ reduction }) => [reduction, false]))
    const options = {
      ...this.options,
      reductions: { ...this.options.reductions, ...disabled },
      checkpoints: this.#checkpoints(last),
      storage: this.#storage,
    }
    return this.createAttempt(this.model, options)
  }

  /** Records the dropped declarations and the encoding in each checkpoint, so that a resumed search uses the same. */
  #checkpoints(last: Checkpoint | undefined): Checkpoints | undefined {
    const { checkpoints } = this.options
    const dropped = this.#dropped
    if (checkpoints === undefined) return undefined
    const { encoding } = this.#storage
    const own = { ...(dropped.length > 0 && { dropped }), ...(Object.keys(encoding).length > 0 && { encoding }) }
    const annotate = (taken: Checkpoint): Checkpoint => ({ ...taken, progress: { ...taken.progress, ...own } })
    const rejudges = this.#rejudges && dropped.length === 0
    return { last, rejudges, offer: (take, cut) => checkpoints.offer(() => annotate(take()), cut) }
  }
}

class ExplicitSearch extends SoundSearch<ModelChecker> {
  get search(): ModelChecker['search'] {
    return this.attempt.search
  }
}

/** The states of a checkpoint cannot be judged by other properties if the former ones have shaped the search itself. */
function findRejudgingObstacle({ progress: { level, dropped = [] } }: Checkpoint): CannotRejudge | undefined {
  if (level.enough < level.to) return new CannotRejudge('the search was ending at a state that had decided it')
  if (dropped.length > 0)
    return new CannotRejudge(`the search had dropped ${dropped[0]!.name}, which may be valid by now`)
  return undefined
}

/** Attributes a mismatch that remains when the results of state properties are ignored. By default, the model has changed. */
function attributeMismatch(mismatch: ModelMismatch, hasStepProperties: boolean): ModelMismatch {
  if (mismatch instanceof CannotRejudge) return mismatch
  // A new search either drops the reduction that a property breaks, or reports the error with its schedule.
  if (mismatch.cause instanceof ReductionError)
    return new CannotRejudge(`a reduction is not valid (${mismatch.message})`)
  // One digest covers the results of handlers and of step properties.
  return hasStepProperties ? new CannotRejudge(TRANSITIONS_NOT_STORED) : mismatch
}
