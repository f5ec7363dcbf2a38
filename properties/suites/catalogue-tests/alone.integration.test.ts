/** Users select properties by name, so a verdict must not depend on which other properties are checked. */
import { expect, test } from 'vitest'
import { Sampler } from '../../../explore/random/sample/sampler.js'
import { protocolName } from '../../../kernel/index.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { catalogue } from '../../index.js'
import { type AnyProperty, isLiveness, propertiesFor } from '../../kinds/index.js'

const FAMILIES = /^(raft|multi-paxos|quorum-store|multi-leader|crdt-.*|.*-saga|two-phase-commit|idempotent-sink)$/
const RUNS_MAX = 10_000
const BATCH_RUNS = 20

const bugs = catalogue
  .filter(({ protocol }) => FAMILIES.test(protocol.name))
  .flatMap((suite) => suite.variants.map((bug) => [protocolName(bug.protocol), suite, bug] as const))

splitCases(bugs, oneIn(3), (cases) => {
  test.each(cases)('%s gets the same verdicts from each property alone as from its suite', (_, suite, bug) => {
    const { protocol, config, caughtBy } = bug
    const properties = propertiesFor(suite, config).filter((property) => !isLiveness(property))
    const samplerOf = (selected: readonly AnyProperty[]) => new Sampler(protocol, selected, { config })
    const findingsOf = (sampler: Sampler, start: number, count: number) => {
      const open = sampler.properties.map(({ name }) => name)
      return sampler.batch({ seed: 1, start, count, depth: 200, open }).findings
    }

    const catcher = samplerOf(properties.filter(({ name }) => name === caughtBy))
    let run: number | undefined
    for (let start = 0; start < RUNS_MAX && run === undefined; start += BATCH_RUNS)
      run = findingsOf(catcher, start, BATCH_RUNS)[0]!.run
    expect(run, `a violation of '${caughtBy}' alone`).toBeDefined()

    const together = findingsOf(samplerOf(properties), run!, 1)
    expect(together).toContainEqual(expect.objectContaining({ property: caughtBy, run }))
    expect(properties.flatMap((property) => findingsOf(samplerOf([property]), run!, 1))).toEqual(together)
  })
})
