/** An order proves a pass only if its replay succeeds. */
import { describe, expect, test } from 'vitest'
import { type History, pairOperations, type Value } from '../history/index.js'
import { findSequentialFlaw } from '../sequential-consistency/replay.js'
import { sequential } from '../sequential-consistency/sequential.js'
import { columnsOfProblem } from './distinct-values/columns.js'
import { isQueueOrder, isRegisterOrder } from './distinct-values/replay.js'
import { linearizable } from './linearizable.js'
import { findLinearizationFlaw, problemOf } from './search/index.js'
import { reject, type SequentialSpecification, specifications } from './specifications/index.js'

type Step = readonly [f: string, input: Value, output: Value, key?: string]

const oneAfterAnother = (...steps: readonly Step[]): History =>
  steps.flatMap(([f, input, output, key = 'x']) => [
    { process: 0, type: 'invoke', f, key, value: input },
    { process: 0, type: 'ok', f, key, value: output },
  ])

const counter: SequentialSpecification<number> = {
  name: 'tally',
  initial: 0,
  operations: {
    add: { kind: 'write', step: (total, { input }) => total + Number(input) },
    read: { kind: 'read', step: (total, { output }) => (output === total ? total : reject(`the total is ${total}`)) },
  },
  partition: ({ key }) => key,
}
const withParityAsKey = { ...counter, stateKey: (total: number) => String(total % 2) }
const lostAddition: readonly Step[] = [
  ['add', 2, 2],
  ['read', null, 0],
]

describe.each(Object.entries({ linearizable, sequential }))('%s gives unknown, and no pass, for', (_, checkerOf) => {
  const unconfirmed = {
    verdict: 'unknown',
    reason: expect.stringMatching(
      /^the search found an order, but its replay rejects read \(the total is 2\); check that/,
    ),
  }

  test('a key that two different states share', () => {
    expect(checkerOf(withParityAsKey).check(oneAfterAnother(...lostAddition))).toEqual(unconfirmed)
  })

  test('a step that is not deterministic', () => {
    let calls = 0
    const add = { kind: 'write', step: (total: number) => (calls++ === 0 ? total : total + 2) } as const
    const flaky = { ...counter, operations: { ...counter.operations, add } }
    expect(checkerOf(flaky).check(oneAfterAnother(...lostAddition))).toEqual(unconfirmed)
  })

  test('a write that is wrongly declared to replace the state', () => {
    const add = { ...counter.operations.add!, replaces: true } as const
    const declared = { ...counter, operations: { ...counter.operations, add } }
    const history = oneAfterAnother(['add', 1, 1], ['add', 1, 1], ['read', null, 1])
    expect(checkerOf(declared).check(history)).toEqual(unconfirmed)
  })

  test('an indeterminate call that is narrowed to another one', () => {
    const narrowed: typeof counter = { ...counter, narrowUnfinished: () => (call) => ({ ...call, input: 3 }) }
    const history: History = [
      { process: 1, type: 'invoke', f: 'add', key: 'x', value: 2 },
      ...oneAfterAnother(['read', null, 3]),
    ]
    expect(checkerOf(narrowed).check(history)).toEqual(unconfirmed)
  })
})

test('a failed replay does not hide the violation of another object', () => {
  const history = oneAfterAnother(...lostAddition, ['read', null, 1, 'y'])
  expect(linearizable(withParityAsKey).check(history)).toMatchObject({ verdict: 'invalid', evidence: { key: 'y' } })
})

describe.each([
  ['register', specifications.register(), ['write', undefined, 'read'], isRegisterOrder],
  ['queue', specifications.queue(), ['enqueue', 'dequeue', 'peek'], isQueueOrder],
] as const)('every replay of a %s', (_, specification, names, isOrder) => {
  const [insert, , read] = names
  const history: History = [
    { process: 1, type: 'invoke', f: insert, value: 1 },
    ...oneAfterAnother([read, null, 1], [read, null, 1]),
  ]
  const problem = problemOf<unknown>(specification, undefined, pairOperations(history), () => false)

  test.each([
    ['accepts a linearization', [0, 1, 2], undefined],
    ['finds a wrong result', [1, 0, 2], 'rejected'],
    ['finds an operation that is out of order', [0, 2, 1], 'misplaced'],
    ['finds an omitted operation', [0, 1], 'omitted'],
    ['finds a repeated operation', [0, 1, 1, 2], 'repeated'],
  ])('%s', (_, order, flaw) => {
    expect(findLinearizationFlaw(problem, order)?.type).toBe(flaw)
    const indices = order.map((at) => ({ object: 0, at }))
    expect(findSequentialFlaw([problem], indices)?.type).toBe(flaw)
    expect(isOrder(columnsOfProblem(problem, names, null)!, Int32Array.from(order))).toBe(flaw === undefined)
  })
})
