/** Global history for the properties: failover leaders, acknowledged writes and promotion choices. */
import { Map, Record, Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { type ObservedStep, succeeded } from '../shared/observed.js'
import type { Config } from './configs.js'
import type { Message, Redis, Sentinel } from './state.js'

type Observation = ObservedStep<Message>

/** Sentinels that were elected, by epoch. */
export const leaders = {
  init: () => Map<number, Set<NodeId>>(),
  observe: (known: Map<number, Set<NodeId>>, { node, role, before, after }: Observation) => {
    if (role !== 'sentinel') return known
    const [old, now] = [before as Sentinel, after as Sentinel]
    if (now.phase !== 'selecting' || old.phase === 'selecting') return known
    return known.set(now.failoverEpoch, known.get(now.failoverEpoch, Set<NodeId>()).add(node))
  },
}

const Acknowledged = Record({ by: '' as NodeId, value: 0 })
type Acknowledgements = Map<OpId, ReturnType<typeof Acknowledged>>

/** Writes that a master has answered with OK. */
export const acknowledged = {
  init: (): Acknowledgements => Map(),
  observe: (known: Acknowledgements, { node, role, after, sent, completed }: Observation): Acknowledgements => {
    if (role !== 'redis') return known
    const answers = [
      ...succeeded(completed),
      ...sent.flatMap(({ message }) => (message.type === 'reply' ? [message.op] : [])),
    ]
    if (answers.length === 0) return known
    return (after as Redis).data
      .filter(({ op }) => answers.includes(op))
      .reduce((all, { op, value }) => all.set(op, Acknowledged({ by: node, value })), known)
  },
}

/** Masters that executed a write while no replica was keeping up. `null` where the configuration does not track lag. */
export const wroteAlone = {
  init: ({ maxLag }: Config): Set<NodeId> | null => (maxLag === undefined ? null : Set()),
  observe: (known: Set<NodeId> | null, { node, role, before, after }: Observation): Set<NodeId> | null => {
    if (known === null || role !== 'redis') return known
    const [old, now] = [before as Redis, after as Redis]
    return old.role === 'master' && old.good.isEmpty() && now.data.size > old.data.size ? known.add(node) : known
  },
}

/** Descriptions of illegal sentinel transitions. */
export const illegalTransitions = {
  init: () => Set<string>(),
  observe: (known: Set<string>, { node, role, event, before, after }: Observation): Set<string> => {
    if (role !== 'sentinel' || event.type === 'crash') return known
    const [old, now] = [before as Sentinel, after as Sentinel]
    if (now.configuration.epoch < old.configuration.epoch)
      return known.add(
        `epoch: ${node} knew ${old.configuration.master} as master of epoch ${old.configuration.epoch}, ` +
          `and went back to ${now.configuration.master} of epoch ${now.configuration.epoch}.`,
      )
    const { promoted, offsets } = now
    if (promoted === null || old.promoted !== null) return known
    const moreRecent = [...offsets].filter(([, offset]) => offset > offsets.get(promoted, 0)).map(([id]) => id)
    return moreRecent.length === 0
      ? known
      : known.add(`choice: ${node} promotes ${promoted}, though ${moreRecent.sort().join(' and ')} has processed more.`)
  },
}
