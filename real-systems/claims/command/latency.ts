/** Compares the latency of an operation in two configurations of a protocol. */
import { latenciesOf } from '../../../explore/index.js'
import { type AnyProtocol, System } from '../../../kernel/index.js'
import type { LatencyCheck } from '../statements/index.js'
import type { EvidenceOutcome } from './verdict.js'

export function latencyOutcome({ operation, weak, strong }: LatencyCheck, protocol: AnyProtocol): EvidenceOutcome {
  const property = `the stronger ${operation} takes longer`
  const [fast, slow] = [weak, strong].map((config) => latenciesOf(new System(protocol, { config }))[operation])
  if (fast === undefined || slow === undefined)
    return { result: 'unknown', property, basis: `no ${operation} succeeds` }
  return {
    result: slow > fast ? 'holds' : 'violated',
    property,
    basis: 'a run without faults',
    exhibit: {
      summary: `The ${operation} waits for ${slow} message delays between nodes instead of ${fast}.`,
      tables: [],
    },
  }
}
