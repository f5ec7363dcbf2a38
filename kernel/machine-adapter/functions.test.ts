/** The functions of a machine whose source a page shows. */
import { expect, test } from 'vitest'
import { oneOf, variables } from '../machine/index.js'
import { MACHINE_KIND, protocolOf } from './as-protocol.js'

test('each kind of process has its own code for a fault of the same name', () => {
  const { machine, sequence } = variables(() => ({ n: oneOf(0, 1) }))
  const [first, second] = [() => ({ n: 0 as const }), () => ({ n: 1 as const })]
  const shared = machine({
    name: 'shared',
    configs: { only: {} },
    init: () => ({ n: 0 }),
    processes: () => ({
      p: sequence({ faults: { Crash: first }, steps: { Idle: () => ({}) } }),
      q: sequence({ faults: { Crash: second }, steps: { Idle: () => ({}) } }),
    }),
  })
  const faults = [...MACHINE_KIND.functions(protocolOf(shared), {})].filter(([name]) => name.includes('Crash'))
  expect(faults).toEqual([
    ['machine.receive.Crash', first],
    ['machine.receive.Crash(q)', second],
  ])
})
