import { expect, test } from 'vitest'
import { catalogue } from '../../../properties/index.js'
import { parseModelSpecifier } from '../../../runner/loading/model-specifier.js'
import { tries } from '../../../test/harness/thorough.js'
import { latencyOutcome } from '../command/latency.js'
import { modelPlan } from '../command/plan.js'
import { experiments } from './data/index.js'
import { claims } from './index.js'

const checks = claims.flatMap(({ evidence }) => evidence.map(({ check }) => check))
const onData = new Map(
  checks.flatMap((check) => (check.kind === 'data' ? [[check.experiment, check.expected] as const] : [])),
)

test('claim ids are unique and in lower case', () => {
  expect([...new Set(claims.map(({ id }) => id.toLowerCase()))]).toEqual(claims.map(({ id }) => id))
})

test('a claim has a story and evidence that can decide it', () => {
  for (const { id, evidence, happens, advice } of claims) {
    const isDecidable = evidence.some(({ bearing }) => bearing === 'supports' || bearing === 'refutes')
    expect(isDecidable && happens && advice, id).toBeTruthy()
  }
})

test('only a paraphrased claim has an example, and it is checked first', () => {
  for (const { id, origin, evidence } of claims)
    expect(
      evidence.findLastIndex(({ isExample }) => isExample),
      id,
    ).toBeLessThan(origin.kind === 'paraphrase' ? 1 : 0)
})

/** Textbook protocols, with the only subjects about which each can decide a claim. */
const GENERIC: readonly (readonly [RegExp, string])[] = [
  [/^raft(\/|$)/, 'Raft'],
  [/^quorum-store/, 'quorum stores'],
  [/^snapshot-isolation/, 'serializable snapshot isolation'],
  [/^(specs\/paxos|multi-paxos)/, 'Paxos'],
  [/^(specs|examples)\//, 'lease locks'],
]

test('a textbook protocol never decides a claim that is only about products', () => {
  for (const { id, systems, evidence } of claims)
    for (const { bearing, check } of evidence) {
      if (check.kind === 'data' || bearing === 'explains' || bearing === 'repairs') continue
      const subject = GENERIC.find(([pattern]) => pattern.test(check.target))?.[1]
      if (subject !== undefined) expect(systems, id).toContain(subject)
    }
})

test('every protocol, configuration and property that a claim names exists', async () => {
  for (const check of checks) {
    // Model files are loaded by the built command line, in real-systems/test/cli/claims.integration.test.ts.
    if (check.kind !== 'model' || parseModelSpecifier(check.target)) continue
    const { plan, command } = await modelPlan(check, 1)
    expect(
      plan.target.properties.map(({ kind }) => kind === 'sometimes'),
      command,
    ).toEqual([check.expected === 'reached'])
  }
})

test('each latency comparison holds, and its reverse does not', () => {
  for (const check of checks.filter((each) => each.kind === 'latency')) {
    const { protocol } = catalogue.find((suite) => suite.protocol.name === check.target)!
    const results = [check, { ...check, weak: check.strong }, { ...check, operation: 'none' }].map(
      (each) => latencyOutcome(each, protocol).result,
    )
    expect(results).toEqual(['holds', 'violated', 'unknown'])
  }
})

test('every experiment is used by a claim', () => {
  expect([...onData.keys()].sort()).toEqual(Object.keys(experiments).sort())
})

test.each([...onData])('the experiment %s: %s', (name, expected) => {
  for (let seed = 1; seed <= tries(1, 20); seed++)
    expect(experiments[name](seed).holds, `seed ${seed}`).toBe(expected === 'holds')
})
