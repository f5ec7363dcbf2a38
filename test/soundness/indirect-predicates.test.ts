/** A slip is found however its predicate reaches the property, and is charged to that property alone. */
import { expect, test } from 'vitest'
import { findConstantTests } from '../../kernel/user-code/source/index.js'
import { always } from '../../properties/kinds/index.js'

type Test = (rows: number[]) => boolean

const right: Test = (rows) => rows.every((row) => row > 0)
const wrong: Test = (rows) => {
  rows.map((row) => {
    if (row < 0) return false
    return undefined
  })
  return true
}

const invariant = (name: string, holds: Test) => always(name, holds)
const unlessEmpty = (holds: Test, name: string) => invariant(name, (rows) => rows.length === 0 || holds(rows))
const forward = (...given: [string, Test]) => always(...given)
const fromRow = ({ name, holds }: { name: string; holds: Test }) => always(name, holds)
const fromTable = (table: Record<string, Test>) =>
  Object.entries(table).map(([name, holds]) => invariant(`is ${name}`, holds))

const byName: Record<string, Test> = { paid: right, 'paid once': wrong }
const pairs: [string, Test][] = [
  ['a', right],
  ['b', wrong],
]
const rows = [
  { name: 'a', holds: right },
  { name: 'b', holds: wrong },
]

test.for<[string, () => { name: string }[]]>([
  ['a wrapper', () => [invariant('a', right), invariant('b', wrong)]],
  ['two wrappers', () => [unlessEmpty(right, 'a'), unlessEmpty(wrong, 'b')]],
  ['rest parameters', () => [forward('a', right), forward('b', wrong)]],
  ['a table that is an argument', () => fromTable(byName)],
  ['the keys of a table', () => Object.keys(byName).map((name) => always(name, byName[name]!))],
  ['a named callback', () => rows.map(fromRow)],
  ['the members of rows', () => [...rows].map((row) => always<number[]>(row.name, (view) => row.holds(view)))],
  ['spread rows', () => pairs.map((pair) => always(...pair))],
  ['an index', () => [always('x', rows[0]!.holds), always('y', rows[1]!.holds)]],
  [
    'a conjunction',
    () => [always('a', right), always<number[]>('a', (view) => rows.every(({ holds }) => holds(view)))],
  ],
  [
    'a loop',
    () => {
      const properties = []
      for (const [name, holds] of new Map(pairs)) properties.push(invariant(name, holds))
      return properties
    },
  ],
])('through %s', ([, declare]) => {
  expect(declare().map((property) => findConstantTests(property).length)).toEqual([0, 1])
})
