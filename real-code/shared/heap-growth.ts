/**
 * Makes V8 collect garbage sooner. By default it lets a heap grow to four times its live size, in every worker thread.
 * A long check of a program keeps discarding large input trees, so most of its memory would be garbage.
 */
import { setFlagsFromString } from 'node:v8'

const GROWTH_PERCENT = 50
let isLimited = false

/** Applies to the whole process. A value on the command line takes precedence. */
export function limitHeapGrowth(): void {
  if (isLimited) return
  isLimited = true
  if (!process.execArgv.some((flag) => /^--heap.growing.percent/.test(flag)))
    setFlagsFromString(`--heap-growing-percent=${GROWTH_PERCENT}`)
}
