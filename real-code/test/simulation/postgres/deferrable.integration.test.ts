/**
 * A read-only deferrable transaction waits for serializable writers, without a lock.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import { postgres } from '../../../simulation/index.js'
import { scriptOutcomes, scriptSimulation } from './scripts.js'

const protocol = scriptSimulation(postgres({ setup: 'create table t as select 0 as n; create table u (n int)' }))
const BEGIN = 'begin isolation level serializable'
const WRITER = [BEGIN, 'update t set n = 1', 'commit']
const REPORT = [`${BEGIN} read only deferrable`, 'select n from t', 'commit']

const reportsOf = (script: string[]) =>
  scriptOutcomes(protocol, { scripts: [WRITER, script] }, ({ results }) => results[1]!.at(-2)!)

test('it continues once the writer has committed', () => {
  expect(reportsOf(REPORT)).toEqual(['0', '1'])
})

test('a wait whose cause the server does not report is refused by name', () => {
  expect(() => reportsOf([BEGIN, 'insert into u values (1)', 'commit', ...REPORT])).toThrow(
    /a DEFERRABLE transaction .* is not supported/,
  )
})
