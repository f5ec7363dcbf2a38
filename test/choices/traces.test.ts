/** Counterexamples of machines that choose: their values are shrunk, stored and replayed. */
import { Set as ImmutableSet } from 'immutable'
import { expect, test } from 'vitest'
import { System } from '../../kernel/index.js'
import { anyValue, between, choose, MachineSystem, range, variables } from '../../kernel/machine/index.js'
import { protocolOf } from '../../kernel/machine-adapter/internal.js'
import { always, machineSuite } from '../../properties/kinds/index.js'
import { followSteps, labelsOfTrace } from '../../traces/follow/index.js'
import { formatMachineTrace, parseMachineTrace, replayMachine, traceOfMachine } from '../../traces/machine/index.js'
import { replayAsRun } from '../../traces/machine/replay.js'
import { counterexampleOf, HUGE, type Pair, type PairActions, pairMachine, pairSuite } from './machines.js'

const choosingUpTo = (last: number): PairActions => ({
  First: ({ x }) => x === 0 && { x: choose('first', between(1, last)) },
  Second: ({ x, y }) => x > 0 && y === 0 && { y: choose('second', between(1, last)) },
})
const isSmall = ({ x, y }: Pair): boolean => x < 70 || y < 60
const wide = pairSuite(choosingUpTo(HUGE), [always('small', isSmall)])

test.each([1, 2, 3])('values shrink to the first options that fail, from seed %i', (seed) => {
  expect(counterexampleOf(wide, 0, seed).steps.slice(1)).toEqual([
    { action: 'First', choices: [{ label: 'first', option: 70 }], state: { x: 70, y: 0 } },
    { action: 'Second', choices: [{ label: 'second', option: 60 }], state: { x: 70, y: 60 } },
  ])
})

test('a run is called the shortest only if all options were searched', () => {
  expect(counterexampleOf(wide, 100_000).minimality).toBe('1-minimal')
  const isLucky = ({ x, y }: Pair): boolean => x * y !== 391 && (x < 25 || y < 25)
  const { minimality, steps } = counterexampleOf(pairSuite(choosingUpTo(30), [always('lucky', isLucky)]), 100_000)
  expect([minimality, steps.at(-1)!.state]).toEqual(['shortest', { x: 17, y: 23 }])
})

test('an entry of a wide list shrinks towards the first', () => {
  const suite = pairSuite({ Set: ({ x }) => x === 0 && range(1, 500).map((x) => ({ x })) }, [
    always('small', ({ x }) => x < 123),
  ])
  expect(counterexampleOf(suite).steps[1]).toMatchObject({ choices: [{ option: 123 }], state: { x: 123 } })
})

test('a value shrinks although a later step chooses it from a set', () => {
  const { machine } = variables(() => ({ sent: anyValue<ImmutableSet<number>>(), got: anyValue<number>() }))
  const mail = machine({
    name: 'mail',
    configs: { only: {} },
    init: () => ({ sent: ImmutableSet<number>(), got: 0 }),
    actions: () => ({
      Send: ({ sent }) => ({ sent: sent.add(choose('amount', between(1, HUGE))) }),
      Receive: ({ sent }) => ({ got: choose('message', sent) }),
    }),
  })
  const { steps } = counterexampleOf(machineSuite(mail, [always('small', ({ got }) => got < 1000)]))
  expect(steps.map(({ choices }) => choices?.[0]?.option)).toEqual([undefined, 1000, 1000])
})

test('options that JSON cannot tell apart are stored by their position among those', () => {
  const updates = [(n: number) => n - 1, (n: number) => n + 2, (n: number) => n + 7]
  const suite = pairSuite({ Update: ({ x }) => x === 0 && { x: choose('update', updates)(x) } }, [
    always('small', ({ x }) => x < 5),
  ])
  expect(counterexampleOf(suite).steps[1]!.choices).toEqual([{ label: 'update', option: null, repeat: 2 }])
})

test('a stored trace replays without listing the options, and not once its option is gone', () => {
  const file = parseMachineTrace(formatMachineTrace(counterexampleOf(wide)), 'trace.json')
  expect(replayMachine(file, new MachineSystem(wide.machine))).toHaveLength(3)
  expect(replayAsRun(file, new System(protocolOf(wide.machine)))).toHaveLength(2)
  const edited = pairMachine({ ...choosingUpTo(HUGE), First: () => ({ x: choose('first', between(80, HUGE)) }) })
  expect(() => replayMachine(file, new MachineSystem(edited))).toThrow('to lead to the state of step 1')
  const system = new System(protocolOf(edited))
  expect(() => replayAsRun(file, system)).toThrow('does not lead to the state of step 1')
  const { run } = followSteps(system, labelsOfTrace(traceOfMachine(file), system), 'closest')
  expect(system.locals.jsonOf(run.last[0]!)).toEqual({ x: 80, y: 60 })
})

test('a trace without choices replays on a machine that chooses', () => {
  const suite = pairSuite(choosingUpTo(100), [always('small', isSmall)])
  const file = counterexampleOf(suite)
  const released = { ...file, steps: file.steps.map(({ action, state }) => ({ action, state })) }
  expect(replayMachine(released, new MachineSystem(suite.machine))).toHaveLength(3)
  expect(replayAsRun(released, new System(protocolOf(suite.machine)))).toHaveLength(2)
})
