import { expect, test } from 'vitest'
import { System } from '../../../../kernel/index.js'
import { budgetsJson } from '../../../../kernel/system/budgets.js'
import { stopControl } from '../../../../runner/workers/stop.js'
import { availabilityOutcome } from '../../command/availability.js'
import { planCell } from '../../command/matrix/cell-checks.js'
import { cellOf, judgeCapLabel } from '../../command/matrix/cells.js'
import { systemsPlan } from '../../command/matrix/plan.js'
import { modelPlan } from '../../command/plan.js'
import type { EvidenceOutcome } from '../../command/verdict.js'
import { holds, violated } from '../claim.js'
import { matrixSystems } from './index.js'
import { type CellOptions, COLUMN_FAULTS, yes } from './row.js'

const rows = matrixSystems.flatMap((system) => system.rows.map((row) => ({ ...row, system })))

test('every name, alias and title selects its own system, in any case', () => {
  for (const system of matrixSystems)
    for (const name of [system.name, system.title.toUpperCase(), ...(system.aliases ?? [])])
      expect(systemsPlan(name), name).toEqual([system])
})

const SAFETY = ['consistent', 'durable', 'powerFailure'] as const

test('every check exists, and has the faults of its column and no others', async () => {
  for (const row of rows)
    for (const question of SAFETY) {
      const planned = await planCell(row.system, row, question)
      if (typeof planned === 'string') continue
      for (const check of planned.checks) {
        const { target } = (await modelPlan(check, 1)).plan
        expect(target.properties).toHaveLength(1)
        const { budgets, nodes } = new System(target.protocol, { config: target.config, faults: check.faults! }).cluster
        // `unsent` is part of a crash, wherever the model does not assume durable sends.
        const { timeout: _, giveUp: __, unsent: ___, clock, ...faults } = budgetsJson(budgets)
        const column = COLUMN_FAULTS[question]
        const where = `${row.system.name}: ${row.setting}, ${question}`
        expect(clock, where).toBe(planned.cell.hasClockError && 1)
        for (const [name, limit] of Object.entries(faults)) expect(limit, where).toBeLessThanOrEqual(column[name] ?? 0)
        if (check.expected === 'violated') continue
        const implicit = {
          ...(nodes.length === 1 && { partition: 1, heal: 1 }),
          ...(question === 'powerFailure' && row.system.crashIsPowerFailure && { unsynced: column.unsynced }),
        }
        expect({ ...faults, ...implicit }, where).toEqual(column)
      }
    }
})

test('a model without unsynced data never answers yes for power failures', async () => {
  const etcd = rows.find(({ system }) => system.name === 'etcd')!
  expect(await planCell(etcd.system, etcd, 'powerFailure')).toContain('cannot tell a power failure from a crash')
})

test('availability is decided as expected in every row', async () => {
  const stop = stopControl(undefined, 0)
  for (const { available, system, setting } of rows)
    if (typeof available !== 'string')
      expect((await availabilityOutcome(available, stop)).result, `${system.name}: ${setting}`).toBe(available.expected)
  stop.release()
})

test('a weaker property cannot make a system consistent, unless its note says so', () => {
  for (const { consistent, system } of rows)
    if (typeof consistent !== 'string' && consistent.expected === 'holds' && !system.note?.match(/consistent means/i))
      expect(['linearizable', 'strict-serializable'], system.name).toContain(consistent.property)
})

function cellFrom(results: readonly Partial<EvidenceOutcome>[], options: CellOptions = {}, system = {}) {
  const checks = results.map((_, i) => holds('store', 'safe', { config: `${i}` }))
  const outcomeOf = (check: { config?: unknown }): EvidenceOutcome => ({
    result: 'holds',
    property: 'safe',
    basis: '500 random runs',
    ...results[Number(check.config)],
  })
  return cellOf({ cell: yes('store', 'safe', [], options), checks }, outcomeOf, system)
}

test('a cell shows the result rather than the expectation, and is unknown without evidence', () => {
  const passed = { result: 'holds', property: 'safe', basis: '500 random runs' } as const
  expect(cellOf({ checks: [violated('store', 'safe')] }, () => passed)).toMatchObject({
    answer: 'yes',
    bounds: '500 random runs',
    asExpected: false,
  })
  for (const result of ['unknown', 'violated'] as const) expect(cellFrom([{}, { result }]).answer).toBe('unknown')
})

test('a yes is proved only if every workload was searched to the end and nothing is assumed', () => {
  const searched = { isExhaustive: true }
  expect([
    cellFrom([searched, searched]),
    cellFrom([searched, {}]),
    cellFrom([searched], { assumes: 'the disk is perfect' }),
    cellFrom([searched], {}, { isContract: true }),
  ]).toMatchObject(['proved', 'sampled', 'assumed', 'assumed'].map((evidence) => ({ evidence })))
})

test('only a "no" contradicts a CAP label, and only in a column that the label covers', () => {
  const cells = {
    consistent: { answer: 'unknown' },
    available: { answer: 'no' },
    durable: { answer: 'yes' },
    powerFailure: { answer: 'no' },
  } as const
  expect(judgeCapLabel('CP', cells).contradictedBy).toEqual([])
  expect(judgeCapLabel('AP', cells).contradictedBy).toEqual(['available'])
  expect(judgeCapLabel('CP', { ...cells, durable: { answer: 'no' } }).contradictedBy).toEqual(['durable'])
  const stale = { ...cells, consistent: { answer: 'no' } } as const
  expect(judgeCapLabel('CP', stale, { labelIsForWrites: true }).contradictedBy).toEqual([])
})
