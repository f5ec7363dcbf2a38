/** A comparison with the label of another process is refused, and code that serves several kinds of process is not. */
import { expect, test } from 'vitest'
import { checkComparedLabels } from '../../explore/direct/compared-labels.js'
import { codeOfMachine } from '../../explore/direct/source-doubts.js'
import { always } from '../../index.js'
import { type Func, MachineSystem, oneOf, range, variables } from '../../kernel/machine/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'

const { machine, sequence } = variables((_: { isChecked: boolean }) => ({ n: oneOf(0, 1) }))
const base = {
  name: 'store',
  configs: { plain: { isChecked: false }, checked: { isChecked: true } },
  init: () => ({ n: 0 as const }),
}

const WRITERS = range(1, 2)
const READER = 'reader'
const BUSY = ['Read', 'Write']
const writer = sequence({ for: WRITERS, steps: { Open: () => ({}), Write: () => ({ n: 1 }) } })
const store = machine({
  ...base,
  processes: ({ isChecked }) => ({
    writer,
    reader: sequence<string>({
      steps: { Open: () => ({}), Read: () => ({}), ...(isChecked ? { Check: () => ({}) } : {}) },
    }),
    cleaner: sequence({ for: [['cleaner', 1]], steps: { Clean: () => ({}) } }),
  }),
})

/** Without the types of the machine, as in a file that is never compiled. */
type View = { readonly at: Func<unknown, string> }

const checkOf = (properties: readonly object[], model: ConstructorParameters<typeof MachineSystem>[0] = store) => {
  const system = new MachineSystem(model)
  return () => checkComparedLabels(system, codeOfMachine(system, properties as AnyProperty[]))
}

test.each([
  [
    always<View>('an id', ({ at }) => at.get('reader') !== 'Write'),
    /label of reader.*got Write \(.*labels\.integration\.test\.ts:\d+\)/,
  ],
  [always<View>('a constant', ({ at }) => at.get(READER) !== 'Clean'), /label of reader.*got Clean/],
  [always<View>('a pair', ({ at }) => at.get(['cleaner', 1]) !== 'Open'), /label of cleaner.*got Open/],
  [
    always<View>('a written list', ({ at }) => [1, 'reader'].every((id) => at.get(id) !== 'Clean')),
    /of writer or reader/,
  ],
  [
    always<View>('the list of a sequence', ({ at }) => WRITERS.every((id) => at.get(id) !== 'Read')),
    /of writer.*got Read/,
  ],
  [
    always<View>('a list of labels', ({ at }) => !['Write', 'Clean'].includes(at.get('reader'))),
    /of reader.*got Write/,
  ],
])('refuses the label of another process for $name', (property, message) => {
  expect(checkOf([property])).toThrow(message)
})

test('refuses it in a step', () => {
  const watcher = sequence({ steps: { Watch: ({ at }) => (at.of(writer, 1) as string) === 'Watch' && {} } })
  expect(checkOf([], machine({ ...base, processes: () => ({ writer, watcher }) }))).toThrow(/of writer.*got Watch/)
})

const isBusy = (at: View['at'], id: unknown): boolean => at.get(id) === 'Read' || at.get(id) === 'Write'

test.each([
  always<View>(
    'a shared label',
    ({ at }) => at.get('reader') === 'Open' || at.get(1) === 'Open' || at.get(2) === 'done',
  ),
  always<View>('a label of another configuration', ({ at }) => at.get('reader') !== 'Check'),
  always<View>('any process', ({ at }) => at.keys.some((id) => at.get(id) === 'Write')),
  always<View>('processes of two kinds', ({ at }) => [1, 'reader'].some((id) => at.get(id) === 'Read')),
  always<View>('a list of labels of two kinds', ({ at }) => BUSY.includes(at.get('reader'))),
  always<View>('a helper for two kinds', ({ at }) => isBusy(at, 'reader')),
])('accepts $name', (property) => {
  expect(checkOf([property])).not.toThrow()
})
