/** Verdicts on plain machines: complete, bounded and stopped searches, counterexamples, and faulty properties. */
import { expect, test } from 'vitest'
import { oneOf, range, subsetOf, variables } from '../../../kernel/machine/index.js'
import { always, machineSuite, type Property, sometimes } from '../../../properties/kinds/index.js'
import { exhaustMachine, type MachineSearchOptions } from '../../../test/searches/machines.js'

const { machine } = variables(() => ({ n: oneOf(...range(0, 9)), seen: subsetOf(['even']) }))

/** Counts by one or by two up to 9. */
const counter = machine({
  name: 'counter',
  configs: { only: {} },
  init: () => ({ n: 0, seen: [] }),
  actions: () => ({
    One: ({ n, seen }) => n < 9 && { n: n + 1, seen: n % 2 === 0 ? seen.add('even') : seen },
    Two: ({ n }) => n < 8 && { n: n + 2 },
  }),
})
interface View {
  readonly n: number
  readonly seen: { has(element: string): boolean }
}

function verdictOf(property: Property<View>, options: MachineSearchOptions = {}) {
  return exhaustMachine(machineSuite(counter, [property as never]), options).properties[0]!
}
const below = (limit: number): Property<View> =>
  always('below', ({ n }) => n < limit, { explain: ({ n }) => [`It is ${n}.`, 'That is all.'] })
const reaches = (goal: number): Property<View> => sometimes('reaches', ({ n }) => n === goal)

test('a complete search decides every property', () => {
  expect(verdictOf(below(10))).toEqual({ name: 'below', kind: 'always', verdict: 'valid' })
  expect(verdictOf(reaches(9))).toEqual({ name: 'reaches', kind: 'sometimes', verdict: 'valid' })
  expect(verdictOf(reaches(10))).toMatchObject({
    verdict: 'invalid',
    reason: expect.stringMatching(/^not reached: in none of \d+ reachable states$/),
  })
})

test('a constraint that leaves only the initial state makes a pass vacuous', () => {
  const frozen = machine({
    ...counter.definition,
    constraint:
      () =>
      ({ n }: View) =>
        n < 1,
  } as never)
  expect(exhaustMachine(machineSuite(frozen, [below(3) as never])).properties).toMatchObject([
    { verdict: 'unknown', reason: 'vacuous: only the initial state was reached within the constraint' },
  ])
})

test('a counterexample is shortest, names its actions, and is explained', () => {
  const verdict = verdictOf(below(4))
  expect(verdict).toMatchObject({ verdict: 'invalid', reason: 'It is 4. That is all.' })
  const state = (n: number) => ({ n, seen: { $set: [] } })
  expect(verdict.verdict === 'invalid' && verdict.counterexample).toEqual([
    { action: null, state: state(0) },
    { action: 'Two', state: state(2) },
    { action: 'Two', state: state(4) },
  ])
})

test('an explanation can refer to earlier states', () => {
  const since: Property<View> = always('below', ({ n }) => n < 5, {
    explain: ({ n }, past) =>
      `It is ${n}, was ${past.view(0).n}, and is above 2 since ${past.at(past.since((view) => view.n > 2))}.`,
  })
  expect(verdictOf(since).reason).toBe('It is 5, was 0, and is above 2 since @2.')
})

test('a depth limit leaves an unreached `sometimes` unknown', () => {
  const cut = exhaustMachine(machineSuite(counter, [below(10) as never]), { limits: { depth: 2 } })
  expect(cut.report.end).toBe('depth')
  expect(cut.properties[0]!.verdict).toBe('valid')
  expect(verdictOf(reaches(9), { limits: { depth: 2 } })).toMatchObject({
    verdict: 'unknown',
    reason: 'not reached: in none of 6 states, up to 2 steps',
  })
  expect(verdictOf(reaches(2), { limits: { depth: 2 } }).verdict).toBe('valid')
  expect(verdictOf(below(3), { limits: { depth: 2 } }).verdict).toBe('invalid')
})

test('a stopped search leaves undecided properties unknown', () => {
  const pulse = () => 'time is up'
  expect(verdictOf(below(4), { pulse })).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringMatching(/^time is up; 0 states judged/),
  })
  expect(verdictOf(reaches(9), { pulse })).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringMatching(/^time is up; 0 states judged/),
  })
})

test('a property that throws is violated, with its error as evidence', () => {
  const isFine = ({ n }: View): boolean => {
    if (n === 3) throw new Error('three!')
    return true
  }
  const verdict = verdictOf(always('throws', isFine))
  expect(verdict.verdict === 'invalid' && verdict.reason).toMatch(
    /^counter: property 'throws': it threw: three! \(explore\/exhaustive\/explicit\/machine-checker\.test\.ts:\d+\)$/,
  )
  expect(verdict.verdict === 'invalid' && verdict.counterexample).toHaveLength(3)
  const reaching = sometimes<View>('reaches', (view) => !isFine(view))
  expect(verdictOf(reaching)).toMatchObject({ verdict: 'invalid', reason: expect.stringContaining('three!') })
})

test('a property that reads an unknown element, or is impure, is an error', () => {
  const asks: Property<View> = always('asks', ({ seen }) => !seen.has('odd'))
  expect(() => verdictOf(asks)).toThrow(
    `counter: property 'asks': expected an element of variable seen ("even"), got "odd"`,
  )
  let calls = 0
  const flips: Property<View> = always('flips', () => calls++ % 2 === 0)
  expect(() => verdictOf(flips)).toThrow("counter: property 'flips': it is impure")
})

test('a suite rejects unsupported property kinds, duplicates and unknown configurations', () => {
  const suite =
    (...properties: object[]) =>
    () =>
      machineSuite(counter, properties as never)
  expect(suite({ ...below(1), kind: 'finally' })).toThrow(
    "counter: expected always, sometimes, everyStep, refines, script, eventually, eventuallyAlways or leadsTo of a machine, got finally 'below'",
  )
  expect(suite(below(1), below(2))).toThrow("expected each property once, got 'below' twice")
  expect(suite({ ...below(1), only: ['none'] })).toThrow("expected a config (only) in property 'below', got none")
})
