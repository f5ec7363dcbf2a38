/** Claims about consensus and locks. */
import {
  type Claim,
  explains,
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

const IN_ORDER = "no write of an earlier holder lands after a later holder's"

export const consensusClaims: readonly Claim[] = [
  {
    id: 'cons-1',
    topic: 'consensus',
    says: 'Raft elects at most one leader in a term, and rejects writes during an election.',
    origin: paraphrase('consensus'),
    systems: ['Raft'],
    includes: ['raft'],
    happens:
      'A server votes once in a term, and any two majorities share a server. Clients see a single copy across changes of leader.',
    advice: 'Retry with backoff during elections, with request ids so that a retry is applied once.',
    evidence: [
      supports('Three servers, repeated elections', holds('raft', 'election safety', { config: 'three-nodes' })),
      supports('What their clients see', holds('raft', 'linearizable', { config: 'three-nodes' })),
      supports(
        'A write reaches a server while no leader is elected',
        unavailable('raft', { config: { clients: [[{ f: 'write', value: 1, at: 'server1' }]] } }),
      ),
    ],
    open: 'No property measures the time without a leader.',
  },
  {
    id: 'n-11',
    topic: 'consensus',
    says: 'Two servers of a Raft cluster never act as the leader at the same moment.',
    origin: FOLKLORE,
    systems: ['Raft'],
    isPopular: true,
    happens:
      'Raft elects one leader in each term (claim cons-1), and promises no more. A leader that has not heard of the next election still acts as one, although it cannot commit new writes.',
    advice:
      'Do not let a node act on its own belief that it leads. Confirm reads with a majority, and pass the term to other systems as a fencing token.',
    evidence: [
      refutes(
        'A new election starts while the leader is alive',
        reached('raft', 'two servers take themselves for the leader', { config: 'three-nodes' }),
      ),
      explains('Leaders are counted by term', holds('raft', 'election safety', { config: 'three-nodes' })),
    ],
  },
  {
    id: 'n-12',
    topic: 'consensus',
    says: 'In Raft, an entry is committed as soon as a majority has it.',
    origin: paraphrase('consensus'),
    systems: ['Raft'],
    includes: ['raft'],
    happens:
      "That holds only for entries of the leader's current term. An older entry can be on a majority and still be overwritten by a later leader (figure 8 of the Raft paper).",
    advice: 'Rely on the commit index, never on a count of copies.',
    evidence: [
      supports(
        'Only entries of the current term are counted',
        holds('raft', 'leader completeness', { config: 'three-nodes' }),
      ),
      requires(
        "counting only entries of the leader's own term",
        'Entries of earlier terms are counted too',
        violated('raft/commits-earlier-terms', 'leader completeness'),
      ),
    ],
  },
  {
    id: 'cons-2',
    topic: 'consensus',
    says: 'Paxos and ZAB make nodes agree, even if some of them are slow or have crashed.',
    origin: paraphrase('consensus'),
    systems: ['Paxos', 'ZooKeeper'],
    includes: ['multi-paxos', 'zookeeper'],
    happens:
      'A new leader first asks a majority what it has accepted, and adopts the latest answer. What was committed therefore stays committed.',
    advice: 'Use an existing consensus service for decisions that must be unique.',
    evidence: [
      supports(
        'Multi-Paxos, with a crash and a new leader',
        holds('multi-paxos', 'committed logs agree', { config: 'restart' }),
      ),
      supports('ZAB, with a crash and a new leader', holds('zookeeper', 'committed logs agree', { config: 'crash' })),
      supports('Single-decree Paxos', holds('specs/paxos', 'at most one value is chosen', { exhaust: true })),
    ],
  },
  {
    id: 'cons-3',
    topic: 'consensus',
    says: 'Without assumptions about timing, consensus may never finish (FLP).',
    origin: paraphrase('consensus'),
    systems: ['Raft'],
    happens:
      'Candidates can time out and outbid each other forever. Nothing wrong is decided, but nothing is decided at all.',
    advice: 'Randomise election timeouts, and keep them well above the round-trip time.',
    evidence: [
      supports(
        'Timers may fire at any moment',
        violated('raft', 'a leader is elected, whenever timers fire', { config: 'duel', exhaust: true }),
      ),
    ],
    open: 'The run shows it for Raft. That every deterministic protocol has such a run is a theorem, which a search of models cannot prove.',
  },
  {
    id: 'cons-4',
    topic: 'consensus',
    says: 'A distributed lock, in etcd or in a database, ensures that only one scheduler works on a job at a time.',
    origin: paraphrase('consensus'),
    systems: ['Airflow', 'Kubernetes', 'etcd'],
    isPopular: true,
    happens:
      "Airflow's lock is a database transaction, so what a scheduler writes under it is rolled back if it loses the lock. A lease, as in Kubernetes or etcd, can expire while its holder is paused, and the holder then carries on beside its successor. Airflow does not use etcd.",
    advice:
      'Have the protected store check the lock: make each write conditional, or send a rising fencing token with it.',
    open: 'The model assumes that a whole Airflow scheduling pass is one transaction under the lock. Airflow also changes task state outside it, and two schedulers have launched a task twice that way (apache/airflow issue 57618, pull request 60330).',
    evidence: [
      supports(
        'A row lock that covers the whole pass, and a scheduler pauses',
        holds('scheduler-lock', 'a task is launched at most once', { config: 'airflow', exhaust: true }),
      ),
      requires(
        'a store that checks the lock on each write',
        'A Kubernetes lease, and the leader pauses',
        violated('scheduler-lock', 'a task is launched at most once', { config: 'kubernetes-paused', exhaust: true }),
      ),
      requires(
        'a store that checks the lock on each write',
        'An etcd lock whose lease expires',
        violated('etcd-lock', 'no update is lost', { config: 'lease-expiry' }),
      ),
      explains(
        'A ZooKeeper lock whose session expires',
        violated('zookeeper-lock', 'no update is lost', { config: 'session-expiry' }),
      ),
      repairs(
        'A Kubernetes lease with conditional writes',
        holds('scheduler-lock', 'a task is launched at most once', { config: 'kubernetes-conditional', exhaust: true }),
      ),
      repairs('An etcd lock with fencing tokens', holds('etcd-lock', 'no update is lost', { config: 'fenced' })),
      explains(
        'A minimal lock service, as an example to copy',
        violated('examples/lock-service.ts/withoutFencingToken', IN_ORDER, { config: 'two-workers' }),
      ),
    ],
  },
  {
    id: 'cons-5',
    topic: 'consensus',
    says: 'A conditional put is enough for writers to agree on the next version of a table.',
    origin: paraphrase('consensus'),
    systems: ['Delta Lake', 'S3'],
    includes: ['optimistic-commit/plain-put', 'optimistic-commit.puts'],
    happens:
      'The object store accepts the first writer of a name and rejects the rest, who retry with the next version.',
    advice:
      'Make sure that every writer uses the conditional put; checking first and writing afterwards is not enough.',
    evidence: [
      supports('Put-if-absent', holds('optimistic-commit', 'a log object is never replaced', { config: 'appends' })),
      explains('A plain put', violated('optimistic-commit/plain-put', 'a log object is never replaced')),
    ],
    documented: {
      assumes: 'the object store applies a conditional write atomically',
      source: 'Amazon S3 User Guide, conditional writes',
      url: 'https://docs.aws.amazon.com/AmazonS3/latest/userguide/conditional-writes.html',
    },
  },
  {
    id: 'n-13',
    topic: 'consensus',
    says: 'In KRaft mode, Kafka uses Raft to elect partition leaders and to commit its metadata.',
    origin: paraphrase('consensus'),
    systems: ['Kafka'],
    includes: ['kraft'],
    evidence: [
      supports('The active controller fails over', holds('kraft', 'committed logs agree', { config: 'failover' })),
      supports(
        'A controller crashes and restarts',
        holds('kraft', 'no acknowledged write is lost', { config: 'restart' }),
      ),
      limits(
        'Partition leaders are appointed by the controller, without a vote',
        holds('kafka-replication', 'one leader per epoch', { config: 'durable' }),
      ),
    ],
    happens:
      "Raft elects the active controller and replicates its log. Partition leaders are not voted for: the controller appoints one of the in-sync replicas and records that in the log. A partition's own records are not replicated by Raft.",
    advice:
      'Keep a majority of the controllers up. The durability of records still depends on `acks` and `min.insync.replicas`.',
    documented: {
      assumes: 'the controller picks each partition leader from the in-sync replicas',
      source: 'Kafka documentation, Design, Replica Management',
      url: 'https://kafka.apache.org/documentation/#design_replicamanagment',
    },
  },
  {
    id: 'n-25',
    topic: 'consensus',
    says: 'CockroachDB is strongly consistent across regions.',
    origin: paraphrase('consensus'),
    systems: ['CockroachDB'],
    includes: ['cockroachdb'],
    evidence: [
      supports(
        'One key, and clocks within the maximum offset',
        holds('cockroachdb', 'no stale reads', { config: 'single-key' }),
      ),
      limits(
        'Consecutive writes to keys on different nodes',
        violated('cockroachdb', 'strict-serializable', { config: 'causal-reverse' }),
      ),
      limits(
        'A clock is further off than the maximum offset',
        violated('cockroachdb', 'no stale reads', { config: 'clock-beyond-max-offset' }),
      ),
    ],
    open: 'The model has one node for each range, so it does not cover the replication by Raft.',
    happens:
      'Each key is linearizable while clocks stay within the maximum offset. Across keys, transactions are serializable but not strictly: a reader can see the later of two writes without the earlier one.',
    advice: 'Where the order of two writes matters, make them in one transaction. Monitor clock offsets.',
  },
]
