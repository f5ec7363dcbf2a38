/**
 * Zyzzyva with four replicas, of which one is Byzantine. Replicas execute requests speculatively, in the primary's
 * order. A request completes when all four respond alike, or when three acknowledge a certificate of three responses.
 * The Byzantine replica is a pair of twins: replica1 and replica5 run the correct code, and sign with the same key.
 *
 *     npx faultline check examples/papers/zyzzyva.ts/published --bail
 *
 * The error: a new primary prefers a commit certificate to evidence from a later view.
 * The fix: it ranks all evidence by view. `zyzzyva-script.ts` tells the attack as a script.
 *
 * Source: Kotla et al., "Zyzzyva: Speculative Byzantine Fault Tolerance" (2007), and for the error Abraham et al.,
 * "Revisiting Fast Practical Byzantine Fault Tolerance" (2017). The model was compared with their abstracts and with
 * third-party summaries, not with the full texts. The fix is our reconstruction from the principle in the introduction
 * of the sequel, "Thelma, Velma, and Zelma" (2018). For twins, see Bano et al., "Twins: BFT Systems Made
 * Robust" (2021).
 * Faithful: both ways to complete, accusations, and the choice of a new view's history.
 * Differs: an order carries its whole history, so there are no holes to fill. A replica replaces its certificate with
 * one of a later view, even if that is shorter.
 * Left out: checkpoints, view confirmation, retransmission, proofs of misbehaviour, faulty clients, and durable state:
 * a replica that restarted would forget its votes, and so be a second faulty one.
 * Assumes: signatures cannot be forged. No twin invents a certificate or a view change, so messages omit their proofs.
 */
import { always, type Context, type NodeId, sometimes, suite, type ViewOf, vocabulary } from 'faultline'
import { Map, Record, Set } from 'immutable'

const REPLICAS = 4
/** 2f + 1: any two such sets share a correct replica. */
const QUORUM = 3
/** f + 1: any such set has a correct replica. */
const WEAK_QUORUM = 2

/** Each caller has one request. A history is a string of requests. */
const REQUESTS = ['a', 'b']
const HISTORIES = ['ab', 'ba', 'a', 'b']

/** A history, with the view in which it was executed or certified. */
const Stamp = Record({ view: -1, history: '' })
type Stamp = ReturnType<typeof Stamp>

/** What a replica tells the primary of a new view. */
const Report = Record({ executed: Stamp(), certificate: Stamp() })
type Report = ReturnType<typeof Report>

interface Zyzzyva {
  role: 'replica' | 'caller'
  message:
    | { type: 'request'; request: string }
    | { type: 'order'; view: number; history: string }
    | { type: 'response'; stamp: Stamp }
    | { type: 'commit'; stamp: Stamp }
    | { type: 'localCommit'; stamp: Stamp }
    | { type: 'accuse'; view: number }
    | { type: 'viewChange'; view: number; report: Report }
    | { type: 'newView'; view: number; history: string }
  timer: 'suspect' | 'slowPath'
  config: { lastView: number; timeouts: number }
  rules: { historyFor: (reports: Report[]) => string }
}
type Message = Zyzzyva['message']

const { role, next, send, setTimer, cancelTimer, protocol, variant } = vocabulary<Zyzzyva>()

/** The identity with which a node signs. Quorums count keys, so the twins have one vote between them. */
const keyOf = (node: NodeId): NodeId => (node === 'replica5' ? 'replica1' : node)

const isPrimary = (node: NodeId, view: number): boolean => keyOf(node) === `replica${(view % REPLICAS) + 1}`

const toReplicas = ({ nodes, self }: Context<Zyzzyva>, message: Message) =>
  nodes.replica.filter((to) => keyOf(to) !== keyOf(self)).map((to) => send(to, message))

const Replica = Record({
  view: 0,
  changing: false,
  executed: Stamp({ view: 0 }),
  certificate: Stamp(),
  /** Requests to order if this replica becomes the primary. */
  requests: Set<string>(),
  accusers: Set<NodeId>(),
  reports: Map<NodeId, Report>(),
})
type Replica = ReturnType<typeof Replica>

/** Executes a history speculatively, and responds to the callers of the requests that are new in this view. */
function speculate(state: Replica, history: string, { nodes }: Context<Zyzzyva>) {
  const stamp = Stamp({ view: state.view, history })
  const fresh = history.slice(state.executed.view === state.view ? state.executed.history.length : 0)
  const responses = [...fresh].map((request) =>
    send(nodes.caller[REQUESTS.indexOf(request)]!, { type: 'response', stamp }),
  )
  return next(state.merge({ executed: stamp, changing: false, reports: Map() }), ...responses)
}

const enterView = (state: Replica, view: number): Replica =>
  state.merge({ view, changing: true, accusers: Set(), reports: Map() })

function changeView(state: Replica, view: number, context: Context<Zyzzyva>) {
  const report = Report({ executed: state.executed, certificate: state.certificate })
  const reports = Map(isPrimary(context.self, view) ? [[keyOf(context.self), report] as [NodeId, Report]] : [])
  return next(
    enterView(state, view).set('reports', reports),
    setTimer('suspect'),
    ...toReplicas(context, { type: 'viewChange', view, report }),
  )
}

function recordAccusation(state: Replica, by: NodeId, context: Context<Zyzzyva>) {
  const accusers = state.accusers.add(keyOf(by))
  return accusers.size >= WEAK_QUORUM
    ? changeView(state, state.view + 1, context)
    : next(state.set('accusers', accusers))
}

/** A view starts with the history that the reports support, followed by the requests that it lacks. */
function firstHistory({ requests }: Replica, reports: Replica['reports'], { rules, nodes }: Context<Zyzzyva>): string {
  const kept = rules.historyFor(nodes.replica.flatMap((id) => reports.get(id) ?? []))
  return kept + REQUESTS.filter((request) => requests.has(request) && !kept.includes(request)).join('')
}

const replica = role({
  init: () => next(Replica(), setTimer('suspect')),
  receive: {
    request: (state, { request }, context) => {
      if (state.executed.history.includes(request)) return next(state)
      if (state.changing || !isPrimary(context.self, state.view))
        return next(state.set('requests', state.requests.add(request)))
      const history = state.executed.history + request
      const step = speculate(state, history, context)
      return next(step.state, ...step.effects, ...toReplicas(context, { type: 'order', view: state.view, history }))
    },
    order: (state, { from, view, history }, context) => {
      const isCurrent = view === state.view && !state.changing && isPrimary(from, view)
      return isCurrent && history.startsWith(state.executed.history) ? speculate(state, history, context) : next(state)
    },
    commit: (state, { from, stamp }) => {
      if (state.changing || stamp.view !== state.view || !state.executed.history.startsWith(stamp.history))
        return next(state)
      const isNewer = stamp.view > state.certificate.view || stamp.history.length > state.certificate.history.length
      return next(isNewer ? state.set('certificate', stamp) : state, send(from, { type: 'localCommit', stamp }))
    },
    accuse: (state, { from, view }, context) =>
      view === state.view ? recordAccusation(state, from, context) : next(state),
    viewChange: (state, { from, view, report }, context) => {
      // One message suffices, because it stands for the accusations that caused it.
      const joined = view > state.view ? changeView(state, view, context) : next(state)
      if (view < state.view || !joined.state.changing || !isPrimary(context.self, view)) return joined
      const reports = joined.state.reports.set(keyOf(from), report)
      if (reports.size < QUORUM) return next(joined.state.set('reports', reports), ...joined.effects)
      const history = firstHistory(state, reports, context)
      const step = speculate(joined.state, history, context)
      return next(step.state, ...step.effects, ...toReplicas(context, { type: 'newView', view, history }))
    },
    newView: (state, { view, history }, context) => {
      if (view < state.view || (view === state.view && !state.changing)) return next(state)
      const step = speculate(view > state.view ? enterView(state, view) : state, history, context)
      return next(step.state, ...step.effects, setTimer('suspect'))
    },
  },
  timeout: {
    suspect: (state, context) => {
      if (state.view >= context.config.lastView) return next(state)
      const step = recordAccusation(state, context.self, context)
      return next(step.state, ...step.effects, ...toReplicas(context, { type: 'accuse', view: state.view }))
    },
  },
})

const Caller = Record({
  responses: Map<Stamp, Set<NodeId>>(),
  certificate: Stamp(),
  acknowledged: Set<NodeId>(),
  /** The history with which the request completed. */
  completed: null as string | null,
})

const finish = ({ history }: Stamp) => next(Caller({ completed: history }), cancelTimer('slowPath'))

const caller = role({
  init: (context) => {
    const request = REQUESTS[context.nodes.caller.indexOf(context.self)]!
    return next(Caller(), ...toReplicas(context, { type: 'request', request }))
  },
  receive: {
    response: (state, { from, stamp }) => {
      if (state.completed !== null) return next(state)
      const signers = state.responses.get(stamp, Set<NodeId>()).add(keyOf(from))
      if (signers.size === REPLICAS) return finish(stamp)
      const after = state.set('responses', state.responses.set(stamp, signers))
      if (signers.size < QUORUM || stamp.view <= state.certificate.view) return next(after)
      return next(after.merge({ certificate: stamp, acknowledged: Set() }), setTimer('slowPath'))
    },
    localCommit: (state, { from, stamp }) => {
      if (!stamp.equals(state.certificate)) return next(state)
      const acknowledged = state.acknowledged.add(keyOf(from))
      return acknowledged.size >= QUORUM ? finish(stamp) : next(state.set('acknowledged', acknowledged))
    },
  },
  timeout: {
    slowPath: (state, context) => next(state, ...toReplicas(context, { type: 'commit', stamp: state.certificate })),
  },
})

/** The histories that f + 1 replicas report, each with the latest view that f + 1 of them vouch for. */
const speculated = (reports: Report[]): Stamp[] =>
  HISTORIES.flatMap((history) => {
    const views = reports
      .filter(({ executed }) => executed.history.startsWith(history))
      .map(({ executed }) => executed.view)
    return views.length >= WEAK_QUORUM ? [Stamp({ history, view: views.sort((a, b) => b - a)[WEAK_QUORUM - 1]! })] : []
  })

/** The commit certificates, longest first. */
const certified = (reports: Report[]): Stamp[] =>
  reports.map(({ certificate }) => certificate).sort((a, b) => b.history.length - a.history.length || b.view - a.view)

/** Earlier evidence takes precedence: a later history counts only if it extends the one so far. */
const mergeEvidence = (evidence: Stamp[]): string =>
  evidence.reduce((kept, { history }) => (history.startsWith(kept) ? history : kept), '')

export const zyzzyva = protocol({
  name: 'zyzzyva',
  roles: { replica, caller },
  rules: { historyFor: (reports) => mergeEvidence([...certified(reports), ...speculated(reports)]) },
  cluster: () => ({ replica: REPLICAS + 1, caller: REQUESTS.length }),
  configs: { 'general-twin': { lastView: 3, timeouts: 10 } },
  workload: () => [],
  faults: { loss: 2 },
  bounds: ({ timeouts }) => ({ timeout: timeouts }),
})

/** The sort is stable, so a certificate still takes precedence within a view. */
export const latestView = variant(zyzzyva, 'latest-view', {
  rules: {
    historyFor: (reports) =>
      mergeEvidence([...certified(reports), ...speculated(reports)].sort((a, b) => b.view - a.view)),
  },
})

type View = ViewOf<typeof zyzzyva>

export const properties = [
  always<View>(
    'completed requests agree on the history',
    ({ nodes }) => {
      const [a, b] = nodes.caller.map(({ completed }) => completed ?? '') as [string, string]
      return a.startsWith(b) || b.startsWith(a)
    },
    {
      explain: ({ nodes }) => {
        const [a, b] = nodes.caller.map(({ completed }) => completed)
        return `The requests completed with the histories "${a}" and "${b}", of which neither extends the other.`
      },
    },
  ),
  sometimes<View>('both requests complete', ({ nodes }) => nodes.caller.every(({ completed }) => completed !== null)),
]

export const published = suite(zyzzyva, properties)
export const fixed = suite(latestView, properties)
