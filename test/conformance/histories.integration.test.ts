/** Linearizability verdicts on public histories must match those of their sources. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readHistory, type Value } from '../../checkers/history/index.js'
import { linearizable, specificationNamed } from '../../checkers/index.js'
import { data } from './data.js'
import { reportMissing } from './missing.js'

interface Case {
  readonly file: string
  readonly model: string
  readonly expected: string
}

/** The object models of each source. elle-cli's other histories are transactional, or are checked by their totals. */
const objects: Readonly<Record<string, readonly string[]>> = {
  porcupine: ['cas-register', 'kv'],
  knossos: ['cas-register', 'multi-register', 'mutex'],
  fastlin: ['queue', 'stack', 'priority-queue'],
  'elle-cli': ['cas-register', 'mutex', 'counter', 'set'],
}
const rows = { porcupine: 76, knossos: 64, fastlin: 9, 'elle-cli': 26 } as const

/** The model column is prose: `linearizable/cas-register init=0 (nil read = wildcard)`. */
function modelOf(column: string): string {
  const name = /^(?:linearizable\/)?([a-z-]+)/.exec(column)?.[1] ?? column
  return { priorityqueue: 'priority-queue', 'key-value': 'kv' }[name] ?? name
}

function casesOf(folder: string): readonly Case[] {
  const lines = readFileSync(join(data, folder, 'EXPECTED.tsv'), 'utf8')
    .trim()
    .split('\n')
    .slice(1)
  return lines.map((line) => {
    const [file, model, expected] = line.split('\t') as [string, string, string]
    return { file, model: modelOf(model), expected }
  })
}

/** What the files omit: Knossos assumes that registers start at 0, and that a read of nil has an unknown result. */
const assumed: Readonly<Record<string, Readonly<Record<string, { initial: Value; nil?: 'wildcard' }>>>> = {
  knossos: { 'cas-register': { initial: 0, nil: 'wildcard' }, 'multi-register': { initial: { x: 0, y: 0 } } },
}

const missing = Object.keys(objects).filter((folder) => !existsSync(join(data, folder, 'EXPECTED.tsv')))
const uncovered: string[] = []

for (const folder of Object.keys(objects) as (keyof typeof rows)[]) {
  if (missing.includes(folder)) continue
  const cases = casesOf(folder)
  const judged = cases.filter(({ model }) => objects[folder]!.includes(model))
  const known = judged.filter(({ model }) => specificationNamed(model) !== undefined)
  const unknown = judged.filter(({ model }) => specificationNamed(model) === undefined)
  uncovered.push(...new Set(unknown.map(({ model }) => `${folder}: ${model}`)))

  describe(folder, () => {
    test('has the expected number of files', () => expect(cases.length).toBe(rows[folder]))
    test('has histories of objects', () => {
      expect(known.length + unknown.length).toBeGreaterThan(0)
    })
    test.each(cases)('$file can be read', ({ file }) => {
      const { operations, annotations } = readHistory(readFileSync(join(data, folder, file)), { file })
      expect(operations + annotations.length).toBeGreaterThan(0)
    })
    test.each(known)('$file as $model is $expected', ({ file, model, expected }) => {
      const { history, defaults } = readHistory(readFileSync(join(data, folder, file)), { file })
      const specification = specificationNamed(model, { ...defaults, ...assumed[folder]?.[model] })!
      expect(linearizable(specification).check(history).verdict).toBe(expected)
    })
    for (const { file, model } of unknown) {
      test(`NOT RUN: ${file}, there is no specification ${model} yet`, ({ skip }) => skip('no specification'))
    }
  })
}

if (uncovered.length > 0) console.warn(`NOT COVERED, no specification: ${uncovered.join(', ')}`)
for (const folder of missing) reportMissing(folder)
