/** A change that takes effect only beyond the declared bounds is neither proved by `exhaust` nor passed by `check`. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { always, suite } from '../../properties/kinds/index.js'

const { role, next, setTimer, protocol, variant } = vocabulary<{ role: 'sender'; timer: 'retry'; config: object }>()
const Sender = Record({ attempts: 0, key: 0 })
const retry = (state: ReturnType<typeof Sender>, key: number) =>
  next(Sender({ attempts: state.attempts + 1, key }), setTimer('retry'))

const base = protocol({
  name: 'retries',
  roles: {
    sender: role({ init: () => next(Sender(), setTimer('retry')), timeout: { retry: (state) => retry(state, 0) } }),
  },
  cluster: () => ({ sender: 1 }),
  configs: { few: {} },
  workload: () => [],
  bounds: { timeout: 2 },
})
const keepsKey = always<ViewOf<typeof base>>('keeps its key', ({ nodes }) => nodes.sender[0]!.key === 0)
const withKey = (keyOf: (attempts: number) => number) =>
  variant(base, 'changed', { sender: { timeout: { retry: (state) => retry(state, keyOf(state.attempts)) } } })
const renewsKey = withKey((attempts) => Number(attempts >= 4))

test('a change to the fifth retry is unknown to exhaust, and fails the check that it advises', async () => {
  expect(await exhaust(suite(renewsKey, [keepsKey]), { workers: 1 })).toMatchObject({
    verdict: 'unknown',
    untestedChange: { type: 'raised-bounds' },
  })
  expect(await check(suite(renewsKey, [keepsKey]), { quick: true, workers: 1 })).toMatchObject({ verdict: 'invalid' })
})

test('a refactoring is proved, and so is a design that assumes the bound', async () => {
  const refactored = suite(
    withKey(() => 0),
    [keepsKey],
  )
  const limited = suite(renewsKey, [keepsKey], { worlds: { bounds: { timeout: 2 } } })
  for (const each of [refactored, limited])
    expect(await exhaust(each, { workers: 1 })).toMatchObject({ verdict: 'valid', proved: true })
})
