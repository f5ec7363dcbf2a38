/** Claims about kinds of failure and their remedies. */
import { type Claim, example, explains, holds, onData, paraphrase, refutes, supports, violated } from '../claim.js'

const FENCED = 'storage takes no write of a master after one of a newer master'

export const failureClaims: readonly Claim[] = [
  {
    id: 'fail-1',
    topic: 'failures',
    says: 'If a machine fails on one day in 1,000, a cluster of 200 has an 18% chance of a failure each day, which is close to certain.',
    origin: paraphrase('faults'),
    systems: ['clusters'],
    happens:
      'The figure is right, but it is far from certainty. With independent failures, most days pass without one; most weeks do not.',
    advice: 'Plan for routine failures, and compute the odds from the number of machines and the length of the job.',
    evidence: [
      example(supports('The quoted figures, from `1 - 0.999^n`', onData('failure-odds', 'holds'))),
      refutes('200 machines', onData('failure-certain', 'violated')),
    ],
  },
  {
    id: 'fail-2',
    topic: 'failures',
    says: 'Speculative execution deals with a straggler: run the task twice, and keep the attempt that finishes first.',
    origin: paraphrase('faults'),
    systems: ['Spark'],
    includes: ['output-committer/writes-directly', 'output-committer/authorises-everybody'],
    happens:
      'Both attempts run and both produce output. It is safe only if something lets exactly one of them publish it.',
    advice: 'Write through an output committer. Turn speculation off for tasks with other side effects.',
    evidence: [
      supports(
        'Attempts commit through a coordinator',
        holds('output-committer', 'a task is in the output once', { config: 'speculative' }),
      ),
      explains(
        'Attempts write straight to the output',
        violated('output-committer/writes-directly', 'a task is in the output once'),
      ),
    ],
    open: 'The model has no durations, so it shows that one result is kept, not that the job finishes sooner.',
  },
  {
    id: 'fail-3',
    topic: 'failures',
    says: 'A partition can leave two leaders; fencing tokens or STONITH stop the old one from writing over its successor.',
    origin: paraphrase('faults'),
    systems: ['Redis Sentinel', 'PostgreSQL'],
    includes: ['sentinel-failover', 'streaming-replication', 'sentinel-failover.storage'],
    happens:
      'The old leader cannot tell that it was replaced, and keeps writing. Either the storage rejects it, or it is stopped before its successor starts. Fencing does not bring back writes that the new leader never received.',
    advice: 'Check a fencing token at the storage, or make promotion wait until the old leader is confirmed down.',
    evidence: [
      example(
        supports(
          'A partition isolates the master',
          violated('sentinel-failover', 'one master at a time accepts writes', { config: 'isolated-master' }),
        ),
      ),
      supports('No fencing', violated('sentinel-failover', FENCED, { config: 'unfenced-storage' })),
      supports('The storage checks tokens', holds('sentinel-failover', FENCED, { config: 'fenced-storage' })),
      supports(
        'The old primary is stopped first',
        holds('streaming-replication', 'one server at a time accepts writes', { config: 'fenced' }),
      ),
      explains(
        'The storage checks tokens, but replication is asynchronous',
        violated('sentinel-failover', 'no acknowledged write is lost', { config: 'fenced-storage' }),
      ),
    ],
  },
  {
    id: 'fail-4',
    topic: 'failures',
    says: 'A node that lies calls for a Byzantine protocol; ordinary consensus assumes that nodes only stop.',
    origin: paraphrase('faults'),
    systems: ['Byzantine agreement', 'Raft'],
    includes: ['reliable-broadcast', 'reliable-broadcast.quorums'],
    evidence: [
      supports(
        'A Raft server acknowledges an entry that it lacks',
        violated('raft-byzantine', 'no acknowledged write is lost', { config: 'false-acknowledgement' }),
      ),
      supports(
        'Reliable broadcast among four nodes, of which the sender lies',
        holds('reliable-broadcast', 'no two correct processes deliver different values', { config: 'four-nodes' }),
      ),
      explains(
        'Three nodes, of which the sender lies',
        violated('reliable-broadcast', 'no two correct processes deliver different values', {
          config: 'three-nodes-small-quorums',
          exhaust: true,
        }),
      ),
    ],
    happens:
      'One forged message makes Raft lose an acknowledged write. Reliable broadcast tolerates one liar among four nodes, but not among three.',
    advice:
      'Use checksums and authentication against accidents. If a member itself may lie, you need a Byzantine protocol and 3f + 1 nodes.',
  },
  {
    id: 'fail-5',
    topic: 'failures',
    says: 'A gray failure passes heartbeats; application-level checks and circuit breakers catch it.',
    origin: paraphrase('faults'),
    systems: ['health checks'],
    includes: ['gray-failure', 'gray-failure.check', 'gray-failure.breaker'],
    evidence: [
      supports(
        'Only heartbeats',
        violated('gray-failure', 'no two requests in a row fail', { config: 'heartbeats', exhaust: true }),
      ),
      supports(
        'Application-level checks',
        holds('gray-failure', 'a failed backend costs at most one request', {
          config: 'application-check',
          exhaust: true,
        }),
      ),
      supports(
        'A circuit breaker',
        holds('gray-failure', 'no two requests in a row fail', { config: 'circuit-breaker', exhaust: true }),
      ),
    ],
    open: 'In the model, a gray backend fails every probe. Real probes can miss partial failures.',
    happens:
      'A heartbeat bypasses the request path, so the balancer keeps using the backend. A probe along that path removes it. A circuit breaker limits the damage, but spends a real request on each trial.',
    advice: 'Let health checks do what a request does, and put a circuit breaker in front of each backend.',
    documented: {
      assumes: 'a gray backend passes the failure detector while its requests fail',
      source: 'Huang et al., Gray Failure (HotOS 2017), abstract',
      url: 'https://www.cs.jhu.edu/~huang/paper/grayfailure-hotos17.pdf',
    },
  },
]
