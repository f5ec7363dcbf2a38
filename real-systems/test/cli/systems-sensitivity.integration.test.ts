/**
 * A yes of the system matrix must be able to fail: its own commands have to find the bugs that break its property.
 * @module-tag long
 */
import { describe, expect, test } from 'vitest'
import { consistencyLevels, isolationLevels } from '../../../checkers/index.js'
import { catalogue } from '../../../properties/index.js'
import { NO_STALE_READS } from '../../../properties/suites/stores/index.js'
import type { ModelCheck } from '../../claims/statements/claim.js'
import { matrixSystems } from '../../claims/statements/matrix/index.js'
import { passingCells } from './passing-cells.js'
import { isViolated } from './printed-command.js'

const CELL_MS = 600_000

/** A bug that breaks a weaker property breaks the stronger one too. */
const IMPLIED: Readonly<Record<string, readonly string[]>> = {
  linearizable: consistencyLevels,
  'strict-serializable': [...isolationLevels, NO_STALE_READS],
}

async function fails(checks: readonly ModelCheck[], change: (check: ModelCheck) => Partial<ModelCheck>) {
  for (const check of checks) if (await isViolated({ ...check, ...change(check) })) return true
  return false
}

for (const system of matrixSystems) {
  const cells = await passingCells(system)
  if (cells.length === 0) continue
  describe(system.name, () => {
    test.each(cells)('%s', { timeout: CELL_MS }, async (_, { cell, checks }) => {
      const { target, property, unaffectedBy = {}, brokenBy, assumes } = cell
      const { protocol, variants } = catalogue.find((suite) => suite.protocol.name === target)!
      const catches = (bug: string) => fails(checks, () => ({ target: `${target}/${bug}` }))
      const namesOf = (bugs: typeof variants) => bugs.map((bug) => bug.protocol.variant!)
      const own = namesOf(
        variants.filter(({ caughtBy }) => [property, ...(IMPLIED[property] ?? [])].includes(caughtBy)),
      )
      const missed: string[] = []
      for (const bug of own) if (!(await catches(bug))) missed.push(bug)
      expect.soft(missed.sort(), 'the planted bugs that the cell misses').toEqual(Object.keys(unaffectedBy).sort())

      if (brokenBy !== undefined) {
        const fieldsOf = (config: ModelCheck['config']) =>
          typeof config === 'string' ? protocol.definition.configs[config] : config
        expect(await fails(checks, ({ config }) => ({ config: { ...fieldsOf(config), ...brokenBy } }))).toBe(true)
      } else if (missed.length === own.length && assumes === undefined && !system.isContract) {
        for (const bug of namesOf(variants)) if (!own.includes(bug) && (await catches(bug))) return
        // A property of durability must at least notice a node that comes back with an empty disk.
        if (await fails(checks, ({ faults }) => ({ faults: { ...faults, wipe: 1 } }))) return
        expect.fail('The cell catches no planted bug. Give it a stronger workload, `brokenBy` or `assumes`.')
      }
    })
  })
}
