/** Claims about copies that are behind: standbys, DNS caches, a wallet balance. */
import {
  type Claim,
  example,
  explains,
  holds,
  limits,
  paraphrase,
  refutes,
  repairs,
  supports,
  violated,
} from '../claim.js'

const NO_FALSE_ALARM = 'a standby that has replayed everything shows no lag'
const SHOWS_LAG = 'a standby that is behind shows lag'
const REPLAYS = 'the standby replays every commit'
const EXPIRES = 'one TTL after a change, every lookup returns the new address'
const NOT_DOUBLED = 'no top-up is credited twice'
const NOT_LOST = 'no confirmed top-up is lost'

export const stalenessClaims: readonly Claim[] = [
  {
    id: 'n-14',
    topic: 'replication',
    says: '`now() - pg_last_xact_replay_timestamp()` tells how far a standby is behind.',
    origin: paraphrase('replication'),
    systems: ['PostgreSQL'],
    isPopular: true,
    happens:
      'It is the age of the last replayed commit. While the primary is idle it keeps growing, although the standby has everything. The usual patch, reporting 0 when all received WAL is replayed, hides a standby that receives nothing.',
    advice: 'Compare `pg_current_wal_lsn()` on the primary with `pg_last_wal_replay_lsn()` on the standby.',
    evidence: [
      example(
        supports(
          'The standby is behind',
          holds('replication-lag', SHOWS_LAG, { config: 'replay-timestamp', exhaust: true }),
        ),
      ),
      refutes(
        'The primary is idle',
        violated('replication-lag', NO_FALSE_ALARM, { config: 'replay-timestamp', exhaust: true }),
      ),
      explains(
        'Reporting 0 when all received WAL is replayed',
        violated('replication-lag', SHOWS_LAG, { config: 'zero-if-replayed', exhaust: true }),
      ),
      repairs(
        'Comparing log positions, with an idle primary',
        holds('replication-lag', NO_FALSE_ALARM, { config: 'primary-lsn', exhaust: true }),
      ),
      repairs(
        'Comparing log positions, with delayed WAL',
        holds('replication-lag', SHOWS_LAG, { config: 'primary-lsn', exhaust: true }),
      ),
    ],
  },
  {
    id: 'n-15',
    topic: 'replication',
    says: 'A long query on a standby can hold up WAL replay for minutes, until you kill it.',
    origin: paraphrase('scenarios'),
    systems: ['PostgreSQL'],
    includes: ['standby-conflicts', 'standby-conflicts.killsQuery'],
    happens:
      'Replay waits only for a query that it conflicts with: usually because the primary has vacuumed, or taken an exclusive lock. By default PostgreSQL cancels that query itself after 30 seconds. Minutes of blocked replay mean that `max_standby_streaming_delay` was raised or set to -1.',
    advice:
      'Choose what a long query may cost: the query (a finite `max_standby_streaming_delay`), fresh data (-1), or bloat on the primary (`hot_standby_feedback=on`, which does not help against DDL). Give analytics its own standby.',
    evidence: [
      example(
        supports(
          'max_standby_streaming_delay=-1, and the primary vacuums',
          violated('standby-conflicts', REPLAYS, { config: 'wait-forever', exhaust: true }),
        ),
      ),
      supports(
        'The blocking query is killed',
        holds('standby-conflicts', REPLAYS, { config: 'kill-query', exhaust: true }),
      ),
      limits(
        'The default settings',
        violated('standby-conflicts', 'no query is cancelled', { config: 'defaults', exhaust: true }),
      ),
      explains(
        'The primary only inserts, and no vacuum runs',
        holds('standby-conflicts', REPLAYS, { config: 'inserts-no-vacuum', exhaust: true }),
      ),
      explains(
        'hot_standby_feedback=on',
        violated('standby-conflicts', 'the primary vacuums every dead row version', {
          config: 'feedback',
          exhaust: true,
        }),
      ),
    ],
    documented: {
      assumes: 'replay waits for a conflicting query, by default for 30 seconds',
      source: 'PostgreSQL manual, max_standby_streaming_delay',
      url: 'https://www.postgresql.org/docs/current/runtime-config-replication.html#GUC-MAX-STANDBY-STREAMING-DELAY',
    },
  },
  {
    id: 'n-26',
    topic: 'consistency',
    says: 'DNS is eventually consistent: after a change, resolvers come to return the new address.',
    origin: paraphrase('consistency'),
    systems: ['DNS'],
    includes: ['dns-cache'],
    happens:
      'Resolvers converge within the TTL that the record had when they cached it. Until then a client can get the new address and then the old one again. A cache inside the application ignores the TTL, and may never converge.',
    advice:
      'Lower the TTL at least one old TTL before a planned change. Keep `networkaddress.cache.ttl` short in JVM clients, and make the old server refuse writes.',
    evidence: [
      supports(
        'A resolver that honours the TTL',
        holds('dns-cache', EXPIRES, { config: 'one-resolver', exhaust: true }),
      ),
      explains(
        'The TTL is lowered together with the change',
        violated('dns-cache', EXPIRES, { config: 'ttl-lowered-late', exhaust: true }),
      ),
      explains(
        'The application caches addresses forever',
        violated('dns-cache', EXPIRES, { config: 'application-cache', exhaust: true }),
      ),
      explains(
        'The client uses two resolvers',
        violated('dns-cache', 'the old address never returns after the new one', {
          config: 'two-resolvers',
          exhaust: true,
        }),
      ),
    ],
    documented: {
      assumes: 'a resolver drops a record when its TTL runs out',
      source: 'RFC 1035, section 3.2.1',
      url: 'https://www.rfc-editor.org/rfc/rfc1035#section-3.2.1',
    },
  },
  {
    id: 'n-5',
    topic: 'consistency',
    says: 'If the wallet code writes the whole balance, a retry after a stale read credits the top-up twice.',
    origin: paraphrase('consistency'),
    systems: ['wallets'],
    happens:
      'Writing 500 twice leaves 500. The top-up doubles only if the retry reads the balance again and adds to it. Code that writes the whole balance has the opposite flaw: two concurrent top-ups overwrite each other, even with linearizable reads.',
    advice:
      'Make the write conditional on the version that was read. Better still, record each top-up under an idempotency key, which also protects the payment.',
    evidence: [
      example(
        limits(
          'The retry writes the same balance',
          holds('wallet-balance', NOT_DOUBLED, { config: 'same-write', exhaust: true }),
        ),
      ),
      supports(
        'The retry reads the balance and adds again',
        violated('wallet-balance', NOT_DOUBLED, { config: 'from-the-start', exhaust: true }),
      ),
      explains(
        'Two top-ups at once, reading from the leader',
        violated('wallet-balance', NOT_LOST, { config: 'two-top-ups', exhaust: true }),
      ),
      repairs(
        'Two top-ups at once, with compare-and-set',
        holds('wallet-balance', NOT_LOST, { config: 'compare-and-set', exhaust: true }),
      ),
    ],
  },
]
