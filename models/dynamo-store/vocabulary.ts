/** Messages, states and rules of the Dynamo store. */
import { Map, Record, Set } from 'immutable'
import { type Context as ContextOf, type NodeId, type OpId, vocabulary } from '../../kernel/index.js'
import type { Config, Item, Request } from './configs.js'
import type { History, Version, Versions } from './versions.js'

export type Message =
  | { type: 'get'; op: OpId }
  | { type: 'found'; op: OpId; versions: Versions }
  | { type: 'put'; op: OpId; items: Set<Item>; context: History }
  | { type: 'written'; op: OpId; history: History }
  /** `instead` is the hint: the home node for which a fallback node stores the copy. */
  | { type: 'store'; op: OpId; versions: Versions; instead: NodeId | null }
  | { type: 'stored'; op: OpId; instead: NodeId | null }
  | { type: 'repair'; versions: Versions }
  | { type: 'hand-off' | 'handed-off'; versions: Versions }
  | { type: 'compare' | 'compared'; versions: Versions }

export interface DynamoStore {
  role: 'app' | 'node'
  message: Message
  timer: 'no-answer' | 'hand-off' | 'anti-entropy'
  operation: Request
  config: Config
  rules: {
    /** The history that a new version supersedes: its writer's context. `number` is the new version's number. */
    past: (context: History, coordinator: NodeId, number: number) => History
    /** The application's merge of siblings. */
    reconcile: (versions: Versions) => Set<Item>
    /** The context that an application sends with a write. */
    context: (known: History) => History
    /**
     * The name under which a node that can lose its disk numbers its next version. `unused` is a name that no version has.
     * A node may keep a name only while it knows every number that it has issued under it.
     */
    actor: (state: Node, unused: string, self: NodeId) => string
  }
}

export const { role, next, send, setTimer, complete, protocol, variant } = vocabulary<DynamoStore>()
export type Context = ContextOf<DynamoStore>

export const App = Record({
  role: 'app' as const,
  op: null as OpId | null,
  f: 'read' as Request['f'],
  item: null as Item | null,
  phase: 'answered' as 'reading' | 'writing' | 'answered',
  /** The versions reported by each node. */
  found: Map<NodeId, Versions>(),
  /** The history of its reads and writes, used as the context of its next write. */
  context: Map<NodeId, number>() as History,
})
export type App = ReturnType<typeof App>

/** A write at its coordinator, kept until each home node has it or is covered by a hint. */
export const Put = Record({
  app: '' as NodeId,
  stored: Set<NodeId>(),
  missing: Set<NodeId>(),
  history: Map<NodeId, number>() as History,
  isAnswered: false,
})
export type Put = ReturnType<typeof Put>

export const Node = Record({
  role: 'node' as const,
  versions: Set<Version>() as Versions,
  /** The actor epoch: the name under which this node has numbered versions since it got its present disk. */
  epoch: null as string | null,
  /** Hinted versions, by the home node that they are intended for. */
  hints: Map<NodeId, Versions>(),
  puts: Map<OpId, Put>(),
  /** Other home nodes known to hold the same versions. */
  agreed: Set<NodeId>(),
})
export type Node = ReturnType<typeof Node>

/** The first N nodes of the preference list. The rest are the fallback nodes, `standIns`. */
export const homes = ({ nodes, config }: Context): readonly NodeId[] => nodes.node.slice(0, config.homes)
export const standIns = ({ nodes, config }: Context): readonly NodeId[] => nodes.node.slice(config.homes)
