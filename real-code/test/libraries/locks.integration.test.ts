/** Checks `distributedLock` on locks with textbook bugs, and on their correct originals. */
import { expect, test } from 'vitest'
import { splitCases } from '../../../test/harness/long-cases.js'
import { project } from './project.js'

const SHARED = 'at most one process holds the lock'
const LEAK = 'a lock that nobody holds is free'
const UNAWARE = 'a late holder learns that the lock is lost'
const DISTURBED = "a late process leaves its successor's lock alone"

const OWN_FILES: Record<string, string> = {
  'pooled-advisory-lock': 'server: postgres()',
  'majority-lock': 'servers: 3, leaseMs: 3000',
}

function check(target: string) {
  const [name, ...flags] = target.split(' ') as [string, ...string[]]
  const options =
    name in OWN_FILES
      ? `file: '${name}.ts', ${OWN_FILES[name]}`
      : `file: 'planted-locks.ts', env: { PLANTED: '${name}' }, leaseMs: 3000,
         renews: ${name.startsWith('renewal')}, limit: ${name.startsWith('semaphore') ? 2 : 1}`
  const text = `import { distributedLock, postgres } from 'faultline/simulation'
    export const lock = distributedLock({ name: '${name}', ${options} })`
  return project({ files: { 'lock.check.ts': text } })(
    `check lock.check.ts ${flags.join(' ')} --bail --workers 1 --no-database`,
  )
}

const BUGS: [name: string, property: string, evidence: RegExp][] = [
  // Without the flag, these three would stop at `retry`, where a repeated release frees the next acquisition.
  ['plain-del --config pause', DISTURBED, /resumes and releases, a further process acquires/],
  ['constant-token --config pause', DISTURBED, /resumes and releases, a further process acquires/],
  ['get-then-del --config pause', DISTURBED, /resumes, a further process acquires/],
  ['no-lease', LEAK, /even after the lease/],
  ['setnx-then-expire', LEAK, /even after the lease/],
  ['single-use', LEAK, /another attempt of app1 is refused/],
  ['remembers-refusal', LEAK, /another attempt of app1 is refused/],
  ['remembers-holding', SHARED, /app1 holds the lock, but a new process acquires it too/],
  ['counts-retries', LEAK, /released.*a new process is refused.*breaks/],
  ['renewal-extends', DISTURBED, /extends or retakes the lock/],
  ['renewal-retakes --config pause', DISTURBED, /Once it resumes/],
  ['renewal-is-silent', UNAWARE, /still not called lost/],
  ['renewal-goes-on', LEAK, /released.*a new process is refused/],
  ['semaphore-counts-first', 'at most 2 processes hold the lock', /hold the lock at once/],
  ['refusal-prolongs --config pause', LEAK, /each attempt of theirs prolongs it/],
  ['semaphore-last-lease --config pause', LEAK, /each attempt of theirs prolongs it/],
  ['semaphore-first-lease --config pause', 'at most 2 processes hold the lock', /so 3 hold it within their leases/],
  ['takes-over-blindly --config takeover', SHARED, /app2 and app3 hold the lock at once/],
  ['renewal-first-term-only --config second-term', SHARED, /runs out unnoticed/],
  ['renewal-takes-free-lock --config pause', UNAWARE, /The lock is released again/],
  ['renewal-remembers-holding --config pause', SHARED, /acquires the lock again at once/],
  ['renewal-ends-with-demotion --config pause', SHARED, /that lease runs out unnoticed/],
  ['majority-lock --config pause', 'tokens follow the order of acquisition', /its release is slow to reach/],
  ['pooled-advisory-lock', LEAK, /released.*a new process is refused/],
]

splitCases(
  BUGS,
  ([name]) => name === 'plain-del --config pause',
  (cases) =>
    test.each(cases)('%s violates "%s"', async (name, property, evidence) => {
      const { code, text } = await check(name)
      expect(code, text).toBe(1)
      expect(text).toContain(`VIOLATED: ${property}`)
      expect(text).toMatch(evidence)
    }),
)

test('a correct lease passes a short check, and its known limit is stated', async () => {
  const command = 'check correct-lease.check.ts --runs 10 --states 0 --guided 0 --workers 1 --no-database'
  const { code, text } = await project()(command)
  expect(code, text).toBe(0)
  expect(text).toContain('known limit: a holder that is paused')
})

test.each(['correct', 'renewal-correct', 'semaphore-correct'])('%s passes', { tags: ['long'] }, async (name) => {
  const { code, text } = await check(name)
  expect(code, text).toBe(0)
})

test('a resent release that frees the next holder is found, and its command is shown', { tags: ['long'] }, async () => {
  const { code, text } = await check('clock-token')
  expect(code, text).toBe(1)
  expect(text).toMatch(/it runs again, and a further process acquires the lock too. The late command of app: EVAL/)
})
