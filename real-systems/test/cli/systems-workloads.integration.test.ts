/**
 * A yes of the system matrix is about a setting, so it must also hold with other workloads and client placements.
 * @module-tag long
 */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { drawValues } from '../../../kernel/draws/index.js'
import { System } from '../../../kernel/index.js'
import { catalogue } from '../../../properties/index.js'
import { quickly } from '../../../test/cli/run.js'
import { tries } from '../../../test/harness/thorough.js'
import { matrixSystems } from '../../claims/statements/matrix/index.js'
import { passingCells } from './passing-cells.js'

const CELL_MS = 600_000
const USAGE_EXIT_CODE = 254

type Operation = { f?: string; at?: unknown }

const roleOf = (node: string) => node.replace(/\d+$/, '')

/** Written values are distinct and decrease, so that a later write loses a tie. A driver's timestamps increase. */
function renumber(clients: unknown): unknown {
  let count = 0
  const visit = (item: unknown): unknown => {
    if (Array.isArray(item)) return item[0] === 'append' ? [item[0], item[1], 9 - count++] : item.map(visit)
    if (typeof item !== 'object' || item === null || !('value' in item)) return item
    if (typeof item.value !== 'number') return { ...item, value: visit(item.value) }
    return { ...item, value: 9 - count++, ...('timestamp' in item && { timestamp: count }) }
  }
  return visit(clients)
}

/** Two clients with the cell's own kinds of operation, each in a session with one node or moving between nodes. */
function workloads(operations: Operation[], nodes: readonly string[], hasOneWriter: boolean) {
  const place = (operation: Operation, index: number) => {
    const { at } = operation
    if (typeof at !== 'string') return operation
    const peers = nodes.filter((node) => roleOf(node) === roleOf(at))
    return { ...operation, at: peers[index % peers.length] }
  }
  const client = (kinds: Operation[]) =>
    fc
      .tuple(fc.array(fc.constantFrom(...kinds), { minLength: 1, maxLength: 2 }), fc.nat(5), fc.nat(2))
      .map(([chosen, first, stride]) => chosen.map((operation, i) => place(operation, first + i * stride)))
  const second = hasOneWriter ? operations.filter(({ f }) => f === 'read') : operations
  return fc.tuple(...[operations, second].filter((kinds) => kinds.length > 0).map(client)).map(renumber)
}

for (const system of matrixSystems) {
  if (system.isContract) continue
  const cases = (await passingCells(system)).flatMap(([title, { cell, checks }]) => {
    const { protocol } = catalogue.find((suite) => suite.protocol.name === cell.target)!
    const { configs } = protocol.definition
    return checks.flatMap(({ config, faults }, i) => {
      const settings: { clients?: Operation[][] } =
        typeof config === 'string' ? configs[config]! : { ...Object.values(configs)[0], ...config }
      const operations = Array.isArray(settings.clients) ? settings.clients.flat() : []
      return operations.length > 0 ? [{ title: `${title} ${i + 1}`, cell, protocol, settings, faults, operations }] : []
    })
  })
  if (cases.length === 0) continue
  describe(system.name, () => {
    test.each(cases)('$title', { timeout: CELL_MS }, async ({ cell, protocol, settings, faults, operations }) => {
      const nodes = new System(protocol, { config: settings }).cluster.nodes.map(({ id }) => id)
      const generated = workloads(operations, nodes, cell.hasOneWriter ?? false)
      let passes = 0
      for (const clients of drawValues(generated, { seed: 1, count: tries(8, 40) })) {
        const { code, stdout, stderr } = await quickly([
          ...['check', cell.target, '--property', cell.property],
          ...['--config', JSON.stringify({ ...settings, clients }), '--faults', JSON.stringify(faults)],
          ...['--runs', `${tries(50, 500)}`, '--states', '0', '--workers', '1', '--no-database', '--json'],
        ])
        // A model may refuse a workload, such as a ZooKeeper session that moves between servers.
        if (code === USAGE_EXIT_CODE) continue
        expect(stdout, stderr).not.toBe('')
        const { verdict } = JSON.parse(stdout)
        expect(verdict, JSON.stringify(clients)).not.toBe('invalid')
        if (verdict === 'valid') passes++
      }
      expect(passes, 'workloads that were checked').toBeGreaterThan(1)
    })
  })
}
