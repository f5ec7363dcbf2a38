/** Applies the guard on lists of faults to the whole tree, and to examples. */
import { expect, test } from 'vitest'
import { FAULT_LISTS, listsFaults } from './fault-lists.js'
import { filesBelow } from './source.js'

test('the only lists of faults are the known ones', () => {
  const sources = filesBelow(new URL('../../', import.meta.url), /\.tsx?$/)
  expect.soft(sources.filter(({ path }) => !(path in FAULT_LISTS)).flatMap(listsFaults)).toEqual([])
  for (const [path, [count]] of Object.entries(FAULT_LISTS))
    expect.soft(sources.filter((source) => source.path === path).flatMap(listsFaults), path).toHaveLength(count)
})

test.each([
  "const RECOVERIES = ['restart', 'resume', 'heal']",
  "const SOME = ['wipe', 'timeout', 'pause']",
  "type Name = 'loss' | 'duplication'",
  'kind === EVENT.wipe || kind === EVENT.powerLoss',
  'case STIMULUS.crash:\n case STIMULUS.wipe:',
  'budgets.loss === 0 && cluster.budgets.callFailure === 0',
  'if (budgets.crash > 0) f()',
  "if (event.type === 'crash') f()",
  'const NOUNS: { readonly [name in BudgetName]?: string } = {}',
])('flags: %s', (text) => {
  expect(listsFaults({ path: 'explore/x.ts', text })).toHaveLength(1)
})

test.each([
  'if (KINDS[kind]!.stopsNode) f()',
  "gate(EVENT.lose, 'loss')",
  "// 'crash', 'wipe'",
  'const faults = { crash: 1, restart: 1 }',
])('accepts: %s', (text) => {
  expect(listsFaults({ path: 'explore/x.ts', text })).toEqual([])
})
