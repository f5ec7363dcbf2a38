import { describe, expect, test } from 'vitest'
import { catalogue } from '../../properties/catalogue.js'
import { replayTrace } from '../../traces/index.js'
import { Sampler } from '../random/sample/sampler.js'
import { buildWitness } from './witness.js'

function findWitness(protocol: string, config: string, name: string) {
  const suite = catalogue.find((each) => each.protocol.name === protocol)!
  const property = suite.properties.find((each) => each.name === name)!
  const sampler = new Sampler(suite.protocol, [property], { config })
  const { findings } = sampler.batch({ seed: 1, start: 0, count: 400, depth: 100, open: [name] })
  const run = findings[0]!.run!
  const trace = buildWitness(sampler.runAt(1, run, 100), property, sampler.judge, { seed: 1, run, modelFile: null })
  return { trace, reachedAt: sampler.judge.reachedAt(replayTrace(trace, sampler.system), property) }
}

describe('a witness', () => {
  test.each([
    ['two-phase-commit', 'willing', 'every participant commits'],
    // Reads a field that was null earlier in the run.
    ['raft-lease', 'bounded-skew', 'a leader answers a read from its lease, while another server is in a later term'],
  ])('of %s ends at the first satisfying state, and is deterministic', (protocol, config, name) => {
    const { trace, reachedAt } = findWitness(protocol, config, name)
    expect(trace).toMatchObject({ verdict: 'holds', minimality: '1-minimal', property: { name, kind: 'sometimes' } })
    expect(trace.steps.length).toBeLessThanOrEqual(trace.origin.steps)
    expect(reachedAt).toBe(trace.steps.length)
    expect(trace.why.join(' ')).toMatch(/@\d/)
    expect(findWitness(protocol, config, name).trace).toEqual(trace)
  })
})
