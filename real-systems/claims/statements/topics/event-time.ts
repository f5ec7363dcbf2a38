/** Claims about the order of events, watermarks and incremental loads. */
import {
  type Claim,
  example,
  explains,
  holds,
  paraphrase,
  refutes,
  repairs,
  requires,
  supports,
  violated,
} from '../claim.js'

const CAUSAL = 'a cause sorts before its effect'
const COUNTED = 'an event within the watermark delay is counted'
const NONE_SKIPPED = 'the cursor skips no committed row'

export const eventTimeClaims: readonly Claim[] = [
  {
    id: 'clk-1',
    topic: 'time',
    says: 'Skewed clocks put timestamps in the wrong order; offsets within a partition and logical clocks keep the right one.',
    origin: paraphrase('clocks'),
    systems: ['Kafka', 'NTP'],
    includes: ['event-order', 'event-order.sortBy', 'event-order.partitionBy'],
    happens:
      'With skewed clocks a payment can carry an earlier timestamp than its order. Offsets are immune to skew, but record only the order of arrival in one partition. Logical clocks order only those events between which the clock was passed along.',
    advice:
      'Give related events the same partition key, and wait for the acknowledgement before triggering the next one. Across partitions, pass a Lamport or hybrid clock with every call.',
    evidence: [
      example(
        supports(
          'Sorted by timestamp, with one skewed clock',
          violated('event-order', CAUSAL, { config: 'timestamp', exhaust: true }),
        ),
      ),
      supports(
        'Sorted by offset; producers wait for the acknowledgement',
        holds('event-order', CAUSAL, { config: 'offset', exhaust: true }),
      ),
      supports('Sorted by Lamport clock', holds('event-order', CAUSAL, { config: 'lamport', exhaust: true })),
      supports('Sorted by hybrid logical clock', holds('event-order', CAUSAL, { config: 'hybrid', exhaust: true })),
      requires(
        'producers that wait for the acknowledgement',
        'Sorted by offset; producers do not wait',
        violated('event-order', CAUSAL, { config: 'offset-unacknowledged', exhaust: true }),
      ),
      requires(
        'a clock that is passed with every call',
        'The logical clock is not passed along',
        violated('event-order', CAUSAL, { config: 'hybrid-side-channel', exhaust: true }),
      ),
    ],
  },
  {
    id: 'clk-3',
    topic: 'time',
    says: 'With a watermark of 5 minutes, events that are up to 5 minutes late are still counted.',
    origin: paraphrase('clocks'),
    systems: ['Flink'],
    includes: ['watermarks'],
    isPopular: true,
    happens:
      'Lateness is measured against the timestamps that the job has read, not against the wall clock. A punctual event is dropped if something else has pushed the watermark ahead: a partition that is read faster, a producer with a fast clock, or an idleness timeout. Without that timeout, one silent partition keeps windows open.',
    advice:
      'Assign watermarks per partition, in the source. Reject timestamps from the future. Send late events to a side output and monitor it, above all with `withIdleness`.',
    evidence: [
      example(
        supports(
          'A watermark per partition; events up to 5 minutes late',
          holds('watermarks', COUNTED, { config: 'within-delay', exhaust: true }),
        ),
      ),
      requires(
        'a watermark for each partition',
        'One watermark over all partitions',
        violated('watermarks', COUNTED, { config: 'global-watermark', exhaust: true }),
      ),
      explains(
        "A producer's clock is 6 minutes fast",
        violated('watermarks', COUNTED, { config: 'fast-clock', exhaust: true }),
      ),
      requires(
        'no idleness timeout',
        'A partition resumes after it was marked idle',
        violated('watermarks', COUNTED, { config: 'idle-timeout', exhaust: true }),
      ),
      explains(
        'An event is 6 minutes late',
        violated('watermarks', 'no event is dropped', { config: 'beyond-delay', exhaust: true }),
      ),
      explains(
        'A partition goes silent, with no idleness timeout',
        violated('watermarks', 'a window closes once the stream has moved past it', {
          config: 'idle-partition',
          exhaust: true,
        }),
      ),
    ],
  },
  {
    id: 'n-21',
    topic: 'time',
    says: 'Database transaction ids only increase, so they are safe wherever strict order matters.',
    origin: paraphrase('clocks'),
    systems: ['PostgreSQL'],
    isPopular: true,
    happens:
      'A transaction gets its id when it first writes, but its rows appear when it commits. If 2 commits before 1, a load that polls `WHERE txid > :cursor` moves on to 2 and never sees 1. No error is raised, and no failure is needed.',
    advice:
      'Poll only ids below `pg_snapshot_xmin(pg_current_snapshot())`; a long transaction then delays the load instead of losing rows. If you need commit order, read the log (change data capture).',
    evidence: [
      refutes(
        'Polling for ids above the highest one seen',
        violated('polled-source', NONE_SKIPPED, { config: 'by-id', exhaust: true }),
      ),
      explains(
        'Each poll reads the last two ids again',
        violated('polled-source', NONE_SKIPPED, { config: 'lookback', exhaust: true }),
      ),
      repairs(
        'Polling only below the oldest open transaction',
        holds('polled-source', 'every committed row is copied', { config: 'below-xmin-any-order', exhaust: true }),
      ),
      repairs(
        'Reading the commit log',
        holds('polled-source', 'rows are copied in commit order', { config: 'commit-log', exhaust: true }),
      ),
    ],
  },
]
