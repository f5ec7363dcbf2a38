import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findOutsideWrite } from './outside-state.js'
import { findConstantTests } from './property-lint.js'

/** Writes a model of three lines: `top`, a role whose handler runs `step`, and a property that returns `answer`. */
function declare(top: string, step: string, answer: string, library = '') {
  const folder = mkdtempSync(join(tmpdir(), 'outside-state-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'model.ts')
  const role = `role({ init: () => { ids.push(1) }, receive: { row: (state, { id }) => { ${step} } } })`
  writeFileSync(file, `const ids = []; ${top}\n${role}\nalways('p', ({ id, rows }) => { ${answer} })`)
  writeFileSync(join(folder, 'library.ts'), library)
  const [model, property] = [2, 3].map((line) => ({ location: { file, line, column: 1 } }))
  return { model: model!, property: property! }
}

function writeOf(...parts: Parameters<typeof declare>) {
  const { model, property } = declare(...parts)
  return findOutsideWrite('p', property, [model])
}

const TABLE = `class Table { rows = []; limit = 2; calls = 0; save(id) { this.rows.push(id) } has(id) { this.calls++; return this.rows.includes(id) } get all() { return this.rows } }`
const DB = `${TABLE}; const db = new Table()`

test.for<Parameters<typeof declare>>([
  [DB, 'db.save(id)', 'return db.rows.includes(id)'],
  [DB, 'db.save(id)', 'return db.has(id)'],
  ['const audit = new Map()', 'audit.getOrInsert(id, true)', 'return audit.has(id)'],
  ['const audit = new Map()', 'audit.getOrInsert(id, []).push(1)', 'return audit.getOrInsert(id, []).length < 2'],
  ['const all = new Set([{ n: 0 }])', 'for (const row of all.values().toArray()) row.n++', 'return [...all][0].n < 2'],
  [DB, 'db.save(id)', 'return db.all.length > 0'],
  [DB, 'db.rows.push(id)', 'const { rows: saved } = db; return saved.includes(id)'],
  [`${DB}; const store = (table, id) => table.save(id)`, 'db.save(id); store(db, id)', 'return db.has(id)'],
  [`${TABLE}; class Log extends Table {}; const db = new Log()`, 'db.save(id)', 'return db.has(id)'],
  [`${TABLE}; const all = { db: new Table() }`, 'all.db.save(id)', 'return all.db.has(id)'],
  ['const db = { n: 0 }; function count(it) { it.n++ }', 'count(db)', 'return db.n < 3'],
  ['const db = { rows: {}, save(id) { this.rows[id] = true } }', 'db.save(id)', 'return db.rows[id]'],
  [
    'class Db { #rows; constructor() { this.#rows = new Set() } save(id) { this.#rows.add(id) } has(id) { return this.#rows.has(id) } }; const db = new Db()',
    'db.save(id)',
    'return db.has(id)',
  ],
  ['class Db { static rows = []; static save(id) { this.rows.push(id) } }', 'Db.save(id)', 'return Db.rows.length < 3'],
  [
    'const open = () => { const saved = []; return { save: (id) => { saved.push(id) }, has: (id) => saved.includes(id) } }; const db = open()',
    'db.save(id)',
    'return db.has(id)',
  ],
  ['let saved = Set(); const save = (id) => { saved = saved.add(id) }', 'save(id)', 'return saved.has(id)'],
  [
    'const all = new Map(); const table = (n) => { if (!all.has(n)) all.set(n, new Set()); return all.get(n) }',
    "table('a').add(id)",
    "return table('a').has(id)",
  ],
  [
    'class Db { all = {}; table(n) { return (this.all[n] ??= []) } }; const db = new Db()',
    "db.table('a').push(id)",
    "return db.table('a').includes(id)",
  ],
  [
    `${DB}; class Shop { constructor(private table) {} sell(id) { this.table.save(id) } }; const shop = new Shop(db)`,
    'shop.sell(id)',
    'return db.has(id)',
  ],
  [`${DB}; const store = (table, id) => table.save(id)`, 'store(db, id)', 'return db.has(id)'],
  [
    `${TABLE}; class Log extends Table { save(id) { super.save(-id) } }; const db = new Log()`,
    'db.save(id)',
    'return db.has(id)',
  ],
  [
    'class Alarm { static one; raised = false; static get() { return (Alarm.one ??= new Alarm()) } raise() { this.raised = true } }',
    'Alarm.get().raise()',
    'return !Alarm.get().raised',
  ],
  ['const copies = [new Set(), new Set()]', 'for (const each of copies) each.add(id)', 'return copies[0].has(id)'],
  [
    'const saved = []; class Repo { constructor(private all) {} save(id) { this.all.push(id) } }; const repo = new Repo(saved)',
    'repo.save(id)',
    'return saved.includes(id)',
  ],
  [
    'const saved = []; class Repo { constructor(it) { this.all = it } save(id) { this.all.push(id) } }; const repo = new Repo(saved)',
    'repo.save(id)',
    'return saved.includes(id)',
  ],
  [
    'const saved = []; const open = (all) => ({ save(id) { all.push(id) } }); const repo = open(saved)',
    'repo.save(id)',
    'return saved.includes(id)',
  ],
  ['const saved = []; const db = { saved }', 'db.saved.push(id)', 'return saved.includes(id)'],
  ['const db = { n: 0 }', 'const reply = { db }; reply.db.n++', 'return db.n < 3'],
  ['const db = { rows: [] }', 'const { rows } = db; db.rows = [...rows, id]', 'return db.rows.length < 3'],
  ['const db = { rows: [] }', 'const rows = db && db.rows; rows.push(id)', 'return db.rows.length < 3'],
  ['const db = { id: 0 }', 'let it = db; db.id = it.id + 1; it = null', 'let it = db; it = it ?? {}; return it.id < 3'],
  ['let saved = []', 'saved = []; saved.push(id)', 'return saved.includes(id)'],
  ['const copies = [[], []]', 'copies.forEach((each) => each.push(id))', 'return copies[0].includes(id)'],
  ['let last', 'last = id', 'return last === id'],
  ['const db = new Map()', 'db.get(state).push(id)', 'return db.get(id).length < 2'],
  ['const db = {}', 'Object.assign(db, { id })', 'return db.id === id'],
  ["import { db } from './library.js'", 'db.save(id)', 'return db.has(id)', `${TABLE}; export const db = new Table()`],
  [
    "import * as db from './library.js'",
    'db.save(id)',
    'return db.saved.includes(id)',
    'export const saved = []; export function save(id) { saved.push(id) }',
  ],
  ["import db from './library.js'", 'db.save(id)', 'return db.has(id)', `${TABLE}; export default new Table()`],
])('finds the write after %s, in %s, for %s', (parts) => {
  expect(writeOf(...parts)).toBeDefined()
})

test('names the code that writes, and its line', () => {
  expect(writeOf(DB, 'db.save(id)', 'return db.has(id)')).toMatchObject({
    code: 'this.rows.push',
    location: { line: 1 },
  })
})

const SHARED = `const OK = { code: 200, tags: [] }; const STATUS = { ok: 'ok' }; const NONE = []; const ALL = [OK]
class Reply { constructor(public status) {} refuse() { this.status = 'refused' } }`.replace('\n', '; ')

test.for([
  "const reply = { status: STATUS.ok }; reply.status = 'refused'",
  'const reply = { code: OK.code }; reply.code++; reply.code += 1; delete reply.code',
  'const reply = { ...OK }; reply[id] = 1',
  "const pair = [STATUS.ok, OK]; pair[0] = 'refused'; [pair[0], pair[1]] = [pair[1], pair[0]]",
  'const reply = { body: OK }; reply.body = null',
  'const reply = new Reply(STATUS.ok); reply.refuse()',
  'const refuse = (it) => { it.status = 1 }; refuse({ status: STATUS.ok }); const reply = { status: STATUS.ok }; refuse(reply)',
  'let reply = OK; reply = { ...reply }; reply.code = 500',
  'let tags = NONE; if (id) { tags = [...tags]; const own = tags; own.push(id) }',
  'const edit = (it) => { it = { ...it }; it.code = 500 }; edit(OK)',
  'const reply = { tags: NONE }; reply.tags = [...reply.tags]; reply.tags.push(id)',
  'const reply = { tags: NONE }; reply.tags = []; const tags = reply.tags; tags.push(id)',
  'const reply = OK && { ...OK }; reply.code = 500',
  'for (const reply of Array.from(ALL, (each) => ({ ...each }))) reply.code = 500',
])('a write to a local value is none to the constants that it was made from: %s', (step) => {
  expect(writeOf(SHARED, step, 'return [STATUS.ok, OK.code, OK.tags, NONE.length].includes(id)')).toBeUndefined()
})

const STORE = `const DB = { rows: [], a: { n: 0 } }; const ALL = [DB.a]; const BY_ID = new Map([[1, { n: 0 }]])
class Repo { constructor(db = DB) { this.db = db } save(id) { this.db.rows.push(id) } }
const open = (db) => ({ save(id) { db.rows.push(id) } })
const save = (id, db = DB) => { db.rows.push(id) }; const put = ({ db = DB }) => { db.rows.push(1) }`
const writeToStore = (step: string) =>
  writeOf(STORE.replaceAll('\n', '; '), step, 'return DB.rows.length + DB.a.n + BY_ID.get(1).n < 3')

test.for([
  ['new Repo(DB).save(id)', 'new Repo({ rows: [] }).save(id)'],
  ['new Repo().save(id)', 'new Repo(structuredClone(DB)).save(id)'],
  ['open(DB).save(id)', 'open({ ...DB, rows: [] }).save(id)'],
  ['save(id)', 'save(id, { rows: [...DB.rows] })'],
  [`${'save(id, { rows: [] }); '.repeat(9)}save(id, DB)`, 'save(id, structuredClone(DB))'],
  ['put({ db: DB })', 'put({ db: { rows: [] }, other: DB })'],
  ['put({})', 'put({ db: structuredClone(DB) })'],
  ['const pass = (db) => put({ db }); pass(DB)', 'const pass = (db) => put({ db }); pass({ rows: [] })'],
  ['const o = { ...DB }; o.rows.push(id)', 'const o = { ...DB }; o.rows = []; o.rows.push(id)'],
  ['const o = { rows: [], ...DB }; o.rows.push(id)', 'const o = { ...DB, rows: [] }; o.rows.push(id)'],
  ['[...ALL].forEach((r) => { r.n++ })', '[...ALL].map((r) => ({ ...r })).forEach((r) => { r.n++ })'],
  ['for (const r of ALL.filter(Boolean)) r.n++', 'const some = ALL.filter(Boolean); some.pop(); some[0] = id'],
  ['const all = ALL.slice(); all[0].n++', 'const all = ALL.slice(); all[0] = { ...all[0] }; all[0].n++'],
  ['for (const [, r] of Object.entries(DB)) r.n = 1', 'for (const pair of Object.entries(DB)) pair[1] = 1'],
  ['Object.entries(DB).forEach(([, r]) => { r.n++ })', 'Object.entries(DB).map(([, r]) => ({ ...r }))[0].n++'],
  ['for (const [, r] of BY_ID) r.n++', 'for (let [, { n }] of BY_ID) n++'],
  ['const [r] = [DB.a, {}]; r.n = 1', 'const [, r] = [DB.a, {}]; r.n = 1'],
  ['[id].reduce((sum) => { sum.n++; return sum }, DB.a)', '[id].reduce((sum) => { sum.n++; return sum }, { ...DB.a })'],
  ['ALL.reduce((sum, r) => sum + r.n++, 0)', 'ALL.reduce((sum, r) => { sum.n += r.n; return sum }, { n: 0 })'],
])('finds the write in %s, and none in %s', ([shared, local]) => {
  expect(writeToStore(shared!)).toBeDefined()
  expect(writeToStore(local!)?.code).toBeUndefined()
})

const MEMO = 'const memo = new Map(); const slow = (n) => n * n'

test.for<Parameters<typeof declare>>([
  [DB, 'db.save(id)', 'return id < 3'],
  [DB, 'db.save(id)', 'return id < db.limit'],
  [DB, 'db.has(id)', 'return db.has(id)'],
  [`${DB}; const limitOf = ({ limit }) => limit`, 'db.save(id)', 'return id < limitOf(db)'],
  [`${DB}; const other = new Table()`, 'other.save(id)', 'return db.has(id)'],
  [DB, 'new Table().save(id); const own = new Table(); own.save(id)', 'return db.has(id)'],
  [`${DB}; db.save(1); [2, 3].forEach((id) => db.save(id))`, 'return db.rows[0]', 'return db.has(id)'],
  ['', 'return id', 'return ids.includes(id)'],
  [
    'const fresh = () => { const all = []; return all }; const kept = fresh()',
    'fresh().push(id)',
    'return kept.includes(id)',
  ],
  ['', 'for (const { a } of state) a.n++', 'for (const { a } of rows) if (a.n) return false'],
  ['const MAX = 3; const less = (n) => --n', 'let left = MAX; left--; less(MAX)', 'return id < MAX'],
  ['const empty = Set()', 'return empty.add(id)', 'return empty.size === 0'],
  [
    'const copy = (list) => { const all = []; all.push(...list); return all }',
    'copy(ids).push(id)',
    'return copy(ids).length',
  ],
  [
    `${MEMO}; const fast = (n) => { if (!memo.has(n)) memo.set(n, slow(n)); return memo.get(n) }`,
    'fast(id)',
    'return fast(id) < 9',
  ],
  [MEMO, 'memo.set(id, slow(id))', 'return (memo.get(id) ?? slow(id)) < 9'],
  ['let table; const tableOf = () => (table ??= [1])', 'tableOf()', 'return tableOf().includes(id)'],
  ['const walk = (node) => walk(node.next); const list = {}', 'walk(list)', 'return walk(list)'],
])('accepts after %s, with %s and %s', (parts) => {
  expect(writeOf(...parts)).toBeUndefined()
})

const ASYNC = 'const isOk = async (n) => n < 3'

function promisesOf(top: string, answer: string, library?: string): string[] {
  return findConstantTests({ name: 'p' }, declare(top, '', answer, library).property).map(({ problem }) => problem)
}

test.for<Parameters<typeof promisesOf>>([
  [ASYNC, 'if (!isOk(id)) return false; return true'],
  [ASYNC, 'const ok = isOk(id); return ok ? true : false'],
  [ASYNC, 'return rows.map(isOk).every(Boolean)'],
  [ASYNC, 'return !!isOk(id).then((ok) => ok)'],
  [`${ASYNC}; const isFine = (n) => isOk(n)`, 'return rows.every((row) => isFine(row))'],
  ['class Rules { async isOk(n) { return n < 3 } }; const rules = new Rules()', 'return !!rules.isOk(id)'],
  ['const isOk = (n) => Promise.resolve(n < 3)', 'return !!isOk(id)'],
  ['const isOk = memoise(async (n) => n < 3)', 'return !!isOk(id)'],
  ["import { isOk } from './library.js'", 'return !!isOk(id)', 'export async function isOk(n) { return n < 3 }'],
])('finds the promise after %s, in %s', (parts) => {
  expect(promisesOf(...parts)).toEqual([expect.stringContaining('makes a promise')])
})

test.for<Parameters<typeof promisesOf>>([
  [ASYNC, 'return id < 3'],
  [ASYNC, 'isOk(id); void isOk(id); isOk(id).catch(() => {}); return id < 3'],
  ['const load = async () => (n) => n < 3; const isOk = await load()', 'return isOk(id)'],
  [ASYNC, 'const isOk = (n) => n < 3; return isOk(id)'],
])('finds no promise after %s, in %s', (parts) => {
  expect(promisesOf(...parts)).toEqual([])
})
