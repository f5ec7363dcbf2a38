/** Selects the cells of the system matrix that the tests of its yes answers challenge. */

import { type CellPlan, planCell } from '../../claims/command/matrix/cell-checks.js'
import type { MatrixSystem } from '../../claims/statements/matrix/row.js'

/** The distinct cells of a system that are expected to be a yes, with their titles. Availability is left out. */
export async function passingCells(system: MatrixSystem): Promise<[string, CellPlan][]> {
  const cells = new Map<string, [string, CellPlan]>()
  for (const row of system.rows)
    for (const question of ['consistent', 'durable', 'powerFailure'] as const) {
      const plan = await planCell(system, row, question)
      if (typeof plan !== 'string' && plan.cell.expected === 'holds')
        cells.set(JSON.stringify(plan), [`${row.setting}, ${question}`, plan])
    }
  return [...cells.values()]
}
