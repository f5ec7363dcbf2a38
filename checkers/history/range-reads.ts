/** Expands the range reads that end a recording, so that they can be compared with the writes key by key. */
import { isList } from '../../kernel/base/index.js'
import type { Step } from './steps.js'

/** The recorder's ranges are narrower. A wider one is not expanded, so its keys count as unread. */
const RANGE_KEYS_MAX = 1024

/** Replaces each answered `rp` of a range of integers by one read per row, and a read of nil per key without a row. */
export const expandRangeReads = (steps: readonly Step[]): readonly Step[] =>
  steps.flatMap((step): Step[] => {
    const [name, predicate, rows] = step
    if (name !== 'rp') return [step]
    if (!isList(predicate) || predicate[0] !== 'keys' || !isList(rows)) return []
    const [, low, high] = predicate
    if (typeof low !== 'number' || typeof high !== 'number' || high - low >= RANGE_KEYS_MAX) return []
    const reads = rows.filter(isList).map(([key = null, value = null]): Step => ['r', key, value])
    const found = new Set(reads.map(([, key]) => key))
    for (let key = Math.ceil(low), left = high - key; left >= 0; key += 1, left -= 1)
      if (!found.has(key)) reads.push(['r', key, null])
    return reads
  })
