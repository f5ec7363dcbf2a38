/** raftos 0.2.6 (Python), judged by the properties of the shipped Raft. RAFTOS_PYTHON is an interpreter that has it. */
import { suite } from 'faultline'
import { implemented, jsonLines } from 'faultline/implementation'
import { at, raft, type Server, threeNodes, Write, write } from 'faultline/models/raft'
import { propertiesOf } from 'faultline/properties'
import { List, Map, Set } from 'immutable'

interface Status extends Pick<Server, 'role' | 'currentTerm' | 'votedFor' | 'commitIndex'> {
  log: { term: number; op: string; value: number }[]
  matchIndex: Record<string, number>
}

const clients = [at('server1', write(1), write(2)), at('server2', write(3), write(4))]

const raftos = implemented(
  raft,
  {
    server: {
      adapter: jsonLines<Status>(process.env.RAFTOS_PYTHON ?? 'python3', ['adapter.py']),
      state: ({ log, matchIndex, ...rest }) => ({
        ...rest,
        log: List(log.map((entry) => Write(entry))),
        matchIndex: Map(matchIndex),
        // raftos only counts its votes.
        votes: Set<string>(),
      }),
      timers: ({ role }) => [role === 'leader' ? 'heartbeat' : 'election'],
      messages: { toModel: () => undefined },
    },
  },
  { name: 'raftos', configs: { 'no-faults': { ...threeNodes, clients } } },
)

export const raftosSuite = suite(
  raftos,
  propertiesOf(raft, 'committed entries are on a majority', 'matchIndex never decreases', 'one vote per term'),
)
