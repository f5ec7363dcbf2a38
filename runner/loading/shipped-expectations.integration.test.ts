import { expect, test } from 'vitest'
import { vocabularyOf } from '../../kernel/index.js'
import { multiLeader } from '../../models/multi-leader/index.js'
import { propertiesOf } from '../../properties/index.js'
import { type AnyProperty, always, type Suite, suite } from '../../properties/kinds/index.js'
import { hasShippedExpectation } from './shipped-expectations.js'

const { variant, next } = vocabularyOf(multiLeader)
const changed = variant(multiLeader, 'changed', { leader: { recover: (state) => next(state) } })
const [shipped] = propertiesOf(multiLeader, 'no acknowledged write is lost silently') as unknown as [AnyProperty]
const refuted = () => 'it is given up'
const own = always('mine', () => true, { refuted })

const answersIn = (checks: Suite) => Promise.all(checks.properties.map((each) => hasShippedExpectation(checks, each)))

test('a variant has the shipped expectations that it does not restate', async () => {
  expect(await answersIn(suite(changed, [shipped, own] as never))).toEqual([true, false])
  expect(await answersIn(suite(changed, [{ ...shipped, refuted }] as never))).toEqual([false])
})

test("a user's property of a shipped protocol has none", async () => {
  expect(await answersIn(suite(multiLeader, [shipped, own] as never))).toEqual([true, false])
})

test('a copy has those of the properties that its original has too', async () => {
  const copied = always(shipped.name, () => true, { refuted })
  const copy = suite(changed, [copied, own] as never, { copiedFrom: 'multi-leader' })
  expect(await answersIn(copy)).toEqual([true, false])
})
