/** The reference is `draw`, which calls the action every time. */
import { expect, test } from 'vitest'
import { between, choose } from './choose.js'
import { anyValue, each, MachineSystem, oneOf, variables } from './index.js'
import type { MachineState } from './packed-field.js'
import { firstOption, type PositionPicker, randomPicker } from './pickers.js'

const KEYS = [0, 1, 2]
const { machine } = variables(() => ({ cells: each(KEYS, anyValue<number>()), isOpen: oneOf(false, true) }))

const board = machine({
  name: 'board',
  configs: { only: {} },
  init: () => ({ cells: 0, isOpen: true }),
  actions: () => ({
    // Each choice decides what is read next, and so what the next one offers.
    Move: ({ cells }) => {
      const from = choose('from', KEYS)
      const amount = choose('amount', between(1, cells.get(from)))
      const to = choose('to', KEYS)
      return to !== from && { cells: cells.set(from, cells.get(from) - amount).set(to, amount) }
    },
    Fill: ({ cells, isOpen }) => isOpen && { cells: cells.set(choose('cell', KEYS), 2) },
    Toggle: ({ cells }) =>
      cells.get(0) > 0 && choose('twice', [false, true]) ? [{ isOpen: true }, { isOpen: false }] : { isOpen: true },
    Wide: () => choose('ticket', between(1, 1_000)) === 1 && { isOpen: false },
  }),
})

function startOf(system: MachineSystem): MachineState {
  let start: MachineState = []
  system.initial((words) => {
    start = Array.from(words)
  })
  return start
}

test('a memoised draw asks the same questions as a call, and has the same outcome', () => {
  const system = new MachineSystem(board)
  let state = startOf(system)
  let memoisedCalls = 0
  for (let seed = 0; seed < 4_000; seed++) {
    const action = seed % system.actions.length
    const drawBy = (method: 'draw' | 'drawByPosition') => {
      const [asked, random] = [[] as string[], randomPicker(seed)]
      const pick: PositionPicker = (label, options) => {
        asked.push(`${label} ${options.length}`)
        return random(label, options)
      }
      const draw = system[method](action, state, pick)
      return { asked, next: draw?.next, width: draw?.width, picks: draw?.picks.map(({ index }) => index) }
    }
    const before = system.calls
    const memoised = drawBy('drawByPosition')
    if (system.actions[action]!.label !== 'Wide') memoisedCalls += system.calls - before
    expect(memoised).toEqual(drawBy('draw'))
    state = memoised.next ?? state
  }
  expect(memoisedCalls).toBeLessThan(100)
})

test('an action that offers other options in an equal state is impure', () => {
  let options = [0, 1]
  const actions = () => ({ Pick: () => ({ isOpen: choose('option', options) === 0 }) })
  const system = new MachineSystem(
    machine({ name: 'fickle', configs: { only: {} }, init: () => ({ cells: 0, isOpen: true }), actions }),
  )
  const state = startOf(system)
  system.drawByPosition(0, state, firstOption)
  options = [0, 1, 2]
  expect(() => system.drawByPosition(0, state, () => 1)).toThrow('it is impure')
})
