/** The actions and the timers that an adapter names itself. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { type AnyProtocol, type AnyView, type Json, replayExactly, System, vocabulary } from '../../../kernel/index.js'
import { always } from '../../../properties/kinds/index.js'
import { replayTrace, systemOf } from '../../../traces/index.js'
import { recordTrace } from '../../../traces/record.js'
import {
  type AdapterActionEvent,
  type AdapterEvent,
  type AdapterReply,
  implemented,
  inProcess,
} from '../../implementation/index.js'
import { observedValues, searchSimulation } from '../simulation/inline-program.js'

const { role, protocol } = vocabulary<{ role: 'editor' }>()
const Editor = Record({ text: '' })
const model = protocol({
  name: 'editor',
  roles: { editor: role({ init: () => Editor() }) },
  cluster: () => ({ editor: 2 }),
  configs: { default: {} },
  workload: () => [],
})
const NUMBERS = Array.from({ length: 70 }, (_, i) => String(i))
const textOf = (view: AnyView): string => (view.stateOf('editor2') as { text: string }).text

type Event = AdapterEvent<never> | AdapterActionEvent

function editor(reply: (event: Event) => AdapterReply<string, never>, timers: string[] = []): AnyProtocol {
  const mapping = {
    adapter: inProcess<string, never>(() => reply),
    state: (text: string) => ({ text }),
    timers: () => timers,
  }
  return implemented(
    model,
    { editor: mapping },
    { bounds: { timeout: timers.length > 0 ? 1 : 0 } },
  ) as unknown as AnyProtocol
}

const offering = (actions: Json, taken: string[] = []) =>
  editor((event) => {
    if (event.type !== 'action') return { state: '', actions: actions as never }
    taken.push(event.label)
    return { state: `${event.label} ${event.args}` }
  })

test('every action is taken with its arguments, and without a budget of timeouts', () => {
  const real = offering(NUMBERS.map((n) => ({ label: `set ${n}`, args: n })))
  expect(observedValues(real, textOf)).toEqual(['', ...NUMBERS.map((n) => `set ${n} ${n}`).sort()])
  const { states, traces } = searchSimulation(real, [always<AnyView>('not 69', (view) => textOf(view) !== 'set 69 69')])
  expect(states).toBe(71 * 71)
  expect(traces['not 69']!.steps.map(({ event }) => event)).toEqual([
    { type: 'act', node: 'editor2', choice: 'set 69' },
  ])
})

test('a run executes only the action that it takes', () => {
  const taken: string[] = []
  const { run } = replayExactly(new System(offering(NUMBERS, taken)), [{ type: 'act', node: 'editor1', choice: '40' }])
  expect(run.length).toBe(1)
  expect(new Set(taken)).toEqual(new Set(['40']))
})

test.each([
  [['a', { label: 'a' }], 'distinct labels'],
  [[{ name: 'a' }], "unknown field 'name'"],
  [[1], 'a label or { label, args }'],
])('invalid actions are refused: %j', (actions, message) => {
  expect(() => new System(offering(actions))).toThrow(message)
})

const timed = () =>
  editor(
    (event) => ({ state: event.type === 'timeout' ? event.timer : '' }),
    NUMBERS.map((n) => `fire ${n}`),
  )

test('an adapter may have any number of timers, which keep their names', () => {
  expect(observedValues(timed(), textOf)).toEqual(['', ...NUMBERS.map((n) => `fire ${n}`).sort()])
  const { traces } = searchSimulation(timed(), [always<AnyView>('not 69', (view) => textOf(view) !== 'fire 69')])
  expect(traces['not 69']!.steps.map(({ event }) => event)).toEqual([
    { type: 'timeout', node: 'editor2', timer: 'fire 69' },
  ])
})

test('a trace with the labels of earlier releases replays exactly', () => {
  const event = { type: 'timeout', node: 'editor2', timer: 'timer(name: "fire 3")' } as const
  const { run } = replayExactly(new System(timed(), { fullTimerLabels: true }), [event])
  const { traces } = searchSimulation(timed(), [always<AnyView>('empty', (view) => textOf(view) === '')])
  const trace = recordTrace(run, { ...traces.empty!, explanation: undefined } as never)
  expect(trace.steps[0]!.event).toEqual(event)
  expect(replayTrace(trace, systemOf(trace, timed())).length).toBe(1)
})

test('an observer that fails on a mapped value names the mapping and its fields', () => {
  const observe = (_: number, { after }: { after: { text: string } }) => JSON.parse(after.text)
  const observed = protocol({ ...model.definition, observers: { parsed: { init: () => 0, observe } } })
  const adapter = inProcess<string, never>(() => () => ({ state: 'plain', actions: ['type'] }))
  const real = implemented(observed, { editor: { adapter, state: (text) => ({ text }) } }) as unknown as AnyProtocol
  expect(() => observedValues(real, textOf)).toThrow('editor.state returned { text: "plain" }')
})
