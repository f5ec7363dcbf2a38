/** The first search within a whole check: when it runs, what it replaces, and that it changes no verdict. */
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, fileWith } from '../../../test/cli/run.js'
import type { TargetOutput } from '../result.js'

interface ModelParts {
  readonly prelude?: string
  readonly isBuggy?: boolean
  readonly property?: string
}

/** Only the last configuration duplicates messages, and so only that one shows the bug. */
const modelOf = ({
  prelude = '',
  isBuggy = false,
  property = 'nodes.store[0].total <= nodes.front[0].sent',
}: ModelParts): string => `
import { always, suite, vocabulary } from 'faultline'
import { Record, Set } from 'immutable'
${prelude}
const { role, next, send, complete, protocol } = vocabulary()
const [Front, Store] = [Record({ sent: 0 }), Record({ total: 0, seen: Set() })]
const counter = protocol({
  name: 'counter',
  roles: {
    front: role({
      init: () => Front(),
      invoke: { add: (state, { id }) => next(state.set('sent', state.sent + 1), send('store', { type: 'add', op: id }), complete(id)) },
    }),
    store: role({
      init: () => Store(),
      receive: {
        add: (state, { op }) => next(state.seen.has(op) && ${!isBuggy} ? state : state.merge({ total: state.total + 1, seen: state.seen.add(op) })),
      },
    }),
  },
  cluster: () => ({ front: 1, store: 1 }),
  configs: { large: { clients: 4, duplication: 0 }, small: { clients: 1, duplication: 0 }, last: { clients: 1, duplication: 1 } },
  faults: ({ duplication }) => ({ duplication }),
  workload: ({ clients }) => Array.from({ length: clients }, () => [{ f: 'add', at: 'front' }, { f: 'add', at: 'front' }]),
})
export const checks = suite(counter, [always('counts once', ({ nodes }) => ${property})])
`

async function check(parts: ModelParts, flags: string) {
  const file = fileWith(modelOf(parts), 'model.mts')
  const { code, stdout } = await faultline(`check model.mts --no-database --json ${flags}`, { cwd: dirname(file) })
  const [large, small, last] = JSON.parse(stdout).targets as [TargetOutput, TargetOutput, TargetOutput]
  const targets = { large, small, last }
  return { code, targets }
}

test('with --bail, the bug of the last configuration is shown before any configuration has had a run', async () => {
  const { code, targets } = await check({ isBuggy: true }, '--bail')
  expect(code).toBe(1)
  expect(targets.last).toMatchObject({ verdict: 'invalid', counterexample: { length: 4, run: null } })
  expect([targets.large.runs, targets.small.runs, targets.large.verdict]).toEqual([0, 0, 'unknown'])
})

test('the result does not depend on the number of workers', async () => {
  const [one, three] = await Promise.all(
    [1, 3].map((workers) => check({ isBuggy: true }, `--quick --workers ${workers}`)),
  )
  const summaryOf = ({ targets }: Awaited<ReturnType<typeof check>>) =>
    Object.values(targets).map(({ properties, runs, steps }) => [properties, runs, steps])
  expect(summaryOf(three!)).toEqual(summaryOf(one!))
})

test('it stands in for the guided search of a quick check', async () => {
  const { code, targets } = await check({}, '--quick')
  expect([code, targets.large.proved, targets.large.guided!.steps]).toEqual([0, false, 0])
})

test('a file that cannot be evaluated twice keeps that search, and the probe round of --bail', async () => {
  const prelude = 'await Promise.resolve()'
  expect((await check({ prelude }, '--quick')).targets.large.guided!.steps).toBeGreaterThan(0)
  const { code, targets } = await check({ prelude, isBuggy: true }, '--bail')
  expect([code, targets.last.verdict, targets.large.runs]).toEqual([1, 'invalid', 20])
})

test('a property that collects values in a closure stays unknown', async () => {
  const prelude =
    'const collector = (seen) => (value) => seen.add(value).size\nconst countTotals = collector(new globalThis.Set())'
  const { targets } = await check({ prelude, property: 'countTotals(nodes.store[0].total) < 4' }, '--quick')
  expect(targets.large.verdict).toBe('unknown')
  expect(Object.values(targets).map(({ verdict }) => verdict)).not.toContain('invalid')
})
