/** Turns the cells of the system matrix into checks, under the faults of their columns. */

import { isBound, isPartOfCrash } from '../../../../kernel/base/events/index.js'
import { BUDGETS, System } from '../../../../kernel/index.js'
import { namedTarget } from '../../../../runner/loading/index.js'
import type { ModelCheck } from '../../statements/index.js'
import {
  COLUMN_FAULTS,
  type MatrixRow,
  type MatrixSystem,
  type SafetyCell,
  type SafetyQuestion,
} from '../../statements/matrix/index.js'

/** The budgets that a column sets. What a crash does to messages is left to the model. */
const COLUMN_BUDGETS = BUDGETS.filter((name) => !isBound(name) && !isPartOfCrash(name))

export interface CellPlan {
  readonly cell: SafetyCell
  /** One for each configuration of the cell. */
  readonly checks: readonly ModelCheck[]
}

const NO_UNSYNCED_DATA = 'The model has no unsynced data, so it cannot tell a power failure from a crash.'

/** Returns the checks of a cell, or the reason why it has none. */
export async function planCell(
  system: MatrixSystem,
  row: MatrixRow,
  question: SafetyQuestion,
): Promise<CellPlan | string> {
  const cell = row[question] ?? row.durable
  if (typeof cell === 'string') return cell
  const { target, property, expected, configs, exhaust, runs } = cell
  const { protocol } = await namedTarget(target, 'check', {})
  const clusters = configs.map((config) => new System(protocol, { config }).cluster)
  const isBuffered = clusters.some(({ nodes }) => nodes.some(({ definition }) => definition.buffered))
  const lacksPowerFailure = question === 'powerFailure' && !isBuffered && !system.crashIsPowerFailure
  if (lacksPowerFailure && expected === 'holds') return NO_UNSYNCED_DATA
  // A run that loses a write under the faults of `durable` is also a run under those of `powerFailure`.
  const column = COLUMN_FAULTS[lacksPowerFailure ? 'durable' : question]
  const checks = clusters.map(({ budgets, nodes: { length } }, i): ModelCheck => {
    const wanted: Record<string, number | undefined> = {
      ...column,
      ...(!isBuffered && { unsynced: 0 }),
      ...(length === 1 && { partition: 0, heal: 0 }),
      ...(cell.lacksCrashes && { crash: 0, restart: 0 }),
      ...(cell.hasClockError && { clock: 1 }),
    }
    const faults = COLUMN_BUDGETS.filter((name) => wanted[name] || budgets[name]).map((name) => [
      name,
      wanted[name] ?? 0,
    ])
    const effort = { ...(exhaust && { exhaust }), ...(runs !== undefined && { runs }) }
    return {
      kind: 'model',
      target,
      property,
      expected,
      config: configs[i]!,
      faults: Object.fromEntries(faults),
      ...effort,
    }
  })
  return { cell, checks }
}
