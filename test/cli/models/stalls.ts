/** Designs that get stuck only beyond their declared scope, each with a twin that does not. */
import { always, eventually, finallyHolds, type NodeId, sometimes, suite, type ViewOf, vocabulary } from 'faultline'
import { Record, Set } from 'immutable'

const { role, next, send, setTimer, cancelTimer, protocol } = vocabulary<{
  role: 'leader' | 'replica'
  message: { type: 'put' } | { type: 'ack' }
  timer: 'retry'
  config: { replicas: number }
}>()

const Leader = Record({ attempts: 1, acked: Set<NodeId>(), status: 'sending', hasGivenUp: false })
const Replica = Record({ isStored: false })

interface Design {
  /** The number of replicas that it writes to. */
  readonly fanOut?: number
  readonly attempts?: number
  /** What it does once it has no attempts left. */
  readonly ending?: (replicas: number) => 'failed' | 'done' | 'spins' | 'silent'
  readonly hasTimer?: boolean
  /** Whether its requests may be lost, or only delayed. */
  readonly isLossy?: boolean
}

function upload({ fanOut = Infinity, attempts = Infinity, ending = () => 'failed', hasTimer = true, isLossy }: Design) {
  const attempt = (replicas: readonly NodeId[]) => [
    ...replicas.slice(0, fanOut).map((to) => send(to, { type: 'put' })),
    ...(hasTimer ? [setTimer('retry')] : []),
  ]
  const leader = role({
    init: ({ nodes }) => next(Leader(), ...attempt(nodes.replica)),
    timeout: {
      retry: (state, { nodes }) => {
        const counted = state.set('attempts', state.attempts + 1)
        if (state.attempts < attempts) return next(counted, ...attempt(nodes.replica))
        const status = ending(nodes.replica.length)
        return next(counted.merge({ status, hasGivenUp: true }), ...(status === 'spins' ? [setTimer('retry')] : []))
      },
    },
    receive: {
      ack: (state, { from }, { nodes }) => {
        if (state.hasGivenUp) return next(state)
        const acked = state.acked.add(from)
        if (acked.size < nodes.replica.length) return next(state.set('acked', acked))
        return next(state.merge({ acked, status: 'done' }), cancelTimer('retry'))
      },
    },
  })
  const replica = role({
    init: () => Replica(),
    receive: { put: (state, { from }) => next(state.set('isStored', true), send(from, { type: 'ack' })) },
  })
  return protocol({
    name: 'upload',
    roles: { leader, replica },
    cluster: ({ replicas }) => ({ leader: 1, replica: replicas }),
    configs: { usual: { replicas: 1 } },
    fields: { replicas: { about: 'number of replicas', least: 1, tried: 3 } },
    workload: () => [],
    faults: isLossy ? { loss: 1 } : {},
    bounds: { timeout: 1 },
  })
}

type View = ViewOf<ReturnType<typeof upload>>
const statusOf = ({ nodes }: View): string => nodes.leader[0]!.status
const isStored = ({ nodes }: View): boolean => nodes.replica.every((each) => each.isStored)
const succeeds = () => finallyHolds<View>('it succeeds', (view) => statusOf(view) === 'done')
const ends = () => finallyHolds<View>('it succeeds or fails', (view) => ['done', 'failed'].includes(statusOf(view)))
const stored = () => eventually<View>('every replica stores it', isStored)
const givesUp = () => sometimes<View>('it gives up', (view) => statusOf(view) === 'failed')
const isHonest = () => always<View>('success means stored', (view) => statusOf(view) !== 'done' || isStored(view))

export const promisesSuccess = suite(upload({ attempts: 6 }), [succeeds()])
export const assumesBound = suite(upload({ attempts: 6 }), [succeeds()], { worlds: { bounds: { timeout: 5 } } })
export const mayFail = suite(upload({ attempts: 6, isLossy: true }), [ends(), givesUp()])
export const failsLater = suite(upload({ attempts: 60 }), [ends(), givesUp()])
export const readsLateField = suite(upload({ attempts: 6 }), [
  always<View>(
    'it gives up only by failing',
    (view) => !view.nodes.leader[0]!.hasGivenUp || statusOf(view) === 'failed',
  ),
])
export const spins = suite(upload({ attempts: 6, ending: () => 'spins' }), [ends()])

const lies = upload({ attempts: 6, ending: (replicas) => (replicas > 1 ? 'done' : 'failed') })
export const liesToTwo = suite(lies, [isHonest()])
export const liesToTwoButHasOne = suite(lies, [isHonest()], { worlds: { replicas: 1 } })

const fallsSilent = upload({ attempts: 6, ending: (replicas) => (replicas > 1 ? 'silent' : 'failed') })
export const silentWithTwo = suite(fallsSilent, [ends()])

export const skipsFourth = suite(upload({ fanOut: 3 }), [succeeds()])
export const skipsFourthEventually = suite(upload({ fanOut: 3 }), [stored()])
export const skipsFourthWithoutTimer = suite(upload({ fanOut: 3, hasTimer: false }), [stored()])
export const reachesAll = suite(upload({}), [succeeds(), stored()])
