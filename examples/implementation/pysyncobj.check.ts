/**
 * PySyncObj 0.3.17 (Python), judged by the properties of the shipped Raft. Its acknowledgements carry no term, so a leader
 * counts one from an earlier term. The `python3` on the PATH must have the library.
 *
 *   pip install pysyncobj==0.3.17
 *   npx faultline check pysyncobj.check.ts
 */
import { suite } from 'faultline'
import { implemented, jsonLines } from 'faultline/implementation'
import { NoOp, Read, raft, type Server, threeNodes, Write } from 'faultline/models/raft'
import { propertiesOf } from 'faultline/properties'
import { List, Map, Set } from 'immutable'

interface Status {
  role: Server['role']
  term: number
  vote: string | null
  commit: number
  log: { term: number; command: { id: string; f: 'read' } | { id: string; f: 'write'; value: number } | null }[]
  voters: string[]
  match: Record<string, number>
}

function entryOf({ term, command }: Status['log'][number]) {
  if (command === null) return NoOp({ term })
  return command.f === 'read' ? Read({ term, op: command.id }) : Write({ term, op: command.id, value: command.value })
}

const pySyncObj = implemented(
  raft,
  {
    server: {
      adapter: jsonLines<Status>('python3', ['pysyncobj_adapter.py']),
      state: ({ role, term, vote, commit, log, voters, match }) => ({
        role,
        currentTerm: term,
        votedFor: vote,
        commitIndex: commit,
        log: List(log.map(entryOf)),
        votes: Set(voters),
        matchIndex: Map(match),
      }),
      timers: ({ role }) => [role === 'leader' ? 'heartbeat' : 'election'],
      messages: { toModel: () => undefined },
      label: ({ entries: _, command: __, ...shown }) => shown,
      assumes: ['the members are fixed and stay connected', 'the log is never compacted'],
    },
  },
  {
    name: 'pysyncobj',
    // The library runs over TCP, and sends entries only with its heartbeats, each of which is a timeout.
    network: { order: 'fifo' },
    configs: { 'no-faults': { ...threeNodes, faults: {}, timeouts: 8 } },
  },
)

export const pySyncObjSuite = suite(pySyncObj, propertiesOf(raft))
