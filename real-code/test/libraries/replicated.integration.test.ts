/** `replicated` on data types with planted bugs. */
import { expect, test } from 'vitest'
import { replicated } from '../../implementation/index.js'
import { project } from './project.js'

const QUICK = '--runs 20 --states 0 --guided 0 --no-database'

test('each planted bug is found, and no correct type is blamed', async () => {
  const { stdout } = await project({ needsPackages: false })(`check planted.check.ts ${QUICK} --workers 1 --json`)
  const report: { targets: { target: string; properties: { name: string; verdict: string }[] }[] } = JSON.parse(stdout)
  const failures = report.targets.map(({ target, properties }) => [
    target,
    properties.flatMap(({ name, verdict }) => (verdict === 'valid' ? [] : `${verdict}: ${name}`)),
  ])
  const diverges = 'invalid: the same updates give the same value'
  const raises = expect.arrayContaining(['invalid: the implementation raises no exception'])
  expect(Object.fromEntries(failures)).toEqual({
    correct: [],
    'order-matters': [diverges],
    'not-idempotent': [diverges],
    'needs-one-delivery': [],
    'batch-loses': [diverges],
    'relay-loses': [diverges],
    'reopening-loses': [diverges, 'invalid: a saved state reopens with the same value'],
    'diff-loses': [diverges],
    'waits-for-earlier': [],
    'drops-early': [diverges],
    'reopening-blocks-early': [diverges],
    'shares-labels': [diverges],
    'turn-correct': [],
    'turn-loses': [diverges],
    'turn-loses-enabled-update': [diverges],
    'invariant-holds': [],
    'invariant-fails': ['invalid: every value satisfies the invariant'],
    'constant-read': ['unknown: replicas show different values'],
    'never-emits': raises,
    'random-ids': [],
    'async-correct': [],
    'async-batch-loses': [diverges],
    'async-rejects': raises,
  })
})

test('a counterexample of an asynchronous type has the labels and values, replays, and is the same on two workers', {
  tags: ['long'],
}, async () => {
  const run = project({ needsPackages: false })
  const command = `check planted.check.ts/async-batch-loses ${QUICK} --workers`
  const [one, two] = [await run(`${command} 1`), await run(`${command} 2`)]
  expect(two.stdout).toBe(one.stdout)
  expect(one.text).toMatch(/shows \{"\w"\}, but replica\d showed \{"\w", "\w"\}.*go offline.*catch up/)
  expect(one.text).toMatch(/replica\d: add \w\b/)
  const replayed = await run(`replay ${/faultline replay (\S+)/.exec(one.text)![1]}`)
  expect(replayed.code, replayed.text).toBe(1)
})

test('an asynchronous type is not replaced by a later one of the same name', { tags: ['long'] }, async () => {
  const text = `import { replicated } from 'faultline/implementation'
    const type = { name: 'twin', create: async () => [], updates: () => ({}), read: () => 0, apply() {} }
    export const first = replicated(type)
    replicated(type)`
  const run = project({ needsPackages: false, files: { 'twins.check.ts': text } })
  const { code, text: report } = await run(`check twins.check.ts ${QUICK} --workers 1`)
  expect(code, report).toBeGreaterThan(1)
  expect(report).toContain('declares the name twin twice')
})

test.each([
  ['ids from a pool are refused with advice', 'pooledId()', '', 254, 'the id that create receives'],
  ['ids that follow this advice pass', 'id + fresh', '', 0, 'needs invariant'],
  [
    'an invariant without a result is refused',
    'fresh',
    'invariant() {}',
    254,
    'expected invariant to return true or false',
  ],
])('%s', async (_, newId, more, code, evidence) => {
  const text = `import { replicated } from 'faultline/implementation'
    const pool = []
    const pooledId = () => pool.pop() ?? (pool.push(...crypto.getRandomValues(new Uint32Array(64))), pool.pop())
    export const ids = replicated({
      name: 'ids',
      create: (id) => ({ id, ids: new Set() }),
      updates: ({ id, ids }, fresh) => ({ add: () => ids.add(${newId}) }),
      read: ({ ids }) => ids,
      save: ({ ids }) => ids,
      merge: ({ ids }, others) => others.forEach((id) => ids.add(id)),
      ${more}
    })`
  const run = project({ needsPackages: false, files: { 'ids.check.ts': text } })
  expect(await run(`check ids.check.ts ${QUICK} --workers 1`)).toMatchObject({
    code,
    text: expect.stringContaining(evidence),
  })
})

/** A log whose `diff` sends only the entries that satisfy `isSent`. Each replica takes the time from `now`. */
const logWith = ({ isSent = 'true', now = '() => Date.now()' }): string => `import { createRequire } from 'node:module'
  import { replicated } from 'faultline/implementation'
  const require = createRequire(import.meta.url)
  const minuteOf = ([, time]) => Math.floor(time / 60_000)
  export const log = replicated({
    name: 'log',
    create: () => ({ entries: new Map(), now: ${now} }),
    updates: ({ entries, now }, fresh) => ({ add: () => entries.set(fresh, now()) }),
    read: ({ entries }) => [...entries].sort(),
    version: ({ entries }) => [...entries.keys()],
    diff: ({ entries }) => [...entries].filter((entry, _, all) => ${isSent}),
    merge: ({ entries }, received) => received.forEach((entry) => entries.set(...entry)),
  })`

const CLOCK = 'let last = 0; module.exports = () => (last = Math.max(last + 1, Date.now()))'

const checkLog = (log: Parameters<typeof logWith>[0], flags = '') =>
  project({ needsPackages: false, files: { 'log.check.mjs': logWith(log), 'clock.cjs': CLOCK } })(
    `check log.check.mjs ${QUICK} --bail --workers 1 ${flags}`.trim(),
  )

test('a module variable is named as a cause of nondeterminism, and the remedy works', async () => {
  const shared = await checkLog({ now: "require('./clock.cjs')" })
  expect(shared.code, shared.text).toBe(254)
  expect(shared.text).toMatch(/share the variables of a module.*deleting it from require.cache/)
  const own = await checkLog({ now: "(delete require.cache[require.resolve('./clock.cjs')], require('./clock.cjs'))" })
  expect(own.code, own.text).toBe(0)
  expect(own.text).toMatch(/one diff must bring all that a replica lacks.*the passing of time/)
})

test('a sync that sends only the last minute is caught, because the clocks cross midnight', async () => {
  const log = { isSent: 'minuteOf(entry) === Math.max(...all.map(minuteOf))' }
  expect((await checkLog(log)).text).toContain('VIOLATED: the same updates give the same value')
  expect((await checkLog(log, '--config {"crossesMidnight":false}')).code).toBe(0)
})

test('the report names the scenarios that the options rule out', async () => {
  const { code, text } = await project({ needsPackages: false })(
    `check planted.check.ts/needs-one-delivery ${QUICK} --workers 1`,
  )
  expect(code, text).toBe(0)
  expect(text).toMatch(
    /not checked: changes out of causal order.*duplicated changes; relayed states.*reopening.*sync by version/,
  )
  expect(text).not.toContain('batches')
})

test.each([
  [{}, 'expected apply or merge'],
  [{ apply: 1 }, 'expected apply to be a function'],
  [{ apply() {}, save() {} }, 'expected merge or load beside save'],
  [{ apply() {}, version() {}, diff() {} }, 'expected merge beside diff'],
  [{ apply() {}, replicas: 1 }, 'expected replicas to be a whole number of at least 2'],
  [{ apply() {}, updatesEach: 20 }, 'expected at most 52 updates'],
])('options that cannot be checked are refused: %o', (options, message) => {
  expect(() => replicated({ name: 'type', create() {}, updates: () => ({}), read() {}, ...options } as never)).toThrow(
    message,
  )
})
