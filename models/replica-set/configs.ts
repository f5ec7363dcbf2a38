/** Configuration type and named configurations for the replica set. */
import type { Faults, Fields, NodeId } from '../../kernel/index.js'
import { findUnknownNode, idsOf, requestsValidator } from '../shared/requests.js'

export type Request = { f: 'read'; at?: NodeId } | { f: 'write'; value: number; at?: NodeId }

export interface Config {
  /** How many members must have a write before it is acknowledged: the primary alone (`w: 1`), or a majority. */
  writeConcern: 1 | 'majority'
  /** Whether reads return the member's latest data, or data known to be majority-committed. */
  readConcern: 'local' | 'majority'
  /** Whether secondaries serve reads (`readPreference`). Default: false. */
  secondaryReads?: boolean
  /**
   * Whether a member journals a write before acknowledging it (`j`). If not, a power loss discards the writes "not made
   * to the journal" (manual, "Manage Journaling"). Default: true.
   */
  journaled?: boolean
  clients: readonly (readonly Request[])[]
  faults: Faults
  /** Maximum number of elections. */
  elections: number
  giveUp: number
}

const read = (at: NodeId): Request => ({ f: 'read', at })
export const write = (value: number, at: NodeId): Request => ({ f: 'write', value, at })

const w1: Config = {
  writeConcern: 1,
  readConcern: 'local',
  clients: [[write(1, 'member1')], [read('member1'), read('member2'), read('member2'), read('member2')]],
  faults: {},
  elections: 2,
  giveUp: 1,
}

export const configs = {
  w1,
  'majority-local': { ...w1, writeConcern: 'majority' },
  'majority-majority': {
    ...w1,
    writeConcern: 'majority',
    readConcern: 'majority',
    clients: [[write(1, 'member1')], [read('member2'), read('member2')], [read('member1'), read('member1')]],
  },
  /** Members crash and restart with their oplog. */
  crash: {
    ...w1,
    writeConcern: 'majority',
    readConcern: 'majority',
    clients: [[write(1, 'member1'), write(2, 'member1')], [write(3, 'member2')]],
    faults: { crash: 1, restart: 1 },
  },
  /** `readPreference: secondary`. */
  'secondary-reads': {
    ...w1,
    writeConcern: 'majority',
    readConcern: 'majority',
    secondaryReads: true,
    clients: [[write(1, 'member1'), read('member2')]],
    elections: 0,
  },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  writeConcern: {
    about: 'members that must have a write before it is acknowledged: the primary, or a majority',
    setting: { name: 'w', means: { '1': 1 } },
    values: [1, 'majority'],
  },
  readConcern: {
    about: "whether reads return the primary's latest data, or majority-committed data",
    setting: 'readConcernLevel',
    values: ['local', 'majority'],
  },
  secondaryReads: {
    about: 'allow reads from secondaries',
    setting: { name: 'readPreference', means: { primary: false, secondary: true } },
    values: [false, true],
  },
  journaled: {
    about: 'journal a write before acknowledging it',
    setting: 'journal',
    values: [true, false],
  },
  clients: {
    about: 'the requests of each client, with the member that receives each',
    tried: [
      [[write(1, 'member1'), read('member1'), read('member2')]],
      [[write(1, 'member1')], [write(2, 'member2'), read('member2')]],
    ],
    flaw: requestsValidator({ read: {}, write: { value: 1 } }),
  },
  faults: {
    about: 'fault budgets',
    budgets: { crash: 1, restart: 1, partition: 1, heal: 1, pause: 1, resume: 1 },
  },
  elections: { about: 'number of elections', least: 0, tried: 3 },
  giveUp: { about: 'number of operations that clients may abandon', least: 0, tried: 2 },
}

export const conflict = ({ clients }: Config): string | undefined => findUnknownNode(clients, idsOf('member', 3))
