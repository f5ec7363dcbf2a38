import { expect, it } from 'vitest'
import { searchOf } from '../../../explore/exhaustive/index.js'
import { type AnyView, Run, System, toJson, viewOf } from '../../../kernel/index.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { expected, sample } from '../../../test/suites/sampling.js'
import { type AnyProperty, type Suite, sometimes } from '../../kinds/index.js'
import { raftSnapshotsSuite } from '../raft-snapshots/suite.js'
import { raftMembershipSuite } from './suite.js'

/** The distance to the nearest state that the property matches, or the search outcome if there is none. */
function nearest({ protocol }: Suite, property: AnyProperty, config: string | object): number | string {
  const options = { system: { config }, until: property.name, reductions: { obsolete: true } }
  const { findings, end } = runAndRelease(searchOf(protocol, [property], options))
  return findings[0]!.length ?? end
}

it('violates leader completeness with the algorithm of the thesis, and not with the fix of 2015', () => {
  const completeness = raftMembershipSuite.properties.find(({ name }) => name === 'leader completeness')!
  // A change (1), an election among four (5), a change that two commit (3), a stepping down (1), an election among three (3).
  expect(nearest(raftMembershipSuite, completeness, 'before-2015-fix')).toBe(13)
  expect(nearest(raftMembershipSuite, completeness, 'two-removes')).toBe('complete')
})

it.each(['two-adds', 'replace-leader'])('%s is safe, and reaches every sometimes', (config) => {
  const { found, reached } = sample(raftMembershipSuite, { config, runs: 30 })
  expect([...found.keys()]).toEqual([])
  expect([...reached].sort()).toEqual(expected(raftMembershipSuite, config).reached.sort())
})

it.each([
  { suite: raftMembershipSuite, bounds: { timeouts: 1, candidates: ['server1'] } },
  { suite: raftSnapshotsSuite, bounds: {} },
])('$suite.protocol.name: the start after the first election is reachable', ({ suite, bounds }) => {
  const system = new System(suite.protocol, { config: { elected: true } })
  const serversIn = ({ nodes }: AnyView) => JSON.stringify(nodes.server!.map((server) => toJson(server)))
  const start = serversIn(viewOf(system, new Run(system).last))
  const isStart = sometimes<AnyView>('start', (view) => view.inFlight.length === 0 && serversIn(view) === start)
  expect(nearest(suite, isStart, { ...bounds, elected: false, clients: [] })).toBeTypeOf('number')
})
