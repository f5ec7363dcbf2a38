/** Claims about the order of events. */
import { type Claim, explains, FOLKLORE, holds, paraphrase, requires, supports, violated } from '../claim.js'

const IN_ORDER = 'the records of a producer are stored in their order'

export const clockClaims: readonly Claim[] = [
  {
    id: 'n-22',
    topic: 'time',
    says: 'A Kafka partition keeps records in the order in which a producer sent them.',
    origin: FOLKLORE,
    systems: ['Kafka'],
    includes: ['kafka-replication'],
    isPopular: true,
    happens:
      'A partition keeps the order of arrival. With several requests in flight, an earlier one can fail and be retried after a later one was stored. Only an idempotent producer numbers its records, so that the broker notices.',
    advice: 'Set `enable.idempotence=true`, or `max.in.flight.requests.per.connection=1`.',
    evidence: [
      supports(
        'Several requests in flight, with idempotence',
        holds('kafka-replication', IN_ORDER, { config: 'several-in-flight-idempotent' }),
      ),
      supports('One request in flight', holds('kafka-replication', IN_ORDER, { config: 'retries' })),
      requires(
        'an idempotent producer, or one request in flight',
        'Several requests in flight, without idempotence',
        violated('kafka-replication', IN_ORDER, { config: 'several-in-flight' }),
      ),
    ],
  },
  {
    id: 'clk-2',
    topic: 'time',
    says: 'By bounding clock uncertainty, TrueTime gives Spanner globally ordered timestamps.',
    origin: paraphrase('clocks'),
    systems: ['Spanner'],
    includes: ['spanner'],
    evidence: [
      supports('Clock errors within the bound', holds('spanner', 'strict-serializable', { config: 'skewed-clocks' })),
      supports('A transaction across two groups', holds('spanner', 'strict-serializable', { config: 'two-groups' })),
      explains(
        'A clock is further off than the bound',
        violated('spanner', 'strict-serializable', { config: 'clock-beyond-epsilon' }),
      ),
    ],
    happens:
      'A commit waits until its timestamp has passed on every clock. A transaction that starts later therefore gets a later timestamp, provided that no clock is further off than TrueTime reports.',
    advice:
      'Expect every commit to wait for about the clock uncertainty, and treat a broken bound as a correctness failure.',
  },
]
