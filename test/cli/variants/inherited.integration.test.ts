/** The report of `check` says what became of an expectation that a variant inherits from a shipped suite. */

import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folder, model, quickly } from '../run.js'

test.each([
  ['unchanged', 0, ', expected (inherited from quorum-store): R + W = 2'],
  ['tooFew', 2, 'the expectation rests on writeQuorum, which this model does not read'],
  ['corrected', 0, '(the expected violation of quorum-store was not found)'],
  ['corrected', 0, "No violation of 'linearizable' was found in"],
  ['restated', 1, 'but a violation was expected: reads may be stale'],
])('the suite %s exits with %i', async (name, code, text) => {
  const ended = await quickly(['check', `${model('inheriting.ts')}/${name}`, '--expected', '--runs', '100'])
  expect(ended.stdout.replaceAll(/\s+/g, ' ')).toContain(text)
  expect(ended.code).toBe(code)
})

const STUCK = 'no order is stuck'
const REFUNDS = "'inventory.failed': refund,"
const IGNORES = "'inventory.failed': (state) => next(state),"

test.each([
  ['untouched', REFUNDS, '', true, undefined],
  ['edited harmlessly', `${REFUNDS} // as before`, '', true, 'applies'],
  ['said to be repaired', `${REFUNDS} // as before`, `repaired: ['${STUCK}'],`, false, undefined],
  ['given a bug', IGNORES, '', false, 'lapsed'],
  ['given an accepted anomaly', IGNORES, `acceptedAnomalies: { '${STUCK}': 'refunds are manual' },`, true, undefined],
])('a copy that is %s', async (_, handler, option, asExpected, status) => {
  const cwd = folder()
  const edit = (file: string, from: string, to: string): void =>
    writeFileSync(join(cwd, file), readFileSync(join(cwd, file), 'utf8').replace(from, to))
  await quickly('init . --from order-saga', { cwd })
  edit('models/order-saga/payment.ts', REFUNDS, handler)
  edit('order-saga.check.ts', 'copiedFrom:', `${option} copiedFrom:`)
  // The second check starts from the failure that the first one saved.
  for (const command of [['check', '--expected'], ['check', '--expected'], ['exhaust']]) {
    const flags = ['--config', 'as-written', '--property', STUCK, '--json']
    const ended = await quickly([...command, 'order-saga.check.ts', ...flags], { cwd })
    const result = JSON.parse(ended.stdout)
    expect([result.asExpected, (result.targets?.[0] ?? result).properties[0].inherited?.status]).toEqual([
      asExpected,
      status,
    ])
  }
})

test('the stored witnesses of an edited copy are compared too', async () => {
  const cwd = folder()
  await quickly('init . --from order-saga', { cwd })
  appendFileSync(join(cwd, 'models/order-saga/payment.ts'), '// edited\n')
  const check = () => quickly('check order-saga.check.ts --config as-written --expected --quick', { cwd })
  const [first, second] = [await check(), await check()]
  expect([first.code, second.code], second.stdout).toEqual([0, 0])
  expect(second.stdout).toContain('in a stored run')
})
