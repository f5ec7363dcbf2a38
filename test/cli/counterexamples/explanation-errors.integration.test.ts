/** A failure to explain a violation costs neither its verdict nor its counterexample. */
import { expect, test } from 'vitest'
import { explainWithCitations } from '../../../checkers/history/internal.js'
import { Judge } from '../../../explore/index.js'
import { checkedTrace } from '../../../explore/judging/recorded.js'
import { always, suite } from '../../../index.js'
import { Run, System } from '../../../kernel/index.js'
import { twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { addCode } from '../../../runner/check/causes/add-code.js'
import { addAdvice } from '../../../runner/check/counterexamples/advice.js'
import { counterexampleNotes } from '../../../runner/check/counterexamples/index.js'
import { withEnvironment } from '../../../runner/platform/index.js'
import { renderTrace } from '../../../traces/index.js'
import { PLAIN_RENDERING } from '../../../traces/render/index.js'
import { takeExplanationFailures } from '../../harness/explanation-failures.js'
import { fileWith, quickly } from '../run.js'

const source = (call: string) => `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, protocol, variant } = vocabulary()
const State = Record({ n: 0 })
const node = role({
  init: () => next(State(), send('node', { type: 'add', n: 1 })),
  receive: { add: (state, { n }) => next(state.set('n', n)) },
})
const base = protocol({ name: 'adder', roles: { node }, cluster: () => ({ node: 1 }), configs: { one: {} }, workload: () => [] })
const strict = (table) => new Proxy({ ...table }, { get: (own, name) => typeof name === 'string' && own[name].bind(own) })
const doubled = variant(base, 'doubled', (original) => ({
  node: { receive: { add: (state, message, context) => ${call}.add(state, { n: 2 }, context) } },
}))
export const checks = suite(doubled, [always('small', ({ nodes }) => nodes.node[0].n < 2)])
`

test.each([
  ['check', 'original.node.receive'],
  ['exhaust', 'original.node.receive'],
  ['exhaust', 'strict(original.node.receive)'],
])('%s explains a variant that calls a handler of %s', async (command, call) => {
  const { code, stdout, stderr } = await quickly([command, fileWith(source(call), 'model.ts')])
  expect({ code, stderr }).toEqual({ code: 1, stderr: '' })
  expect(stdout).toMatch(/VIOLATED: small.*model\.ts:\d+/s)
})

const fail = (): never => {
  throw new TypeError('planted')
}
const WARNING = /could not produce .* the verdict stands.*planted/s

function violation() {
  const property = always('never true', () => false)
  const system = new System(twoPhaseCommit)
  const judge = Object.assign(new Judge(system), { answer: fail })
  const origin = { seed: null, run: null, steps: 0 }
  const trace = checkedTrace(new Run(system), property, judge, { modelFile: null, minimality: 'shortest', origin })
  const target = { protocol: twoPhaseCommit, suite: suite(twoPhaseCommit, [property]), properties: [property] }
  return { trace, target: { ...target, reference: { file: null }, notSampled: [], caughtBy: null } }
}

test('sentences, notes and diagrams that fail are replaced by a warning', () => {
  const { trace, target } = violation()
  expect(trace.why.join()).toMatch(WARNING)
  expect(explainWithCitations(fail).why.join()).toMatch(WARNING)
  const unreadable = Object.defineProperty(target, 'suite', { get: fail })
  expect(counterexampleNotes({ target: unreadable as never }, trace)[0]!.text).toMatch(WARNING)
  const drawn = renderTrace(Object.defineProperty({ ...trace, why: [] }, 'nodes', { get: fail }), PLAIN_RENDERING)
  expect(drawn).toContain('VIOLATED: never true')
  expect(drawn).toMatch(WARNING)
  expect(takeExplanationFailures()).toHaveLength(4)
})

test('a failed job for source lines or advice leaves the outcome as it was', async () => {
  const { trace, target } = violation()
  const properties = [{ name: 'never true', verdict: 'invalid' }]
  const outcome = { target, properties, counterexamples: new Map([['never true', trace]]) }
  const pool = { run: async () => fail() } as never
  const stop = { reason: () => undefined, promise: new Promise<string>(() => {}) }
  const warnings: string[] = []
  await withEnvironment({ onWarning: (warning) => warnings.push(warning) }, async () => {
    expect(await addCode(pool, outcome as never, stop, () => true)).toBe(outcome)
    expect(await addAdvice(pool, outcome as never, undefined, stop, () => true)).toEqual({
      ...outcome,
      advice: new Map(),
    })
  })
  expect(warnings).toEqual([expect.stringMatching(WARNING), expect.stringMatching(WARNING)])
  expect(takeExplanationFailures()).toHaveLength(3)
})
