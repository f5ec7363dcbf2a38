/** Groups events into categories for the event list. */
import type { StepperNext } from '../../report/index.js'

/** In display order: protocol events first, then each kind of fault. */
const KINDS = {
  deliver: 'messages',
  proceed: 'unfinished steps',
  act: 'actions',
  timeout: 'timeouts',
  invoke: 'client operations',
  giveUp: 'client operations',
  tick: 'time',
  restart: 'recoveries',
  resume: 'recoveries',
  heal: 'recoveries',
  partition: 'partitions',
  crash: 'crashes',
  drop: 'unsent messages',
  lose: 'lost messages',
  duplicate: 'duplicates',
  pause: 'pauses',
  gray: 'gray failures',
  slow: 'slow nodes',
  clock: 'clock jumps',
  wipe: 'lost disks',
  callFailure: 'failed calls',
  eviction: 'evictions',
  forge: 'forged messages',
} as const satisfies Record<StepperNext['event']['type'], string>

export type EventCategory = (typeof KINDS)[keyof typeof KINDS]

export const categoryOf = ({ event }: Pick<StepperNext, 'event'>): EventCategory => KINDS[event.type]

const ORDER: readonly EventCategory[] = [...new Set(Object.values(KINDS))]

/** Compares by category. With a stable sort, events keep their order within one. */
export const byKind = (left: Pick<StepperNext, 'event'>, right: Pick<StepperNext, 'event'>): number =>
  ORDER.indexOf(categoryOf(left)) - ORDER.indexOf(categoryOf(right))
