import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findConstants, type SourceConstants } from './constants.js'
import { usedByModel } from './used-code.js'

const LIBRARY = 'export const LIMITS = { batch: 40 }; export const chunk = (rows, most) => rows.slice(0, most)'

/** `body` is that of a handler. The configuration has `batch: 50`, and the rules have `most: 70`. */
function constantsOf(body: string, top = ''): SourceConstants {
  const folder = mkdtempSync(join(tmpdir(), 'constants-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const location = { file: join(folder, 'model.ts'), line: 2, column: 1 }
  const imports = "import { chunk, LIMITS } from './library.js'"
  writeFileSync(location.file, `${imports}; ${top}\nrole({ handle(state, message, context) { ${body} } })`)
  writeFileSync(join(folder, 'library.ts'), LIBRARY)
  return findConstants(usedByModel({ location }), (path) => ({ 'config,batch': 50, 'rules,most': 70 })[path.join()])
}

const sizesOf = (body: string, top?: string): string[] =>
  constantsOf(body, top).sizes.flatMap(({ value, limits }) => (value > 1 ? `${value} ${limits}` : []))

test.for([
  ['state.rows.take(BATCH)', '100 collection', 'const BATCH = 100'],
  ['state.rows.take(LIMITS.batch)', '40 collection'],
  ['state.rows.slice(-(1 << 6))', '64 collection'],
  ['state.rows.slice(state.start, state.start + 30)', '30 collection'],
  ['chunk(state.rows, 25)', '25 collection'],
  ['state.rows.take(context.config.batch)', '50 collection'],
  ['state.rows.size >= context.rules.most', '70 collection'],
  ['const { config: { batch: most } } = context; state.rows.take(most)', '50 collection'],
  ['const { size } = state.rows; if (size + 1 > 2 * HALF) flush()', '64 collection', 'const HALF = 32'],
  ['Math.min(message.entries.length, 64)', '64 collection'],
  ['const tries = state.tries + 1; if (tries === 20) giveUp()', '20 counter'],
  ["if (state.tries >= 20) giveUp(); state.update('tries', (n) => n + 1)", '20 counter'],
  ['send((state.sequence + 1) % 256)', '256 counter'],
  ['send({ hops: 64 }); send({ hops: message.hops - 1 })', '64 counter'],
  ['if (state.counts.reduce(sum) >= 30) flush()', '30 unknown'],
])('%s limits a size: %s', ([body, expected, top]) => {
  expect(sizesOf(body!, top)).toEqual([expected])
})

test.for([
  ['a deadline', 'if (context.now - message.sentAt > 3600) drop()'],
  ['a deadline under another name', 'const { now: t } = context; const age = t - state.at; if (age > 60) drop()'],
  ['a stored deadline', "state.set('until', context.now + 60)"],
  ['a radix', 'send(state.round * 100 + context.index, message.ballot % 100, message.id.toString(16))'],
  ['an id', 'if (message.status === 404) send({ nextId: 1000, port: 80 }, state.nextId + 1)'],
  ['a field of the state that is named like a setting', 'state.rows.take(state.batch)'],
  ['a circular definition', 'var most = most + 20; send(most)'],
])('%s limits no size', ([, body]) => {
  expect(sizesOf(body!)).toEqual([])
})

test.for([
  ['state.cache.size >= 20', 'cache'],
  ['const { busy } = state; busy + 1 > 20', 'busy'],
  ['state.sent.size + state.queued.size > 20', undefined],
  ['state.rows.filter(isOld).size > 20', undefined],
])('%s limits the field %s', ([body, key]) => {
  expect(constantsOf(body!).sizes.find(({ value }) => value === 20)!.key).toBe(key)
})

test('the cap of a backoff is not taken for a count, although it depends on one', () => {
  expect(sizesOf('Math.min(15 * 2 ** state.tries, 3600); state.tries + 1')).toEqual(['3600 unknown'])
})

test('the largest constant may be a deadline', () => {
  expect(constantsOf('context.now + 24 * HOUR', 'const HOUR = 60 * 60').largest).toBe(86_400)
})
