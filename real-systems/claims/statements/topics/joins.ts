/** Claims about distributed joins, skew and spilling. */
import {
  type Claim,
  example,
  explains,
  FOLKLORE,
  limits,
  onData,
  paraphrase,
  refutes,
  repairs,
  supports,
} from '../claim.js'

export const joinClaims: readonly Claim[] = [
  {
    id: 'join-1',
    topic: 'joins',
    says: 'A shuffle join of 50 GB with 2 GB moves about 52 GB, or 2 GB if the large table is pre-partitioned.',
    origin: paraphrase('joins'),
    systems: ['Spark'],
    happens:
      'Equal keys hash to the same task, so the tasks together return exactly the plain join. Every row crosses the network, except the few that already are on the right executor.',
    advice: 'Filter rows and drop columns before the join. Bucket a table that is often joined on the same key.',
    evidence: [
      example(
        supports(
          '100 million orders of 500 bytes, 10 million customers of 200 bytes',
          onData('bytes-shuffle', 'holds'),
        ),
      ),
      supports('Inner, outer, semi and anti joins after a shuffle', onData('shuffle', 'holds')),
      supports('The orders are bucketed by customer', onData('bytes-bucketed', 'holds')),
    ],
  },
  {
    id: 'join-2',
    topic: 'joins',
    says: 'Broadcasting the small table avoids the shuffle and gives the same result.',
    origin: paraphrase('joins'),
    systems: ['Spark'],
    happens:
      "Not if the join must keep that table's unmatched rows. Each task sees only part of the other table, so none can tell that a row has no match anywhere. Spark therefore does not build a broadcast hash join on that side, even with a hint.",
    advice:
      'Broadcast the right side of a left join, the left side of a right join, or either side of an inner join. Check the plan to see whether the hint was applied.',
    evidence: [
      example(supports('The right side of an inner, left, semi or anti join', onData('broadcast-right', 'holds'))),
      supports('The left side of an inner or right join', onData('broadcast-left', 'holds')),
      supports('2 GB of customers are sent to every executor', onData('bytes-broadcast', 'holds')),
      limits('If the left side of a left join were broadcast', onData('broadcast-preserved-side', 'violated')),
      limits('If one side of a full outer join were broadcast', onData('broadcast-full-join', 'violated')),
    ],
  },
  {
    id: 'join-3',
    topic: 'joins',
    says: 'Salting spreads a hot key and keeps the result, as long as both sides use the same number of salts.',
    origin: paraphrase('joins'),
    systems: ['Spark'],
    happens:
      'Matching salts are not enough. The usual recipe builds the key with `concat_ws`, which skips nulls, so rows with null keys start to match each other. An outer join that preserves the copied side returns its unmatched copies too.',
    advice: 'Join on key and salt as two columns, or use `concat`. Copy only a side that the join does not preserve.',
    evidence: [
      supports('20 salts', onData('skew-salted', 'holds')),
      supports("Inner, left, semi and anti joins on `concat(key, '_', salt)`", onData('salted', 'holds')),
      supports('The copied side has one salt too few', onData('salted-too-few-copies', 'violated')),
      limits("The salted key is `concat_ws('_', key, salt)`", onData('salted-concat-ws', 'violated')),
      limits('A right or full join preserves the copied side', onData('salted-preserved-side', 'violated')),
      explains('The copied side has one salt too many', onData('salted-spare-copies', 'holds')),
    ],
  },
  {
    id: 'n-16',
    topic: 'joins',
    says: 'Salting with `rand()` is a sound way to spread a hot join key.',
    origin: paraphrase('joins'),
    systems: ['Spark'],
    isPopular: true,
    happens:
      'When shuffle output is lost, the map task runs again. If its rows arrive in another order, as they can after an earlier shuffle, they get other salts. A row can then move to a task that has already finished and be lost, or leave one and be joined twice (SPARK-38160). An engine that notices the difference has to rerun the finished tasks too, or fail the job.',
    advice: 'Compute the salt from the row, for example `pmod(hash(order_id), 20)`.',
    evidence: [
      example(supports('Random salts, and no task is retried', onData('salted', 'holds'))),
      limits('A retried task reads its rows in another order', onData('retry-other-order', 'violated')),
      explains('A retried task reads them in the same order', onData('retry-same-order', 'holds')),
      repairs('The salt is a hash of the order id', onData('retry-salt-from-id', 'holds')),
    ],
  },
  {
    id: 'join-4',
    topic: 'joins',
    says: 'Z-ordering a table by the join key lets Spark skip its shuffle.',
    origin: paraphrase('joins'),
    systems: ['Spark', 'Delta Lake'],
    isPopular: true,
    happens:
      'Z-ordering puts similar values close together and cuts files by size, so one key can span several files. A join needs all rows of a key in one task. Skipping the shuffle would lose rows, so the whole table is shuffled anyway.',
    advice:
      'Use Z-ordering to skip files in filters. To avoid a shuffle, bucket by the join key in a format that supports it, with the same number of buckets on both sides.',
    evidence: [
      example(refutes('The Z-ordered table is partitioned as the join needs it', onData('bytes-z-order', 'violated'))),
      refutes('If the shuffle of a Z-ordered table were skipped', onData('z-order-unshuffled', 'violated')),
      repairs('A sort-merge join of bucketed tables, without a shuffle', onData('bucketed', 'holds')),
      repairs('The orders are bucketed by customer', onData('bytes-bucketed', 'holds')),
      explains('The bucket counts differ, without a shuffle', onData('bucketed-differently', 'violated')),
    ],
    documented: {
      assumes: 'Z-ordering cuts files by row count, not at key boundaries',
      source: 'Delta Lake documentation, Optimizations, Z-Ordering',
      url: 'https://docs.delta.io/latest/optimizations-oss.html',
    },
  },
  {
    id: 'join-5',
    topic: 'joins',
    says: 'A broadcast join does not help with a hot key in the large table.',
    origin: FOLKLORE,
    systems: ['Spark'],
    isPopular: true,
    happens:
      'The shuffle creates the straggler, by sending all rows of the hot key to one task. A broadcast join leaves them where they are. Only skew in the input partitions remains.',
    advice: 'If the small side fits in memory, try broadcasting it before you salt.',
    open: 'The tutorial warns only of skew in the small table, which is not checked.',
    evidence: [
      refutes('A broadcast join over input partitions of equal size', onData('skew-broadcast', 'holds')),
      explains('The orders are already partitioned by customer', onData('skew-broadcast-skewed-input', 'violated')),
    ],
  },
  {
    id: 'fail-1c',
    topic: 'joins',
    says: 'After a shuffle, one executor gets all rows of a hot key, 20% or 30% of the table, and each of the others a tiny share.',
    origin: paraphrase('joins'),
    systems: ['Spark'],
    happens:
      "The others divide what is left, so their share depends on the size of the cluster. The hot key's share does not: more executors leave the straggler almost unchanged.",
    advice:
      'Compare the largest task with the median. If the gap is wide, salt or broadcast instead of adding executors.',
    evidence: [
      example(supports('20% on one key, 50 executors', onData('skew-50-executors', 'holds'))),
      supports('20% on one key, 200 executors', onData('skew-200-executors', 'holds')),
      supports('30% on one key, 100 executors', onData('skew-100-executors', 'holds')),
    ],
  },
  {
    id: 'fail-1b',
    topic: 'joins',
    says: 'A task that spills to disk for hours produces slightly corrupted aggregates.',
    origin: paraphrase('scenarios'),
    systems: ['Spark'],
    happens:
      'Spilling is slow, but every row is still counted once. Only floating-point sums can differ, by rounding, as they do whenever the additions are grouped differently.',
    advice:
      'Store money as integers or decimals. If totals are wrong, look for duplicate join keys or for retries of nondeterministic tasks.',
    evidence: [
      refutes('Integer amounts, with spills after any rows', onData('spill-integers', 'holds')),
      explains('Floating-point amounts', onData('spill-doubles', 'violated')),
    ],
    documented: {
      assumes: 'spilled partial aggregates are read back intact and merged by key',
      source: "Spark's source, ExternalAppendOnlyMap",
      url: 'https://github.com/apache/spark/blob/master/core/src/main/scala/org/apache/spark/util/collection/ExternalAppendOnlyMap.scala',
    },
  },
]
