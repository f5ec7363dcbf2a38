/**
 * A look far beyond the bounds of a search takes place in a copy of the system. The tables of the search then hold only what it
 * can reach, and their ids, which checkpoints store, do not depend on where it looked ahead.
 */
import type { CatchUpLimit } from '../guards/catch-up.js'
import { Histories } from './histories.js'
import type { State } from './layout.js'
import type { Reaction } from './reactions.js'
import { STIMULUS, stimulusKind, stimulusOf, stimulusOperand } from './stimuli.js'
import type { System } from './system.js'

const LOCATION = 'a copied state'

/** A copy with more entries is replaced, to bound memory. */
const COPY_SIZE_MAX = 200_000

const copies = new WeakMap<System, System>()

/** Returns the system's copy, and the state of that copy which equals `state`. */
export function lookAheadFrom(system: System, state: State): { readonly system: System; readonly state: State } {
  const copy = copyOf(system)
  return { system: copy, state: copyState(system, copy, state) }
}

/** The input of a handler: a local state and a stimulus. */
type StepInput = Pick<Reaction, 'before' | 'stimulus'>

/** Returns the system's copy, and the same input in the ids of that copy. */
export function lookAheadAt(system: System, { before, stimulus }: StepInput): { readonly system: System } & StepInput {
  const copy = copyOf(system)
  return { system: copy, before: copyLocal(system, copy, before), stimulus: copyStimulus(system, copy, stimulus) }
}

/** Like `obsolete.isDead`, but adds nothing to the system's own tables. */
export function isDeadInCopy(system: System, receiver: number, envelope: number): boolean {
  const copy = copyOf(system)
  return copy.obsolete.isDead(copyLocal(system, copy, receiver), copyEnvelope(system, copy, envelope))
}

/** Does the work in a copy with this limit. Others look ahead in the same copy, so it gets its own limit back. */
export function withCatchUpLimit<T>({ cluster }: System, limit: CatchUpLimit, work: () => T): T {
  const { reader } = cluster.clock!
  const own = reader.limit
  reader.limit = limit
  try {
    return work()
  } finally {
    reader.limit = own
  }
}

function copyOf(system: System): System {
  const last = copies.get(system)
  const copy = last === undefined || last.size > COPY_SIZE_MAX ? system.copy() : last
  copies.set(system, copy)
  return copy
}

const copyTimer = ({ cluster }: System, to: System, timer: number): number =>
  to.cluster.timers.idOf(cluster.timers.of(timer), LOCATION)

const copyEnvelope = ({ messages }: System, to: System, envelope: number): number =>
  to.messages.envelopeOf(
    messages.senderOf(envelope),
    messages.receiverOf(envelope),
    messages.bodyOf(envelope),
    LOCATION,
  )

function copyStimulus(from: System, to: System, stimulus: number): number {
  const [kind, operand] = [stimulusKind(stimulus), stimulusOperand(stimulus)]
  if (kind === STIMULUS.receive) return stimulusOf(kind, copyEnvelope(from, to, operand))
  return kind === STIMULUS.timeout ? stimulusOf(kind, copyTimer(from, to, operand)) : stimulus
}

function copyLocal(from: System, to: System, local: number): number {
  const { locals, cluster } = from
  const timers = cluster.timers
    .in(locals.timersOf(local))
    .reduce((set, id) => to.cluster.timers.with(set, copyTimer(from, to, id), true), 0)
  const [node, flags] = [locals.nodeOf(local), locals.flagsOf(local)]
  return to.locals.idOf(node, locals.stateOf(local), timers, flags, LOCATION, locals.diskOf(local))
}

function copyState(from: System, to: System, state: State): State {
  const { at, cluster } = from
  return state.map((word, slot) => {
    if (slot < cluster.nodes.length) return copyLocal(from, to, word)
    if (slot === at.observers) return to.observers.copied(from.observers, word)
    if (slot === at.time) return to.times.wordOf(from.times.timeOf(word))
    if (slot === at.ages) return from.ages?.translated(word, (each) => copyEnvelope(from, to, each), to.ages) ?? word
    if (slot === at.history)
      return from.histories
        .eventsOf(word)
        .reduce((history, event) => to.histories.append(history, to.histories.eventOf(event)), Histories.EMPTY)
    return slot < at.network ? word : copyEnvelope(from, to, word)
  })
}
