/** A courier that reports a delivery to a depot, and variants of it. The depot is expected to miss a lost report. */
import { always, finallyHolds, suite, type ViewOf, vocabulary } from 'faultline'
import { Record } from 'immutable'

interface Parcels {
  role: 'courier' | 'depot'
  message: { type: 'report' } | { type: 'thanks' } | { type: 'greeting' }
  timer: 'remind'
  config: { reminds: boolean; route: number }
}
const { role, next, send, setTimer, protocol, variant } = vocabulary<Parcels>()

const Depot = Record({ isInformed: false })
const courier = role({
  init: ({ config }) =>
    next(
      Record({})(),
      send('depot', { type: 'greeting' }),
      send('depot', { type: 'report' }),
      ...(config.reminds ? [setTimer('remind')] : []),
    ),
  receive: { thanks: (state) => next(state) },
  timeout: { remind: (state) => next(state, send('depot', { type: 'report' })) },
})
const depot = role({
  init: () => Depot(),
  receive: {
    greeting: (state) => next(state, send('courier', { type: 'thanks' })),
    report: (state) => next(state.set('isInformed', true)),
  },
})
const configs = { plain: { reminds: false, route: 1 }, reminding: { reminds: true, route: 1 } }
const parcels = protocol({
  name: 'parcels',
  roles: { courier, depot },
  cluster: () => ({ courier: 1, depot: 1 }),
  configs,
  workload: () => [],
  faults: { loss: 1 },
})

export const original = suite(parcels, [
  finallyHolds<ViewOf<typeof parcels>>('the depot is informed', ({ nodes }) => nodes.depot[0]!.isInformed, {
    refuted: ({ reminds, route }) => (route > 1 ? null : reminds ? undefined : 'the report may be lost'),
  }),
])
const reusing = (changed: typeof parcels) => suite(changed, original.properties as never)

export const curt = reusing(variant(parcels, 'curt', { depot: { receive: { greeting: (state) => next(state) } } }))
export const idle = reusing(variant(parcels, 'idle', { courier: { timeout: { remind: (state) => next(state) } } }))
export const resized = reusing(
  protocol({ ...parcels.definition, name: 'resized', configs: { ...configs, reminding: configs.plain } }),
)
/** The original informs the depot with the report that this courier never sends. */
export const silent = reusing(variant(parcels, 'silent', { courier: { init: () => next(Record({})()) } }))
export const secretive = suite(parcels, [
  always<ViewOf<typeof parcels>>('the depot is never informed', ({ nodes }) => !nodes.depot[0]!.isInformed),
])
/** Expects a violation that cannot happen. */
export const overcautious = suite(
  parcels,
  original.properties.map((each) => ({ ...each, refuted: { reminding: 'the reminder may be lost' } })) as never,
)
