import { expect, test } from 'vitest'
import type { History, HistoryEvent, Value } from '../../history/index.js'
import type { SequentialSpecification } from '../../history/specification.js'
import { linearizable } from '../linearizable.js'
import { specifications } from '../specifications/named.js'
import { casRegister, kv } from '../specifications/registers.js'
import { type NotLinearizableEvidence, stateText } from './evidence.js'
import { explainLinearizability } from './explain.js'

function events(lines: string): History {
  return lines
    .trim()
    .split('\n')
    .map((line): HistoryEvent => {
      const [process, type, name, value] = line.trim().split(' ')
      const [f, key] = name!.split(':')
      return {
        process: Number(process),
        type: type as HistoryEvent['type'],
        f: f!,
        ...(key === undefined ? {} : { key }),
        ...(value === undefined ? {} : { value: JSON.parse(value) as Value }),
      }
    })
}

function evidenceOf(lines: string, specification: SequentialSpecification = casRegister({ initial: 0 })) {
  const result = linearizable(specification).check(events(lines))
  if (result.verdict !== 'invalid') throw new Error(`Expected invalid, got ${result.verdict}`)
  return result.evidence as NotLinearizableEvidence
}

function explain(lines: string, specification?: SequentialSpecification, positions = false): string {
  const naming = positions ? { position: (position: number) => `line ${position + 1}` } : {}
  return `\n${explainLinearizability(evidenceOf(lines, specification), naming).join('\n')}\n`
}

const stale = `
  1 invoke write 1
  1 ok write 1
  2 invoke read
  2 ok read 0`

test('a stale read contradicts the write that it missed', () => {
  expect(explain(stale)).toBe(`
read()→0 by client 2 missed write(1) by client 1, which had returned.
`)
  expect(evidenceOf(stale).conflict).toMatchObject({
    type: 'cycle',
    edges: [
      { from: { text: 'write(1)' }, to: { text: 'read()→0' }, type: 'real-time' },
      { from: { text: 'read()→0' }, to: { text: 'write(1)' }, type: 'value', because: 'overwritten', value: 0 },
    ],
  })
})

test('cites line numbers on request', () => {
  expect(explain(stale, undefined, true)).toContain(
    'read()→0 by client 2 (line 3) missed write(1) by client 1, which had returned (line 2)',
  )
})

test('a read of an overwritten value names all three operations', () => {
  const lines = `
    1 invoke write 1
    1 ok write 1
    2 invoke write 2
    2 ok write 2
    3 invoke read
    3 ok read 1`
  expect(explain(lines)).toBe(`
read()→1 by client 3 missed write(2) by client 2, which had returned.
It found the value of the earlier write(1) by client 1.
`)
})

test('reading the new value and then the old one is a cycle of three operations', () => {
  const lines = `
    1 invoke write 1
    2 invoke read
    2 ok read 1
    3 invoke read
    3 ok read 0
    1 ok write 1`
  expect(explain(lines)).toBe(`
These operations contradict each other:
1. read()→0 by client 3 began after read()→1 by client 2 had returned.
2. read()→0 found the initial value 0, so it comes before write(1) by client 1, which overwrote that.
3. read()→1 found 1, so it comes after write(1), which wrote it.
Each comes before the next and the last before the first, so no order is right.
`)
})

test('two operations that both replaced the same value contradict each other', () => {
  const lines = `
    1 invoke cas [0,1]
    2 invoke cas [0,2]
    1 ok cas [0,1]
    2 ok cas [0,2]`
  expect(explain(lines)).toBe(`
These operations contradict each other:
1. cas(0 → 1) by client 1 found the initial value 0, so it comes before cas(0 → 2) by client 2, which overwrote that.
2. cas(0 → 2) found the initial value 0, so it comes before cas(0 → 1), which overwrote that.
Each comes before the next and the last before the first, so no order is right.
`)
})

test('alternating reads of two values are explained with a third operation', () => {
  const lines = `
    1 invoke write 1
    2 invoke write 2
    3 invoke read
    3 ok read 1
    4 invoke read
    4 ok read 2
    5 invoke read
    5 ok read 1
    1 ok write 1
    2 ok write 2`
  expect(explain(lines)).toBe(`
These operations contradict each other:
1. write(1) by client 1 comes before write(2) by client 2, or read()→2 by client 4 would not have found 2 (because read()→1 by client 3 found 1, so it comes after write(1), which wrote it, and read()→2 began after read()→1 by client 3 had returned).
2. write(2) comes before write(1), or read()→1 by client 5 would not have found 1 (because read()→2 found 2, so it comes after write(2), which wrote it, and read()→1 by client 5 began after read()→2 had returned).
Each comes before the next and the last before the first, so no order is right.
`)
})

test('a read of a future value names its only writer', () => {
  const lines = `
    3 invoke read
    3 ok read 1
    1 invoke write 1
    1 ok write 1`
  expect(explain(lines)).toBe(`
read()→1 by client 3 found 1, but write(1) by client 1, which alone wrote that, began only after it had returned.
`)
})

test('a read of an unwritten value names the failed operation that may have written it', () => {
  expect(explain('3 invoke read\n3 ok read 1')).toBe(`
read()→1 by client 3 found 1, which nobody wrote: it is not the initial value, and no operation left it.
`)
  expect(explain('1 invoke write 1\n1 fail write 1\n3 invoke read\n3 ok read 1')).toBe(`
read()→1 by client 3 found 1, which nobody had written successfully: write(1) by client 1 failed.
`)
})

test('without a cycle, shows the longest order and the operations that block it', () => {
  const lines = `
    1 invoke append:x "a"
    2 invoke append:x "b"
    3 invoke append:x "c"
    1 ok append:x
    2 ok append:x
    1 invoke get:x
    1 ok get:x "b"
    4 invoke append:x "d"
    4 ok append:x`
  expect(explain(lines, kv({ initial: '' }), true)).toBe(`
At best 3 of 5 operations can be put in order: append("x", "a") by client 1 (line 1 to line 4), append("x", "b") by client 2 (line 2 to line 5); then append("x", "c") by client 3 (never returned).
After the first 2 the key holds "ab".
get("x")→"b" by client 1 (line 6 to line 7) cannot come next: it would return "ab".
No other order gets further; another gets as far.
`)
})

test('names writes that would have helped but began too late', () => {
  const lines = `
    1 invoke write 1
    1 ok write 1
    2 invoke read
    2 ok read 2
    3 invoke write 2
    4 invoke write 2
    3 ok write 2
    4 ok write 2`
  expect(explain(lines)).toBe(`
At best 1 of 4 operations can be put in order: write(1) by client 1.
After them the register holds 1.
read()→2 by client 2 cannot come next: it would return 1.
write(2) by client 3 would help, but began only after read()→2 had returned.
write(2) by client 4 would help, but began only after read()→2 had returned.
No other order gets further.
`)
})

test('long strings are compared where they diverge', () => {
  const long = 'x'.repeat(70)
  const lines = `
    1 invoke put:k "${long}a"
    1 ok put:k
    1 invoke append:k "b"
    1 ok append:k
    1 invoke get:k
    1 ok get:k "${long}c"`
  expect(explain(lines, kv({ initial: '' }))).toContain(
    'it would return "ab" after the first 70 characters, where it found "c".',
  )
})

test('a valid history is explained by an order', () => {
  const checker = linearizable(casRegister({ initial: 0 }))
  const result = checker.check(events('1 invoke write 1\n2 invoke read\n2 ok read 0\n1 ok write 1\n3 invoke write 5'))
  expect(result).toMatchObject({ verdict: 'valid' })
  expect(checker.explain?.(result.evidence!)).toEqual([
    'read()→0 by client 2, then write(1) by client 1; then the register holds 1.',
  ])
})

test.each([
  [{ taken: true }, 'the ticket holds {"taken":true}'],
  [new Map([['a', { by: 1 }]]), 'the ticket holds [["a", {"by":1}]]'],
  [undefined, 'the ticket holds undefined'],
])('states are shown as data: %j', (state, expected) => {
  expect(stateText({ name: 'ticket', initial: state, operations: {} }, state)).toBe(expected)
})

test('a semaphore without initial permits grants only as many as were released', () => {
  const semaphore = linearizable(specifications.semaphore({ initial: 0 }))
  const once = '1 invoke release\n1 ok release\n2 invoke acquire\n2 ok acquire'
  expect(semaphore.check(events(once)).verdict).toBe('valid')
  expect(semaphore.check(events(`${once}\n1 invoke acquire\n1 ok acquire`)).verdict).toBe('invalid')
})

test('evidence survives JSON', () => {
  const evidence = evidenceOf(stale)
  expect(JSON.parse(JSON.stringify(evidence))).toEqual(evidence)
})
