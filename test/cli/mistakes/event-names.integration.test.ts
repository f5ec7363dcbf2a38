/** An observer or a step property that waits for an event that it can never see is refused. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { quickly } from '../run.js'

const folder = mkdtempSync(join(tmpdir(), 'faultline-events-'))
afterAll(() => rmSync(folder, { recursive: true }))

const modelWith = (observer: string, property = '') => `import { always, suite, vocabulary } from 'faultline'
import { everyStep } from 'faultline/properties'
import { List, Record } from 'immutable'
const DELIVER = 'deliver', TYPES = ['crash', DELIVER] as const, Names = { delivery: 'deliver' }
enum Kind { Delivery = 'deliver' }
const counter = (observe) => ({ init: () => 0, observe })
const { role, next, send, protocol } = vocabulary()
const desk = role({ init: () => next(Record({})(), send('desk', { type: 'book' })), receive: { book: (state) => next(state) } })
const booking = protocol({
  name: 'booking', roles: { desk }, cluster: () => ({ desk: 1 }), configs: { one: {} }, workload: () => [],
  observers: { seen: ${observer} },
})
export const checks = suite(booking, [always('bounded', ({ observers }) => observers.seen < 2), ${property}])`

const OBSERVER_LINE = 11
const inline = (observe: string): string => `{ init: () => 0, observe: ${observe} }`

let fileCount = 0
async function exhaust(source: string) {
  const file = `model${fileCount++}.ts`
  writeFileSync(join(folder, file), source)
  return { file, ...(await quickly(['exhaust', file, '--workers', '1', '--no-database'], { cwd: folder })) }
}

async function expectRefusal(observer: string, advice = 'got deliver; did you mean receive?'): Promise<void> {
  const { code, stderr, file } = await exhaust(modelWith(observer))
  expect(stderr).toContain(`${advice} (${file}:${OBSERVER_LINE})`)
  expect(code).toBe(254)
}

describe('an observer', () => {
  describe.each([
    "(n, { event }) => (event.type === 'deliver' ? n + 1 : n)",
    "(n, seen) => ('deliver' !== seen.event?.type ? n : n + 1)",
    '(n, { event: { type: kind } }) => (kind == `deliver` ? n + 1 : n)',
    "(n, seen) => { const { event } = seen; const type = event['type']; return n + Number(type === 'deliver') }",
    "function (n, { event }) { switch (event.type) { case 'crash': case 'deliver': return 1; default: return n } }",
    "(n, { event }) => (['timeout', 'deliver'].includes(event.type) ? n + 1 : n)",
    "(n, { event }) => (['timeout', 'deliver'].some((type) => type === event.type) ? n + 1 : n)",
    "(n, { event }) => (new Set(['deliver']).has((event as any).type) ? n + 1 : n)",
    "(n, { event }) => (List.of('deliver').indexOf(event!.type) < 0 ? n : n + 1)",
    "(n, { event }) => n + Number((event.type as string) === ('deliver' as unknown))",
    '(n, { event }) => n + ({ deliver: 1 }[event.type] ?? 0)',
    "(n, { event, sent }) => n + sent.filter(() => event.type === 'deliver').length",
  ])('%s', (observe) => {
    test('is refused where it is declared', () => expectRefusal(inline(observe)))
    test('is refused if a function builds it', () => expectRefusal(`counter(${observe})`))
  })

  test.each([
    'event.type === DELIVER',
    'TYPES.includes(event.type)',
    'event.type === Names.delivery',
    'event.type === Kind.Delivery',
  ])('is refused for a constant of its file: %s', (test) =>
    expectRefusal(inline(`(n, { event }) => n + Number(${test})`)),
  )

  test('is refused as a method', () =>
    expectRefusal("{ init: () => 0, observe(n, { event }) { return n + Number(event.type === 'deliver') } }"))

  test.each([
    ['timout', 'did you mean timeout?'],
    ['book', "a message's type is event.message.type"],
  ])('gets advice for %s', (name, advice) =>
    expectRefusal(inline(`(n, { event }) => n + Number(event.type === '${name}')`), advice),
  )

  test.each([
    "(n, { event }) => n + Number(event.type === 'receive' && event.message.type === 'book')",
    "(n, { event: { message } }) => { const { type } = message ?? {}; return n + Number(type === 'book') }",
    "(n, { completed }) => n + completed.filter((event) => event.type === 'ok').length",
    "(n, { event, completed }) => { for (const event of completed) if (event.type === 'ok') return 1; return n }",
    "(n, { event }) => { let { type } = event; type = event.message?.type; return n + Number(type === 'book') }",
    "(n, { event }) => n + Number((event.message?.type ?? event.type) === 'book')",
    '(n, { event }) => { const weights = { receive: 1, other: 0 }; return n + (weights[event.type] ?? weights.other) }',
    "(n, { event }) => n + Number(typeof event.type === 'string' /* event.type === 'deliver' */)",
  ])('is accepted: %s', async (observe) => {
    const { code, stderr } = await exhaust(modelWith(inline(observe)))
    expect(code, stderr).toBe(0)
  })
})

test.each([
  "(before, after, event) => event.type !== 'receive'",
  "(before, after, { type }) => 'receive' !== type",
  "(before, after, event) => !['crash', 'receive'].includes(event.type)",
  "(before, after, event) => { switch (event.type) { case 'receive': return false; default: return true } }",
])('a step property is refused: %s', async (holds) => {
  const { code, stderr } = await exhaust(modelWith(inline('(n) => n'), `everyStep('tested', ${holds})`))
  expect(stderr).toMatch(/expected an event type.*got receive/)
  expect(code).toBe(254)
})
