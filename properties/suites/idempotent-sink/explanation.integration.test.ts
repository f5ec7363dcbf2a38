/** The explanation of a repeated effect names what was repeated. */
import { expect, test } from 'vitest'
import { check } from '../../../api/check.js'
import { vocabularyOf } from '../../../kernel/index.js'
import { idempotentSink } from '../../../models/idempotent-sink/index.js'
import { propertiesOf } from '../../index.js'
import { suite } from '../../kinds/index.js'

test('a delivery that rewinds the offset is a violation only once the count is wrong', async () => {
  const { variant, next } = vocabularyOf(idempotentSink)
  const rewinding = variant(idempotentSink, 'rewinding', (original) => ({
    sink: {
      receive: {
        count: (state, write, context) => {
          const result = original.sink.receive.count(state, write, context)
          return next(result.state.set('dailyOffset', write.offset + 1), ...result.effects)
        },
      },
    },
  }))
  const { configs } = idempotentSink.definition
  const config = Object.keys(configs).find((name) => configs[name]!.table !== 'orders' && !configs[name]!.expiries)!
  const checks = suite(rewinding, propertiesOf(idempotentSink, 'nothing takes effect twice'))
  const { traces } = await check(checks, { config: { ...configs[config], retries: 2 }, runs: 300, guided: 0 })
  expect(traces[0]!.why.join(' ')).toMatch(/took effect 2 times\. The daily count is 3, after receiving A, B\./)
})
