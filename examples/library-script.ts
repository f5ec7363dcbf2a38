/**
 * A script that uses Faultline as a library. It finds the bug of the lock service, and proves the fix:
 *
 *     npx tsx examples/library-script.ts
 */
import { fileURLToPath } from 'node:url'
import { check, drawTrace, exhaust } from 'faultline/api'
import { withoutFencingToken } from './lock-service.js'

// A suite object is checked in this thread.
const { traces } = await check(withoutFencingToken, { runs: 1000 })
for (const trace of traces) console.log(drawTrace(trace))

// A file is loaded by worker threads.
const file = fileURLToPath(new URL('lock-service.ts', import.meta.url))
const { verdict, distinct } = await exhaust(`${file}/withFencingToken`)
console.log(`With fencing tokens: ${verdict}, ${distinct} states`)
process.exitCode = verdict === 'valid' ? 0 : 1
