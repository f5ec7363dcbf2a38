/** Shipped protocols in small configurations. Their `obsolete` and `symmetric` declarations are true. */
import * as fc from 'fast-check'
import type { AnyProtocol } from '../../kernel/index.js'
import { quorumStore } from '../../models/quorum-store/index.js'
import { raft } from '../../models/raft/index.js'
import { twoPhaseCommit } from '../../models/two-phase-commit/index.js'
import { erased } from '../protocols/minimal.js'
import { faults } from './protocols.js'

const SHIPPED = {
  raft: [erased(raft), { servers: 2, noOp: false, heartbeats: false, refusals: false, clients: [] }],
  commit: [erased(twoPhaseCommit), { participants: 2 }],
  quorum: [
    erased(quorumStore),
    { replicas: 2, readQuorum: 1, writeQuorum: 1, clients: [[{ f: 'write', key: 'x', value: 1 }]] },
  ],
} as const

export const shippedShapes = fc.record({
  name: fc.constantFrom('raft', 'commit', 'quorum'),
  timeout: fc.integer({ min: 1, max: 2 }),
  faults,
})
type ShippedShape = typeof shippedShapes extends fc.Arbitrary<infer S> ? S : never

/** A shipped protocol in one small configuration. */
export function buildShipped({ name, timeout, faults }: ShippedShape): AnyProtocol {
  const [base, fields] = SHIPPED[name]
  const configs = { only: { ...Object.values(base.definition.configs)[0], ...fields } }
  // Without `simpler`, `check` stays in the configuration that the oracle explored.
  return { ...base, definition: { ...base.definition, configs, faults, bounds: { timeout }, simpler: {} } }
}
