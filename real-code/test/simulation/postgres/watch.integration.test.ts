/**
 * When the queries of `watch` run, and which columns they may have.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import { exhaust } from '../../../../api/index.js'
import { suite } from '../../../../index.js'
import { postgres } from '../../../simulation/index.js'
import { type SqlScripts, scriptOutcomes, scriptSimulation } from './scripts.js'

const SETUP = `create table t (id serial); create table other (id int);
  create view issued as select is_called from t_id_seq`

function finalData(query: string, scripts: SqlScripts): string[] {
  const db = postgres({ setup: SETUP, watch: { query } })
  return scriptOutcomes(scriptSimulation(db), { scripts }, ({ data }) => JSON.stringify(data.query))
}

test('a sequence behind a view changes inside a transaction', () => {
  expect(finalData('table issued', [['begin', 'insert into t default values']])).toEqual(['[{"is_called":true}]'])
})

test('a commit shows once a failed transaction has released its exclusive lock', () => {
  const holder = ['begin', 'lock table t', 'select 1 / 0']
  const writer = ['begin', 'insert into other values (1)', 'commit and chain']
  const count = 'select (select count(*) from t) + (select count(*) from other) as n'
  expect(finalData(count, [holder, writer])).toEqual(['[{"n":1}]'])
})

test('a column in camel case is refused, unless it is quoted', () => {
  expect(() => finalData('select count(*) as rowCount from t', [[]])).toThrow(
    /names rowcount, .* or end it with AS "rowCount"/,
  )
  const quoted = `select rowCount AS "rowCount", 'otherName' as othername from (select 1 as rowCount) as one`
  expect(finalData(quoted, [[]]).map((text) => JSON.parse(text))).toEqual([[{ rowCount: 1, othername: 'otherName' }]])
})

test('a rounded decimal gets a note that names its query', async () => {
  const watch = {
    exact: 'select id / 4.0 as n from t',
    tiny: 'select id + 1e-18 as n from t',
    initial: 'select 1 + 1e-18 as n',
  }
  const protocol = scriptSimulation(postgres({ setup: SETUP, watch }), {
    config: { scripts: [['insert into t default values']] },
  })
  const { warnings = [] } = await exhaust(suite(protocol as never, []), { workers: 1 })
  const queries = warnings.flatMap(({ message }) => /watch\.(\w+) rounded/.exec(message)?.[1] ?? [])
  expect(queries.sort()).toEqual(['initial', 'tiny'])
})
