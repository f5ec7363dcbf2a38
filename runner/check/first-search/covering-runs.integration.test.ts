import { expect, test } from 'vitest'
import { FirstSearch } from '../../../explore/random/first/index.js'
import { isReachability, isSafety } from '../../../kernel/base/property-kinds/index.js'
import { Run, System, vocabularyOf } from '../../../kernel/index.js'
import { raft } from '../../../models/raft/index.js'
import { catalogue } from '../../../properties/index.js'
import { propertiesFor } from '../../../properties/kinds/index.js'
import { checks as readCommits } from '../../../test/variants/bug-raft-read-commits.js'
import { expected, isGeneral } from '../../loading/targets.js'
import { coveringRunsOf } from './covering-runs.js'

const shipped = catalogue.find(({ protocol }) => protocol.name === 'raft')!.protocol
const configs = Object.keys(shipped.definition.configs)

test('every covering run can be followed to its end on the shipped model; if not, run npm run records -- --covering', () => {
  let steps = 0
  for (const config of configs) {
    const system = new System(shipped, { config })
    for (const path of coveringRunsOf(shipped, config)) {
      const run = new Run(system)
      for (const { position, alternative } of path) {
        const enabled: [number[], number[]] = [[], []]
        system.enabled(run.last, ...enabled)
        expect(position, config).toBeLessThan(enabled.flat().length)
        run.take({ event: enabled.flat()[position]!, alternative })
      }
      steps += run.length
    }
  }
  expect(steps).toBeGreaterThan(5_000)
})

test('only a shipped model, in a named configuration, has covering runs', () => {
  expect(coveringRunsOf(shipped, 'general-pre-vote')).not.toEqual([])
  expect(coveringRunsOf(shipped, 'constructor')).toEqual([])
  expect(coveringRunsOf(shipped, { servers: 3 })).toEqual([])
  expect(
    coveringRunsOf(
      vocabularyOf(raft).variant(raft, 'mine', { rules: { isRepeated: () => false } }) as never,
      'general-pre-vote',
    ),
  ).toEqual([])
})

test('they find a bug that the same work misses without them', () => {
  const suite = readCommits
  const search = (isCovered: boolean) =>
    new FirstSearch(
      configs.map((config) => ({
        protocol: suite.protocol,
        options: { config },
        isGeneral: isGeneral({ config }),
        properties: propertiesFor(suite, config).filter(
          (each) =>
            isSafety(each) &&
            !isReachability(each) &&
            expected({ suite, config, caughtBy: null } as never, each) === 'holds',
        ),
        coveringRuns: isCovered ? coveringRunsOf(shipped, config) : [],
      })),
      { seed: 1, depth: 200, work: 50_000, until: suite.properties.map(({ name }) => name) },
    ).run().end
  expect([search(true), search(false)]).toEqual(['found', 'spent'])
})
