/** Disk loss in Raft, which relies on durable votes. */
import { expect, test } from 'vitest'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { safety } from '../../../properties/suites/raft/invariants.js'
import { electionSafety } from '../../../properties/suites/raft/safety.js'
import { raftSuite } from '../../../properties/suites/raft/suite.js'
import { releaseAfterTest } from '../../../test/searches/release.js'
import { exportTrace } from '../../../traces/export/index.js'
import { formatTrace, parseTrace, replayTrace, systemOf } from '../../../traces/index.js'
import { type ProtocolSearchOptions, protocolChecker } from '../model/protocol-instance.js'

const elections = electionSafety as unknown as AnyProperty

/** Searches with one crash, and the given budgets of disk losses and timeouts. */
function search(wipe: number, timeout: number, options: ProtocolSearchOptions = {}, property = elections) {
  const config = { servers: 3, clients: [], heartbeats: false, refusals: false }
  const faults = { crash: 1, restart: 1, wipe, timeout }
  const checker = releaseAfterTest(
    protocolChecker(raftSuite.protocol, [property], { system: { config, faults }, ...options }),
  )
  const report = checker.run()
  return { checker, report, length: report.findings[0]!.length }
}

test('two leaders are elected in one term only if a voter loses its disk', () => {
  const reductions = { obsolete: true, symmetry: true }
  expect(search(0, 2, { reductions }).length).toBeUndefined()
  expect(search(1, 2, { reductions }).length).toBe(9)
  const { checker, length } = search(1, 2)
  // A voter elects one leader, crashes, loses its disk, restarts, and elects the other.
  expect(length).toBe(9)
  const trace = checker.counterexample(elections.name, { modelFile: null })
  expect(trace.minimality).toBe('shortest')
  expect(trace.steps.map(({ event }) => event.type)).toContain('wipe')
  const read = parseTrace(formatTrace(trace), 'wipe.json')
  expect(replayTrace(read, systemOf(read, raftSuite.protocol)).length).toBe(9)
  for (const to of ['mermaid', 'shiviz'] as const) expect(exportTrace(trace, to).text).toMatch(/loses its disk/)
})

test('observers see the effect of a lost disk', () => {
  const monotonic = safety.find(({ name }) => name === 'currentTerm never decreases') as AnyProperty
  expect(search(0, 1, {}, monotonic).length).toBeUndefined()
  // A candidate crashes, and its disk is lost.
  expect(search(1, 1, {}, monotonic).length).toBe(3)
})

test('the symmetry and obsolete declarations also hold with lost disks', () => {
  const reductions = { obsolete: true, symmetry: true }
  const { report } = search(1, 1, { reductions, checkReductions: true })
  expect(search(1, 1, { reductions }).report.distinct).toBeLessThan(report.distinct)
})
