/**
 * The reading of one history for a user's specification, which gets names, inputs and results as they were recorded.
 *
 * Unless it sets `asRecorded`, it may instead have been written for the readers' conventions, such as lower-case names
 * and unwrapped values, and then gets those. Whatever such a rewriting hides from it is kept in `loss`.
 */
import { sameValue, showValue, type Value } from '../../../kernel/base/index.js'
import { isBuiltInOperation, isOwnSpecification } from '../built-in.js'
import { isNoAnswerError, isNotFoundError, mayBeRefusal } from '../error-texts.js'
import { isReadName } from '../formats/fields.js'
import type { Call, OperationSpecification, SequentialSpecification } from '../specification.js'
import type { EventTable } from '../table.js'
import { SpecificationProbe } from './probe.js'

export const AS_RECORDED_ADVICE = 'with asRecorded: true, it gets inputs and results whole'

const REMOVALS = ['delete', 'del', 'remove']
/** Updates whose `fail` conventionally says only that they had no effect. */
const MUTATIONS = ['cas', 'write', 'put', 'append', 'update', ...REMOVALS]

/** An operation without its outcome. */
export type OpenCall = Pick<Call, 'f' | 'key' | 'input' | 'process'>

export class OwnReading {
  /** The first information that the specification did not get. Completes "no violation was found, but". */
  loss: string | undefined
  /** The first value that the specification got in another form, as a sentence. */
  rewriting: string | undefined
  /** Looks for a likely mistake in the specification. That calls its steps, so it is left until a verdict needs it. */
  findFlaw: () => string | undefined = () => undefined
  /** A note on the outcomes that were taken to be unknown. */
  assumption: string | undefined
  readonly isAsRecorded: boolean
  readonly probe: SpecificationProbe
  readonly #readsErrors = new Set<string>()
  #expectsFlag: boolean | undefined

  private constructor(readonly specification: SequentialSpecification<unknown>) {
    this.isAsRecorded = specification.asRecorded === true
    this.probe = new SpecificationProbe(specification)
  }

  /** Why a pass would not be reliable. Completes "no violation was found, but". */
  findDoubt(): string | undefined {
    return this.findFlaw() ?? this.loss
  }

  /** Returns `undefined` if the conventions of the built-in specifications apply. */
  static of(specification: SequentialSpecification<unknown> | undefined): OwnReading | undefined {
    return specification !== undefined && isOwnSpecification(specification) ? new OwnReading(specification) : undefined
  }

  rulesOf(f: string): OperationSpecification<unknown> | undefined {
    const { operations } = this.specification
    return Object.hasOwn(operations, f) ? operations[f] : undefined
  }

  isRead(f: string): boolean {
    return this.rulesOf(f)?.kind === 'read'
  }

  /** A read may be declared as an update, and must be in a nondeterministic specification. Only its name then tells. */
  isLookup(f: string): boolean {
    return this.isRead(f) || (this.rulesOf(f)?.kind === 'update' && isReadName(f.toLowerCase()))
  }

  judgesFailures(f: string): boolean {
    return this.rulesOf(f)?.failed === 'constrains'
  }

  isRemoval(f: string): boolean {
    return REMOVALS.includes(f.toLowerCase())
  }

  /** Any update may serve as a read, except for a conventional mutation beside a recognisable read. */
  mayBeLookup(f: string): boolean {
    if (this.isLookup(f)) return true
    const rules = this.rulesOf(f)
    if (rules?.kind !== 'update' || rules.failed === 'ignored') return false
    const names = Object.keys(this.specification.operations)
    return !MUTATIONS.includes(f.toLowerCase()) || !names.some((name) => this.isLookup(name))
  }

  /** The specification's name for an operation. One that it lacks keeps its recorded name, for the error message. */
  nameOf(recorded: string, conventional = recorded.toLowerCase()): string {
    if (this.rulesOf(recorded)) return recorded
    if (this.rulesOf(conventional)) return conventional
    const lowerCase = recorded.toLowerCase()
    return Object.keys(this.specification.operations).find((name) => name.toLowerCase() === lowerCase) ?? recorded
  }

  /** Applies `nameOf` to every event. */
  renameOperations(table: EventTable): void {
    const codes = new Map<number, number>()
    for (let at = 0; at < table.length; at += 1) {
      const code = table.names[at]!
      if (!codes.has(code)) codes.set(code, table.codeOf(this.nameOf(table.valueOf(code) as string)))
      table.names[at] = codes.get(code)!
    }
  }

  noteRewriting(recorded: Value, given: Value, line: number): void {
    if (this.rewriting !== undefined || sameValue(recorded, given)) return
    this.rewriting = `the specification got ${showValue(given)} for ${showValue(recorded)} (line ${line}); ${AS_RECORDED_ADVICE}`
  }

  /** Whether an operation is a compare-and-set whose step expects `true` or `false`, however the log spells them. */
  expectsSwapFlag(invocation: OpenCall): boolean {
    if (this.isAsRecorded || invocation.f !== 'cas') return false
    const returning = (output: Value): Call => ({ ...invocation, status: 'ok', output })
    this.#expectsFlag ??= this.probe.distinguishes(returning(true), returning(false))
    return this.#expectsFlag
  }

  /** Whether Jepsen's convention applies, by which the completion of a write says what was written. */
  takesInputFromCompletion(f: string, requested: Value): boolean {
    const rules = this.rulesOf(f)
    if (this.isAsRecorded || rules === undefined) return false
    const hasPlaceholder = Array.isArray(requested) && requested.includes(null) && rules.kind === 'write'
    return requested === null || hasPlaceholder || isBuiltInOperation(rules)
  }

  /**
   * How an operation ended that has an error, no status, and no result in which the specification would find the error.
   * @param advice how the user can pass on a refusal
   */
  typeOfError(invocation: OpenCall, error: string, line: number, advice: string): 'fail' | 'info' {
    const { f } = invocation
    if (this.isLookup(f) && isNotFoundError(error)) return 'fail'
    const mayBeUnanswered = isNoAnswerError(error)
    if (mayBeUnanswered && !mayBeRefusal(error)) {
      if (!this.isRead(f))
        this.assumption ??= `an operation with an error such as ${showValue(error)} may or may not have taken effect`
      return 'info'
    }
    if (!mayBeUnanswered && this.#judgesErrors({ ...invocation, status: 'fail', output: undefined, error }))
      return 'fail'
    if (!this.isRead(f))
      this.loss ??= `${f} with the error ${showValue(error)} (line ${line}) was read as an unknown outcome, and may be a refusal; ${advice}`
    return 'info'
  }

  #judgesErrors(call: Call): boolean {
    if (!this.judgesFailures(call.f)) return false
    const isError = (field: string): boolean => field === 'error'
    if (
      this.isAsRecorded ||
      this.#readsErrors.has(call.f) ||
      this.probe.readsField(call, isError, (watched) => watched)
    )
      this.#readsErrors.add(call.f)
    return this.#readsErrors.has(call.f)
  }
}
