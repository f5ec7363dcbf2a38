/** Claims about where keys are placed. */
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

export const partitioningClaims: readonly Claim[] = [
  {
    id: 'par-1',
    topic: 'partitioning',
    says: 'Hashing spreads many distinct keys evenly; a key with few values, or a rising one, makes a hot partition.',
    origin: paraphrase('partitioning'),
    systems: ['Kafka', 'Spark', 'Cassandra'],
    happens:
      "What counts is how many writes share one value. Nulls are one value, however distinct the other keys are, and so is today's date. A precise timestamp hashes evenly: it is hot only under range partitioning.",
    advice:
      'Measure the share of the most frequent key, nulls included. Salt keys that are too frequent, and normalise case and blanks before hashing.',
    evidence: [
      example(supports("Distinct user ids, with Kafka's partitioner", onData('hash-distinct-keys', 'holds'))),
      supports('The key is the payment method, and 80% pay by UPI', onData('hash-payment-method', 'violated')),
      supports('The key is the date', onData('hash-date', 'violated')),
      limits('Distinct user ids in Spark, but a fifth of them null', onData('hash-nulls', 'violated')),
      limits('The key is a rising timestamp in milliseconds', onData('hash-timestamp', 'holds')),
      explains('One key, in upper case or with a trailing blank', onData('hash-spellings', 'violated')),
      repairs('The payment method with one of 1,000 salts', onData('hash-salted-payment-method', 'holds')),
    ],
  },
  {
    id: 'n-17',
    topic: 'partitioning',
    says: 'Ten store ids, hashed to ten partitions, load them evenly.',
    origin: FOLKLORE,
    systems: ['Kafka'],
    isPopular: true,
    happens:
      'A hash places each key independently, like throwing ten balls into ten bins. Some partitions get several stores and others get none. The odds are the same for any good hash.',
    advice:
      'Use a key with far more values than there are partitions, or assign the few keys to partitions explicitly.',
    open: 'The checks have a fixed number of partitions. The tutorial gives this key for DynamoDB, which moves frequently used items apart; that is not modelled.',
    evidence: [
      refutes('Any uniform hash', onData('ten-stores-odds', 'violated')),
      refutes("Ten ids on ten partitions, with Kafka's partitioner", onData('ten-stores', 'violated')),
      repairs('Hundreds of keys for each partition', onData('hash-distinct-keys', 'holds')),
    ],
  },
  {
    id: 'par-5',
    topic: 'partitioning',
    says: 'As a cure for hot partitions, the key `store_id#hour` beats `store_id`, because it has 240 values instead of 10.',
    origin: paraphrase('partitioning'),
    systems: ['DynamoDB'],
    isPopular: true,
    happens:
      'It spreads the stored data, but not the load. All current orders carry the current hour, so only ten keys are written at any time, just as before.',
    advice:
      'Add a suffix that differs between concurrent writes, such as a hash of the order id. A query for one store must then read every suffix.',
    evidence: [
      example(refutes('The suffix is the hour', onData('store-and-hour', 'violated'))),
      repairs('The suffix is `hash(order_id) % 24`', onData('store-and-suffix', 'holds')),
    ],
  },
  {
    id: 'par-4',
    topic: 'partitioning',
    says: "Range partitioning lets a scan skip other ranges, but makes today's partition hot.",
    origin: paraphrase('partitioning'),
    systems: ['range-partitioned tables'],
    happens:
      'Neighbouring keys are stored together. That is why a scan reads few partitions, and why all new rows go to the last one.',
    advice:
      'If one partition cannot take the writes, put a shard number before the timestamp. A scan then reads one range in each shard.',
    evidence: [
      example(supports('A scan over range partitions', onData('scan-ranges', 'holds'))),
      supports("Today's writes, with a partition for each day", onData('range-timestamp', 'violated')),
      explains('A scan over hash partitions', onData('scan-hashed', 'violated')),
      repairs('The key is `(shard, timestamp)`', onData('range-shard-and-timestamp', 'holds')),
    ],
  },
  {
    id: 'par-2',
    topic: 'partitioning',
    says: 'Growing from 8 to 9 nodes moves 8 of 9 keys with modulo hashing, and about 1 of 9 on a ring.',
    origin: paraphrase('partitioning'),
    systems: ['Kafka', 'Cassandra'],
    happens:
      'On a ring, only the new node receives keys. With one random token for each node, its fair share is just an average: it may get almost nothing, or several times as much.',
    advice:
      'Use virtual nodes or planned tokens. Kafka uses modulo, so adding partitions sends most keys somewhere new.',
    evidence: [
      example(supports("Modulo, with Kafka's partitioner", onData('grow-modulo', 'holds'))),
      supports('A node joins a ring of Cassandra tokens', onData('grow-ring', 'holds')),
      supports('256 random tokens for each node', onData('grow-ring-virtual-nodes', 'holds')),
      limits('One random token for each node', onData('grow-ring-one-token', 'violated')),
    ],
  },
]
