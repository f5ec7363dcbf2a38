/**
 * Compares searches of generated narrow machines with a plain breadth-first search. They are large enough for the action
 * index and the watch cache to take effect.
 */
import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import { each, oneOf, range, variables } from '../../kernel/machine/index.js'
import { always, machineSuite } from '../../properties/kinds/index.js'
import { createSearchWorkers } from '../../runner/search/threads.js'
import { inspectMachine } from '../../test/searches/machines.js'
import { TRAIT } from './engine.js'

const CELLS = range(0, 6)
const VALUES = 5
/** More values than a fork has direct branches. */
const WIDE_VALUES = 300

/** An action is enabled if no guarded cell has its excluded value. It copies a cell, sets one, or chooses a value. */
interface Action {
  readonly guards: readonly (readonly [cell: number, excluded: number])[]
  readonly kind: 'set' | 'copy' | 'choose' | 'toggle'
  readonly target: number
  readonly operand: number
}

function generate(seed: number) {
  const random = seedrandom(String(seed))
  const below = (bound: number) => Math.floor(random() * bound)
  const kinds = ['set', 'set', 'set', 'set', 'set', 'set', 'copy', 'copy'] as const
  const action = (kind: Action['kind'], guards: number): Action => ({
    guards: Array.from({ length: guards }, () => [below(CELLS.length), below(VALUES)] as const),
    kind,
    target: below(CELLS.length),
    operand: below(VALUES),
  })
  const actions = Array.from({ length: 40 }, () => action(kinds[below(kinds.length)]!, below(4)))
  actions.splice(below(40), 0, action('choose', 2), action('toggle', 1))
  return actions
}

/** Returns the states, as the cells followed by the wide variable, with their parents in discovery order. */
function reference(actions: readonly Action[]) {
  const states = [[...CELLS.map(() => 0), 0]]
  const parents = [-1]
  const seen = new Set([states[0]!.join()])
  let generated = 1
  for (const [parent, state] of states.entries())
    for (const { guards, kind, target, operand } of actions) {
      if (guards.some(([cell, excluded]) => state[cell] === excluded)) continue
      const values =
        kind === 'choose' ? [operand, (operand + 1) % VALUES] : [kind === 'copy' ? state[operand]! : operand]
      for (const value of values) {
        const next = kind === 'toggle' ? state.with(-1, WIDE_VALUES - 1 - state.at(-1)!) : state.with(target, value)
        generated++
        if (seen.has(next.join())) continue
        seen.add(next.join())
        states.push(next)
        parents.push(parent)
      }
    }
  return { states, parents, generated }
}

function suiteOf(actions: readonly Action[], forbidden: readonly (readonly number[])[]) {
  const { machine, forSome } = variables(() => ({
    cells: each(CELLS, oneOf(...range(0, VALUES - 1))),
    wide: oneOf(...range(0, WIDE_VALUES - 1)),
  }))
  const generated = machine({
    name: 'generated',
    configs: { only: {} },
    init: () => ({ cells: 0, wide: 0 }),
    actions: () => ({
      Act: forSome(range(0, actions.length - 1), (index) => ({ cells, wide }) => {
        const { guards, kind, target, operand } = actions[index]!
        if (guards.some(([cell, excluded]) => cells.get(cell) === excluded)) return false
        if (kind === 'toggle') return { wide: WIDE_VALUES - 1 - wide }
        if (kind === 'choose')
          return [operand, (operand + 1) % VALUES].map((one) => ({ cells: cells.set(target, one) }))
        return { cells: cells.set(target, kind === 'copy' ? cells.get(operand) : operand) }
      }),
    }),
  })
  return machineSuite(
    generated,
    forbidden.map((prefix, i) =>
      always(`avoids prefix ${i}`, ({ cells }) => prefix.some((value, cell) => cells.get(cell) !== value)),
    ),
  )
}

test.each([1, 2, 3])('generated machine %i has the states, parents and violations of the reference', (seed) => {
  const actions = generate(seed)
  const { states, parents, generated } = reference(actions)
  expect(states.length).toBeGreaterThan(12_000)
  // Prefixes of late states, so that a wrong cache hit would hide a violation.
  const forbidden = [5, 6, 7].map((length, i) => states.at(-1 - 500 * i)!.slice(0, length))
  const violations = forbidden.map((prefix) => states.findIndex((one) => prefix.every((value, i) => one[i] === value)))
  for (const threads of [1, 3]) {
    const workers = createSearchWorkers(threads)
    const searchWorkers = workers && { ...workers, from: 0, isForced: true }
    const { search, set, report } = inspectMachine(suiteOf(actions, forbidden), { searchWorkers })
    expect(search.model.rows.traits).toBe(TRAIT.narrow)
    expect([report.distinct, report.generated]).toEqual([states.length, generated])
    expect(states.findIndex((_, i) => set.parentOf(i) !== parents[i])).toBe(-1)
    expect(report.findings.slice(0, -1).map(({ index }) => index)).toEqual(violations)
  }
})
