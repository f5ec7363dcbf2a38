/**
 * Naive reference objects for tests. They share nothing with the specifications: no string-encoded states, operation
 * kinds or partitioning.
 */
import type { Value } from '../../history/index.js'

/** An operation's result and the next state. `ANY` accepts every result. */
export type Answer<S> = readonly [result: Value | typeof ANY, next: S]

export const ANY = Symbol('any result')

export interface TestCall {
  readonly f: string
  readonly key?: Value
  readonly input: Value
  readonly process: number
}

/** The source of random choices and of values, which either repeat or are all distinct. */
export interface RandomChoices {
  below(n: number): number
  value(): number
}

export interface ReferenceObject<S = unknown> {
  readonly name: string
  readonly initial: S
  randomCall(chance: RandomChoices): Omit<TestCall, 'process'>
  /** Returns `undefined` if the operation is refused in this state. */
  answer(state: S, invocation: TestCall): Answer<S> | undefined
  readonly wrongResults: readonly Value[]
}

const pick = <T>(chance: RandomChoices, items: readonly T[]): T => items[chance.below(items.length)]!

/** What the definitions need of an object. */
export type ObjectDefinition = Omit<ReferenceObject, 'randomCall'>

const eraseState = <S>(reference: ReferenceObject<S>): ReferenceObject => reference as ReferenceObject

const register = eraseState<Value>({
  name: 'register',
  initial: null,
  wrongResults: [null],
  randomCall: (chance) => {
    return chance.below(2) === 0 ? { f: 'read', input: null } : { f: 'write', input: chance.value() }
  },
  answer: (stored, { f, input }) => (f === 'read' ? [stored, stored] : [ANY, input]),
})

const casRegister = eraseState<Value>({
  name: 'cas-register',
  initial: 0,
  wrongResults: [0, false],
  randomCall: (chance) => {
    const f = pick(chance, ['read', 'write', 'cas', 'cas'])
    if (f === 'cas') return { f, input: [pick(chance, [0, chance.value()]), chance.value()] }
    return { f, input: f === 'read' ? null : chance.value() }
  },
  answer: (stored, { f, input }) => {
    if (f === 'read') return [stored, stored]
    if (f === 'write') return [ANY, input]
    const [expected, next] = input as [Value, Value]
    return stored === expected ? [input, next] : [false, stored]
  },
})

type TwoKeys = { readonly x: Value; readonly y: Value }

/** Two registers. `kv` partitions them and `multi-register` does not, but the reference treats both alike. */
const randomKvCall = (chance: RandomChoices) => {
  const f = pick(chance, ['get', 'get', 'put', 'append'])
  const key = pick(chance, ['x', 'y'])
  return { f, key, input: f === 'get' ? null : String(chance.value()) }
}

const answerKv = (state: TwoKeys, { f, key, input }: TestCall): Answer<TwoKeys> => {
  const stored = state[key as 'x' | 'y']
  if (f === 'get') return [stored, state]
  return [ANY, { ...state, [key as string]: f === 'put' ? input : `${stored ?? ''}${input}` }]
}

const kv = eraseState<TwoKeys>({
  name: 'kv',
  initial: { x: null, y: null },
  wrongResults: [null],
  randomCall: randomKvCall,
  answer: answerKv,
})

const multiRegister = eraseState<TwoKeys>({
  name: 'multi-register',
  initial: { x: null, y: null },
  wrongResults: [null],
  randomCall: (chance) => {
    if (chance.below(3) === 0) return randomKvCall(chance)
    const micro = () => {
      const key = pick(chance, ['x', 'y'])
      return chance.below(2) === 0 ? ['read', key, null] : ['write', key, String(chance.value())]
    }
    return { f: 'txn', input: chance.below(2) === 0 ? [micro()] : [micro(), micro()] }
  },
  answer: (state, invocation) => {
    if (invocation.f !== 'txn') return answerKv(state, invocation)
    let next = state
    const results = (invocation.input as [string, 'x' | 'y', Value][]).map(([f, key, value]) => {
      if (f === 'write') next = { ...next, [key]: value }
      return f === 'write' ? [f, key, value] : [f, key, next[key]]
    })
    return [results, next]
  },
})

const counter = eraseState<number>({
  name: 'counter',
  initial: 0,
  wrongResults: [1, 2],
  randomCall: (chance) => {
    return chance.below(2) === 0 ? { f: 'read', input: null } : { f: 'add', input: chance.value() - 1 }
  },
  answer: (total, { f, input }) => (f === 'read' ? [total, total] : [ANY, total + Number(input)]),
})

const setOf = (operations: readonly string[]) =>
  eraseState<readonly Value[]>({
    name: 'set',
    initial: [],
    wrongResults: operations.includes('read') ? [] : [true, false],
    randomCall: (chance) => {
      const f = pick(chance, operations)
      return { f, input: f === 'read' ? null : chance.value() }
    },
    answer: (elements, { f, input }) => {
      const isPresent = elements.includes(input)
      if (f === 'read') return [[...elements].sort(), elements]
      if (f === 'contains') return [isPresent, elements]
      if (f === 'add') return [operations.length === 3 ? ANY : !isPresent, isPresent ? elements : [...elements, input]]
      return [isPresent, elements.filter((element) => element !== input)]
    },
  })

/** A queue, stack or priority queue. They differ only in `front`, which selects the next value. */
const collection = (name: string, [insert, remove]: [string, string], front: (values: readonly Value[]) => Value) =>
  eraseState<readonly Value[]>({
    name,
    initial: [],
    wrongResults: [null],
    randomCall: (chance) => {
      const f = pick(chance, [insert, insert, insert, remove, remove, 'peek'])
      return { f, input: f === insert ? chance.value() : null }
    },
    answer: (values, { f, input }) => {
      if (f === insert) return [ANY, [...values, input]]
      if (values.length === 0) return [null, values]
      const first = front(values)
      if (f === 'peek') return [first, values]
      // Among equal values, a stack removes the last one.
      const at = name === 'stack' ? values.length - 1 : values.indexOf(first)
      return [first, values.filter((_, i) => i !== at)]
    },
  })

const queue = collection('queue', ['enqueue', 'dequeue'], (values) => values[0]!)
const stack = collection('stack', ['push', 'pop'], (values) => values.at(-1)!)
const priorityQueue = collection('priority-queue', ['insert', 'poll'], (values) => Math.max(...(values as number[])))
export const leastFirstQueue = collection('priority-queue', ['insert', 'poll'], (values) =>
  Math.min(...(values as number[])),
)

const randomLockCall = (chance: RandomChoices) => ({ f: pick(chance, ['acquire', 'release']), input: null })

const mutex = eraseState<boolean>({
  name: 'mutex',
  initial: false,
  wrongResults: [false],
  randomCall: randomLockCall,
  answer: (isHeld, { f }) => (isHeld === (f === 'acquire') ? undefined : [null, !isHeld]),
})

/** A mutex that one process may hold up to `times` times, and only that process may release. */
const ownedMutex = (times: number) =>
  eraseState<readonly number[]>({
    name: times === 1 ? 'owned mutex' : 'reentrant mutex',
    initial: [],
    wrongResults: [false],
    randomCall: randomLockCall,
    answer: (holders, { f, process }) => {
      const isOwnedByCaller = holders.every((holder) => holder === process)
      if (f === 'release') return isOwnedByCaller && holders.length > 0 ? [null, holders.slice(1)] : undefined
      return isOwnedByCaller && holders.length < times ? [null, [...holders, process]] : undefined
    },
  })

const semaphore = eraseState<number>({
  name: 'semaphore',
  initial: 2,
  wrongResults: [false],
  randomCall: (chance) => ({ f: pick(chance, ['acquire', 'acquire', 'release']), input: pick(chance, [null, 1, 2]) }),
  answer: (free, { f, input }) => {
    const next = free + (f === 'acquire' ? -1 : 1) * Number(input ?? 1)
    return next < 0 || next > 2 ? undefined : [null, next]
  },
})

const log = eraseState<readonly Value[]>({
  name: 'log',
  initial: [],
  wrongResults: [],
  randomCall: (chance) => (chance.below(2) === 0 ? { f: 'read', input: null } : { f: 'append', input: chance.value() }),
  answer: (values, { f, input }) => (f === 'read' ? [values, values] : [ANY, [...values, input]]),
})

export const referenceObjects: readonly ReferenceObject[] = [
  register,
  casRegister,
  kv,
  multiRegister,
  counter,
  setOf(['add', 'add', 'remove', 'contains', 'contains']),
  { ...setOf(['add', 'read', 'read']), name: 'growing set' },
  { ...setOf(['add', 'add', 'read', 'contains', 'remove']), name: 'whole set' },
  queue,
  stack,
  priorityQueue,
  mutex,
  ownedMutex(1),
  ownedMutex(9),
  semaphore,
  log,
]
