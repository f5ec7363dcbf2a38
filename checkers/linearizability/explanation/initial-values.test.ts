/** Explanations under specifications whose state is not the value that their operations find. */
import { describe, expect, test } from 'vitest'
import type { History, Value } from '../../history/index.js'
import { sequential } from '../../sequential-consistency/index.js'
import { linearizable } from '../linearizable.js'
import { reject, type SequentialSpecification } from '../specifications/index.js'
import type { NotLinearizableEvidence } from './evidence.js'

const oneAfterAnother = (...steps: readonly (readonly [f: string, value: Value])[]): History =>
  steps.flatMap(([f, value]) => [
    { process: 0, type: 'invoke', f, value: /write|put/.test(f) ? value : null },
    { process: 0, type: 'ok', f, value },
  ])

function conflictOf<State>(specification: SequentialSpecification<State>, history: History) {
  const { verdict, evidence } = linearizable(specification).check(history)
  expect(verdict).toBe('invalid')
  return (evidence as NotLinearizableEvidence).conflict
}

/** A register that starts at 7. */
function registerOf<State>(
  wrap: (value: Value) => State,
  unwrap: (state: State) => Value,
): SequentialSpecification<unknown> {
  const specification: SequentialSpecification<State> = {
    name: 'cell',
    initial: wrap(7),
    stateKey: (state) => String(unwrap(state)),
    operations: {
      write: { kind: 'write', step: (_, { input }) => wrap(input), values: ({ input }) => ({ left: input }) },
      read: {
        kind: 'read',
        step: (state, { output }) => (unwrap(state) === output ? state : reject('it differs')),
        values: ({ output = null }) => ({ found: output }),
      },
    },
  }
  return specification
}

const CHECKERS = Object.entries({ linearizable, sequential })

class Ring {
  readonly next: Ring = this
  constructor(readonly value: Value) {}
}

describe.each([
  [
    'a record',
    registerOf(
      (value) => ({ value }),
      (state) => state.value,
    ),
  ],
  [
    'a Map',
    registerOf(
      (value) => new Map([['x', value]]),
      (state) => state.get('x')!,
    ),
  ],
  ['a bigint', registerOf((value) => BigInt(value as number), Number)],
  [
    'undefined',
    registerOf(
      (value) => (value === 7 ? undefined : value),
      (state) => state ?? 7,
    ),
  ],
  [
    'an instance with a cycle',
    registerOf(
      (value) => new Ring(value),
      (state) => state.value,
    ),
  ],
])('a register whose initial state is %s', (_, specification) => {
  test('has a stale read of its initial value explained as such', () => {
    expect(conflictOf(specification, oneAfterAnother(['write', 1], ['read', 7]))).toMatchObject({
      type: 'cycle',
      edges: [{ type: 'process' }, { because: 'overwritten', value: 7 }],
    })
  })

  test('has a stale read of a written value explained by a cycle', () => {
    const history = oneAfterAnother(['write', 1], ['write', 2], ['read', 1])
    expect(conflictOf(specification, history)).toHaveProperty('type', 'cycle')
  })

  test('is said not to start at a value only if an operation shows the initial one', () => {
    expect(conflictOf(specification, oneAfterAnother(['read', 3]))).toBeUndefined()
    expect(conflictOf(specification, oneAfterAnother(['read', 7], ['read', 3]))).toMatchObject({
      type: 'never-written',
      value: 3,
    })
  })

  test.each(CHECKERS)('is explained by %s if it fails before its first write', (_, checkerOf) => {
    const checker = checkerOf(specification)
    expect(checker.explain!(checker.check(oneAfterAnother(['read', 3])).evidence!).join(' ')).toContain('it differs')
  })
})

describe('a collection that does not declare what it holds', () => {
  const bag = (initial: readonly Value[]): SequentialSpecification<readonly Value[]> => ({
    name: 'bag',
    initial,
    operations: {
      take: {
        kind: 'update',
        step: ([first, ...rest], { output }) => (first === output ? rest : reject('another is first')),
        traffic: ({ output }) => ({ takes: output === undefined ? [] : [output] }),
      },
    },
  })

  test('is not said to lack an initial element', () => {
    expect(conflictOf(bag([1, 2]), oneAfterAnother(['take', 2]))).toBeUndefined()
  })

  test('lacks every element if it starts empty', () => {
    expect(conflictOf(bag([]), oneAfterAnother(['take', 2]))).toMatchObject({ type: 'never-put-in', value: 2 })
  })
})
