/** Configuration type and named configurations for snapshot isolation. */
import type { Faults, Fields } from '../../kernel/index.js'
import { appendTo, readList } from '../shared/list-append.js'
import { insertRow, readRange, type Steps, validateSteps } from './rows.js'

export interface Config {
  /** `snapshot`: as Berenson et al. define it. `serializable`: with the conflict flags of Cahill et al. on top. */
  isolation: 'snapshot' | 'serializable'
  /** Number of sessions, one per client. */
  sessions: number
  /** The transactions of each client, in order, all on lists or all on rows. No value is appended twice, and no key inserted twice. */
  clients: readonly (readonly Steps[])[]
  faults: Faults
  /** Number of transactions that clients may abandon. */
  giveUp: number
}

/**
 * Each transaction reads what the other writes, like two on-call doctors who both leave on seeing the other on duty.
 */
const writeSkew: Config = {
  isolation: 'snapshot',
  sessions: 2,
  clients: [[[readList('x'), appendTo('y', 1)]], [[readList('y'), appendTo('x', 2)]]],
  faults: {},
  giveUp: 0,
}

/** Fekete, O'Neil & O'Neil (2004): without the read-only transaction, every execution is serializable. */
const readOnly: Config = {
  ...writeSkew,
  sessions: 3,
  clients: [[[appendTo('y', 1)]], [[readList('y'), appendTo('x', 2)]], [[readList('y'), readList('x')]]],
}

const busy: Config = {
  ...writeSkew,
  sessions: 3,
  clients: [
    [
      [readList('x'), appendTo('y', 1)],
      [readList('x'), readList('y')],
    ],
    [
      [readList('y'), appendTo('x', 2)],
      [appendTo('x', 3), appendTo('y', 4)],
    ],
    [
      [readList('y'), readList('x')],
      [readList('x'), appendTo('x', 5), readList('x')],
    ],
  ],
}

/** Each transaction looks for a booking of one room, whose slots are the keys 1 and 2, and inserts its own. */
const doubleBooking: Config = {
  ...writeSkew,
  clients: [[[readRange(1, 2), insertRow(1, 10)]], [[readRange(1, 2), insertRow(2, 20)]]],
}

export const configs = {
  'write-skew': writeSkew,
  'read-only-anomaly': readOnly,
  /** A transfer, and a sum of both accounts. */
  transfer: { ...writeSkew, clients: [[[appendTo('x', 1), appendTo('y', 2)]], [[readList('x'), readList('y')]]] },
  counter: { ...writeSkew, sessions: 3, clients: [1, 2, 3].map((i) => [[readList('x'), appendTo('x', i)]]) },
  busy,
  lossy: {
    ...writeSkew,
    clients: [[[readList('x'), appendTo('x', 1)], [readList('x')]], [[readList('x'), appendTo('x', 2), readList('x')]]],
    faults: { loss: 1, duplication: 1, crash: 1, restart: 1 },
    giveUp: 1,
  },
  'serializable-write-skew': { ...writeSkew, isolation: 'serializable' },
  'serializable-read-only': { ...readOnly, isolation: 'serializable' },
  'serializable-busy': { ...busy, isolation: 'serializable' },
  'serializable-lossy': {
    ...writeSkew,
    isolation: 'serializable',
    faults: { loss: 1, duplication: 1, crash: 1, restart: 1 },
    giveUp: 1,
  },
  'double-booking': doubleBooking,
  'serializable-double-booking': { ...doubleBooking, isolation: 'serializable' },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  isolation: {
    about: 'abort only on write-write conflicts, or also on serializability conflicts',
    values: ['snapshot', 'serializable'],
  },
  sessions: { about: 'number of clients that have a database session', least: 1, tried: 3 },
  clients: {
    about: 'the transactions of each client, as lists of reads and appends, or of range reads and inserts',
    tried: [
      [[[appendTo('x', 1)], [readList('x')]], [[readList('x'), readList('y')]], [[appendTo('y', 2), appendTo('x', 3)]]],
      [[[readList('x'), appendTo('x', 1)]], [[readList('x'), appendTo('y', 2)]]],
      [[[insertRow(1, 10), readRange(1, 2), insertRow(2, 20)]], [[readRange(1, 1), readRange(1, 2)]]],
    ],
    flaw: validateSteps,
  },
  faults: {
    about: 'fault budgets; the database never fails',
    budgets: { loss: 1, duplication: 1, crash: 1, restart: 1, partition: 1, heal: 1, pause: 1, resume: 1 },
  },
  giveUp: { about: 'number of transactions that clients may abandon', least: 0, tried: 2 },
}
