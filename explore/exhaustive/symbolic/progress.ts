/** Presents the states of a complete symbolic search to the progress check, which takes them one by one. */
import type { Run, State } from '../../../kernel/index.js'
import { samplePositions } from '../../judging/changed-answers.js'
import type { CandidateList } from '../../liveness/progress/index.js'
import type { StateContext } from './contexts.js'
import type { WordSet } from './diagram/index.js'
import type { SymbolicSpace } from './space.js'

/** Maximum number of states that are decoded from the diagrams. */
const LISTED_STATES_MAX = 200_000

/** Lists the selected states of every context, or returns `undefined` if they are too many. */
export function listStates(
  space: SymbolicSpace,
  select: (context: StateContext) => WordSet,
  runTo: (state: State) => Run,
): CandidateList | undefined {
  const states: State[] = []
  for (const context of space.contexts.all) {
    const words = select(context)
    if (states.length + space.sets.count(words) > LISTED_STATES_MAX) return undefined
    space.sets.someWord(words, (word) => {
      states.push(space.stateOf(context, word))
      return false
    })
  }
  return { size: states.length, at: (position) => ({ state: states[position]!, run: () => runTo(states[position]!) }) }
}

/** Maximum number of states that are tested one by one, without being kept. */
const TESTED_STATES_MAX = 10_000_000

/** Whether a state of the contexts passes the test. Returns `undefined` if they are too many. */
export function someStateOf(
  space: SymbolicSpace,
  contexts: readonly StateContext[],
  test: (state: State) => boolean,
): boolean | undefined {
  const { sets } = space
  if (contexts.reduce((sum, { words }) => sum + sets.count(words), 0) > TESTED_STATES_MAX) return undefined
  return contexts.some((context) => sets.someWord(context.words, (word) => test(space.stateOf(context, word))))
}

/** One state from each of a few contexts. */
export function sampleStates(space: SymbolicSpace): State[] {
  const contexts = space.contexts.all.filter(({ words }) => space.sets.count(words) > 0)
  return samplePositions(contexts.length).map((position) => {
    const context = contexts[position]!
    return space.stateOf(context, space.sets.firstWord(context.words))
  })
}
