/** The semantics of processes, and the errors that a model gets without the type checker. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { stateFrom } from '../../system/successor.js'
import { type AnyMachine, choose, type MachineState, MachineSystem, oneOf, range, variables } from '../index.js'

const { machine, sequence } = variables(() => ({ n: oneOf(...range(0, 9)) }))
const base = { name: 'tiny', configs: { only: {} }, init: () => ({ n: 0 }) }

/** Lists each reachable step as `action: n, positions, locals`, in breadth-first order. */
function stepsOf(given: AnyMachine): string[] {
  const system = new MachineSystem(given)
  const states = new Map<string, MachineState>()
  const steps: string[] = []
  const visit = (action: string, words: Int32Array): void => {
    states.set(words.join(), stateFrom(words, words.length))
    const { '(block)': _, ...shown } = system.jsonOf(stateFrom(words, words.length))
    const valuesOf = (value: unknown) => (value as { $map?: unknown[][] }).$map?.map(([, entry]) => entry) ?? value
    steps.push(`${action}: ${Object.values(shown).map(valuesOf).join(' ')}`)
  }
  system.initial((words) => visit('start', words))
  for (const state of states.values())
    system.successors(state, (words) => visit(system.actions[system.lastAction]!.label, words))
  return steps
}

const withProcesses = (processes: object, more: object = {}): AnyMachine =>
  machine({ ...base, processes: () => processes, ...more })
const alone = (p: object): string[] => stepsOf(withProcesses({ p }))

describe('a process', () => {
  test('falls through, jumps, and ends after its last step', () => {
    const p = sequence({
      steps: {
        A: () => ({ n: 1 }),
        B: () => ({ goto: 'D' }),
        C: () => ({ n: 9 }),
        D: () => [{}, { n: 2, goto: 'done' }],
      },
    })
    expect(alone(p)).toEqual(['start: 0 A', 'p.A: 1 B', 'p.B: 1 D', 'p.D: 1 done', 'p.D: 2 done'])
  })

  test('waits while its step returns false or has nothing to choose', () => {
    expect(alone(sequence({ steps: { A: () => false } }))).toEqual(['start: 0 A'])
    expect(alone(sequence({ steps: { A: () => ({ n: choose('n', []) }) } }))).toEqual(['start: 0 A'])
  })

  test('keeps its locals at a jump to its first label, and resets them at start', () => {
    const p = sequence({
      locals: { tries: 0 },
      steps: { A: ({ tries }) => (tries === 0 ? { tries: 1, goto: 'A' } : { goto: 'start' }) },
    })
    expect(alone(p)).toEqual(['start: 0 A 0', 'p.A: 0 A 1', 'p.A: 0 A 0'])
  })

  test('starts with every combination of locals, which may depend on its id', () => {
    const p = sequence({ for: [1, 2], locals: (self) => [{ x: 0 }, { x: self }], steps: { A: () => false } })
    expect(alone(p)).toEqual(['0,0', '0,2', '1,0', '1,2'].map((xs) => `start: 0 A,A ${xs}`))
  })

  test('loses its locals in a fault, which cannot happen once it is done', () => {
    const p = sequence({
      locals: { x: 0 },
      faults: { Crash: ({ x }) => x === 1 && {}, Die: ({ at, self }) => at.get(self) !== 'A' && { goto: 'done' } },
      steps: { A: () => ({ x: 1 }), B: () => ({}) },
    })
    expect(alone(p)).toEqual(['start: 0 A 0', 'p.A: 0 B 1', 'p.B: 0 done 1', 'Crash(p): 0 A 0', 'Die(p): 0 done 0'])
  })

  test('runs the groups of a block in order, each with its own labels', () => {
    const p = sequence({
      steps: {
        Empty: [],
        Block: [1, 2].map((i) => ({ Skip: () => ({ goto: i === 1 ? 'Set' : 'Last' }), Set: () => ({ n: i }) })),
        Last: () => ({}),
      },
    })
    expect(alone(p)).toEqual([
      'start: 0 Block',
      'p.Block.1.Skip: 0 Block',
      'p.Block.1.Set: 1 Block',
      'p.Block.2.Skip: 1 Last',
      'p.Last: 1 done',
    ])
  })

  test('sees where the others are, and has its own value of a local that they have too', () => {
    const first = sequence({
      for: [[1, 'a']],
      locals: { x: 1 },
      steps: { A: ({ x }) => ({ x: x + 1 }) },
    })
    const second = sequence({
      locals: { x: 5 },
      steps: { B: ({ at, x }) => at.of(first, [1, 'a']) === 'done' && { n: x } },
    })
    const third = sequence({ steps: { C: ({ at }) => at.of(second) === 'done' && {} } })
    expect(stepsOf(withProcesses({ first, second, third })).slice(1)).toEqual([
      'first.A([1,"a"]): 0 done,B,C 2,5',
      'second.B: 5 done,done,C 2,5',
      'third.C: 5 done,done,done 2,5',
    ])
  })

  test('may name a label that only another configuration has', () => {
    const varying = machine({
      ...base,
      configs: { short: {}, long: { isLong: true } },
      processes: (config) => ({
        p: sequence({
          steps: {
            A: [{ In: () => ({ goto: 'isLong' in config ? 'Extra' : 'done' }) }],
            ...('isLong' in config && { Extra: () => ({}) }),
          },
        } as never),
      }),
    })
    expect(stepsOf(varying)).toEqual(['start: 0 A', 'p.A.In: 0 done'])
  })
})

const untyped = sequence as (definition: object) => object
const idle = { Idle: () => ({}) }
type Untyped = Readonly<Record<'n' | 'sen', number>>

const elsewhere = [
  {
    Wait: () => false,
    // marks the goto in a shared block
    Never: ({ n }: Untyped) => ({ goto: n > 0 ? 'Wiat' : 'done' }),
  },
]

/** Each mistake is in the line after the comment that marks it. */
const MISTAKES: Readonly<Record<string, readonly [processes: object, message: string]>> = {
  'the goto in a shared block': [
    { p: untyped({ steps: { Block: elsewhere } }) },
    'p.Block.Never: expected goto to name a label (Wait, Never, Block, start, done), got Wiat',
  ],
  'a goto into another block': [
    // marks a goto into another block
    { p: untyped({ steps: { A: [{ Jump: () => false && { goto: 'Idle' } }], B: [idle] } }) },
    'got Idle',
  ],
  // marks a computed goto
  'a computed goto': [{ p: untyped({ steps: { A: ({ n }: Untyped) => ({ goto: `A${n}` }) } }) }, 'got A0'],
  'a misspelt local in a result': [
    // marks a misspelt local in a result
    { p: untyped({ locals: { seen: 0 }, steps: { A: () => ({ sen: 1 }) } }) },
    'expected a variable or a local (n, seen), got sen',
  ],
  'a read of a misspelt local': [
    // marks a read of a misspelt local
    { p: untyped({ locals: { seen: 0 }, steps: { A: ({ sen }: Untyped) => sen > 0 && { sen } } }) },
    'it reads sen, which is neither a variable nor a local of this process; did you mean seen?',
  ],
  "a write to another's local": [
    {
      p: untyped({ locals: { seen: 0 }, steps: idle }),
      // marks a write to another's local
      q: untyped({ steps: { A: () => ({ seen: 1 }) } }),
    },
    'expected a variable or a local (n), got seen',
  ],
  'a misspelt id': [
    // marks a misspelt id
    { p: untyped({ steps: { A: ({ at }: { at: Map<string, string> }) => at.get('q') === 'A' && {} } }) },
    'expected a key of variable at ("p"), got "q"',
  ],
  // marks a local with a variable's name
  "a local with a variable's name": [{ p: untyped({ locals: { n: 0 }, steps: idle }) }, 'since a variable has it'],
  // marks a plain array in a local
  'a plain array in a local': [{ p: untyped({ locals: { seen: [] }, steps: idle }) }, 'use List([…])'],
  // marks a shared id
  'a shared id': [{ p: untyped({ steps: idle }), q: untyped({ for: ['p'], steps: idle }) }, 'which p has already'],
  // marks a spread block
  'a spread block': [{ p: untyped({ steps: { ...[idle] } }) }, 'give a block a label instead of spreading it'],
  // marks a reserved label
  'a reserved label': [{ p: untyped({ steps: { start: () => ({}) } }) }, 'expected another label than start'],
  // marks a missing return
  'a missing return': [{ p: untyped({ steps: { A: () => {} } }) }, 'is a return missing?'],
  // marks a value outside the domain
  'a value outside the domain': [{ p: untyped({ steps: { A: () => ({ n: 10 }) } }) }, 'expected a value of variable n'],
  // marks a step that assigns at
  'a step that assigns at': [{ p: untyped({ steps: { A: () => ({ at: 'A' }) } }) }, 'expected goto'],
  // marks a spread state
  'a spread state': [{ p: untyped({ steps: { A: (state: object) => ({ ...state }) } }) }, 'leave out `...state`'],
  // marks a random step
  'a random step': [{ p: untyped({ steps: { A: () => ({ n: Math.round(Math.random()) }) } }) }, 'Math.random'],
  // marks a fault with a process's name
  "a fault with a process's name": [{ p: untyped({ faults: { p: () => ({}) }, steps: idle }) }, 'a process has it'],
}

const LINES = readFileSync(new URL(import.meta.url), 'utf8').split('\n')

test.each(Object.entries(MISTAKES))('%s is an error with its line', (name, [processes, message]) => {
  const line = LINES.findIndex((text) => text.trim() === `// marks ${name}`) + 2
  const run = () => stepsOf(withProcesses(processes))
  expect(run).toThrow(message)
  expect(run).toThrow(`processes.test.ts:${line})`)
})

test('a plain action can neither move a process nor have its name', () => {
  const beside = (actions: object) => () =>
    stepsOf(withProcesses({ p: untyped({ steps: idle }) }, { actions: () => actions }))
  expect(beside({ Set: () => ({ n: 1 }) })).not.toThrow()
  expect(beside({ Move: () => ({ at: 'done' }) })).toThrow('only its own steps and faults move a process')
  expect(beside({ p: () => ({}) })).toThrow('expected another name for this action')
})
