/**
 * V8 flags for test processes. Tests keep all cores busy with short-lived code, so early optimisation and frequent
 * collection cost more than they save.
 */
import { isThorough } from './thorough.js'

const FOR_SHORT_WORK = [
  '--invocation-count-for-maglev=2000',
  '--invocation-count-for-turbofan=50000',
  '--no-turbo-inlining',
  '--min-semi-space-size=16',
]

export const V8_FLAGS: readonly string[] = isThorough ? [] : FOR_SHORT_WORK
