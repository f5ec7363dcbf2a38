/** Evaluates one step property on transitions. There is one judge for each form of rule. */
import { PairTable } from '../../../kernel/base/integers/index.js'
import { declarationOf, type GuardScope, locationSuffix, runGuarded } from '../../../kernel/guards/index.js'
import { isShipped, ModelError, predicateOf, type State, type System, unknownNameError } from '../../../kernel/index.js'
import { isCopied } from '../../../kernel/internal.js'
import { messageWithLine } from '../../../kernel/system/index.js'
import { describeNonBoolean, ignoreRejection } from '../../../kernel/value/index.js'
import {
  type AnyStepProperty,
  type GeneralStepRule,
  type NodeStepRule,
  UnorderedValues,
} from '../../../properties/internal.js'
import { checkComparisons, checkEventNames, skippedEventsOf, usesStates } from './predicate-source.js'
import { AFTER, DecisionTree, EVENT_READ, StepReader, sideOf, slotOfRead, spyOn, type Traced } from './step-function.js'
import type { StepSource } from './step-source.js'

/** `true`, `false`, or the message of an exception, which counts as a violation. */
export type StepAnswer = boolean | string

export abstract class StepJudge {
  /** Grows with every step that could have violated the property. Callers may reset it. */
  testedSteps = 0
  protected readonly scope: GuardScope

  constructor(
    readonly source: StepSource,
    readonly property: AnyStepProperty,
  ) {
    // Here and below, slips are looked for only in code that the user can edit.
    this.scope = source.scopeOf(property.name, isShipped(predicateOf(property)))
    this.scope.isLemma = property.lemma === true
  }

  /** `event` is a key of the source. */
  abstract answer(before: State, after: State, event: number): StepAnswer
  /** Why a pass is vacuous if no step tested the property. */
  abstract readonly untestedReason: string

  initialAnswer(_state: State): StepAnswer {
    return true
  }

  /** Whether the answer for a step, which must have been asked for, depends on this slot that no node owns. */
  reads(_before: State, _after: State, _event: number, _slot: number): boolean {
    return false
  }

  protected get where(): string {
    return locationSuffix(declarationOf(this.property)?.location)
  }

  protected evaluate(holds: () => unknown): StepAnswer {
    try {
      const answer = holds()
      return typeof answer === 'boolean' ? answer : describeNonBoolean(answer)
    } catch (error) {
      // A key outside its domain, like values without an order, is a mistake in the property.
      if (error instanceof ModelError || error instanceof UnorderedValues)
        this.scope.failure ??= new ModelError(this.scope.place, error.message + this.where)
      return `the property threw: ${messageWithLine(error)}`
    }
  }
}

/** Numbers the answers, so that they fit in integer tables. */
class Answers {
  readonly all: StepAnswer[] = [true, false]

  idOf(answer: StepAnswer): number {
    const id = this.all.indexOf(answer)
    return id >= 0 ? id : this.all.push(answer) - 1
  }
}

export class GeneralStepJudge extends StepJudge {
  readonly untestedReason = 'nothing that it read in any step ever changed'
  readonly #reader: StepReader
  readonly #tree: DecisionTree
  readonly #answers = new Answers()
  readonly #usesStates: boolean
  readonly #isSkipped: (event: object) => boolean

  constructor(
    source: StepSource,
    property: AnyStepProperty,
    readonly rule: GeneralStepRule,
  ) {
    super(source, property)
    if (!isShipped(predicateOf(property))) checkEventNames(rule.holds, source, this.scope.place, this.where)
    checkComparisons(rule.holds, source, this.scope.place, this.where)
    this.#reader = new StepReader(source, this.scope)
    this.#tree = new DecisionTree(source, this.scope.place)
    this.#usesStates = usesStates(rule.holds)
    this.#isSkipped = skippedEventsOf(rule.holds)
  }

  answer(before: State, after: State, event: number): StepAnswer {
    const known = this.#tree.find(before, after, event)
    const result = known >= 0 ? known : this.#tree.add(before, after, event, this.trace(before, after, event))
    this.testedSteps += known >= 0 ? result & 1 : 0
    return this.#answers.all[result >> 1]!
  }

  override reads(before: State, after: State, event: number, slot: number): boolean {
    return this.#tree.reads(before, after, event, slot)
  }

  /** Calls the predicate. The result is at most 1 if it holds; its lowest bit says whether the step tested it. */
  trace(before: State, after: State, event: number): Traced {
    const { value, reads } = this.#reader.read(before, after, event, (...step) =>
      this.evaluate(() => this.rule.holds(...step)),
    )
    const ofStates = reads.filter((read) => read !== EVENT_READ)
    const isTested = reads.includes(EVENT_READ)
      ? (ofStates.length > 0 || !this.#usesStates) && !this.#isSkipped(this.#reader.eventOf(event))
      : ofStates.some((read) => this.source.hasChanged(sideOf(read) === AFTER ? after : before, slotOfRead(read)))
    if (isTested) this.testedSteps++
    return { result: 2 * this.#answers.idOf(value) + (isTested ? 1 : 0), reads }
  }
}

export class NodeStepJudge extends StepJudge {
  readonly untestedReason: string
  /** Positions of the role's nodes. */
  readonly nodes: readonly number[]
  hasReadEvent = false
  readonly #pairs = new PairTable()
  readonly #memo = new PairTable()
  /** By event. Absent unless the rule is a function of the states. */
  readonly #guards: Map<number, EventGuard> | undefined
  readonly #answers = new Answers()

  constructor(
    source: StepSource,
    property: AnyStepProperty,
    readonly rule: NodeStepRule,
    readonly system: System,
  ) {
    super(source, property)
    const { nodes, protocol } = system.cluster
    const roles = Object.keys(protocol.definition.roles)
    if (!roles.includes(rule.role)) throw unknownNameError(this.scope.place, 'a role', rule.role + this.where, roles)
    if (rule.field === undefined && !isShipped(predicateOf(property)))
      checkEventNames(rule.holds, source, this.scope.place, this.where)
    this.nodes = [...nodes.keys()].filter((node) => nodes[node]!.role === rule.role)
    const mayHaveGuard = rule.field === undefined && rule.holds.length > 2 && usesStates(rule.holds)
    this.#guards = mayHaveGuard ? new Map() : undefined
    const atEvent = mayHaveGuard ? ' at an event for which the property reads it' : ''
    const withValue = rule.field?.hasValue ? ' while its selector gave a value other than undefined or NaN' : ''
    this.untestedReason = `the state of no ${rule.role} ever changed${atEvent}${withValue}`
    // A lemma of a copy throws instead, so that the contract is still checked.
    if (!property.lemma || !isCopied(protocol.definition)) this.#checkField()
  }

  /** A missing field is `undefined` in every state, so it would pass. */
  #checkField(): void {
    const name = this.rule.field?.name
    if (name === undefined || this.nodes.length === 0) return
    const state = this.system.locals.stateOf(this.system.initial[this.nodes[0]!]!) as { toObject?(): object }
    const fields = state?.toObject?.() ?? {}
    // The unmapped fields of an implementation are not enumerable. Reading one is refused.
    if (!Object.hasOwn(fields, name))
      throw unknownNameError(this.scope.place, `a field of ${this.rule.role}`, name, Object.keys(fields), this.where)
  }

  answer(before: State, after: State, event: number): StepAnswer {
    // A step changes the state of at most one node.
    for (const node of this.nodes)
      if (before[node] !== after[node]) return this.localAnswer(before[node]!, after[node]!, event)
    return true
  }

  /** Judges a step by the node's local states. */
  localAnswer(before: number, after: number, event: number): StepAnswer {
    const { locals } = this.system
    const [from, to] = [locals.stateOf(before), locals.stateOf(after)]
    const node = locals.nodeOf(before)
    if (!this.nodes.includes(node)) return true
    const guard = this.#guardAt(event)
    if (from === to) {
      // A rule such as "a crash keeps the vote" is tested by a crash that changes nothing, once there is a vote to lose.
      if (guard === 'passed' && from !== locals.stateOf(this.system.initial[node]!)) this.testedSteps++
      return true
    }
    const pair = this.#pairs.numberOf(before, after)
    let id = this.#memo.get(pair, event)
    if (id < 0) {
      const given = this.source.eventOf(event)
      const noteRead = (): void => {
        this.hasReadEvent = true
      }
      const call = () => this.evaluate(() => this.rule.holds(from as never, to as never, spyOn(given, noteRead)))
      const answer = runGuarded(this.scope, call, []) as StepAnswer
      const { hasValue } = this.rule.field ?? {}
      const findValue = () => hasValue!(from as never) || hasValue!(to as never)
      const isTested = guard !== 'failed' && (answer !== true || !hasValue || runGuarded(this.scope, findValue, []))
      // The lowest bit says whether the step tested the rule.
      id = 2 * this.#answers.idOf(answer) + (isTested ? 1 : 0)
      this.#memo.set(pair, event, id)
    }
    this.testedSteps += id & 1
    return this.#answers.all[id >> 1]!
  }

  #guardAt(event: number): EventGuard {
    if (this.#guards === undefined) return 'none'
    if (!this.#guards.has(event)) this.#guards.set(event, probeGuard(this.rule, this.source.eventOf(event)))
    return this.#guards.get(event)!
  }
}

/** The outcome of a test of the event that comes before any read of the states. `failed` means that the rule holds unread. */
type EventGuard = 'none' | 'passed' | 'failed'

/** Calls the rule on states that end the call when they are read. */
function probeGuard({ holds }: NodeStepRule, event: object): EventGuard {
  if (skippedEventsOf(holds)(event)) return 'failed'
  let hasReadEvent = false
  const get = (_: object, name: string | symbol): unknown => {
    hasReadEvent = true
    return Reflect.get(event, name)
  }
  const stop = (): never => {
    throw new Error('a state was read')
  }
  const unreadable = () => new Proxy({}, { get: stop, has: stop, ownKeys: stop, getPrototypeOf: stop }) as never
  try {
    const answer = holds(unreadable(), unreadable(), new Proxy({}, { get }) as never)
    if (answer === true && hasReadEvent) return 'failed'
    ignoreRejection(answer)
  } catch {
    // An exception of the rule's own is reported when it is called on real states.
  }
  return hasReadEvent ? 'passed' : 'none'
}
