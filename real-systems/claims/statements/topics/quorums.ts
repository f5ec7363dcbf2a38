/** Claims about leaderless replication. */
import {
  type Claim,
  example,
  FOLKLORE,
  holds,
  limits,
  paraphrase,
  reached,
  refutes,
  repairs,
  requires,
  supports,
  unavailable,
  violated,
} from '../claim.js'

const CONVERGED = 'all live replicas hold the same copies'

export const quorumClaims: readonly Claim[] = [
  {
    id: 'rep-5',
    topic: 'replication',
    says: 'W + R > N guarantees strong consistency.',
    origin: paraphrase('replication'),
    systems: ['quorum stores', 'Cassandra'],
    isPopular: true,
    happens:
      'Quorums overlap only for writes that have finished. While a write is under way, one read can return the new value and a later read the old one. No fault is needed.',
    advice:
      "Make a read write its result back to a quorum before it answers. Cassandra's default, blocking read repair, does that; keep it on. Skewed timestamps and sloppy quorums still break the guarantee.",
    evidence: [
      example(
        supports(
          'Cassandra with N=5, W=R=3, blocking read repair and exact clocks',
          holds('cassandra-store', 'linearizable', {
            config: { replicas: 5, readLevel: 3, writeLevel: 3 },
            runs: 2_000,
          }),
        ),
      ),
      refutes('N=3, W=R=2', violated('quorum-store', 'linearizable', { config: 'majority' })),
      refutes(
        'A write times out halfway',
        violated('quorum-store', 'linearizable', { config: 'majority-timed-out-write' }),
      ),
      refutes(
        'Cassandra at QUORUM, without read repair',
        violated('cassandra-store', 'linearizable', { config: { readRepair: 'none' } }),
      ),
      repairs(
        'Reads write back before answering',
        holds('quorum-store', 'linearizable', { config: { reads: 'write-back' }, runs: 2_000 }),
      ),
    ],
  },
  {
    id: 'n-8',
    topic: 'replication',
    says: 'If W + R > N, every read quorum includes a node with the latest acknowledged write.',
    origin: paraphrase('replication'),
    systems: ['quorum stores', 'Dynamo'],
    includes: ['quorum-store'],
    happens:
      'That needs both quorums to come from the same N nodes. A sloppy quorum counts stand-in nodes, which a later read does not ask.',
    advice: 'Use strict quorums for data that must be read back at once.',
    evidence: [
      supports('Strict quorums', holds('quorum-store', 'read-your-writes', { config: 'majority-one-client' })),
      requires(
        'strict quorums',
        'Sloppy quorums',
        violated('dynamo-store', 'read-your-writes', { config: 'register-sloppy' }),
      ),
    ],
  },
  {
    id: 'n-7',
    topic: 'replication',
    says: 'With N=3 and W=R=2, a customer always sees the true status of an order.',
    origin: paraphrase('replication'),
    systems: ['quorum stores'],
    includes: ['quorum-store'],
    happens:
      'A client that is alone does. While someone else updates the order, the customer can see the new status and then the old one.',
    advice: 'Write back on reads, or have the client ignore versions older than one it has seen.',
    evidence: [
      supports('One client', holds('quorum-store', 'linearizable', { config: 'majority-one-client' })),
      limits('Another client writes meanwhile', violated('quorum-store', 'monotonic-reads', { config: 'majority' })),
    ],
  },
  {
    id: 'n-6',
    topic: 'replication',
    says: 'With N=3 and W=R=1, a replica can be stale, and nothing bounds for how long.',
    origin: paraphrase('consistency'),
    systems: ['quorum stores'],
    happens:
      'Quorum sizes set no time limit. A replica that misses one message stays stale until something repairs it.',
    advice: 'If you can tolerate only so much staleness, schedule repairs at least that often.',
    evidence: [
      example(
        supports(
          'One message is lost, and nothing repairs it',
          violated('quorum-store', CONVERGED, {
            config: { readQuorum: 1, writeQuorum: 1, clients: [[{ f: 'write', key: 'x', value: 1 }]] },
            faults: { loss: 1 },
          }),
        ),
      ),
    ],
  },
  {
    id: 'rep-6',
    topic: 'replication',
    says: 'With N=5 and W=3, writes fail when three nodes are unreachable.',
    origin: paraphrase('replication'),
    systems: ['Cassandra'],
    happens: 'Two replicas cannot give three acknowledgements, so the write never completes.',
    advice: 'Place replicas so that no single rack or zone holds a majority.',
    evidence: [
      example(
        supports(
          'A write, with three of five replicas unreachable',
          unavailable('cassandra-store', {
            config: { replicas: 5, readLevel: 3, writeLevel: 3, clients: [[{ f: 'write', value: 1, at: 'replica1' }]] },
            cutOff: ['replica1', 'replica2'],
          }),
        ),
      ),
    ],
  },
  {
    id: 'n-9',
    topic: 'replication',
    says: 'A write that timed out did not happen.',
    origin: FOLKLORE,
    systems: ['quorum stores'],
    isPopular: true,
    happens:
      'A write that times out is not rolled back. It stays on the replicas that it reached, and later reads can return it.',
    advice: 'Treat a timeout as an unknown outcome, and retry with an idempotent write.',
    evidence: [
      refutes(
        'The client gives up on a write',
        reached('quorum-store', 'a write of which nobody knows whether it happened is read', {
          config: 'majority-timed-out-write',
        }),
      ),
    ],
  },
  {
    id: 'rep-7',
    topic: 'replication',
    says: 'After background read repair, the next read is consistent.',
    origin: paraphrase('replication'),
    systems: ['quorum stores'],
    includes: ['quorum-store', 'quorum-store.reads'],
    happens:
      'The repair runs after the answer has been sent. The next read can overtake it, and a crash can prevent it altogether.',
    advice: 'Use blocking read repair for consistent reads, and scheduled repair for convergence.',
    evidence: [
      example(supports('The repair completes', holds('quorum-store', CONVERGED, { config: 'lost-store-read-repair' }))),
      limits(
        'The next read comes before the repair',
        violated('quorum-store', 'linearizable', { config: 'majority-read-repair' }),
      ),
      limits(
        'A node crashes',
        violated('quorum-store', CONVERGED, { config: 'lost-store-read-repair', faults: { loss: 1, crash: 1 } }),
      ),
    ],
  },
]
