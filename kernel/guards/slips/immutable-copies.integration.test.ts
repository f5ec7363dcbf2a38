/** A project may install another version of Immutable. Each guard then works, or the version is refused. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type * as Immutable from 'immutable'
import { describe, expect, onTestFinished, test } from 'vitest'
import { ModelGuards } from '../model-guards.js'
import { runGuarded } from '../run-guarded.js'

type Untyped = { readonly [name in 'a' | 'length' | 'totl']?: number }

const require = createRequire(import.meta.url)
const CURRENT = require.resolve('immutable')
const VERSION_4 = createRequire(require.resolve('delta-crdts')).resolve('immutable')

function loadCopy(file: string, edit = (source: string) => source): typeof Immutable {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-immutable-'))
  const copy = join(folder, 'immutable.js')
  writeFileSync(copy, edit(readFileSync(file, 'utf8')))
  const loaded = require(copy)
  onTestFinished(() => {
    for (const name of Object.keys(require.cache))
      if (require.cache[name]?.exports === loaded) delete require.cache[name]
    rmSync(folder, { recursive: true })
  })
  return loaded
}

const evaluate = (property: () => unknown): unknown =>
  runGuarded(new ModelGuards('toy').propertyScope('tested'), property, [])

describe.each<[string, string, ((source: string) => string) | undefined]>([
  ['a second copy', CURRENT, undefined],
  ['version 4', VERSION_4, undefined],
  ['a version without _values', CURRENT, (source) => source.replace(/\b_values\b/g, '_slots')],
  ['a version without _tail', CURRENT, (source) => source.replace(/\b_tail\b/g, '_end')],
  ['a version with smaller nodes', CURRENT, (source) => source.replace('SHIFT = 5', 'SHIFT = 4')],
  ['a version without _defaultValues', CURRENT, (source) => source.replaceAll('_defaultValues', '_defaults')],
])('%s', (name, file, edit) => {
  test('is guarded, although no state holds its values', () => {
    const { List, Map, Record } = loadCopy(file, edit)
    if (name === 'version 4') expect(require(join(file, '../../package.json')).version).toMatch(/^4\./)
    const row = Record({ total: 1 })
    const rows = List([row(), row()])
    const untyped = Map({ a: 1 }) as unknown as Untyped
    const slips: [() => unknown, string][] = [
      [() => (row() as unknown as Untyped).totl, 'did you mean total?'],
      [() => row().set('totl' as never, 2 as never), 'did you mean total?'],
      [() => untyped.a, "use .get('a')"],
      [() => untyped.length, 'use .size'],
      [() => rows.map(({ total }) => [total]).toSet().size, 'an array as a key'],
      [() => rows.countBy(({ total }) => ({ total })).size, 'a plain object as a key'],
      [() => rows.toSeq().filter(Boolean).size, 'use .count()'],
      [() => rows.some((() => {}) as never), 'returns nothing'],
    ]
    for (const [slip, fix] of slips) {
      expect(() => evaluate(slip)).toThrow(fix)
      expect(() => evaluate(slip)).toThrow(/immutable-copies\.integration\.test\.ts:\d+\)$/)
    }
    expect(evaluate(() => [row().total, row({ total: 2 }).total, rows.toSet().size])).toEqual([1, 2, 1])
    const values = Array.from({ length: 20 }, (_, index) => index + 1)
    const wide = Record(Object.fromEntries(values.map((value) => [`field${value}`, 0])))
    const filled = values.reduce((record, value) => record.set(`field${value}`, value), wide())
    expect(evaluate(() => values.map((value) => filled.get(`field${value}`)))).toEqual(values)
    expect([filled.equals(wide()), filled.equals(wide(filled.toObject()))]).toEqual([false, true])
  })
})

test.each<[string, (source: string) => string]>([
  ['_keys', (source) => source.replace(/\b_keys\b/g, '_names')],
  ['_indices', (source) => source.replaceAll('_indices', '_positions')],
  ['__ownerID', (source) => source.replaceAll('__ownerID', '__owner')],
  ['@@__IMMUTABLE_RECORD__@@', (source) => source.replaceAll('IMMUTABLE_RECORD', 'RECORD')],
  ['get()', (source) => source.replace('return this.get(name);', 'return RecordPrototype.get.call(this, name);')],
  ['not built on Map', (source) => source.replace('this._map.set(value, value)', 'updateMap(this._map, value, value)')],
])('a version that differs in %s is refused', (difference, edit) => {
  loadCopy(CURRENT, edit)
  expect(() => evaluate(() => true)).toThrow(difference)
  expect(() => evaluate(() => true)).toThrow('npm install --save-exact immutable@')
})

test('the version that the error recommends is the one that is tested', () => {
  loadCopy(CURRENT, (source) => source.replaceAll('_indices', '_positions'))
  expect(() => evaluate(() => true)).toThrow(`immutable@${require('immutable/package.json').version}`)
})
