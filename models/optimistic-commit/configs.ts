/** Configuration type and named configurations for a table on an object store. */
import type { Faults, Fields } from '../../kernel/index.js'
import { appendTo, readList, type TransactionClients, validateTransactions } from '../shared/list-append.js'

export interface Config {
  /**
   * When a job that loses a commit race fails. `serializable`: if a winner changed a partition that the job read.
   * `write-serializable`: the same, but winners that read nothing (blind appends) are exempt.
   */
  isolation: 'serializable' | 'write-serializable'
  /** `eventual`: a listing may omit the latest log object, as Amazon S3 could until the end of 2020. */
  listing: 'consistent' | 'eventual'
  /** `always`: a put overwrites any existing object. Default: `if-absent`. */
  puts?: 'if-absent' | 'always'
  /** Whether a job recognises its own commit in the log after its put times out. Default: true. */
  recognisesOwn?: boolean
  /** Number of retries after lost commit races, before the transaction fails. Default: unlimited. */
  commitRetries?: number
  /** Number of jobs, one per client. */
  jobs: number
  /**
   * The transactions of each client, in order. No value is appended twice.
   * Keys are table partitions. A partition's value is the list of changes made to it, both insertions and deletions.
   */
  clients: TransactionClients
  faults: Faults
  /** Total number of request retries. */
  retries: number
}

const readBoth = [readList('jan'), readList('feb')]

const appends: Config = {
  isolation: 'serializable',
  listing: 'consistent',
  jobs: 3,
  clients: [[[appendTo('jan', 1)]], [[appendTo('jan', 2)]], [[readList('jan')]]],
  faults: {},
  retries: 0,
}

const insert = [appendTo('feb', 1)]
/** A delete that scans both partitions and finds no rows in the second. */
const remove = [...readBoth, appendTo('jan', 2)]
const deletion: Config = { ...appends, clients: [[insert], [remove], [readBoth]] }

export const configs = {
  appends,
  updates: {
    ...appends,
    clients: [
      [[readList('jan'), appendTo('jan', 1)]],
      [[readList('jan'), appendTo('jan', 2)]],
      [[readList('feb'), appendTo('feb', 3)]],
    ],
  },
  deletion,
  'write-serializable': { ...deletion, isolation: 'write-serializable' },
  /** Replaces the reader with a job that copies its reads into a third partition. */
  'write-serializable-copy': {
    ...deletion,
    isolation: 'write-serializable',
    clients: [[insert], [remove], [[...readBoth, appendTo('mar', 3)]]],
  },
  lossy: {
    ...appends,
    jobs: 2,
    clients: [[[appendTo('jan', 1)]], [[readList('jan'), appendTo('jan', 2)]]],
    faults: { loss: 1, duplication: 1 },
    retries: 2,
  },
  /** Delta's default on Amazon S3, where clusters do not coordinate their puts. */
  'single-driver-store': { ...appends, puts: 'always' },
  'no-commit-retries': { ...appends, commitRetries: 0 },
  /** Delta's default. */
  'no-idempotency-check': {
    ...appends,
    jobs: 1,
    clients: [[[appendTo('jan', 1)], [readList('jan')]]],
    faults: { loss: 1 },
    retries: 1,
    recognisesOwn: false,
  },
  crashes: {
    ...appends,
    jobs: 2,
    clients: [
      [[appendTo('jan', 1)], [readList('jan'), appendTo('jan', 2)]],
      [[appendTo('jan', 3)], [readList('jan')]],
    ],
    faults: { crash: 1, restart: 1 },
  },
  'eventual-listing': {
    ...appends,
    listing: 'eventual',
    jobs: 2,
    clients: [[[appendTo('jan', 1)], [readList('jan')]], [[readList('jan'), appendTo('jan', 2)]]],
  },
  busy: {
    ...appends,
    clients: [
      [[appendTo('jan', 1)], [readList('feb'), appendTo('jan', 2)]],
      [
        [...readBoth, appendTo('feb', 3)],
        [appendTo('feb', 4), appendTo('jan', 5)],
      ],
      [readBoth, [readList('jan'), appendTo('jan', 6)]],
    ],
    faults: { loss: 1, duplication: 1 },
    retries: 3,
  },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  isolation: {
    about: 'whether every concurrent change to data that was read is a conflict, or blind appends are exempt',
    setting: {
      name: 'delta.isolationLevel',
      means: { Serializable: 'serializable', WriteSerializable: 'write-serializable' },
    },
    values: ['serializable', 'write-serializable'],
  },
  listing: {
    about: 'whether a listing returns all log objects, or may omit the latest',
    values: ['consistent', 'eventual'],
  },
  puts: {
    about: 'whether a log object is written with put-if-absent, or unconditionally',
    setting: {
      name: 'spark.delta.logStore.s3a.impl',
      means: {
        'io.delta.storage.S3SingleDriverLogStore': 'always',
        'io.delta.storage.S3DynamoDBLogStore': 'if-absent',
      },
    },
    values: ['if-absent', 'always'],
  },
  recognisesOwn: {
    about: "after a put times out, check whether the commit found in the log is the job's own",
    setting: 'spark.databricks.delta.commit.idempotencyCheck.enabled',
    values: [true, false],
  },
  commitRetries: {
    about: 'number of retries after losing a commit race',
    setting: 'commit.retry.num-retries',
    least: 0,
    tried: 2,
  },
  jobs: { about: 'number of clients that run a job', least: 1, tried: 3 },
  clients: {
    about: 'the transactions of each client, as lists of reads and appends',
    tried: [
      [[[appendTo('jan', 1)], [readList('jan')]], [readBoth], [[appendTo('feb', 2), appendTo('jan', 3)]]],
      [[[readList('jan'), appendTo('feb', 1)]], [[readList('feb'), appendTo('jan', 2)]]],
    ],
    flaw: validateTransactions,
  },
  faults: {
    about: 'fault budgets; the store never fails',
    budgets: { loss: 1, duplication: 1, crash: 1, restart: 1, partition: 1, heal: 1, pause: 1, resume: 1 },
  },
  retries: { about: 'number of request retries', least: 0, tried: 3 },
}
