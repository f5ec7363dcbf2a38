/**
 * Variants of two-phase commit that add a timer with many outcomes. A search in which that timer is free spends a small limit of
 * states within a few steps, while one that counts it against a bound of 0 gets much deeper.
 */
import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, choose, setTimer, mapTransitions } = vocabularyOf(twoPhaseCommit, {
  state: { coordinator: { drawn: 0 } },
  timers: { draw: {} },
})
const NUMBERS = Array.from({ length: 200 }, (_, i) => i + 1)

const drawing = (erasesVote: boolean) =>
  suite(
    variant(twoPhaseCommit, erasesVote ? 'erasing' : 'keeping', ({ coordinator }) => ({
      coordinator: {
        invoke: {
          commit: (...args) =>
            mapTransitions(coordinator.invoke.commit(...args), ({ state, effects }) =>
              next(state, ...effects, setTimer('draw')),
            ),
        },
        timeout: {
          draw: (state) => choose(Object.fromEntries(NUMBERS.map((drawn) => [drawn, next(state.set('drawn', drawn))]))),
        },
      },
      participant: {
        receive: {
          decide: (state, { decision }) =>
            next(state.decision ? state : state.merge({ decision, vote: erasesVote ? null : state.vote })),
        },
      },
    })),
    propertiesOf(twoPhaseCommit, 'no participant commits while another aborts', 'a vote is never changed'),
  )

/** It violates the lemma 'a vote is never changed', past which a search goes on. */
export const erasing = drawing(true)
export const keeping = drawing(false)
