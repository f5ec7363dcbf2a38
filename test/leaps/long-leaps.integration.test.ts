/** Step rules and refinements in leaps that are too long to judge at every tick, in the engine and in the searches of a check. */
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { searchOf } from '../../explore/exhaustive/index.js'
import { Judge } from '../../explore/index.js'
import { anyValue, variables } from '../../kernel/machine/index.js'
import { type AnyProperty, always, everyStep, refines, suite } from '../../properties/kinds/index.js'
import type { Trace } from '../../traces/index.js'
import { acquire, type LeaseView, leaseServer, refinesTickingLease, runOf } from './models.js'

const DAY_MS = 86_400_000
const TTL = 30 * DAY_MS
const WARNING = 7 * DAY_MS

const neverWarns = everyStep<LeaseView>('never warns', (before, after) => {
  return before.time === after.time || after.time !== after.nodes.server[0]!.until - WARNING
})
const singleTicks = everyStep<LeaseView>('single ticks', (before, after) => after.time - before.time <= 1)

async function searched(property: unknown, earlyBy = 0) {
  const subject = suite(leaseServer({ ttl: TTL, earlyBy }), [property] as never)
  const { verdict, traces } = await exhaust(subject, { workers: 1, database: false })
  return [verdict, (traces[0] as Trace | undefined)?.steps.at(-1)?.time]
}

test('a correct lease of thirty days refines a ticking specification, unless it is granted one tick early', async () => {
  expect(await searched(refinesTickingLease(TTL))).toEqual(['valid', undefined])
  expect(await searched(refinesTickingLease(TTL), 1)).toEqual(['invalid', TTL - 1])
})

test('a rule that is violated at one tick in billions is found there, and one that ticks is not blamed', async () => {
  expect(await searched(neverWarns)).toEqual(['invalid', TTL - WARNING])
  expect(await searched(singleTicks)).toEqual(['valid', undefined])
})

const warnsAt = ({ nodes }: LeaseView): number => nodes.server[0]!.until - WARNING

test.each([
  ['a shift', always<LeaseView>('shift', ({ time }) => time !== 1 << 25), 1 << 25],
  [
    'a sum',
    always<LeaseView>('sum', ({ time, nodes }) => time !== nodes.server[0]!.until - WARNING - DAY_MS),
    TTL - WARNING - DAY_MS,
  ],
  [
    'both sides of a comparison, and a helper',
    always<LeaseView>('sides', (view) => view.time - DAY_MS !== warnsAt(view)),
    TTL - WARNING + DAY_MS,
  ],
])('a forbidden tick is found if its constants are in %s', (_, property, tick) => {
  const run = runOf([acquire(1), { type: 'tick', by: TTL }], leaseServer({ ttl: TTL }), TTL)
  const before = runOf([acquire(1), { type: 'tick', by: tick - 1 }], leaseServer({ ttl: TTL }), TTL)
  expect(new Judge(run.system).failsAt(run, property as AnyProperty)).toBe(2)
  expect(new Judge(before.system).failsAt(before, property as AnyProperty)).toBeUndefined()
})

/** Its mapping changes once, at this time, which is no deadline of a handler. */
function ageingLease(oldFrom: number) {
  const { machine } = variables(() => ({ age: anyValue<number>() }))
  const ageing = machine({
    name: 'ageing',
    configs: { only: {} },
    init: () => ({ age: 0 }),
    actions: () => ({ Age: ({ age }) => age === 0 && { age: 1 }, Reset: ({ age }) => age === 1 && { age: 0 } }),
  })
  const property = refines(ageing, ({ time }: LeaseView) => ({ age: Number(time >= oldFrom) }))
  return suite(leaseServer({ ttl: TTL }), [property])
}

const QUICK = { workers: 1, runs: 20, database: false } as const

test('a mapping that never changes stays unknown, whatever the leaps', async () => {
  const [checked] = (await check(ageingLease(Infinity), QUICK)).targets
  expect(checked!.properties).toMatchObject([{ verdict: 'unknown', cause: 'vacuous' }])
})

test('one that changes only within a leap passes a check, which exhaust recommends, and its action gets no warning', async () => {
  const subject = ageingLease(WARNING)
  const [checked] = (await check(subject, QUICK)).targets
  expect(checked).toMatchObject({ verdict: 'valid', unexercised: [{ kind: 'action', names: ['Reset'] }] })
  const [searched] = (await exhaust(subject, { workers: 1, database: false })).properties
  expect(searched).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining('which `check` accepts') })
})

test('a leap of billions of ticks costs a few calls of the rule', () => {
  const run = runOf([acquire(1), { type: 'tick', by: TTL }], leaseServer({ ttl: TTL }), TTL)
  const judge = new Judge(run.system)
  expect(judge.failsAt(run, singleTicks as AnyProperty)).toBeUndefined()
  expect(judge.stepsOf(singleTicks as never).judge.testedSteps).toBeLessThan(100)
})

test.each([
  ['first', 3, true],
  ['last', 1_000, true],
  ['no', 2_000, false],
])('the engine judges a leap as ticks: %s tick is forbidden', (_, forbidden, isViolated) => {
  const rule = everyStep<LeaseView>(
    'rule',
    (before, after) => after.time - before.time <= 1 && after.time !== forbidden,
  )
  for (const property of [rule, refinesTickingLease(5_000, 5_000 - forbidden)]) {
    const system = { lastTick: 1_000, leaps: [[2, 998]] as const }
    const search = searchOf(leaseServer({ ttl: 5_000 }) as never, [property as never], { system })
    expect(search.run().end).toBe(isViolated ? 'violation' : 'complete')
    search.release()
  }
})
