/** A choice within a choice offers all outcomes, under labels that runs and scripts of the base can follow. */
import { describe, expect, test } from 'vitest'
import { Judge } from '../../explore/index.js'
import { followScript } from '../../explore/scripts/index.js'
import { type Choice, describe as describeStep, Run, System, vocabularyOf } from '../../kernel/index.js'
import type { AnyScript } from '../../properties/internal.js'
import { script } from '../../properties/kinds/index.js'
import { erased } from '../protocols/minimal.js'
import { payments, type View } from '../scripts/models.js'

const { variant, next, choose, mapTransitions } = vocabularyOf(payments)

const outcomesOf = (choice: unknown) => (choice as Choice<number>).options.map(([label, { state }]) => [label, state])
const inner = choose({ one: next(1), two: next(2) })

describe('the labels', () => {
  test('are those of the inner outcomes, at any depth', () => {
    expect(outcomesOf(choose({ outer: choose({ middle: inner, three: next(3) }), four: next(4) }))).toEqual([
      ['four', 4],
      ['one', 1],
      ['three', 3],
      ['two', 2],
    ])
  })

  test('are joined if one would occur twice', () => {
    expect(outcomesOf(choose({ usual: inner, one: next(3) }))).toEqual([
      ['one', 3],
      ['usual / one', 1],
      ['usual / two', 2],
    ])
  })

  test('are joined if a rewrite chooses', () => {
    const rewritten = mapTransitions(inner, (each) => (each.state === 1 ? choose({ kept: each, lost: next(0) }) : each))
    expect(outcomesOf(rewritten)).toEqual([
      ['one / kept', 1],
      ['one / lost', 0],
      ['two', 2],
    ])
  })
})

type Result = ReturnType<Parameters<typeof mapTransitions<unknown>>[1]>

/** The bank's own handler accepts or declines. */
function systemWith(wrap: (usual: Result, state: unknown) => Result): System {
  const changed = variant(payments, 'wrapped', ({ bank }) => ({
    bank: { receive: { charge: (state, ...rest) => wrap(bank.receive.charge(state, ...rest), state) as never } },
  }))
  return new System(erased(changed), { config: 'careless' })
}

const base = new System(erased(payments), { config: 'careless' })
const dropping = systemWith((usual, state) => choose({ usual, drops: next(state) }))
const silent = systemWith((usual) =>
  mapTransitions(usual, (each) => choose({ replies: each, silent: next(each.state) })),
)

const follow = (system: System, choice: string) =>
  followScript(new Judge(system), script<View>('story', [{ type: 'deliver', choice }]) as AnyScript, {
    states: 100,
    modelFile: null,
  }).verdict.verdict

/** The label that `system` takes for the first delivery, if a trace gives this one. */
function labelFor(system: System, choice: string): unknown {
  const events: number[] = []
  system.enabled(system.initial, events, events)
  const steps = events.map((event) => describeStep(system, system.initial, { event, alternative: 0 }))
  const step = new Run(system).resolve({ ...steps.find(({ type }) => type === 'deliver')!, choice } as never)
  return step && Reflect.get(describeStep(system, system.initial, step), 'choice')
}

test('a step of the base can be taken in the variant, and the other way round', () => {
  expect(labelFor(dropping, 'declines')).toBe('declines')
  expect(labelFor(base, 'declines / silent')).toBe('declines')
  expect(labelFor(silent, 'declines / silent')).toBe('declines / silent')
  expect(labelFor(base, 'drops')).toBeUndefined()
})

test('a script names an outcome by its label, or by a part from which that was joined', () => {
  for (const choice of ['accepts', 'drops']) expect(follow(dropping, choice)).toBe('valid')
  for (const choice of ['accepts', 'silent', 'accepts / silent']) expect(follow(silent, choice)).toBe('valid')
  expect(follow(silent, 'postpones')).toBe('unknown')
})

test('an empty inner choice is refused', () => {
  const empty = systemWith((usual) => choose({ usual, none: choose({}) }))
  expect(() => labelFor(empty, 'accepts')).toThrow('got an empty choice as none')
})
