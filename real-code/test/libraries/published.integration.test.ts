/**
 * Bugs in published libraries, and libraries that pass.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import { blocks } from '../../../test/cli/docs-project.js'
import { project } from './project.js'

const LEAK = 'a lock that nobody holds is free'
const DIVERGENCE = 'the same updates give the same value'
const EXCEPTION = 'the implementation raises no exception'
const SAMPLED = '--states 0 --guided 0'

const check = (target: string) => project()(`check ${target} --workers 1 --no-database`)

async function expectViolation(target: string, property: string, evidence: RegExp): Promise<void> {
  const { code, text } = await check(`${target} --bail`)
  expect(code, text).toBe(1)
  expect(text).toContain(`VIOLATED: ${property}`)
  expect(text).toMatch(evidence)
}

test.each([
  ['collabs.check.ts/map', DIVERGENCE, /(save and reopen|send state).*early/],
  ['redlock.check.ts --config holding', 'acquire and release end', /acquire at app1 and acquire at app2 stay pending/],
  ['node-redisson.check.ts --config broken-connection', LEAK, /app\d: released.*a new process is refused.*breaks/],
  [
    'ts-safe-redis-leader.check.ts --config renewal',
    'at most one process holds the lock',
    /app1 and app2 hold the lock at once.*breaks/,
  ],
])('%s violates "%s"', (target, property, evidence) => expectViolation(`${target} ${SAMPLED}`, property, evidence))

test.each([
  // The WebAssembly binding of Yrs.
  ['ywasm.check.ts', DIVERGENCE, /With the updates/],
  ['yjs-orderedtree.check.ts', EXCEPTION, /reading 'children'/],
  ['valtio-yjs.check.ts', EXCEPTION, /then at once/],
  ['immer-yjs.check.ts', 'every value satisfies the invariant', /invariant returns false/],
  ['redis-lock.check.ts --config pause', "a late process leaves its successor's lock alone", /DEL lock\.job → 1/],
])('a kit finds that %s violates "%s"', (target, property, evidence) =>
  expectViolation(`${target} ${SAMPLED}`, property, evidence),
)

test.each([
  ['collabs.check.ts/text', DIVERGENCE, /send state/],
  ['redis-semaphore.check.ts', 'at most 2 processes hold the lock', /app1 and app2 and app3 hold the lock at once/],
  ['simple-redis-mutex.check.ts', LEAK, /app\d: refused.*a new process is refused/],
  [
    'simple-redis-mutex.check.ts --config expiry',
    'tokens follow the order of acquisition',
    /app1 has the token 2, and app2 has 1/,
  ],
  [`liferaft.check.ts ${SAMPLED}`, 'servers apply the same commands', /applied = \[server\d@1\].*\[server\d@2\]/],
  // The inbox of pg-transactional-outbox.
  ['inbox.check.ts', 'a message takes effect wholly and once, or not at all', /ROLLBACK/],
  ['groupmq.check.ts', 'no job runs before its time', /in an hour/],
])('%s violates "%s"', expectViolation)

test.each(['yjs', 'tinybase', 'correct-lease', 'advisory-lock'])('%s passes a default check', async (name) => {
  const { code, text } = await check(`${name}.check.ts`)
  expect(code, text).toBe(0)
})

test('the examples of the guide pass', async () => {
  const page = 'docs/real-code/libraries.md'
  const run = project({
    files: Object.fromEntries(blocks(page, 'typescript').map((block) => [/^\/\/ (\S+)/.exec(block)![1]!, block])),
  })
  for (const line of blocks(page, 'sh')) {
    const { code, text } = await run(`${line.trim().replace('npx faultline ', '')} --workers 1`)
    expect(code, text).toBe(0)
  }
})
