/** Anomaly names, their report order and their plain-language definitions. */
import type { FlawName } from '../observations/index.js'
import type { CycleClass, CycleForm } from './cycles.js'
import { isFlawName, meaningOfFlaw } from './flaw-words.js'

export type AnomalyName =
  | FlawName
  | `${CycleClass}${CycleForm}`
  | 'lost-update'
  | 'write-skew'
  | 'phantom-skew'
  | `G2${CycleForm}`
  | 'long-fork'
  | 'cyclic-versions'

/** Report order, most fundamental first. */
export const anomalyNames: readonly AnomalyName[] = [
  'unwritten-read',
  'duplicate-elements',
  'duplicate-rows',
  'predicate-mismatch',
  'internal',
  'cyclic-versions',
  'G0',
  'G1a',
  'G1b',
  'future-read',
  'predicate-read-miss',
  'incompatible-order',
  'torn-append',
  'dirty-update',
  'G1c',
  'lost-update',
  'G-single',
  'long-fork',
  'G-nonadjacent',
  'write-skew',
  'G2-item',
  'phantom-skew',
  'G2',
  'G0-process',
  'G1c-process',
  'G-single-process',
  'G-nonadjacent-process',
  'G2-item-process',
  'G2-process',
  'G0-realtime',
  'G1c-realtime',
  'G-single-realtime',
  'G-nonadjacent-realtime',
  'G2-item-realtime',
  'G2-realtime',
]

const classes = {
  G0: 'transactions overwrote each other in a cycle: their writes took effect in conflicting orders',
  G1c: 'transactions depend on each other in a cycle: each read or overwrote what another one of them wrote',
  'G-single': 'a transaction saw only a part of what another one did, or missed a write that it should have seen',
  'G-nonadjacent': 'transactions missed the writes of others in a way that no sequence of snapshots can explain',
  'G2-item': 'transactions read what others were overwriting, and missed these writes, in a cycle',
  G2: 'transactions missed the writes of others in a cycle, and at least one missed a row that its query would have matched',
} as const

const forms = {
  '': '',
  '-process': ', taking session order into account',
  '-realtime': ', taking real-time order into account',
} as const

const others: Readonly<
  Record<Exclude<AnomalyName, FlawName | `${keyof typeof classes}${keyof typeof forms}`>, string>
> = {
  'lost-update':
    'several transactions read one version of a key and wrote the next one, each without having seen the others',
  'write-skew': 'two transactions each read what the other one was writing, and neither saw the write',
  'phantom-skew':
    'two transactions each missed a write of the other, and at least one missed a row that its query would have matched',
  'long-fork':
    'two readers saw two independent writes in opposite orders: each of them has one that the other is missing',
  'cyclic-versions': 'the key assumptions imply a cyclic version order',
}

export function meaningOf(name: AnomalyName): string {
  if (isFlawName(name)) return meaningOfFlaw(name)
  if (name in others) return others[name as keyof typeof others]
  const [, base, form] = /^(.*?)(-process|-realtime)?$/.exec(name)!
  return `${classes[base as keyof typeof classes]}${forms[(form ?? '') as keyof typeof forms]}`
}
