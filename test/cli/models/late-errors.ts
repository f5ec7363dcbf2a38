/** Models that violate a property in one place and have an error in another. */
import { always, ModelError, suite, type ViewOf, vocabulary } from 'faultline'
import { eventually } from 'faultline/properties'
import { Record } from 'immutable'

interface Dial {
  role: 'dial'
  timer: 'left' | 'right'
  /** The handler throws after this sequence of turns. */
  config: { jamsAt: string }
}
const { role, next, setTimer, protocol } = vocabulary<Dial>()

const State = Record({ turns: '' })
const TURNS_MAX = 10

function turn(state: ReturnType<typeof State>, timer: Dial['timer'], jamsAt: string) {
  if (state.turns.length === TURNS_MAX) return next(state)
  const turns = state.turns + timer[0]
  if (turns === jamsAt) throw new ModelError('dial', 'the dial jams')
  return next(state.set('turns', turns), setTimer(timer))
}

const dial = protocol({
  name: 'dial',
  roles: {
    dial: role({
      init: () => next(State(), setTimer('left'), setTimer('right')),
      timeout: {
        left: (state, { config }) => turn(state, 'left', config.jamsAt),
        right: (state, { config }) => turn(state, 'right', config.jamsAt),
      },
    }),
  },
  cluster: () => ({ dial: 1 }),
  configs: { smooth: { jamsAt: '' }, rarely: { jamsAt: 'rrlrllrl' }, 'at-once': { jamsAt: 'l' } },
  workload: () => [],
})

type View = ViewOf<typeof dial>
const startsRight = always<View>('starts right', ({ nodes }) => !nodes.dial[0]!.turns.startsWith('l'))
const bounded = always<View>('bounded', ({ nodes }) => nodes.dial[0]!.turns.length <= TURNS_MAX)
const stops = eventually<View>('stops', ({ nodes }) => nodes.dial[0]!.turns.length === TURNS_MAX)

export const safety = suite(dial, [startsRight, bounded])
export const liveness = suite(dial, [startsRight, stops])
