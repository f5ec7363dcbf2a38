/** Assertions on `run.view` in a fast-check property. */
import * as fc from 'fast-check'
import { expect, expectTypeOf, test } from 'vitest'
import { checkHistory, linearizable, register } from '../../checkers/index.js'
import type { AnyView, Run, ViewOf } from '../../kernel/index.js'
import { quorumStore } from '../../models/quorum-store/index.js'
import { snapshotIsolation } from '../../models/snapshot-isolation/index.js'
import { runDetails } from '../../test/searches/run-details.js'
import { runOf } from '../random/assert-holds.js'
import { schedules } from './schedules.js'

const isLinearizable = (config: string) =>
  fc.property(schedules(quorumStore, { config }), ({ view }) => {
    expect(linearizable(register()).check(view.history).verdict).toBe('valid')
  })

test('a checker of the history fails a weak store, and the seed and path replay the shrunk run', async () => {
  const { counterexample, counterexamplePath } = await runDetails(isLinearizable('weak'), { seed: 1 })
  const [run] = counterexample!
  expect(run.view.history.map(({ type, f }) => `${type} ${f}`)).toEqual([
    'invoke write',
    'ok write',
    'invoke read',
    'ok read',
  ])
  const replayed = await runDetails(isLinearizable('weak'), { seed: 1, path: counterexamplePath!, endOnFailure: true })
  expect(replayed.counterexample![0].schedule()).toEqual(run.schedule())
  expect(runOf(quorumStore, run.schedule(), { config: 'weak' }).view.history).toEqual(run.view.history)
})

test('it passes a linearizable store', async () => {
  expect((await runDetails(isLinearizable('abd'), { seed: 1, numRuns: 30 })).failed).toBe(false)
})

test.each([
  ['write-skew', true],
  ['serializable-write-skew', false],
])('checkHistory judges the transactions of %s', async (config, isViolated) => {
  const property = fc.property(
    schedules(snapshotIsolation, { config }),
    ({ view }) => checkHistory(view.history, 'serializable').verdict === 'valid',
  )
  expect((await runDetails(property, { seed: 1, numRuns: 30 })).failed).toBe(isViolated)
})

test('the view shows the last state, and that of a prefix an earlier one', async () => {
  const hasCopy = (run: Run<ViewOf<typeof quorumStore>>) => run.view.nodes.replica.some(({ copies }) => copies.size > 0)
  const property = fc.property(schedules(quorumStore), (run) => !hasCopy(run))
  const [run] = (await runDetails(property, { seed: 1 })).counterexample!
  expect([hasCopy(run.prefix(run.length - 1)), hasCopy(run)]).toEqual([false, true])
})

test('the view has the type of its protocol, and the run is still a plain Run', async () => {
  const run = runOf(quorumStore, [])
  expectTypeOf(run.view).toEqualTypeOf<ViewOf<typeof quorumStore>>()
  expectTypeOf(runOf(quorumStore as { name: string }, []).view).toEqualTypeOf<AnyView>()
  // @ts-expect-error: the protocol has no such role
  expect(run.view.nodes.server).toBeUndefined()
  const stored: Run = run
  const runs: fc.Arbitrary<Run> = schedules(quorumStore)
  for (const property of [fc.property(runs, () => true), fc.property(schedules(quorumStore), () => true)])
    await fc.assert(property, { examples: [[stored]], numRuns: 1 })
  await fc.assert(
    fc.property(schedules(quorumStore), ({ length }) => length >= 0),
    { examples: [[stored]], numRuns: 1 },
  )
})
