/** Settings for every test file. */
import * as fc from 'fast-check'
import { afterEach } from 'vitest'
import { recordCpuTime } from './cpu-time.js'
import { takeExplanationFailures } from './explanation-failures.js'

// With a fixed seed, a failure of a property test repeats until its cause is fixed.
fc.configureGlobal({ seed: 20_260_801 })

recordCpuTime()

afterEach(() => {
  const [cause, ...others] = takeExplanationFailures()
  if (cause !== undefined)
    throw new Error(`${others.length + 1} explanations failed; the first is the cause`, { cause })
})
