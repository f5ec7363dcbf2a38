/** Checks the rules of the table of events that its type cannot state, and the files that cannot import it. */
import { readFileSync } from 'node:fs'
import { expect, expectTypeOf, test } from 'vitest'
import {
  BUDGETS,
  type BudgetName,
  eventOfBudget,
  faultsEndedBy,
  isBound,
  KINDS,
  RECOVERIES,
} from '../../kernel/base/events/index.js'
import { type Bounds, eventOf, type Faults, kindOf } from '../../kernel/index.js'
import { STIMULUS } from '../../kernel/system/index.js'
import { unlessWiped } from '../../properties/oracles/wipes.js'

test.each([
  ['kinds', KINDS.map(({ kind }) => kindOf(eventOf(kind, 0)))],
  ['stimuli', Object.values(STIMULUS)],
  ['positions of budgets', BUDGETS.map((name) => eventOfBudget(name).budget.position)],
])('the %s are numbered from 0, without gaps or repeats', (_, numbers) => {
  expect(numbers.toSorted((a, b) => a - b)).toEqual([...numbers.keys()])
})

test('the public types and the manual have every fault', () => {
  expectTypeOf<keyof Faults | keyof Bounds>().toEqualTypeOf<BudgetName>()
  const manual = readFileSync(new URL('../../docs/guide/protocols.md', import.meta.url), 'utf8')
  const section = manual.split('\n## ').find((text) => text.startsWith('Faults\n'))!
  expect(BUDGETS.filter((name) => !isBound(name) && !section.includes(`\n| \`${name}\` |`))).toEqual([])
})

test('a fault names the recovery that undoes its effect on a node', () => {
  for (const { name, node, stopsNode, recovery } of KINDS.filter(({ isFault }) => isFault)) {
    expect([null, ...RECOVERIES], name).toContain(recovery)
    expect(recovery === 'restart', name).toBe(stopsNode)
    if (node?.effect.type !== 'toggle') continue
    const { flag } = node.effect
    expect(KINDS.find((other) => other.isRecovery && other.node?.where[flag])?.name ?? null, name).toBe(recovery)
  }
})

test('a recovery ends some fault, and has the name of its budget', () => {
  for (const name of RECOVERIES) {
    expect(faultsEndedBy(name), name).not.toEqual([])
    expect(eventOfBudget(name).name).toBe(name)
  }
})

test('unlessWiped exempts exactly the events that erase a disk', () => {
  const { holds } = unlessWiped({ holds: (_before: null, _after: null, _event: object): boolean => false })
  for (const { type, erasesDisk } of KINDS) expect(holds(null, null, { type }), type).toBe(erasesDisk)
})
