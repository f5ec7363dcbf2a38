import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findStatefulWrite } from './module-state.js'
import { usedByModel } from './used-code.js'

type Row = [top: string, step: string, otherStep?: string]

/** Reads a model of two lines: `top`, and a role with two handlers. `library.ts` has a lock's owner. */
function writeOf([top, step, otherStep = '']: Row, hasOneConfig = false) {
  const folder = mkdtempSync(join(tmpdir(), 'module-state-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'model.ts')
  const handlers = `ask: (state, message, { config }) => { const { id, from } = message; ${step} }, tell: (state, { id }) => { ${otherStep} }`
  writeFileSync(file, `const build = (n = 3) => [n]; ${top}\nrole({ receive: { ${handlers} } })`)
  writeFileSync(join(folder, 'library.ts'), 'let owner; export const ownerAfter = (from) => (owner ??= from)')
  const code = usedByModel({ location: { file, line: 2, column: 1 } })
  return findStatefulWrite([{ ...code, roots: code.chain.call!.arguments! }], hasOneConfig)
}

const GET_OR_SET =
  'const getOrSet = (map, key, make) => { if (!map.has(key)) map.set(key, make()); return map.get(key) }'

test.for<Row>([
  ['let owner', 'return (owner ??= from) === from'],
  ['let owner; const ownerAfter = (node) => (owner ??= node)', 'return ownerAfter(from) === from'],
  ["import { ownerAfter } from './library.js'", 'return ownerAfter(from) === from'],
  ['let owner = null', 'if (owner === null) owner = from; return owner === from'],
  ['const lock = { owner: undefined }', 'lock.owner ??= from; return lock.owner === from'],
  ['class Lock { take(node) { return (this.owner ??= node) } }; const lock = new Lock()', 'return lock.take(from)'],
  ['const owners = new Map()', 'if (!owners.has(id)) owners.set(id, from); return owners.get(id) === from'],
  ['const owners = {}', 'return (owners[message.id] ??= message.from) === from'],
  [`const owners = new Map(); ${GET_OR_SET}`, 'return getOrSet(owners, id, () => from) === from'],
  ['const seen = new Set()', 'if (seen.has(id)) return state; seen.add(id)'],
  ['const seen = new Map()', 'if (seen.has(id)) return state; seen.set(id, id)'],
  ['const seen = {}', 'if (seen[id]) return state; seen[id] = 1'],
  ['let isUsed = false', 'if (isUsed) return state; isUsed = true'],
  ['let isUsed; const isFirst = () => { if (isUsed) return false; isUsed = true; return true }', 'return isFirst()'],
  ["let mode = 'open'", "if (mode === 'open') mode = 'closed'; return state.set('mode', mode)"],
  ['let winner', "if (from === 'a') winner ??= 'a'; return state.set('winner', winner)"],
  ['let asked', "asked ??= 'yes'", "return state.set('asked', asked)"],
  ['let owner', "return (owner ??= choose('node', [1, 2]))"],
  ['const tries = new Map()', 'const n = (tries.get(id) ?? 0) + 1; tries.set(id, n); return tries.get(id) > 2'],
  ['const tries = new Map()', 'const n = (tries.get(id) ?? 0) + 1; tries.set(id, n); return n > 2'],
  ['const tries = new Map()', 'let n = tries.get(id) ?? 0; n++; tries.set(id, n); return n > 2'],
  ['const tries = {}', 'tries[id] = (tries[id] ?? 0) + 1; return tries[id] > 2'],
  ['let next = 0', "return state.set('id', next++)"],
  ['let attempts = 0', 'attempts += 1; return attempts > 3'],
  ['const log = []', 'log.push(id)', 'return log.length'],
  ['const free = [1, 2]', "return state.set('seat', free.pop())"],
  ['const free = new Set([1, 2])', 'if (free.has(id)) { free.delete(id); return true }'],
  ['const ids = new Map()', 'if (!ids.has(id)) ids.set(id, ids.size); return ids.get(id)'],
  ['let quorum', 'return (quorum ??= config.servers / 2)'],
  ['const owners = new Map()', 'return owners.getOrInsert(id, from) === from'],
  ['const owners = new WeakMap()', 'return owners.getOrInsertComputed(config, () => from) === from'],
  ['const ids = new Map()', 'return ids.getOrInsert(id, ids.size)'],
  ['const seen = new Map()', 'seen.getOrInsertComputed(id, () => true)', 'return seen.get(id)'],
  ['const seen = new Map()', 'seen.getOrInsert(id, id)', 'return seen.has(id)'],
  ['const tries = new Map()', 'return ++tries.getOrInsert(id, { n: 0 }).n > 2'],
  ['const voters = new Map()', 'const all = voters.getOrInsert(id, []); all.push(from); return all.length > 1'],
])('finds the state in %s; %s', (row) => {
  expect(writeOf(row)).toBeDefined()
})

test.for<Row>([
  ['let table', 'return (table ??= build())[id]'],
  ['let table', 'table ||= build(); return table[id]', 'table ||= build(); return table[id]'],
  ['let table', 'if (id > 1) { table ??= build(); return table[id] }'],
  ['let table; const tableOf = (n) => (table ??= build(n))', 'return tableOf(3)[id]', 'return tableOf(3)[id]'],
  ['let table = null; function get() { if (table === null) table = build(); return table }', 'return get()[id]'],
  ['let table; function get() { if (table) return table; table = build(); return table }', 'return get()[id]'],
  ['let table; const fill = () => { if (!table) table = build() }', 'fill(); return table[id]'],
  [
    'let table; function get() { if (!table) { table = new Map(); for (const n of [1, 2]) table.set(n, n * n) } return table }',
    'return get().get(id)',
  ],
  ['let isReady = false; const setUp = () => { if (isReady) return; isReady = true; build() }', 'setUp()'],
  [
    'class Rules { get table() { return (this.known ??= build()) } }; const rules = new Rules()',
    'return rules.table[id]',
  ],
  [
    'const memo = new Map(); function fib(n) { if (n < 2) return n; if (!memo.has(n)) memo.set(n, fib(n - 1) + fib(n - 2)); return memo.get(n) }',
    'return fib(id)',
  ],
  [
    "const memo = new Map(); const sum = (a, b) => { const key = a + ':' + b; let known = memo.get(key); if (known === undefined) { known = a + b; memo.set(key, known) } return known }",
    'return sum(id, from)',
  ],
  [
    'const memo = new Map(); const of = (n) => { const known = memo.get(n); if (known) return known; const made = build(n); if (memo.size > 99) memo.clear(); memo.set(n, made); return made }',
    'return of(id)',
  ],
  [
    'const memo = new Map(); const of = (n) => { const made = memo.get(n) ?? build(n); memo.set(n, made); return made }',
    'return of(id)',
  ],
  ['const memo = new Map(); const of = (n) => memo.get(n) ?? memo.set(n, build(n)).get(n)', 'return of(id)'],
  ['const memo = {}', 'return (memo[message.id] ??= build(id))'],
  [
    'const memo = new WeakMap()',
    'if (!memo.has(config)) memo.set(config, build(config.servers)); return memo.get(config)',
  ],
  [`const memo = new Map(); ${GET_OR_SET}`, 'return getOrSet(memo, id, () => build(id))'],
  [
    'const memoise = (f) => { const memo = new Map(); return (n) => { if (!memo.has(n)) memo.set(n, f(n)); return memo.get(n) } }; const of = memoise(build)',
    'return of(id)',
  ],
  ['const memo = new Map()', 'return memo.getOrInsert(id, build(id))'],
  ['const memo = new Map()', 'return memo.getOrInsertComputed(id, (key) => build(key))'],
  ['const memo = new Map()', 'return memo.getOrInsertComputed(id, build)'],
  ['const memo = new WeakMap()', 'return memo.getOrInsertComputed(config, () => build(config.servers))'],
  [
    'const memo = new Map(); const fib = (n) => n < 2 ? n : memo.getOrInsertComputed(n, () => fib(n - 1) + fib(n - 2))',
    'return fib(id)',
  ],
  ['let calls = 0', 'calls++', 'calls = calls + 1'],
  ['const calls = new Map()', 'calls.set(id, (calls.get(id) ?? 0) + 1)'],
  ['const log = []', 'log.push(id)'],
  ['', 'const seen = new Set(); seen.add(id); return seen.has(from)'],
])('accepts %s; %s', (row) => {
  expect(writeOf(row)).toBeUndefined()
})

test('accepts a value that is computed from the only configuration', () => {
  expect(writeOf(['let quorum', 'return (quorum ??= config.servers / 2)'], true)).toBeUndefined()
})
