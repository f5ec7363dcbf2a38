/**
 * Repeats steps of a changed model in its base: the same node in the same state gets the same input at the same time.
 *
 * Two steps are equal if they leave the same state, disk and timers, and send and respond the same. Added timers, and added fields
 * of states and messages, do not count, since they matter only once a step acts on them. Neither do the labels of choices.
 */
import { type AnyProtocol, catchModelError, type ErasedRole, ModelError, System } from '../../../kernel/index.js'
import {
  entryOf,
  type Reaction,
  STIMULUS,
  stimulusKind,
  stimulusOf,
  stimulusOperand,
} from '../../../kernel/system/index.js'
import { isSame } from '../../../kernel/value/index.js'
import { BaseModel } from '../../verdicts/inherited/index.js'
import { BaseValues } from './base-values.js'

/** The paths of the fields that a step adds to the base's messages, such as `vote.round`; null if the step differs. */
type StepResult = readonly string[] | null

type Outcome = Pick<Reaction, 'after' | 'sends' | 'completions'>

const LOCATION = 'a step of the base'
const SAME: StepResult = []
/** The base's system is replaced beyond this many entries, to bound memory. */
const BASE_SIZE_MAX = 200_000
/** After a stop, this many steps are still compared, which usually find the difference if there is one. */
const POLL_INTERVAL = 256

const valuesByModel = new WeakMap<object, BaseValues>()

export class StepComparison {
  readonly #values: BaseValues
  /** By reaction id. They depend on no other step, and so on no order of the jobs. */
  readonly #results = new Map<number, StepResult>()
  /** Undefined if the base cannot run in this scenario. */
  #base: System | undefined
  /** By node of the changed model: its index in the base, or -1 for a node of an added role. */
  readonly #nodes: readonly number[]

  constructor(
    private readonly own: System,
    private readonly original: AnyProtocol,
  ) {
    this.#values = valuesByModel.getOrInsertComputed(own.cluster.protocol.definition, () => new BaseValues())
    const built = catchModelError(() => baseSystemFor(own, original))
    const ids = built instanceof ModelError ? [] : built.cluster.nodes.map(({ id }) => id)
    this.#nodes = own.cluster.nodes.map(({ id }) => ids.indexOf(id))
    this.#base = built instanceof ModelError ? undefined : built
  }

  isKnownToDiffer(id: number): boolean {
    return this.#results.get(id) === null
  }

  /** Whether the start of a node, or one of these reactions, differs. Returns `undefined` if it was stopped first. */
  differsIn(ids: readonly number[], shouldStop: () => boolean): boolean | undefined {
    const { reactions, messages } = this.own
    if (this.#base === undefined) return true
    const added = new Set<string>()
    let compared = 0
    const isStopped = (): boolean => ++compared % POLL_INTERVAL === 0 && shouldStop()
    const accept = (result: StepResult): boolean => {
      for (const path of result ?? []) added.add(path)
      return result !== null
    }
    if (!this.#nodes.every((_, node) => accept(this.#resultOfStart(node)))) return true

    // A step waits until the one that made its input has shown which classes the base uses.
    for (let open = ids, mayWait = true; open.length > 0;) {
      const [waiting, known]: [number[], number] = [[], this.#values.knownClasses]
      for (const id of open) {
        if (!this.#results.has(id) && isStopped()) return undefined
        const result = this.#resultOf(id, mayWait)
        if (result === undefined) waiting.push(id)
        else if (!accept(result)) return true
      }
      mayWait = this.#values.knownClasses > known
      open = waiting
    }

    // A field is not new if the base's receiver acts on it, so the base must also agree when it gets the message as it sent it.
    for (let tried = 0; tried < added.size;) {
      const omitted = new Set(added)
      tried = omitted.size
      for (const id of ids) {
        const { stimulus } = reactions.reaction(id)
        if (stimulusKind(stimulus) !== STIMULUS.receive) continue
        const prefix = `${messages.typeOf(stimulusOperand(stimulus))}.`
        if (![...omitted].some((path) => path.startsWith(prefix))) continue
        if (isStopped()) return undefined
        if (!accept(this.#compare(id, false, omitted)!)) return true
      }
    }
    return false
  }

  #resultOf(id: number, mayWait: boolean): StepResult | undefined {
    if (this.#results.has(id)) return this.#results.get(id)
    const step = this.own.reactions.reaction(id)
    if (this.#nodes[this.own.locals.nodeOf(step.before)] === -1) return this.#resultAtAddedNode(step)
    const result = this.#runsBaseCode(step) ? SAME : this.#compare(id, mayWait)
    if (result !== undefined) this.#results.set(id, result)
    return result
  }

  #resultOfStart(node: number): StepResult {
    const [start, twin] = [this.own.reactions.start(node), this.#nodes[node]!]
    return twin === -1 ? this.#resultAtAddedNode(start) : this.#matchOf(start, this.#base!.reactions.start(twin))
  }

  /** An added node changes nothing while it only starts, crashes and restarts in silence. */
  #resultAtAddedNode({ stimulus, sends, completions }: Reaction): StepResult {
    const isInput = [STIMULUS.receive, STIMULUS.timeout, STIMULUS.invoke].includes(stimulusKind(stimulus))
    return isInput || sends.length + completions.length > 0 ? null : SAME
  }

  /** A variant shares most handlers with its base, and they need no second call. */
  #runsBaseCode({ before, stimulus }: Reaction): boolean {
    const { cluster, locals, reactions } = this.own
    const node = locals.nodeOf(before)
    const [own, base] = [cluster.nodes[node]!.definition, this.#base!.cluster.nodes[this.#nodes[node]!]!.definition]
    const entry = entryOf(reactions, stimulus)
    const handler = handlerAt(own, entry)
    return (
      handler !== undefined &&
      handler === handlerAt(base, entry) &&
      cluster.protocol.definition.rules === this.original.definition.rules &&
      own.healthChecks === base.healthChecks &&
      (!own.buffered || own.durable === base.durable)
    )
  }

  /** Returns `undefined` if the step waits. It differs if the base throws. */
  #compare(id: number, mayWait: boolean, omitted?: ReadonlySet<string>): StepResult | undefined {
    if (this.#base!.size > BASE_SIZE_MAX) this.#base = this.#base!.copy()
    const [{ reactions }, base] = [this.own, this.#base!]
    const step = reactions.reaction(id)
    const first = id - step.alternative
    const result = catchModelError(() => {
      const { unconverted } = this.#values
      const isAddedTimer =
        stimulusKind(step.stimulus) === STIMULUS.timeout && !this.#hasTimer(step.before, stimulusOperand(step.stimulus))
      const local = this.#localOf(step.before)
      const stimulus = isAddedTimer ? undefined : this.#stimulusOf(step.stimulus, omitted)
      if (mayWait && this.#values.unconverted > unconverted) return undefined
      // The base does nothing while an added timer fires.
      if (stimulus === undefined) return this.#matchOf(step, { after: local, sends: [], completions: [] })
      const others = base.reactions.alternatives(local, stimulus, reactions.timed.readingOf(first))
      // The changed step stands for every time, and one reading of the base's clock does not.
      if (base.reactions.isTimed(base.reactions.reaction(others)) && !reactions.isTimed(step)) return null
      const isAligned = base.reactions.countFrom(others) === step.alternatives
      const aligned = isAligned ? this.#matchOf(step, base.reactions.reaction(others + step.alternative)) : null
      return aligned ?? this.#matchAmong(step, reactions.idsFrom(first), base.reactions.idsFrom(others))
    })
    return result instanceof ModelError ? null : result
  }

  /** A choice that the base lacks has an effect once it is taken. One that only the base has is missing from every step. */
  #matchAmong(step: Reaction, ownIds: readonly number[], baseIds: readonly number[]): StepResult {
    const own = ownIds.map((id) => this.own.reactions.reaction(id))
    const others = baseIds.map((id) => this.#base!.reactions.reaction(id))
    const result = others.map((other) => this.#matchOf(step, other)).find((each) => each !== null) ?? null
    return result && others.every((other) => own.some((each) => this.#matchOf(each, other) !== null)) ? result : null
  }

  #localOf(local: number): number {
    const [{ locals, cluster }, base] = [this.own, this.#base!]
    const node = this.#nodes[locals.nodeOf(local)]!
    const timers = cluster.timers
      .in(locals.timersOf(local))
      .filter((timer) => this.#hasTimer(local, timer))
      .reduce((set, timer) => base.cluster.timers.with(set, this.#timerOf(timer), true), 0)
    const state = this.#values.convert(locals.stateOf(local))
    const { buffered } = base.cluster.nodes[node]!.definition
    const disk = buffered ? (this.#values.convert(locals.diskOf(local)) ?? state) : undefined
    return base.locals.idOf(node, state, timers, locals.flagsOf(local), LOCATION, disk)
  }

  /** The timers that the node of this local state has in the base. */
  #baseTimersAt(local: number): string[] {
    return Object.keys(this.#base!.cluster.nodes[this.#nodes[this.own.locals.nodeOf(local)]!]!.definition.timeout ?? {})
  }

  #hasTimer(local: number, id: number): boolean {
    return this.#baseTimersAt(local).includes(this.own.cluster.timers.nameOf(id))
  }

  #timerOf(id: number): number {
    const [own, { timers }] = [this.own.cluster.timers, this.#base!.cluster]
    const timer = own.of(id)
    return timers.idOf(this.#values.convert(timer) as typeof timer, LOCATION)
  }

  #stimulusOf(stimulus: number, omitted: ReadonlySet<string> | undefined): number {
    const [{ messages, reactions }, base] = [this.own, this.#base!]
    const [kind, operand] = [stimulusKind(stimulus), stimulusOperand(stimulus)]
    switch (kind) {
      case STIMULUS.receive: {
        const [from, to] = [this.#nodes[messages.senderOf(operand)]!, this.#nodes[messages.receiverOf(operand)]!]
        if (from === -1) throw new ModelError(LOCATION, 'expected a sender that the base has')
        const body = this.#values.convert(messages.bodyOf(operand), messages.typeOf(operand), omitted)
        return stimulusOf(kind, base.messages.envelopeOf(from, to, body, LOCATION))
      }
      case STIMULUS.timeout:
        return stimulusOf(kind, this.#timerOf(operand))
      case STIMULUS.invoke: {
        const { invocation } = reactions.operations[operand]!
        const index = base.reactions.operations.findIndex((each) => this.#values.matches(invocation, each.invocation))
        if (index < 0) throw new ModelError(LOCATION, 'expected an operation that the base has')
        return stimulusOf(kind, index)
      }
      default:
        return stimulus
    }
  }

  #matchOf(step: Reaction, other: Outcome): StepResult {
    const [own, base] = [this.own, this.#base!]
    const [ownDisk, baseDisk] = [own.locals.diskOf(step.after), base.locals.diskOf(other.after)]
    const names = this.#baseTimersAt(step.after)
    const isEqual =
      isSame(timersAndResponsesOf(own, step, names), timersAndResponsesOf(base, other, names)) &&
      this.#values.matches(own.locals.stateOf(step.after), base.locals.stateOf(other.after)) &&
      (ownDisk === undefined || baseDisk === undefined || this.#values.matches(ownDisk, baseDisk))
    return isEqual ? this.#matchOfSends(step.sends, other.sends) : null
  }

  #matchOfSends(sends: readonly number[], others: readonly number[]): StepResult {
    const [{ messages, cluster }, base] = [this.own, this.#base!.messages]
    if (sends.length !== others.length) return null
    const added: string[] = []
    const left = [...others]
    for (const envelope of sends) {
      const onLink = left.filter((other) => base.receiverOf(other) === this.#nodes[messages.receiverOf(envelope)])
      const candidates = cluster.fifo ? onLink.slice(0, 1) : onLink
      const matches = (other: number, paths?: string[]): boolean =>
        this.#values.matches(messages.bodyOf(envelope), base.bodyOf(other), messages.typeOf(envelope), paths)
      const twin =
        candidates.find((other) => base.textOf(other) === messages.textOf(envelope)) ??
        candidates.find((other) => matches(other))
      if (twin === undefined || !matches(twin, added)) return null
      left.splice(left.indexOf(twin), 1)
    }
    return added.length === 0 ? SAME : added
  }
}

/** A copy has the name of its base. With another one, the base's calls are not taken for lines of the copy that ran. */
function baseSystemFor(own: System, original: AnyProtocol): System {
  const { name, definition } = new BaseModel(original, own).protocolFor(own)
  return new System({ name, variant: 'base', definition: { ...definition, observers: {} } }, { checkPurity: false })
}

/** `entry` is a result of `entryOf`. */
function handlerAt(role: ErasedRole, entry: string): unknown {
  if (entry === 'recover') return role.recover
  const table = (['invoke', 'receive', 'timeout'] as const).find((each) => entry.startsWith(`${each}.`))
  return table && role[table]?.[entry.slice(table.length + 1)]
}

/** Only the timers with these names count. */
function timersAndResponsesOf(system: System, { after, completions }: Outcome, names: readonly string[]): unknown {
  const { cluster, locals, reactions } = system
  const timers = cluster.timers.in(locals.timersOf(after)).filter((id) => names.includes(cluster.timers.nameOf(id)))
  return [
    timers.map((id) => cluster.timers.labels[id]).sort(),
    completions.map(({ entry, type, value, error }) => [reactions.entries.at(entry).id, type, value, error]),
  ]
}
