import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findConstantTests, findPropertyVariables } from './property-lint.js'

function declare(body: string, top = '') {
  const folder = mkdtempSync(join(tmpdir(), 'property-lint-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'model.js')
  writeFileSync(file, `${top}\nalways('p', ({ rows, a }) => { ${body} })`)
  return [{ name: 'p' }, { location: { file, line: 2, column: 1 } }] as const
}

test.for([
  ['rows.forEach((row) => { if (row.bad) return false }); return true', 'leaves only the callback'],
  ['const s = new Set(); rows.forEach((r) => { if (s.has(r)) return false; s.add(r) }); return true', 'leaves only'],
  ['rows.forEach((x) => { rows.forEach((y) => { if (clash(x, y)) return false }) }); return true', 'leaves only'],
  ['for (const x of a) x.map((y) => { if (bad(y)) return false }); return true', 'leaves only'],
  ['rows.forEach((row) => { if (row.bad) return false }); return a.ok', 'leaves only'],
  [
    'return !isBad(rows)',
    'leaves only',
    'function isBad(r) { r.forEach((x) => { if (f(x)) return true }); return false }',
  ],
  ['rows.forEach((row) => row.count < 2); return true', 'not used'],
  ['rows.every((row) => row.ok); return true', 'not used'],
  ['return rows.every((b) => a.term === a.term)', 'a.term is compared with itself'],
  ["return a.mode !== 'x' || a.mode !== 'y'", 'always true'],
  ["return !(a.mode === 'x' && a.mode === 'y')", 'always false'],
  ["return rows.every((row) => row.mode === 'x' || 'y')", 'never false'],
])('finds the constant test in: %s', ([body, problem, top]) => {
  expect(findConstantTests(...declare(body!, top))).toMatchObject([{ problem: expect.stringContaining(problem!) }])
})

test.for([
  'let ok = true; rows.forEach((row) => { if (row.bad) { ok = false; return false } }); return ok',
  'let ok = true; rows.forEach((row) => { if (row.bad) { ok = false; return false } }); if (!ok) return false; return true',
  'for (const x of a) { if (x.n > 1) return false; rows.forEach((r) => { x.n++; return false }) } return true',
  'rows.forEach((row) => { if (row.last) return false; assert(row.ok) }); return true',
  'rows.forEach((row) => { if (row.skip) return; check(row) }); return true',
  'rows.forEach((row) => { return check(row) }); return true',
  'return rows.forEach((row) => { return row.ok }) === rows.size',
  'const all = []; rows.forEach((row) => row.n > 0 && all.push(row)); return all.length < 2',
  'for (const row of rows) if (row.bad) return false; return true',
  "return a.mode !== 'x' || a.other !== 'y'",
  'return a.pop().n === a.pop().n',
])('accepts: %s', (body) => {
  expect(findConstantTests(...declare(body))).toEqual([])
})

test.for([
  ['let last = 0', 'const ok = a >= last; last = a; return ok', [{ name: 'last', mayBeCache: false }]],
  ['const seen = new Set(); const see = (x) => seen.add(x).size', 'return see(a) < 2', [{ name: 'seen' }]],
  ['const memo = new Map(); const f = (x) => memo.get(x) ?? memo.set(x, 1)', 'return f(a)', [{ mayBeCache: true }]],
  ['let calls = 0', 'calls++; return a', []],
  ['const empty = Set()', 'return empty.add(a).size', []],
  ['const sum = (r) => { let n = 0; r.forEach((x) => { n += x }); return n }', 'return sum(rows) < 2', []],
] as const)('finds the outer variables after: %s', ([top, body, expected]) => {
  expect(findPropertyVariables(...declare(body, top))).toMatchObject(expected)
})

const SLIP = '{ r.forEach((x) => { if (x.bad) return false }); return true }'

test.for([
  [`const checks = { ok(r) ${SLIP} }`, 'checks.ok(rows)', 1],
  [`const checks = { row: { ok: (r) => ${SLIP} } }`, 'rows.every(checks.row.ok)', 1],
  [`function ok(r) ${SLIP}; const checks = { ok }`, 'checks.ok(rows)', 1],
  [`class Checks { static ok(r) ${SLIP} }`, 'Checks.ok(rows)', 1],
  [`class Checks { all(r) { return this.ok(r) } ok(r) ${SLIP} }`, 'new Checks().all(rows)', 1],
  [`const ok = memoise((r) => ${SLIP})`, 'ok(rows)', 1],
  [`const checks = { unused(r) ${SLIP}, ok: (r) => r.size < 2 }`, 'checks.ok(rows)', 0],
  [`const checks = { ok(r) ${SLIP} }`, 'a.ok(rows)', 0],
  ['var x = y.next, y = x.next', 'x.ok(rows)', 0],
] as const)('reads only the helpers that are used: %s; %s', ([top, call, slips]) => {
  expect(findConstantTests(...declare(`return ${call}`, top))).toHaveLength(slips)
})
