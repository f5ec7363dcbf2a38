/** The table of accepted operations says what the specifications and checkers themselves do. */
import { expect, test } from 'vitest'
import {
  convergenceCheckers,
  deliveryCheckers,
  type HistoryChecker,
  sessionCheckers,
  specificationNamed,
  specificationNames,
} from '../index.js'
import { ACCEPTED_OPERATIONS, inferableModels, namesAccepting } from './accepted-operations.js'
import { type History, HistoryError } from './index.js'

const ALL_OPERATIONS = [...new Set(ACCEPTED_OPERATIONS.flatMap(({ operations }) => operations)), 'other']

test('every specification has a row with its own operations', () => {
  const rows = ACCEPTED_OPERATIONS.filter(({ option }) => option === 'model')
  expect(Object.fromEntries(rows.map(({ names, operations }) => [names.join(), new Set(operations)]))).toEqual(
    Object.fromEntries(
      specificationNames.map((name) => [name, new Set(Object.keys(specificationNamed(name)!.operations))]),
    ),
  )
})

// The checker of long forks takes transactions under any name.
const { 'long-fork': _, ...checkers } = { ...sessionCheckers, ...deliveryCheckers, ...convergenceCheckers }

function refusesName(checker: HistoryChecker, f: string): boolean {
  const history: History = [{ process: 0, type: 'invoke', f, value: 1 }]
  try {
    checker.check(history)
    return false
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error
    // A checker may accept the name, and refuse the value.
    return error.got === f
  }
}

test.each(Object.entries(checkers))('%s refuses exactly the operations that its rows lack', (name, create) => {
  expect(ALL_OPERATIONS.filter((f) => !refusesName(create(), f))).toEqual(
    ALL_OPERATIONS.filter((f) => namesAccepting('check', new Set([f])).includes(name)),
  )
})

test('no row names a checker that does not exist', () => {
  expect([...namesAccepting('check', new Set())].sort()).toEqual(Object.keys(checkers).sort())
})

test.each([
  ['read', 'register'],
  ['cas', 'cas-register'],
  ['append', 'kv'],
  ['append read', 'log'],
  ['remove', 'set'],
  ['enqueue peek', 'queue'],
  ['acquire release', 'mutex'],
  ['peek', undefined],
  ['get txn', undefined],
  ['write pop', undefined],
])('the operations "%s" suggest the specification %s', (operations, model) => {
  expect(inferableModels(new Set(operations.split(' ')))[0]).toBe(model)
})
