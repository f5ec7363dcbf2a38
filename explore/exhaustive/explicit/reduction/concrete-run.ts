/** Turns the path of a reduced search into a run of the unreduced protocol, with consistent node names. */
import { type ChosenEvent, catchModelError, EVENT, eventOf, Run, type State } from '../../../../kernel/index.js'
import { isEnabled } from '../../../../kernel/system/index.js'
import { normalise } from '../../../state-space/normal.js'
import { pathTo } from '../../../state-space/path.js'
import type { States } from '../../../state-space/states.js'
import type { ReducedSpace } from './reduced-space.js'

/**
 * Returns a run whose states have the representatives on the path to `index`. It is as long as the path, plus the
 * steps that remove dead messages which block a FIFO link.
 */
export const concreteRunTo = (space: ReducedSpace, set: States, index: number): Run =>
  concreteRunAlong(space, pathTo(set, index))

/** The same for a path of representatives that begins with the initial state. */
export function concreteRunAlong(space: ReducedSpace, path: readonly State[]): Run {
  const run = new Run(space.system)
  const { network } = space.system.at
  for (const wanted of path.slice(1)) {
    const isWanted = (found: State): boolean =>
      found.length === wanted.length && hasSamePrefix(found, wanted, found.length)
    // If `obsolete` is false, the real state still holds messages that the search dropped.
    const includesWanted = (found: State): boolean =>
      hasSamePrefix(found, wanted, network) && wanted.slice(network).every((each) => found.includes(each, network))
    let choice = choiceTo(space, run, isWanted)
    while (choice === undefined) {
      const unblocking = unblockingStep(space, run.last)
      if (unblocking === undefined) break
      run.take(unblocking)
      choice = choiceTo(space, run, isWanted)
    }
    if (space.dropsDead) choice ??= choiceTo(space, run, includesWanted)
    if (choice === undefined) throw space.irreproducible()
    run.take(choice)
  }
  return run
}

const hasSamePrefix = (a: State, b: State, length: number): boolean =>
  a.every((word, i) => i >= length || word === b[i])

/** Returns the first choice whose successor's representative satisfies `isWanted`. */
function choiceTo(space: ReducedSpace, run: Run, isWanted: (found: State) => boolean): ChosenEvent | undefined {
  const { system, last: state } = run
  const events: number[] = []
  system.enabled(state, events, events)
  for (const event of events)
    for (let alternative = 0; alternative < system.alternativeCount(state, event); alternative++) {
      const after = system.successor(state, event, alternative)
      const found = catchModelError(() => representative(space, after))
      if (found instanceof Error) throw run.blame(found, { event, alternative })
      if (isWanted(found)) return { event, alternative }
    }
  return undefined
}

export function representative(space: ReducedSpace, state: State): number[] {
  const words = Int32Array.from(state)
  normalise(space.system, words, words.length)
  return space.representative([...words])
}

/** Delivers a dead message at the head of a link. Failing that, drops one at its end, where it keeps others from being dropped. */
export function unblockingStep({ system, dropsDead }: ReducedSpace, state: State): ChosenEvent | undefined {
  // Only FIFO links can be blocked. A repeated message stays in flight, so delivering it would never make progress.
  if (!dropsDead || !system.cluster.fifo || system.cluster.repeats) return undefined
  const dead = system.inFlight(state).filter((envelope) => system.obsolete.isDeadIn(state, envelope))
  const eventsOf = (kind: number): number[] => dead.map((envelope) => eventOf(kind, envelope))
  const event = [...eventsOf(EVENT.deliver), ...eventsOf(EVENT.drop)].find((each) => isEnabled(system, state, each))
  return event === undefined ? undefined : { event, alternative: 0 }
}
