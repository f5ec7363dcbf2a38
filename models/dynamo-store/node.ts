/**
 * A storage node: holds versions, coordinates writes, keeps hints and runs anti-entropy.
 * Source: DeCandia et al., Dynamo (2007), sections 4.5 (writes), 4.6 (hinted handoff), 4.7 (anti-entropy);
 * basho/riak_kv#1094 and basho/riak_kv#1643 for actor epochs.
 */
import { Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { historyOf, includes, merge, Version, type Versions } from './versions.js'
import { type Context, homes, type Message, Node, next, Put, role, send, setTimer, standIns } from './vocabulary.js'

/** Merges versions. Any change clears the set of nodes known to agree. */
function mergeVersions(state: Node, versions: Versions): Node {
  const merged = merge(state.versions, versions)
  return merged.equals(state.versions) ? state : state.merge({ versions: merged, agreed: Set<NodeId>() })
}

const others = (context: Context) => homes(context).filter((id) => id !== context.self)
const isHome = (context: Context) => homes(context).includes(context.self)
const unsyncedPeers = ({ agreed }: Node, context: Context) => others(context).filter((id) => !agreed.has(id))

/** Schedules anti-entropy until all other home nodes are known to agree. */
const antiEntropyTimer = (state: Node, context: Context) =>
  context.config.antiEntropy && isHome(context) && unsyncedPeers(state, context).length > 0
    ? [setTimer('anti-entropy')]
    : []

const mayLoseDisk = ({ config }: Context): boolean => (config.faults.wipe ?? 0) > 0

/**
 * Chooses the actor of a write. Epochs matter only if a disk can be lost, so the actor is otherwise the node itself.
 * The id of the write stands for the timestamp or random number that makes a real epoch unique.
 */
const withEpoch = (state: Node, op: OpId, context: Context): Node =>
  mayLoseDisk(context) ? state.set('epoch', context.rules.actor(state, `${context.self}/${op}`, context.self)) : state

/** Stores a write's version. It is replicated with all siblings, so that version histories have no gaps. */
function addVersion(state: Node, items: Version['items'], past: Version['past'], { self, rules }: Context): Node {
  const by = state.epoch ?? self
  const number = 1 + Math.max(past.get(by, 0), historyOf(state.versions).get(by, 0))
  return mergeVersions(state, Set([Version({ by, number, past: rules.past(past, by, number), items })]))
}

const comparisons = (state: Node, context: Context) =>
  unsyncedPeers(state, context).map((to) => send(to, { type: 'compare', versions: state.versions }))

/** A node that may have lost its disk compares at once. Later, a delayed message could convince it that it is up to date. */
const refill = (state: Node, context: Context) =>
  mayLoseDisk(context) && context.config.antiEntropy && isHome(context) ? comparisons(state, context) : []

/** Acknowledges a write once W copies are stored, and drops it once every home node is covered. */
function acknowledgeIfStored(state: Node, op: OpId, put: Put, { config }: Context) {
  const isReached = put.stored.size >= config.writeQuorum
  const reply = isReached && !put.isAnswered ? [send(put.app, { type: 'written', op, history: put.history })] : []
  return {
    state: put.missing.isEmpty()
      ? state.deleteIn(['puts', op])
      : state.setIn(['puts', op], put.set('isAnswered', isReached)),
    effects: reply,
  }
}

/** Sets the timeout for home nodes, if the quorum is sloppy. */
const handoffTimer = ({ puts }: Node, context: Context) =>
  context.config.quorum === 'sloppy' && !puts.isEmpty() ? [setTimer('no-answer')] : []

/** Sends hinted copies to fallback nodes, for the home nodes that have not responded. */
function sendToFallbackNodes(state: Node, context: Context) {
  const hinted = [...state.puts.keys()].sort().flatMap((op) => {
    const missing = others(context).filter((id) => state.puts.get(op)!.missing.has(id))
    const free = standIns(context)
    return missing.map((instead, i) =>
      send(free[i % free.length]!, { type: 'store', op, versions: state.versions, instead }),
    )
  })
  return next(state, ...hinted, ...handoffTimer(state, context))
}

const isObsolete = ({ puts }: Node, message: Message): boolean => message.type === 'stored' && !puts.has(message.op)

export const node = role({
  init: () => Node(),
  durable: ['versions', 'epoch', 'hints'],
  obsolete: isObsolete,
  receive: {
    get: (state, { from, op }) =>
      next(state, send(from, { type: 'found', op, versions: state.hints.reduce(merge, state.versions) })),
    put: (state, { from, op, items, context: past }, context) => {
      const stored = addVersion(withEpoch(state, op, context), items, past, context)
      const { versions } = stored
      const put = Put({
        app: from,
        stored: Set([context.self]),
        missing: Set(others(context)),
        history: historyOf(versions),
      })
      const step = acknowledgeIfStored(stored, op, put, context)
      return next(
        step.state,
        ...others(context).map((to) => send(to, { type: 'store', op, versions, instead: null })),
        ...step.effects,
        ...handoffTimer(step.state, context),
        ...antiEntropyTimer(step.state, context),
      )
    },
    store: (state, { from, op, versions, instead }, context) => {
      const reply = send(from, { type: 'stored', op, instead })
      if (instead === null) {
        const stored = mergeVersions(state, versions)
        return next(stored, reply, ...antiEntropyTimer(stored, context))
      }
      const hints = state.hints.set(instead, merge(state.hints.get(instead, Set<Version>()), versions))
      return next(state.set('hints', hints), reply, setTimer('hand-off'))
    },
    stored: (state, { from, op, instead }, context) => {
      const put = state.puts.get(op)
      if (put === undefined) return next(state)
      const updated = put.merge({ stored: put.stored.add(from), missing: put.missing.delete(instead ?? from) })
      const step = acknowledgeIfStored(state, op, updated, context)
      return next(step.state, ...step.effects)
    },
    repair: (state, { versions }, context) => {
      const repaired = mergeVersions(state, versions)
      return next(repaired, ...antiEntropyTimer(repaired, context))
    },
    'hand-off': (state, { from, versions }, context) => {
      const stored = mergeVersions(state, versions)
      return next(stored, send(from, { type: 'handed-off', versions }), ...antiEntropyTimer(stored, context))
    },
    'handed-off': (state, { from, versions }) =>
      includes(versions, state.hints.get(from, Set())) ? next(state.deleteIn(['hints', from])) : next(state),
    compare: (state, { from, versions }, context) => {
      const merged = mergeVersions(state, versions)
      const known = merged.versions.equals(versions) ? merged.set('agreed', merged.agreed.add(from)) : merged
      return next(
        known,
        send(from, { type: 'compared', versions: known.versions }),
        ...antiEntropyTimer(known, context),
      )
    },
    compared: (state, { from, versions }, context) => {
      const merged = mergeVersions(state, versions)
      const known = merged.versions.equals(versions) ? merged.set('agreed', merged.agreed.add(from)) : merged
      return next(known, ...antiEntropyTimer(known, context))
    },
  },
  timeout: {
    'no-answer': (state, context) => sendToFallbackNodes(state, context),
    'hand-off': (state, context) =>
      next(
        state,
        ...homes(context).flatMap((to) => {
          const versions = state.hints.get(to)
          return versions === undefined ? [] : [send(to, { type: 'hand-off', versions })]
        }),
        ...(state.hints.isEmpty() ? [] : [setTimer('hand-off')]),
      ),
    'anti-entropy': (state, context) =>
      next(state, ...comparisons(state, context), ...antiEntropyTimer(state, context)),
  },
  recover: (state, context) =>
    next(
      state,
      ...(state.hints.isEmpty() ? [] : [setTimer('hand-off')]),
      ...refill(state, context),
      ...antiEntropyTimer(state, context),
    ),
})
