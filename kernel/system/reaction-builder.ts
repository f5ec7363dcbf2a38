/** Turns a transition that a handler returned into a reaction: validates its effects, and interns its state and messages. */

import { ModelError } from '../base/errors.js'
import type { Transition } from '../vocabulary/vocabulary.js'
import type { HandlerOptions } from './calls.js'
import type { Cluster } from './cluster.js'
import { type Completion, completionOf } from './completions.js'
import { EffectTargets } from './effect-targets.js'
import { FLAG } from './events.js'
import type { Locals } from './locals.js'
import type { Messages } from './messages.js'
import type { WithProgramResults } from './program-results.js'
import { nodeEventOf, STIMULUS, stimulusKind, stimulusOperand } from './stimuli.js'
import type { EntryTable } from './workload/entry-table.js'

/** One reaction of a node to a stimulus. `before` and `after` are local state ids. */
export interface Reaction extends WithProgramResults {
  readonly before: number
  readonly stimulus: number
  readonly after: number
  /** The envelopes sent, ordered by content; on a FIFO network, by link and then in the order sent. */
  readonly sends: readonly number[]
  readonly completions: readonly Completion[]
  /** The label, when the handler offered a choice. */
  readonly choice: string | null
  /** Index of this transition among those that the handler offered. */
  readonly alternative: number
  readonly alternatives: number
}

interface ReactionTables {
  readonly cluster: Cluster
  readonly locals: Locals
  readonly messages: Messages
  readonly entries: EntryTable
  /** The reaction of a node's `init`. */
  start(node: number): Reaction
}

const NONE: readonly never[] = []

/** A list that has grown has spare room, and a system keeps every reaction. */
const trimmed = <T>(list: readonly T[]): readonly T[] => (list.length === 0 ? NONE : list.slice())

export class ReactionBuilder {
  readonly #targets: EffectTargets
  #completions = 0

  constructor(private readonly tables: ReactionTables) {
    this.#targets = new EffectTargets(tables.cluster)
  }

  /** Returns the node's initial state with the `kept` fields of `state`, as after a crash. */
  reset(local: number, state: unknown, kept: readonly string[] = []): unknown {
    const node = this.tables.locals.nodeOf(local)
    const fields = state as { get(field: string): unknown }
    let reset = this.tables.locals.stateOf(this.tables.start(node).before) as {
      set(field: string, value: unknown): typeof reset
    }
    for (const field of kept) reset = reset.set(field, fields.get(field))
    return reset
  }

  /** Throws `ModelError` if the transition has a malformed state or effect. */
  build(before: number, stimulus: number, options: HandlerOptions, alternative: number, location: string): Reaction {
    const { cluster, locals, messages, entries } = this.tables
    const [choice, transition] = options[alternative]!
    const { state, effects, results } = transition as Transition<unknown> & WithProgramResults
    const node = locals.nodeOf(before)
    const kind = stimulusKind(stimulus)
    const sends: number[] = []
    const completions: Completion[] = []
    const event = nodeEventOf(stimulus)
    const isDown = event?.erasesState || (kind !== STIMULUS.restart && locals.isCrashedProgram(before))
    // A timer that fires is spent; a crash clears them all.
    let timers = isDown ? 0 : locals.timersOf(before)
    let disk = locals.diskOf(event?.erasesDisk ? this.tables.start(node).before : before)
    if (kind === STIMULUS.timeout) timers = cluster.timers.with(timers, stimulusOperand(stimulus), false)
    let [lastMessage, lastBody]: [unknown, number] = [undefined, -1]
    for (const effect of effects) {
      switch (effect?.effect) {
        case 'send':
          // A broadcast sends the same object many times, so intern it once.
          if (effect.message !== lastMessage || lastBody < 0) {
            lastMessage = effect.message
            lastBody = messages.bodyIdOf(lastMessage, location)
          }
          sends.push(messages.envelopeWith(node, this.#targets.receiver(effect, location), lastBody))
          break
        case 'set-timer':
        case 'cancel-timer': {
          const timer = this.#targets.timerId(node, effect.timer, location)
          timers = cluster.timers.with(timers, timer, effect.effect === 'set-timer')
          break
        }
        case 'sync':
          if (disk === undefined)
            throw new ModelError(location, 'expected sync() in a role that is buffered, got one that is not')
          // The initial state is on disk already, and `reset` needs the result of `init`.
          if (kind !== STIMULUS.start) disk = this.reset(before, state, cluster.nodes[node]!.definition.durable)
          break
        case 'ok':
        case 'fail':
        case 'info':
          completions.push(completionOf(effect, this.#completions++, entries.indices, location))
          break
        default:
          throw new ModelError(
            location,
            `expected effects made by send, setTimer, cancelTimer, sync, complete or fail, got ${Array.isArray(effect) ? 'an array (is `...` missing?)' : String(effect)}`,
          )
      }
    }
    cluster.timers.expectFew(timers, location)
    // The sort is stable, so sorting by receiver alone preserves the order of each FIFO link.
    sends.sort(
      cluster.fifo ? (a, b) => messages.receiverOf(a) - messages.receiverOf(b) : (a, b) => messages.compare(a, b),
    )
    const flags = isDown ? 0 : locals.flagsOf(before) | FLAG.up
    const isUnchanged = state === locals.stateOf(before) && disk === locals.diskOf(before)
    const after = isUnchanged
      ? locals.withTimers(before, timers, flags)
      : locals.idOf(node, state, timers, flags, location, disk)
    const reaction = {
      before,
      stimulus,
      after,
      sends: trimmed(sends),
      completions: trimmed(completions),
      choice,
      alternative,
      alternatives: options.length,
    }
    return results === undefined ? reaction : { ...reaction, results }
  }
}
