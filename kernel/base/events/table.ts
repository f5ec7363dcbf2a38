/**
 * The table of events: everything that can happen to a cluster, with one row for each step, fault and recovery. A row
 * says what the event acts on, which budget it spends, what ends it and how reports word it; `row.ts` explains the
 * fields.
 *
 * Other code asks the table, through `kinds.ts` and `budgets.ts`, and keeps no list of its own, which a new fault would
 * silently leave out of date.
 */
import type { ScheduledEvent } from '../scheduled-event.js'
import type { EventRow } from './row.js'

/** Node events are enumerated in the order of this table. */
export const EVENTS = {
  deliver: { kind: 0, of: 'message', category: 'step', budget: null },
  timeout: {
    kind: 1,
    of: 'timer',
    category: 'step',
    budget: {
      name: 'timeout',
      position: 15,
      nouns: ['timeout', 'timeouts'],
      isBound: true,
      whyNeverEnabled: 'no timer becomes due',
    },
  },
  invoke: { kind: 2, of: 'request', category: 'step', budget: null },
  tick: { kind: 14, of: 'nothing', category: 'step', budget: null },
  lose: {
    kind: 5,
    of: 'message',
    category: 'fault',
    budget: { name: 'loss', position: 2, nouns: ['lost message', 'lost messages'] },
    requires: null,
    recovery: null,
    messages: 'loses',
  },
  drop: {
    kind: 23,
    of: 'message',
    category: 'fault',
    budget: {
      name: 'unsent',
      position: 18,
      nouns: ['unsent message', 'unsent messages'],
      whyNeverEnabled: 'no node crashes while one of its messages is in flight',
    },
    requires: null,
    recovery: null,
    messages: 'drops',
  },
  duplicate: {
    kind: 6,
    of: 'message',
    category: 'fault',
    budget: { name: 'duplication', position: 3, nouns: ['duplicated message', 'duplicated messages'] },
    requires: null,
    recovery: null,
    messages: 'duplicates',
  },
  restart: {
    kind: 3,
    of: 'node',
    category: 'recovery',
    budget: { name: 'restart', position: 1, nouns: ['restart', 'restarts'] },
    isImplied: false,
    awaited: 'crashed nodes restart',
    node: { where: { up: false }, effect: { type: 'recover', stimulus: 3 }, words: 'restarts' },
  },
  crash: {
    kind: 4,
    of: 'node',
    category: 'fault',
    budget: { name: 'crash', position: 0, nouns: ['crash', 'crashes'] },
    requires: null,
    recovery: 'restart',
    messages: null,
    node: { where: { up: true }, effect: { type: 'stop', stimulus: 4, keeps: 'durable' }, words: 'crashes' },
  },
  powerLoss: {
    kind: 17,
    of: 'node',
    category: 'fault',
    budget: {
      name: 'unsynced',
      position: 12,
      nouns: ['loss of unsynced writes', 'losses of unsynced writes'],
      label: 'unsynced loss',
    },
    requires: 'buffered role',
    recovery: 'restart',
    messages: null,
    variationOf: 'crash',
    node: {
      where: { up: true },
      effect: { type: 'stop', stimulus: 5, keeps: 'synced' },
      words: 'crashes and loses what was not synced',
    },
  },
  pause: {
    kind: 10,
    of: 'node',
    category: 'fault',
    budget: { name: 'pause', position: 6, nouns: ['pause', 'pauses'] },
    requires: null,
    recovery: 'resume',
    messages: null,
    node: { where: { up: true, paused: false }, effect: { type: 'toggle', flag: 'paused' }, words: 'pauses' },
  },
  gray: {
    kind: 12,
    of: 'node',
    category: 'fault',
    budget: { name: 'gray', position: 9, nouns: ['gray failure', 'gray failures'], label: 'gray node' },
    requires: null,
    recovery: null,
    messages: null,
    node: {
      where: { up: true, gray: false },
      effect: { type: 'toggle', flag: 'gray' },
      words: 'turns gray: answers health checks only',
    },
  },
  slow: {
    kind: 13,
    of: 'node',
    category: 'fault',
    budget: { name: 'slow', position: 10, nouns: ['slow node', 'slow nodes'], label: 'slow node' },
    requires: 'synchronous clock',
    recovery: null,
    messages: null,
    node: {
      where: { up: true, slow: false },
      effect: { type: 'toggle', flag: 'slow' },
      words: 'turns slow: its messages may take any time',
    },
  },
  resume: {
    kind: 11,
    of: 'node',
    category: 'recovery',
    budget: { name: 'resume', position: 7, nouns: ['resumption', 'resumptions'] },
    isImplied: true,
    awaited: 'paused nodes resume',
    node: { where: { up: true, paused: true }, effect: { type: 'toggle', flag: 'paused' }, words: 'resumes' },
  },
  wipe: {
    kind: 18,
    of: 'node',
    category: 'fault',
    budget: {
      name: 'wipe',
      position: 13,
      nouns: ['wiped disk', 'wiped disks'],
      whyNeverEnabled: 'no crashed node has anything on its disk',
    },
    requires: null,
    recovery: null,
    messages: null,
    node: { where: { up: false }, effect: { type: 'erase', stimulus: 7 }, words: 'loses its disk' },
  },
  callFailure: {
    kind: 19,
    of: 'node',
    category: 'fault',
    budget: { name: 'callFailure', position: 14, nouns: ['failed call', 'failed calls'], label: 'failed call' },
    requires: 'program',
    recovery: null,
    messages: 'loses',
    node: { where: { up: true, paused: false }, effect: { type: 'runtime', stimulus: 8 }, words: 'a call fails' },
  },
  eviction: {
    kind: 22,
    of: 'node',
    category: 'fault',
    budget: { name: 'eviction', position: 17, nouns: ['eviction', 'evictions'], whyNeverEnabled: 'no node polls' },
    requires: 'log',
    recovery: null,
    messages: null,
    node: { where: { up: true, paused: false }, effect: { type: 'runtime', stimulus: 11 }, words: 'evicts a consumer' },
  },
  proceed: {
    kind: 20,
    of: 'node',
    category: 'step',
    budget: null,
    node: { where: { up: true, paused: false }, effect: { type: 'runtime', stimulus: 9 }, words: 'continues' },
  },
  act: {
    kind: 21,
    of: 'node',
    category: 'step',
    budget: null,
    node: { where: { up: true, paused: false }, effect: { type: 'action', stimulus: 10 }, words: 'an action' },
  },
  clock: {
    kind: 15,
    of: 'jump',
    category: 'fault',
    budget: { name: 'clock', position: 8, nouns: ['clock jump', 'clock jumps'], label: 'clock jump' },
    requires: 'clock',
    recovery: null,
    messages: null,
  },
  giveUp: {
    kind: 9,
    of: 'client',
    category: 'fault',
    budget: {
      name: 'giveUp',
      position: 16,
      nouns: ['abandoned operation', 'abandoned operations'],
      isBound: true,
      label: 'giving up',
      whyNeverEnabled: 'every operation ends in the step that invokes it',
    },
    requires: null,
    recovery: null,
    messages: null,
    awaited: 'unanswered clients give up',
  },
  forge: {
    kind: 16,
    of: 'lie',
    category: 'fault',
    budget: { name: 'byzantine', position: 11, nouns: ['forged message', 'forged messages'], label: 'lie' },
    requires: 'forgeries',
    recovery: null,
    messages: 'forges',
  },
  partition: {
    kind: 7,
    of: 'split',
    category: 'fault',
    budget: { name: 'partition', position: 4, nouns: ['partition', 'partitions'] },
    requires: null,
    recovery: 'heal',
    messages: null,
  },
  heal: {
    kind: 8,
    of: 'nothing',
    category: 'recovery',
    budget: { name: 'heal', position: 5, nouns: ['healed partition', 'healed partitions'] },
    isImplied: true,
    awaited: 'partitions heal',
  },
} as const satisfies Readonly<Record<ScheduledEvent['type'] | 'powerLoss', EventRow>>

export type EventName = keyof typeof EVENTS

/** The names of the events whose rows match `Pattern`. A `Record` with these keys has to grow with the table. */
export type EventsWith<Pattern> = {
  [name in EventName]: (typeof EVENTS)[name] extends Pattern ? name : never
}[EventName]

export type BudgetName = NonNullable<(typeof EVENTS)[EventName]['budget']>['name']

/** A recovery has the same name as its budget. */
export type RecoveryName = EventsWith<{ category: 'recovery' }>
