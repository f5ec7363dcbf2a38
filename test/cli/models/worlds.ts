/** Designs that are right in the named configurations, and some of which are wrong in a larger world. */
import { always, type Faults, suite, type ViewOf, vocabulary, vocabularyOf } from 'faultline'
import { decide, twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'
import { List, Record } from 'immutable'

const commits = vocabularyOf(twoPhaseCommit)
const ENOUGH = 3
const atomicity = propertiesOf(twoPhaseCommit, 'no participant commits while another aborts')

const withEnoughVotes = (name: string, onEnough: 'commit' | 'throw' | 'wait') =>
  commits.variant(twoPhaseCommit, name, (original) => ({
    coordinator: {
      receive: {
        vote(state, message, context) {
          const votes = state.yes.add(message.from).size
          const isEarly = !state.decision && message.vote === 'yes' && votes >= ENOUGH
          if (!isEarly || votes === context.nodes.participant.length || onEnough === 'wait')
            return original.coordinator.receive.vote(state, message, context)
          if (onEnough === 'throw') throw new Error('too many voters')
          return decide(state, 'commit', context.nodes.participant)
        },
      },
    },
  }))

const threeVotes = withEnoughVotes('three-votes', 'commit')
export const bug = suite(threeVotes, atomicity)
export const limited = suite(withEnoughVotes('limited', 'commit'), atomicity, { worlds: { participants: 3 } })
export const unworldly = suite(withEnoughVotes('unworldly', 'commit'), atomicity, { worlds: false })
export const throwing = suite(withEnoughVotes('throwing', 'throw'), atomicity)
export const correct = suite(withEnoughVotes('correct', 'wait'), atomicity)

/** The coordinator takes every vote of the fifth and later participants for a yes. */
const deafToLater = commits.variant(twoPhaseCommit, 'deaf-to-later', (original) => ({
  coordinator: {
    receive: {
      vote(state, message, context) {
        const vote = context.nodes.participant.indexOf(message.from) < 4 ? message.vote : 'yes'
        return original.coordinator.receive.vote(state, { ...message, vote }, context)
      },
    },
  },
}))
export const laterNo = suite(deafToLater, atomicity)

const unwilling = twoPhaseCommit.definition.configs['one-unwilling']!
export const ownConfigs = suite(
  commits.protocol({ ...threeVotes.definition, name: 'own-configs', configs: { unwilling } }),
  atomicity,
)

/** The suite of the base promises this, although the base breaks it in a larger world. */
const fewVotes = always<ViewOf<typeof twoPhaseCommit>>(
  'at most three vote yes',
  ({ nodes }) => nodes.coordinator[0]!.yes.size <= ENOUGH,
  { refuted: () => undefined },
)
export const ofBase = suite(twoPhaseCommit, [fewVotes])
export const inherited = suite(withEnoughVotes('inherited', 'wait'), [fewVotes])

const { role, next, send, complete, protocol, variant } = vocabulary<{
  role: 'gateway' | 'store'
  message: { type: 'add'; id: string }
  operation: { f: 'add' }
  config: { requests: number; faults: Faults }
}>()
const Store = Record({ total: 0, recent: List<string>() })
const WINDOW = 4

const dedup = protocol({
  name: 'dedup',
  roles: {
    gateway: role({
      init: () => Record({})(),
      invoke: { add: (state, { id }) => next(state, send('store', { type: 'add', id }), complete(id)) },
    }),
    store: role({
      init: () => Store(),
      receive: {
        add: (state, { id }) =>
          next(
            state.recent.includes(id)
              ? state
              : Store({ total: state.total + 1, recent: state.recent.unshift(id).take(WINDOW) }),
          ),
      },
    }),
  },
  cluster: () => ({ gateway: 1, store: 1 }),
  configs: { default: { requests: 2, faults: { duplication: 1 } } },
  fields: {
    requests: { about: 'the number of requests', least: 1, tried: 3 },
    faults: { about: 'fault budgets', budgets: { duplication: 1 } },
  },
  workload: ({ requests }) => [Array.from({ length: requests }, () => ({ f: 'add' as const }))],
  faults: ({ faults }) => faults,
})

type DedupView = ViewOf<typeof dedup>
const isCountedOnce = ({ nodes, history }: DedupView): boolean =>
  nodes.store[0]!.total <= history.filter(({ type }) => type === 'invoke').length
const countedOnce = always<DedupView>('each request is counted at most once', isCountedOnce, {
  refuted: () => undefined,
})
export const own = suite(dedup, [countedOnce])
/** Its base fails in the same worlds, but is the user's own too. */
export const ownVariant = suite(variant(dedup, 'durable', { store: { durable: ['total'] } }), [countedOnce])

const smallTotal = always<DedupView>('the total is small', ({ nodes }) => nodes.store[0]!.total <= 2, {
  only: ['default'],
})
const renamed = (name: string) => protocol({ ...dedup.definition, name })
export const unlisted = suite(renamed('unlisted'), [smallTotal])
export const unlistedAndWrong = suite(renamed('unlisted-and-wrong'), [
  smallTotal,
  always<DedupView>('each request is counted at most once', isCountedOnce),
])

const timers = vocabulary<{
  role: 'worker'
  message: never
  timer: { type: 'due'; id: string }
  operation: { f: 'add' }
  config: { requests: number }
}>()

/** Correct, but a long workload sets more timers than a node may have. */
const reminders = timers.protocol({
  name: 'reminders',
  roles: {
    worker: timers.role({
      init: () => Store(),
      invoke: {
        add: (state, { id }) =>
          timers.next(state.set('total', state.total + 1), timers.setTimer({ type: 'due', id }), timers.complete(id)),
      },
      timeout: { due: (state) => timers.next(state) },
    }),
  },
  cluster: () => ({ worker: 1 }),
  configs: { default: { requests: 2 } },
  fields: { requests: { about: 'the number of requests', least: 1, tried: 3 } },
  workload: ({ requests }) => [Array.from({ length: requests }, () => ({ f: 'add' as const }))],
  bounds: { timeout: 1 },
})

export const manyTimers = suite(reminders, [
  always<ViewOf<typeof reminders>>('the total is not negative', ({ nodes }) => nodes.worker[0]!.total >= 0),
])

const uploads = vocabulary<{
  role: 'uploader'
  message: { type: 'try' }
  config: { errors: number }
}>()
const Uploader = Record({ failures: 0, isStored: false, isDone: false })
const ATTEMPTS = 16

/** Each attempt may fail, and the uploader reports success at its last attempt unless `isHonest`. */
const uploaderWith = (name: string, isHonest: boolean) =>
  uploads.protocol({
    name,
    roles: {
      uploader: uploads.role({
        init: () => uploads.next(Uploader(), uploads.send('uploader', { type: 'try' })),
        receive: {
          try(state, _, { config }) {
            const stored = uploads.next(state.merge({ isStored: true, isDone: true }))
            if (state.failures >= config.errors) return stored
            const failed = state.set('failures', state.failures + 1)
            const retried =
              failed.failures < ATTEMPTS
                ? uploads.next(failed, uploads.send('uploader', { type: 'try' }))
                : uploads.next(failed.set('isDone', !isHonest))
            return uploads.choose({ succeeds: stored, fails: retried })
          },
        },
      }),
    },
    cluster: () => ({ uploader: 1 }),
    configs: { default: { errors: 2 } },
    fields: { errors: { about: 'the attempts that may fail', least: 0, tried: 3 } },
    workload: () => [],
  })

const isStoredWhenDone = always<ViewOf<ReturnType<typeof uploaderWith>>>(
  'a finished upload is stored',
  ({ nodes }) => nodes.uploader[0]!.isStored || !nodes.uploader[0]!.isDone,
)
export const lastAttempt = suite(uploaderWith('last-attempt', false), [isStoredWhenDone])
export const honestUploader = suite(uploaderWith('honest-uploader', true), [isStoredWhenDone])
