/**
 * Compares machines that choose with the same machines written with lists, and both with a search that shares no code with them.
 * SOUNDNESS_CASES and SOUNDNESS_SEED select a longer or different run.
 */
import { expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import { choose, oneOf, range, variables } from '../../../kernel/machine/index.js'
import { always, eventually, everyStep, leadsTo, machineSuite, sometimes } from '../../../properties/kinds/index.js'
import { tries } from '../../harness/thorough.js'
import { randomSource } from '../../protocols/runs.js'

const CASES = Number(process.env.SOUNDNESS_CASES ?? tries(6, 200))
const FIRST_SEED = Number(process.env.SOUNDNESS_SEED ?? 1)
const SIZE = 5

type Point = { readonly x: number; readonly y: number }

/** Two choices, of which the second depends on the first and may be empty, and a guard on both. */
interface Rule {
  firsts(point: Point): number[]
  seconds(point: Point, first: number): number[]
  next(point: Point, first: number, second: number): false | Point
}

function rulesOf(seed: number): Rule[] {
  const random = randomSource(seed)
  return range(1, random.nextInt(2, 3)).map(() => {
    const [a, b, c, d] = range(1, 4).map(() => random.nextInt(0, SIZE - 1)) as [number, number, number, number]
    const width = random.nextInt(0, 3) === 0 ? 70 : 3
    const rarity = random.nextInt(1, width)
    return {
      firsts: ({ x }) => (x === a && a > 0 ? [] : range(1, width)),
      seconds: ({ y }, first) => range(1, (first + y + b) % 3),
      next: ({ x, y }, first, second) =>
        (first + x * c) % rarity === 0 && { x: Math.min(SIZE - 1, x + ((first * d) % 2)), y: (y + second * c) % SIZE },
    }
  })
}

const listed = (rule: Rule, point: Point): Point[] =>
  rule
    .firsts(point)
    .flatMap((first) => rule.seconds(point, first).flatMap((second) => rule.next(point, first, second) || []))

function chosen(rule: Rule, point: Point): false | Point {
  const first = choose('first', rule.firsts(point))
  return rule.next(point, first, choose('second', rule.seconds(point, first)))
}

function reachable(rules: readonly Rule[]): Point[] {
  const found = new Map<string, Point>([['0 0', { x: 0, y: 0 }]])
  for (const point of found.values())
    for (const next of rules.flatMap((rule) => listed(rule, point))) found.set(`${next.x} ${next.y}`, next)
  return [...found.values()]
}

const { machine } = variables(() => ({ x: oneOf(...range(0, SIZE - 1)), y: oneOf(...range(0, SIZE - 1)) }))
const isCorner = ({ x, y }: Point): boolean => x === SIZE - 1 && y === 1

function suiteOf(rules: readonly Rule[], outcomesOf: (rule: Rule, point: Point) => false | Point | Point[]) {
  const actions = rules.map((rule, i) => [`Rule${i}`, ({ x, y }: Point) => outcomesOf(rule, { x, y })] as const)
  const points = machine({
    name: 'points',
    configs: { only: {} },
    init: () => ({ x: 0, y: 0 }),
    actions: () => Object.fromEntries(actions),
  })
  const fairness = { weak: actions.map(([name]) => name) }
  return machineSuite(points, [
    always('avoids the corner', (point) => !isCorner(point)),
    sometimes('turns', ({ y }) => y === 2),
    everyStep('moves', (before: Point, after: Point) => before.x !== after.x || before.y !== after.y),
    eventually('advances', ({ x }) => x > 1, { fairness }),
    leadsTo(
      'returns',
      ({ y }) => y > 0,
      ({ y }) => y === 0,
      { fairness },
    ),
  ])
}

const verdictsOf = (properties: readonly { readonly name: string; readonly verdict: string }[]) =>
  Object.fromEntries(properties.map(({ name, verdict }) => [name, verdict]))

test.each(range(FIRST_SEED, FIRST_SEED + CASES - 1))(
  'choices give the states and verdicts of lists: seed %i',
  async (seed) => {
    const rules = rulesOf(seed)
    const [withLists, withChoices] = [suiteOf(rules, listed), suiteOf(rules, chosen)]
    const expected = await exhaust(withLists, { all: true, database: false })
    const found = await exhaust(withChoices, { all: true, database: false })
    const points = reachable(rules)
    expect([found.distinct, expected.distinct]).toEqual([points.length, points.length])
    expect(verdictsOf(found.properties)).toEqual(verdictsOf(expected.properties))
    expect(verdictsOf(found.properties)['avoids the corner'] === 'invalid').toBe(points.some(isCorner))

    // With too few states for a search, random runs and guided search decide. They may miss a violation, but must invent none.
    const sampled = await check(withChoices, { runs: 30, depth: 15, states: 1, guided: 300, seed, database: false })
    const known = verdictsOf(expected.properties)
    for (const { name, verdict } of sampled.targets[0]!.properties)
      if (verdict === 'invalid') expect(known[name], name).toBe('invalid')
  },
)
