/**
 * Decides which steps of a protocol the search tries in a state. Lines of different nodes commute unless one waits for a message of
 * the other, so only a stubborn set of nodes moves: the node of one next line, and every node that one in the set may be waiting for.
 *
 * Source: Valmari, "Stubborn Sets for Reduced State Space Generation" (1989).
 */
import { type EventDefinition, KINDS } from '../../../kernel/base/events/index.js'
import { type AnyProtocol, EVENT, type State, type System } from '../../../kernel/index.js'
import type { Line, StepFields } from '../lines.js'
import {
  failedStepText,
  type LogSpace,
  type MatchState,
  type Miss,
  type Move,
  type NextLines,
  type PathEntry,
  type Replay,
  type SearchTurn,
} from '../space.js'
import { hasValue, isWhole } from '../values.js'
import { isInvocation } from './clients.js'
import { findLineObstacle, missesOf, offerText } from './misses.js'
import { ProtocolReplay } from './replay.js'
import { type ProtocolSettings, type ProtocolSetup, setUpProtocol } from './setup.js'
import { type ProtocolStep, ProtocolSteps } from './steps.js'

const ANY_STEP: StepFields = {}
const JUMP: StepFields = { type: 'clock' }
const TICK: ProtocolStep = { kind: EVENT.tick, node: -1, operand: 0, way: 0, reaction: -1 }

function addOnce(nodes: number[], node: number): void {
  if (!nodes.includes(node)) nodes.push(node)
}

/** Messages do not age at a node with one of these flags. */
const togglesAging = ({ node }: EventDefinition): boolean =>
  node?.effect.type === 'toggle' && (node.effect.flag === 'paused' || node.effect.flag === 'slow')

export class ProtocolSpace implements LogSpace<ProtocolStep> {
  readonly system: System
  readonly initial: readonly MatchState[]
  readonly start: State
  readonly absent: readonly string[]
  /** Why a node may have taken operations that the log does not have. */
  unknownOperations: string | undefined
  readonly #setup: ProtocolSetup
  readonly #steps: ProtocolSteps
  readonly #nodes: readonly number[]
  /** By node: its unlogged steps, and the sequences that have a line of it. */
  readonly #unlogged: readonly (readonly StepFields[])[]
  readonly #sequencesOf: readonly (readonly number[])[]
  /** The steps of a node after its file has ended. */
  readonly #free: readonly StepFields[]
  /** The faults that a program cannot notice, and that let time pass while a message is in flight. */
  readonly #delaying: readonly StepFields[]
  /** By line without a time: that of the next line which has one. */
  readonly #deadlines = new Map<Line, number>()
  /** By node, the latest question to `#isSettled`, and its answer. */
  readonly #lastSettled: { line: Line; local: number; inbox: number; isSettled: boolean }[] = []

  constructor(
    protocol: AnyProtocol,
    private readonly settings: ProtocolSettings,
    sequences: readonly (readonly Line[])[],
  ) {
    this.#setup = setUpProtocol(protocol, settings, sequences)
    this.#steps = new ProtocolSteps(this.#setup)
    this.system = this.#setup.system
    this.start = this.#setup.start
    this.initial = [this.#steps.initial]
    const { nodes, clock } = this.system.cluster
    const kinds = this.system.nodeEvents.map(({ kind }) => KINDS[kind]!)
    const stepsThat = (isWanted: (kind: EventDefinition) => boolean): StepFields[] =>
      [...new Set(kinds.filter(isWanted).map(({ type }) => type))].map((type) => ({ type }) as StepFields)
    this.#nodes = [...nodes.keys()]
    this.#delaying = this.#steps.network.boundsDelays ? stepsThat((kind) => kind.isFault && togglesAging(kind)) : []
    this.#free = [ANY_STEP, ...stepsThat(({ erasesState, isRecovery }) => erasesState || isRecovery)]
    this.#unlogged = nodes.map(({ id, role }) => [
      ...settings.unlogged.filter(({ node = id }) => node === id || node === role),
      ...(this.#delaying.length > 0 ? stepsThat((kind) => kind.isRecovery && togglesAging(kind)) : []),
    ])
    const writers = sequences.map((lines) => new Set(lines.map(({ fields }) => fields.node)))
    this.#sequencesOf = nodes.map(({ id }) => [...sequences.keys()].filter((i) => writers[i]!.has(id)))
    const isNamed = ({ id, role }: (typeof nodes)[number]): boolean =>
      writers.some((ids) => ids.has(id)) || settings.unlogged.some(({ node }) => node === id || node === role)
    this.absent = settings.complete ? [] : nodes.filter((node) => !isNamed(node)).map(({ id }) => id)
    for (const lines of clock === null ? [] : sequences)
      lines.reduceRight((next, line) => line.fields.time ?? (this.#deadlines.set(line, next) && next), Infinity)
  }

  get blindSpot(): string | undefined {
    const { failure } = this.#steps
    return failure === undefined ? this.unknownOperations : failedStepText(failure)
  }

  /** The sender identifies a message only on an ordered link. */
  namesEvent({ fields: { type = 'deliver', from, message, timer, operation, choice } }: Line): boolean {
    return (
      type !== 'deliver' ||
      hasValue({ message, timer, operation, choice, from: this.system.cluster.fifo ? from : undefined })
    )
  }

  #nodeOf({ fields }: Line): number {
    return this.#steps.ids.indexOf(fields.node!)
  }

  #patternsOf(node: number, heads: NextLines): readonly StepFields[] {
    const own = this.#sequencesOf[node]!
    const hasEnded =
      own.length === 0
        ? this.settings.freesAbsent && this.absent.includes(this.#steps.ids[node]!)
        : !this.settings.complete && own.every((i) => heads[i] === undefined)
    return hasEnded ? [...this.#free, ...this.#unlogged[node]!] : this.#unlogged[node]!
  }

  *matches(before: MatchState, line: Line): Generator<Move<ProtocolStep>> {
    const steps = this.#steps
    const node = this.#nodeOf(line)
    const { fields } = line
    const state = steps.atTime(before, fields.time)
    if (state === undefined) return
    for (const offer of steps.offers(state, node, fields))
      if (steps.fitsEvent(offer, fields))
        for (const id of steps.reactionsTo(state, offer))
          if (steps.fitsEffects(state[node]!, id, fields, line.mayBeIncomplete)) yield steps.take(state, offer, id)
  }

  turn(state: MatchState, heads: NextLines, open: readonly number[]): SearchTurn<ProtocolStep> {
    if (this.system.cluster.clock === null) return this.#stubbornTurn(state, heads, open, open)
    const deadlineOf = (i: number): number => heads[i]!.fields.time ?? this.#deadlines.get(heads[i]!) ?? Infinity
    const [now, limit] = [this.#steps.timeOf(state), Math.min(...open.map(deadlineOf))]
    const sequences = open.filter((i) => (heads[i]!.fields.time ?? limit) <= limit)
    // Every step depends on the time, so nodes can wait for each other only while it cannot advance.
    if (limit <= now)
      return this.#stubbornTurn(
        state,
        heads,
        sequences,
        sequences.filter((i) => deadlineOf(i) <= now),
      )
    return { sequences, unlogged: () => this.#unloggedMoves(state, heads, this.#nodes, limit) }
  }

  /** `open` are the sequences whose next line may be matched now, and `urgent` those whose line must be. */
  #stubbornTurn(
    state: MatchState,
    heads: NextLines,
    open: readonly number[],
    urgent: readonly number[],
  ): SearchTurn<ProtocolStep> {
    // A single sequence needs the set only for its unlogged steps, which most positions never get to.
    const nodes = open.length === 1 ? undefined : this.#stubbornSet(state, heads, open, urgent)
    return {
      sequences: nodes === undefined ? open : open.filter((i) => nodes.includes(this.#nodeOf(heads[i]!))),
      unlogged: () => this.#unloggedMoves(state, heads, nodes ?? this.#stubbornSet(state, heads, open, urgent)),
    }
  }

  /** The smallest of the sets that begin with an urgent line. This runs for every line of a log with several files. */
  #stubbornSet(state: MatchState, heads: NextLines, open: readonly number[], urgent: readonly number[]): number[] {
    let best: number[] | undefined
    for (const first of urgent) {
      const nodes = [this.#nodeOf(heads[first]!)]
      for (let at = 0; at < nodes.length && nodes.length < (best?.length ?? Infinity); at++) {
        const node = nodes[at]!
        for (const pattern of this.#patternsOf(node, heads)) this.#addSources(nodes, pattern)
        for (const i of this.#sequencesOf[node]!) {
          if (!open.includes(i)) continue
          const writer = this.#nodeOf(heads[i]!)
          if (writer !== node) addOnce(nodes, writer)
          else if (!this.#isSettled(state, node, heads[i]!)) this.#addSources(nodes, heads[i]!.fields)
        }
      }
      if (nodes.length < (best?.length ?? Infinity)) best = nodes
      if (best!.length === 1) break
    }
    return best!
  }

  /** Adds the nodes whose steps may enable one that fits. An unlogged client may be waiting for any of them. */
  #addSources(nodes: number[], fields: StepFields): void {
    const { type, from, timer } = fields
    if (this.#setup.lanes.logged.has(fields.operation) || timer !== undefined) return
    if (type !== undefined && type !== 'deliver' && type !== 'invoke') return
    if (from !== undefined) addOnce(nodes, this.#steps.ids.indexOf(from))
    else for (const node of this.#nodes) addOnce(nodes, node)
  }

  /** Whether the message of a line is in flight, and nothing that its sender does next could stand in for it. */
  #isSettled(state: MatchState, node: number, line: Line): boolean {
    if (line.fields.from === undefined) return false
    // A line waits through many steps of other nodes, which mostly change neither its node nor that node's inbox.
    const local = state[node]!
    const inbox = state[this.#nodes.length + node]!
    const last = this.#lastSettled[node]
    if (last?.line === line && last.local === local && last.inbox === inbox) return last.isSettled
    const isSettled = this.#hasOwnMessage(state, node, line)
    this.#lastSettled[node] = { line, local, inbox, isSettled }
    return isSettled
  }

  #hasOwnMessage(state: MatchState, node: number, { fields }: Line): boolean {
    const steps = this.#steps
    const spellsOut = (envelope: number): boolean => isWhole(fields.message, this.system.messages.bodyOf(envelope))
    return steps
      .offers(state, node, fields)
      .some(
        (offer) => steps.fitsEvent(offer, fields) && !steps.network.hasRivals(offer.operand, spellsOut(offer.operand)),
      )
  }

  /** `limit` is the time up to which the clock may advance, if it may. */
  *#unloggedMoves(
    state: MatchState,
    heads: NextLines,
    nodes: readonly number[],
    limit?: number,
  ): Generator<Move<ProtocolStep>> {
    const steps = this.#steps
    const { budgets } = this.system.cluster
    let dependsOnTime = steps.network.boundsDelays && heads.some((head) => head && head.fields.time === undefined)
    for (const node of nodes) {
      const patterns = [...this.#patternsOf(node, heads), ...(limit === undefined ? [] : this.#delaying)]
      for (const pattern of patterns) {
        this.#noteUnknownOperations(node, pattern)
        for (const move of this.#movesLike(state, node, pattern)) {
          dependsOnTime ||= steps.network.boundsDelays
          yield move
        }
      }
      if (this.system.cluster.clock === null) continue
      const lines = heads.flatMap((head) => (head && this.#nodeOf(head) === node ? head.fields : []))
      const due = lines.filter(({ time }) => time === undefined || time === steps.timeOf(state))
      if (![...patterns, ...due].some((fields) => this.#readsClock(state, node, fields))) continue
      dependsOnTime = true
      if (budgets.clock > 0) yield* this.#movesLike(state, node, JUMP)
    }
    if (limit === undefined) return
    // A step that does not depend on the time may as well happen before the ticks, or after all of them.
    for (const time of [...(limit < Infinity ? [limit] : []), ...(dependsOnTime ? [steps.timeOf(state) + 1] : [])]) {
      const later = steps.atTime(state, time)
      if (later !== undefined) yield { state: later, step: TICK }
    }
  }

  *#movesLike(state: MatchState, node: number, pattern: StepFields): Generator<Move<ProtocolStep>> {
    const steps = this.#steps
    for (const offer of steps.offers(state, node, pattern))
      for (const id of steps.fitsEvent(offer, pattern) ? steps.reactionsTo(state, offer) : []) {
        // An ignored message may as well stay in flight.
        if (offer.kind === EVENT.deliver && !steps.network.mustDrain && steps.hasNoEffect(id)) continue
        if (steps.fitsEffects(state[node]!, id, pattern, false)) yield steps.take(state, offer, id)
      }
  }

  #readsClock(state: MatchState, node: number, fields: StepFields): boolean {
    const [steps, { reactions }] = [this.#steps, this.system]
    const isTimed = (id: number): boolean => id >= 0 && reactions.isTimed(reactions.reaction(id))
    if (fields.type === 'clock') return true
    return steps
      .offers(state, node, fields)
      .some((offer) => steps.fitsEvent(offer, fields) && isTimed(steps.reactionsTo(state, offer)[0] ?? -1))
  }

  /** The search cannot invent operations, so a node that may take unknown ones keeps it from refusing the log. */
  #noteUnknownOperations(node: number, pattern: StepFields): void {
    const { id, definition } = this.system.cluster.nodes[node]!
    const { type, from, message, timer } = pattern
    const isOther = (type ?? from ?? message ?? timer) !== undefined && !isInvocation(pattern)
    if (isOther || this.settings.workload !== undefined || Object.keys(definition.invoke!).length === 0) return
    this.unknownOperations ??=
      pattern === ANY_STEP
        ? `the lines of ${id} end before the others, and it may have taken further operations; if it took no further step, say so with complete: true`
        : `${id} may take operations without a line; list them in workload, or name the types of its unlogged steps`
  }

  misses(before: MatchState, line: Line): Miss[] {
    const state = this.#steps.atTime(before, line.fields.time)
    return state === undefined ? [] : missesOf(this.#steps, state, this.#nodeOf(line), line)
  }

  obstacle(path: readonly PathEntry<ProtocolStep>[], line: Line): string | undefined {
    return findLineObstacle(this.#steps, path, this.#nodeOf(line), line)
  }

  kindOf(step: ProtocolStep): string {
    return step === TICK ? 'tick' : offerText(this.#steps, step, false)
  }

  replay(path: readonly PathEntry<ProtocolStep>[]): Replay {
    return new ProtocolReplay(this.#steps, this.#setup, path)
  }
}
