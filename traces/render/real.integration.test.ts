/**
 * Golden transcripts of counterexamples in the built-in models. They change with the models, the search or the
 * renderer.
 */
import { describe, expect, it } from 'vitest'
import { buildCounterexample } from '../../explore/counterexamples/counterexample.js'
import { PROOF_STATES } from '../../explore/counterexamples/proof-budget.js'
import { Sampler } from '../../explore/random/sample/sampler.js'
import { catalogue } from '../../properties/catalogue.js'
import { propertiesFor } from '../../properties/kinds/suite.js'
import type { Trace } from '../trace.js'
import { renderProtocolTrace } from './index.js'

/** The defaults of `faultline check`. */
const SEED = 1
const DEPTH = 200
const RUNS = 2_000

/** Returns the counterexample from the first run that violates the property. */
function found(protocol: string, variant: string | null, config: string, property: string): Trace {
  const suite = catalogue.find((each) => each.protocol.name === protocol)
  const planted = suite?.variants.find((each) => each.protocol.variant === variant)
  const target = variant === null ? suite?.protocol : planted?.protocol
  if (suite === undefined || target === undefined) throw new Error(`Expected ${protocol}/${variant}, got nothing`)
  const violated = propertiesFor(suite, config).find(({ name }) => name === property)
  if (violated === undefined) throw new Error(`Expected a property '${property}' of ${protocol}, got none`)
  const sampler = new Sampler(target, [violated], { config })
  const { findings } = sampler.batch({ seed: SEED, start: 0, count: RUNS, depth: DEPTH, open: [property] })
  const run = findings[0]?.run
  if (run === undefined) throw new Error(`Expected a violation of '${property}' in ${RUNS} runs, got none`)
  const options = { seed: SEED, run, modelFile: null, proofStates: PROOF_STATES }
  return buildCounterexample(sampler.runAt(SEED, run, DEPTH), violated, sampler.judge, options)
}

describe('golden transcripts of real counterexamples', () => {
  it.each([
    ['quorum-store', null, 'majority', 'linearizable'],
    ['idempotent-sink', 'increment-on-replay', 'daily-count', 'nothing takes effect twice'],
    // Figure 8 of the Raft paper, from situation (b) on.
    ['raft', 'commits-earlier-terms', 'figure-8-b', 'leader completeness'],
    ['two-phase-commit', 'decision-not-logged', 'willing', 'no participant commits while another aborts'],
    // Transactions, with their micro-operations listed.
    ['snapshot-isolation', null, 'write-skew', 'serializable'],
    ['snapshot-isolation', 'reads-committed', 'transfer', 'no fractured reads'],
    ['optimistic-commit', 'plain-put', 'appends', 'an acknowledged commit stays in the log'],
  ])('%s/%s in %s: %s', async (protocol, variant, config, property) => {
    const trace = found(protocol, variant, config, property)
    const options = { width: 100, ascii: false, color: false }
    const name = `golden/real-${variant ?? protocol}`
    await expect(renderProtocolTrace(trace, options)).toMatchFileSnapshot(`${name}.100.txt`)
    const summary = renderProtocolTrace(trace, { ...options, summary: { hint: 'see --verbose' } })
    await expect(summary).toMatchFileSnapshot(`${name}.summary.txt`)
  })
})
