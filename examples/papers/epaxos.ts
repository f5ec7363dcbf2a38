/**
 * Egalitarian Paxos: any replica proposes a command in an instance that it owns. The replicas agree on the dependencies
 * of each instance, and derive the order of execution from them.
 *
 *     npx faultline check examples/papers/epaxos.ts/published --bail
 *
 * The error: one ballot number records both promises and votes, so a promise makes an old vote look recent.
 * The fix: a second ballot number, which only a vote changes.
 *
 * Source: the authors' TLA+ specification (github.com/efficient/epaxos). The error and the fix are from Sutra, "On the
 * correctness of Egalitarian Paxos" (2019), section 1, and github.com/otrack/on-epaxos-correctness. The EPaxos paper
 * was not compared, and the specification does not cover execution.
 * Faithful: pre-accept, accept and commit; ballots; a recovery's choice among accepted values.
 * Differs: messages go to all replicas, not to one quorum. The fast path needs 2f of the 2f + 1 replicas to pre-accept
 * the owner's value unchanged. A recovery keeps a value that f others pre-accepted so, even if the owner replies too.
 * Left out: smaller fast quorums, with their TryPreAccept phase; commands that commute; results for clients.
 * Assumes: a replica's log is durable; there are at most nine replicas.
 */
import { always, type Context, type NodeId, sometimes, suite, type ViewOf, vocabulary } from 'faultline'
import { List, Map, Record, Set } from 'immutable'

const NO_OP = 'no-op'

/** `deps` names the instances to execute first, and `seq` orders those that depend on each other. */
const Value = Record({ command: NO_OP, seq: 0, deps: Set<string>() })
type Value = ReturnType<typeof Value>

/** A replica's record of one instance. */
const Slot = Record({
  status: 'unseen' as 'unseen' | 'pre-accepted' | 'accepted' | 'committed',
  value: Value(),
  /** The highest ballot that the replica has joined. The owner starts in ballot 0. */
  ballot: 0,
  /** The ballot in which it claims to have voted for `value`. As published, this always equals `ballot`. */
  votedIn: 0,
  /** Pre-accepted in ballot 0, exactly as the owner proposed it. */
  unchanged: false,
})
type Slot = ReturnType<typeof Slot>

/** A phase that this replica leads. Its own reply is among the replies. */
const Round = Record({ phase: 'prepare' as 'prepare' | 'preAccept' | 'accept', replies: Map<NodeId, Slot>() })
type Round = ReturnType<typeof Round>

const Replica = Record({
  /** The number of its own instances in which the replica has proposed. */
  used: 0,
  slots: Map<string, Slot>(),
  rounds: Map<string, Round>(),
  executed: List<string>(),
})
type Replica = ReturnType<typeof Replica>

type RoundId = { instance: string; ballot: number }

interface EPaxos {
  role: 'replica'
  message:
    | ({ type: 'preAccept'; value: Value } & RoundId)
    | ({ type: 'preAcceptOk'; value: Value } & RoundId)
    | ({ type: 'accept'; value: Value } & RoundId)
    | ({ type: 'acceptOk' } & RoundId)
    | ({ type: 'prepare' } & RoundId)
    | ({ type: 'prepareOk'; slot: Slot } & RoundId)
    | { type: 'commit'; instance: string; value: Value }
  timer: { type: 'recover'; instance: string } | { type: 'slowPath'; instance: string }
  operation: { f: 'propose'; value: string }
  config: { replicas: number; commands: string[]; timeouts: number }
  rules: { promise: (slot: Slot, ballot: number) => Slot }
}

const { role, next, send, setTimer, cancelTimer, complete, protocol, variant } = vocabulary<EPaxos>()

const toOthers = ({ nodes, self }: Context<EPaxos>, message: EPaxos['message']) =>
  nodes.replica.filter((to) => to !== self).map((to) => send(to, message))

const toleratedFailures = ({ config }: Context<EPaxos>): number => Math.floor(config.replicas / 2)
const slotOf = (state: Replica, instance: string): Slot => state.slots.get(instance, Slot())
const setRecoveryTimer = (instance: string) => setTimer({ type: 'recover', instance })

/** A new vote or promise ends any round that the replica leads in the instance. */
const store = (state: Replica, instance: string, slot: Slot): Replica =>
  state.setIn(['slots', instance], slot).deleteIn(['rounds', instance])

const startRound = (
  state: Replica,
  instance: string,
  phase: Round['phase'],
  own: Slot,
  { self }: Context<EPaxos>,
): Replica => state.setIn(['rounds', instance], Round({ phase, replies: Map([[self, own]]) }))

/** All commands conflict, so a value depends on every other instance that the replica has seen. */
function withConflicts(state: Replica, instance: string, value: Value): Value {
  const others = state.slots.filter((slot, name) => name !== instance && slot.status !== 'unseen')
  const seq = Math.max(value.seq, 1, ...others.valueSeq().map((slot) => slot.value.seq + 1))
  return value.merge({ seq, deps: value.deps.union(others.keys()) })
}

function startPreAccept(state: Replica, instance: string, ballot: number, command: string, context: Context<EPaxos>) {
  const value = withConflicts(state, instance, Value({ command }))
  const slot = Slot({ status: 'pre-accepted', value, ballot, votedIn: ballot })
  const leading = startRound(store(state, instance, slot), instance, 'preAccept', Slot({ value }), context)
  return next(leading, setRecoveryTimer(instance), ...toOthers(context, { type: 'preAccept', instance, ballot, value }))
}

function startAccept(state: Replica, instance: string, value: Value, context: Context<EPaxos>) {
  const { ballot } = slotOf(state, instance)
  const slot = Slot({ status: 'accepted', value, ballot, votedIn: ballot })
  const leading = startRound(store(state, instance, slot), instance, 'accept', Slot(), context)
  return next(
    leading,
    cancelTimer({ type: 'slowPath', instance }),
    ...toOthers(context, { type: 'accept', instance, ballot, value }),
  )
}

const unionOf = (replies: Round['replies']): Value =>
  replies
    .map(({ value }) => value)
    .reduce((a: Value, b) => a.merge({ seq: Math.max(a.seq, b.seq), deps: a.deps.union(b.deps) }))

/**
 * Executes the instances whose transitive dependencies are committed. Those of one strongly connected component have
 * the same closure, and a later component has a larger one, so sorting by its size orders the components.
 */
function execute(state: Replica): Replica {
  const closure = (names: Set<string>): Set<string> => {
    const more = names.union(names.flatMap((name) => slotOf(state, name).value.deps))
    return more.size === names.size ? names : closure(more)
  }
  const ready = [...state.slots.keys()]
    .filter((name) => !state.executed.includes(name) && slotOf(state, name).value.command !== NO_OP)
    .map((name) => ({ name, needs: closure(Set([name])), seq: slotOf(state, name).value.seq }))
    .filter(({ needs }) => needs.every((name) => slotOf(state, name).status === 'committed'))
    .sort((a, b) => a.needs.size - b.needs.size || a.seq - b.seq || (a.name < b.name ? -1 : 1))
  return state.set('executed', state.executed.concat(ready.map(({ name }) => name)))
}

function learn(state: Replica, instance: string, value: Value) {
  const after = execute(store(state, instance, Slot({ status: 'committed', value })))
  const missing = [...value.deps].sort().filter((name) => slotOf(after, name).status !== 'committed')
  return next(
    after,
    cancelTimer({ type: 'recover', instance }),
    cancelTimer({ type: 'slowPath', instance }),
    ...missing.map(setRecoveryTimer),
  )
}

function commit(state: Replica, instance: string, value: Value, context: Context<EPaxos>) {
  const step = learn(state, instance, value)
  return next(step.state, ...step.effects, ...toOthers(context, { type: 'commit', instance, value }))
}

/** The replies so far, or `undefined` if this one belongs to a round that is over. */
function collect(
  state: Replica,
  { instance, ballot, from }: RoundId & { from: NodeId },
  phase: Round['phase'],
  reply: Slot,
) {
  const round = state.rounds.get(instance)
  return round?.phase === phase && slotOf(state, instance).ballot === ballot
    ? round.replies.set(from, reply)
    : undefined
}

const withReplies = (state: Replica, instance: string, replies: Round['replies']): Replica =>
  state.setIn(['rounds', instance, 'replies'], replies)

/** Continues with the value that may have been committed on the slow path or the fast path, or else starts again. */
function finishRecovery(
  state: Replica,
  { instance, ballot }: RoundId,
  replies: Round['replies'],
  context: Context<EPaxos>,
) {
  const slots = List(context.nodes.replica.flatMap((id) => replies.get(id) ?? []))
  const accepted = slots.filter(({ status }) => status === 'accepted').maxBy(({ votedIn }) => votedIn)
  if (accepted) return startAccept(state, instance, accepted.value, context)
  const unchanged = slots.filter((slot) => slot.unchanged)
  if (unchanged.size >= toleratedFailures(context))
    return startAccept(state, instance, unchanged.first()!.value, context)
  const seen = slots.find(({ status }) => status === 'pre-accepted')
  return startPreAccept(state, instance, ballot, seen?.value.command ?? NO_OP, context)
}

/** The last digit of a ballot is the number of its leader, so that no two replicas use the same one. */
const ballotAfter = (ballot: number, { nodes, self }: Context<EPaxos>): number =>
  (Math.floor(ballot / 10) + 1) * 10 + nodes.replica.indexOf(self) + 1

const replica = role({
  init: () => Replica(),
  durable: ['used', 'slots', 'executed'],
  recover: (state) => {
    const undecided = state.slots.filter(({ status }) => status !== 'committed')
    return next(state, ...[...undecided.keys()].sort().map(setRecoveryTimer))
  },
  invoke: {
    propose: (state, { id, value }, context) => {
      const used = state.used + 1
      const step = startPreAccept(state.set('used', used), `${context.self}.${used}`, 0, value, context)
      return next(step.state, ...step.effects, complete(id))
    },
  },
  receive: {
    preAccept: (state, { from, instance, ballot, value: proposed }) => {
      const old = slotOf(state, instance)
      if (old.status === 'committed' || ballot < old.ballot) return next(state)
      if (old.status === 'accepted' && old.votedIn === ballot) return next(state)
      const value = withConflicts(state, instance, proposed)
      const unchanged = ballot === 0 && value.equals(proposed)
      const slot = Slot({ status: 'pre-accepted', value, ballot, votedIn: ballot, unchanged })
      return next(
        store(state, instance, slot),
        setRecoveryTimer(instance),
        send(from, { type: 'preAcceptOk', instance, ballot, value }),
      )
    },
    preAcceptOk: (state, message, context) => {
      const { instance, ballot, value } = message
      const replies = collect(state, message, 'preAccept', Slot({ value }))
      if (!replies) return next(state)
      if (replies.size <= toleratedFailures(context)) return next(withReplies(state, instance, replies))
      if (ballot > 0 || replies.some((reply) => !reply.value.equals(value)))
        return startAccept(state, instance, unionOf(replies), context)
      if (replies.size >= 2 * toleratedFailures(context)) return commit(state, instance, value, context)
      return next(withReplies(state, instance, replies), setTimer({ type: 'slowPath', instance }))
    },
    accept: (state, { from, instance, ballot, value }) => {
      const old = slotOf(state, instance)
      if (old.status === 'committed' || ballot < old.ballot) return next(state)
      const slot = Slot({ status: 'accepted', value, ballot, votedIn: ballot })
      return next(
        store(state, instance, slot),
        setRecoveryTimer(instance),
        send(from, { type: 'acceptOk', instance, ballot }),
      )
    },
    acceptOk: (state, message, context) => {
      const { instance } = message
      const replies = collect(state, message, 'accept', Slot())
      if (!replies) return next(state)
      if (replies.size <= toleratedFailures(context)) return next(withReplies(state, instance, replies))
      return commit(state, instance, slotOf(state, instance).value, context)
    },
    commit: (state, { instance, value }) =>
      slotOf(state, instance).status === 'committed' ? next(state) : learn(state, instance, value),
    prepare: (state, { from, instance, ballot }, { rules }) => {
      const slot = slotOf(state, instance)
      if (slot.status === 'committed') return next(state, send(from, { type: 'commit', instance, value: slot.value }))
      if (ballot <= slot.ballot) return next(state)
      return next(
        store(state, instance, rules.promise(slot, ballot)),
        setRecoveryTimer(instance),
        send(from, { type: 'prepareOk', instance, ballot, slot }),
      )
    },
    prepareOk: (state, message, context) => {
      const { instance } = message
      const replies = collect(state, message, 'prepare', message.slot)
      if (!replies) return next(state)
      if (replies.size <= toleratedFailures(context)) return next(withReplies(state, instance, replies))
      return finishRecovery(state, message, replies, context)
    },
  },
  timeout: {
    // This needs at least five replicas. With three, every majority is a fast quorum.
    slowPath: (state, { instance }, context) => {
      const round = state.rounds.get(instance)
      const hasMajority = round?.phase === 'preAccept' && round.replies.size > toleratedFailures(context)
      return hasMajority ? startAccept(state, instance, unionOf(round.replies), context) : next(state)
    },
    recover: (state, { instance }, context) => {
      const slot = slotOf(state, instance)
      const ballot = ballotAfter(slot.ballot, context)
      const promised = store(state, instance, context.rules.promise(slot, ballot))
      const leading = startRound(promised, instance, 'prepare', slot, context)
      return next(leading, setRecoveryTimer(instance), ...toOthers(context, { type: 'prepare', instance, ballot }))
    },
  },
})

const epaxos = protocol({
  name: 'epaxos',
  roles: { replica },
  rules: { promise: (slot, ballot) => slot.merge({ ballot, votedIn: ballot }) },
  cluster: ({ replicas }) => ({ replica: replicas }),
  configs: { general: { replicas: 3, commands: ['a', 'b'], timeouts: 6 } },
  workload: ({ commands }) => commands.map((value) => [{ f: 'propose', value }]),
  faults: { crash: 1, restart: 1, loss: 2, unsent: 0 }, // `loss` covers the messages that a crash loses
  bounds: ({ timeouts }) => ({ timeout: timeouts }),
})

const twoBallots = variant(epaxos, 'two-ballots', { rules: { promise: (slot, ballot) => slot.set('ballot', ballot) } })

type View = ViewOf<typeof epaxos>

const describeValue = ({ command, seq, deps }: Value): string =>
  `${command} (seq ${seq}, deps {${[...deps].sort().join(', ')}})`

function findDisagreement({ nodes }: View): { instance: string; values: Value[] } | undefined {
  const committed = nodes.replica.flatMap(({ slots }) => [...slots].filter(([, slot]) => slot.status === 'committed'))
  for (const [instance, { value }] of committed) {
    const other = committed.find(([name, slot]) => name === instance && !slot.value.equals(value))
    if (other) return { instance, values: [value, other[1].value] }
  }
  return undefined
}

const properties = [
  always<View>('replicas commit the same value in an instance', (view) => findDisagreement(view) === undefined, {
    explain: (view) => {
      const { instance, values } = findDisagreement(view)!
      return `Instance ${instance} is committed as ${values.map(describeValue).join(' and as ')}.`
    },
  }),
  always<View>('replicas execute in the same order', ({ nodes }) =>
    nodes.replica.every((a) => nodes.replica.every((b) => a.executed.zip(b.executed).every(([x, y]) => x === y))),
  ),
  sometimes<View>('every command is executed', ({ nodes, config }) =>
    nodes.replica.some(({ executed }) => executed.size === config.commands.length),
  ),
]

export const published = suite(epaxos, properties)
export const fixed = suite(twoBallots, properties)
