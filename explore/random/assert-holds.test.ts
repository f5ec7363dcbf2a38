import * as fc from 'fast-check'
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { drawValues } from '../../kernel/draws/index.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { impatientParticipant, twoPhaseCommit } from '../../models/two-phase-commit/index.js'
import { always, finallyHolds } from '../../properties/kinds/index.js'
import { twoPhaseCommitSuite } from '../../properties/suites/two-phase-commit/suite.js'
import { runDetails } from '../../test/searches/run-details.js'
import { schedules } from '../walks/schedules.js'
import { assertHolds, runOf, Violation } from './assert-holds.js'

const { properties } = twoPhaseCommitSuite
const agreement = properties.find(({ kind }) => kind === 'always')!
const reach = properties.find(({ kind }) => kind === 'sometimes')!

/** Returns the counterexample that fast-check finds and shrinks. */
async function found() {
  const details = await runDetails(
    fc.property(schedules(impatientParticipant), (run) => assertHolds(run, agreement)),
    { seed: 1, numRuns: 2000 },
  )
  return { run: details.counterexample![0], error: details.errorInstance }
}

test('a violation is drawn with its reason, and names the step', async () => {
  const { run, error } = await found()
  expect(error).toBeInstanceOf(Violation)
  expect((error as Violation).message).toContain(`VIOLATED: ${agreement.name}`)
  expect((error as Violation).message).toMatch(/^✗ VIOLATED: .*\n {2}\S/m)
  expect((error as Violation).message).toContain('by the test')
  expect((error as Violation).message).not.toMatch(/exhaustive|shrunk/)
  expect((error as Violation).step).toBe(run.length)
})

test('a run that does not violate the property passes; no run can violate a sometimes', async () => {
  const { run } = await found()
  expect(() => assertHolds(run.prefix(run.length - 1), agreement)).not.toThrow()
  expect(() => assertHolds(run, reach)).toThrow(/expected a property that a run can violate, got the sometimes '/)
})

test('a schedule replays to the same run, and its enabled events replay on another protocol', async () => {
  const { run } = await found()
  const schedule = JSON.parse(JSON.stringify(run.schedule())) as ReturnType<typeof run.schedule>
  const again = runOf(impatientParticipant, schedule)
  expect(again.schedule()).toEqual(run.schedule())
  expect(() => assertHolds(again, agreement)).toThrow(Violation)
  expect(() => assertHolds(runOf(twoPhaseCommit, schedule), agreement)).not.toThrow()
})

test('every property that is given is checked', async () => {
  const { run } = await found()
  const harmless = always('nothing is wrong', () => true)
  expect(() => assertHolds(run, harmless, harmless)).not.toThrow()
  expect(() => assertHolds(run, harmless, agreement)).toThrow(Violation)
})

test('a suite in place of a property or a protocol gets a message', async () => {
  const suite = twoPhaseCommitSuite as never
  const { run } = await found()
  for (const wrong of [suite, properties, 'agreement', undefined])
    expect(() => assertHolds(run, wrong as never)).toThrow(/^expected a property, as from/)
  expect(() => schedules(suite)).toThrow(/^expected a protocol, such as/)
  expect(() => runOf(suite, [])).toThrow(/^expected a protocol, such as/)
})

test('the views of a run show a condition that fails and recovers, which its last view hides', async () => {
  const runs = schedules(twoPhaseCommit, { faults: { crash: 1, restart: 1 } })
  const isUp = (view: { isUp(node: string): boolean }) => view.isUp('coordinator')
  const { counterexample } = await runDetails(
    fc.property(runs, (run) => run.views.every(isUp)),
    { seed: 1 },
  )
  expect(counterexample![0].schedule()).toEqual([{ type: 'crash', node: 'coordinator' }])
  const recovered = drawValues(runs, { seed: 1, count: 100 }).find((run) => isUp(run.view) && !run.views.every(isUp))!
  expect(recovered.views.map(isUp)).toEqual(recovered.states.map((_, n) => isUp(recovered.prefix(n).view)))
})

test.each([
  [true, 'passes'],
  [false, 'fails'],
])('if a request that is retried forever is answered (%s), a finallyHolds %s', async (isAnswered) => {
  const { role, next, send, setTimer, protocol } = vocabulary<{
    role: 'worker' | 'server'
    message: { type: 'ask' } | { type: 'grant' }
    timer: 'retry'
  }>()
  const State = Record({ isDone: false })
  const worker = role({
    init: () => next(State(), setTimer('retry')),
    timeout: {
      retry: (state) => (state.isDone ? next(state) : next(state, send('server', { type: 'ask' }), setTimer('retry'))),
    },
    receive: { grant: (state) => next(state.set('isDone', true)) },
  })
  const server = role({
    init: () => State(),
    receive: { ask: (state) => (isAnswered ? next(state, send('worker', { type: 'grant' })) : next(state)) },
  })
  const asking = protocol({
    name: 'asking',
    roles: { worker, server },
    cluster: () => ({ worker: 1, server: 1 }),
    configs: { default: {} },
    workload: () => [],
    bounds: { timeout: 3 },
  })
  const done = finallyHolds<ViewOf<typeof asking>>('it is done', ({ nodes }) => nodes.worker[0]!.isDone)
  // Runs of two steps end before the answer can arrive, and the others at the bound.
  for (const depth of [2, 200]) {
    const { errorInstance } = await runDetails(
      fc.property(schedules(asking, { depth }), (run) => assertHolds(run, done)),
      { seed: 1 },
    )
    if (isAnswered) expect(errorInstance).toBeNull()
    else expect((errorInstance as Violation).message).toMatch(/VIOLATED: it is done .*repeat forever/s)
  }
})

test('a finallyHolds that an ordinary run violates is shown by a run that goes on to its end', async () => {
  const unblocked = properties.find(({ name }) => name === 'every participant that voted yes learns the decision')!
  const runs = schedules(twoPhaseCommit, { config: 'coordinator-lost' })
  const { counterexample } = await runDetails(
    fc.property(runs, (run) => assertHolds(run, unblocked)),
    { seed: 1 },
  )
  const [run] = counterexample!
  expect(run.view.inFlight).toEqual([])
  expect(() => assertHolds(run.prefix(run.length - 1), unblocked)).not.toThrow()
})

test.each([
  ['coordinator-lost', true],
  ['willing', false],
])('runs of %s that are too short to end are judged by their continuation', async (config, isViolated) => {
  const unblocked = properties.find(({ name }) => name === 'every participant that voted yes learns the decision')!
  const property = fc.property(schedules(twoPhaseCommit, { config, depth: 2 }), (run) => assertHolds(run, unblocked))
  expect((await runDetails(property, { seed: 1, numRuns: 500 })).failed).toBe(isViolated)
})
