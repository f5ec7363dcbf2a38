/** Machines with many configurations. A bug in a large one needs thousands of runs, and lies beyond the bounded search. */
import { always, ModelError, sometimes } from 'faultline'
import { anyValue, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'

type Config = { steps: number }
const { machine, forSome } = variables((_: Config) => ({ time: anyValue<number>(), hash: anyValue<number>() }))

const configsOf = (name: string, count: number, steps: number): Record<string, Config> =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`${name}${i}`, { steps }]))

/** After the choices 1, 3, 2, 0. */
const RARE_HASH = [1, 3, 2, 0].reduce((hash, choice) => (hash * 31 + choice * 7919 + 1) % 1_000_003, 0)

const hashing = (name: string, configs: Record<string, Config>) =>
  machine({
    name,
    configs,
    init: () => ({ time: 0, hash: 0 }),
    actions: ({ steps }) => ({
      Go: forSome([0, 1, 2, 3], (choice) => ({ time, hash }) => {
        if (steps < 0) throw new ModelError('Go', 'negative steps')
        if (steps === 4 && time === 4 && hash === RARE_HASH) throw new ModelError('Go', 'rare hash')
        return time < steps && { time: time + 1, hash: (hash * 31 + choice * 7919 + 1) % 1_000_003 }
      }),
    }),
  })

type State = { time: number; hash: number }
const noRareHash = always<State>('no rare hash', ({ time, hash }) => time < 30 || hash % 4001 !== 77)
const isTimed = always<State>('time is not negative', ({ time }) => time >= 0)

/** The first round proves the tiny configurations, and the second the small ones. */
export const oneOpen = machineSuite(
  hashing('one-open', { ...configsOf('tiny', 8, 2), ...configsOf('small', 7, 6), ...configsOf('large', 1, 30) }),
  [noRareHash],
)

/** Only the third round proves the medium configurations. */
export const provedLate = machineSuite(
  hashing('proved-late', { ...configsOf('medium', 3, 8), ...configsOf('large', 1, 30) }),
  [isTimed],
)

export const allOpen = machineSuite(hashing('all-open', configsOf('large', 4, 30)), [isTimed])

/** The second configuration throws long before the bug of the first shows. */
export const laterError = machineSuite(
  hashing('later-error', { ...configsOf('large', 1, 30), ...configsOf('broken', 1, -1) }),
  [noRareHash],
)

/** The first run decides the only property, and few runs reach the error. */
export const decidedAtOnce = machineSuite(hashing('decided-at-once', configsOf('tiny', 1, 4)), [
  sometimes<State>('time passes', ({ time }) => time > 0),
])

export const partlyCovered = machineSuite(hashing('partly-covered', configsOf('tiny', 2, 2)), [
  always<State>('time is short', ({ time }) => time < 3, { only: ['tiny0'] }),
])
