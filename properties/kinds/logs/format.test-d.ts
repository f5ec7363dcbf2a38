/** The lines of a mapping have the types of its model. */
import { test } from 'vitest'
import { accountSuite, leaseSuite, relaySuite } from '../../../real-code/test/logs/models.js'
import { logFormat } from './format.js'

test('a protocol types messages, operations, states and the configuration', () => {
  logFormat(relaySuite, {
    config: (lines) => ({ faults: { crash: lines.length } }),
    line: ({ serial }) => ({ node: 'cache', message: { type: 'put', serial }, state: { notes: ['a'], seen: serial } }),
  })
  // @ts-expect-error There is no such message.
  logFormat(relaySuite, { line: () => ({ node: 'cache', message: { type: 'putt' } }) })
  // @ts-expect-error The field is a number.
  logFormat(relaySuite, { line: () => ({ node: 'cache', state: { serial: 'one' } }) })
  // @ts-expect-error There is no such operation.
  logFormat(relaySuite, { line: () => ({ node: 'cache', operation: { f: 'erase' } }) })
  // @ts-expect-error There is no such timer.
  logFormat(leaseSuite, { unlogged: [{ timer: 'renwe' }] })
})

test('a machine types its variables', () => {
  logFormat(accountSuite, { line: ({ n }) => ({ action: 'Issue', state: { balance: n, cards: { a: 1 } } }) })
  // @ts-expect-error The variable is a number.
  logFormat(accountSuite, { line: () => ({ action: 'Issue', state: { balance: 'none' } }) })
})

test('suites of different models still have one type', () => {
  const suites = [relaySuite]
  suites.push(leaseSuite)
})
