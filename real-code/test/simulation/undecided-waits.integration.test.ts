/** An `unknown` for an operation that may wait for ever is about a state of a run, and comes with that run. */
import { expect, test } from 'vitest'
import { buildCounterexample } from '../../../explore/counterexamples/counterexample.js'
import { exhaustVerdictOf } from '../../../explore/exhaustive/explicit/conclude.js'
import { searchOf } from '../../../explore/exhaustive/index.js'
import { Judge } from '../../../explore/judging/judge.js'
import { undecidedWaitOf } from '../../../explore/judging/undecided-wait.js'
import { terminationGoal } from '../../../explore/liveness/progress/goal.js'
import { replayStall } from '../../../explore/liveness/progress/index.js'
import { guidedSearch } from '../../../explore/random/guided/search.js'
import { Sampler } from '../../../explore/random/sample/sampler.js'
import { factsOfGuidedSearch } from '../../../explore/verdicts/ledger/index.js'
import { type AnyProtocol, isQuiescent, System } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { partsToProse, sentencesOf } from '../../../traces/explanation/index.js'
import { replayTrace, type Trace } from '../../../traces/index.js'
import { reachableStates, simulateSource } from './inline-program.js'

const WAITS = 'the operation run at app still waits after 20 rounds'

const protocolOf = (body: string) =>
  simulateSource(
    `const sleep = () => new Promise((resolve) => setTimeout(resolve, 100))
    export const db = () => ({ get: () => 1 })
    export const worker = () => { let n = 0; setInterval(() => { if (++n === 1e6) throw new Error('late') }, 100) }
    export const app = ({ call }) => ({ async run() { ${body} } })`,
    {
      cluster: { app: 1, worker: 1, db: 1 },
      services: ['db'],
      workload: [[{ f: 'run' }]],
      bounds: { timeout: 1 },
      idleRounds: 1,
    },
  )

const hangsOf = ({ definition }: AnyProtocol) => definition.runtime!.properties.at(-1) as AnyProperty

/** Longer than the idle probe, but short enough for the check of progress, which therefore finds no stall. */
const LONG_WAIT = "await call('db', 'get'); for (let i = 0; i < 25; i++) await sleep()"

function expectRunToWait(trace: Trace, protocol: AnyProtocol): void {
  expect(trace.verdict).toBe('unknown')
  expect(trace.steps.map(({ event }) => event.type)).toEqual(['invoke', 'deliver', 'deliver'])
  expect(partsToProse(sentencesOf(trace)[0]!.parts)).toContain(`After step 3, ${WAITS}`)
  const system = new System(protocol)
  expect(replayStall(replayTrace(trace, system), trace, hangsOf(protocol), new Judge(system)).isStalled).toBe(true)
}

test('a state that only a probe considers leaves no doubt', () => {
  const protocol = protocolOf("await call('db', 'get')")
  const system = new System(protocol)
  const doubt = () => undecidedWaitOf(hangsOf(protocol), system.cluster.guards.diagnostics.toReport())
  // To bound its search, the probe drops the messages in flight. The call is then never answered.
  const calling = reachableStates(system).find((state) => system.inFlight(state).length > 0)!
  const emptied = calling.slice(0, system.at.network)
  expect(terminationGoal([hangsOf(protocol)])(new Judge(system)).isMet(emptied)).toBe(false)
  expect(doubt()).toBeUndefined()
  expect(isQuiescent(system, emptied)).toBe(false)
  expect(doubt()).toContain(WAITS)
})

test('a search shows the run', () => {
  const protocol = protocolOf(LONG_WAIT)
  const hangs = hangsOf(protocol)
  const search = searchOf(protocol, [hangs], {})
  const verdict = exhaustVerdictOf(hangs, search.run(), null, undefined)
  expect(verdict).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining(WAITS) })
  expectRunToWait(search.counterexample(hangs.name, { modelFile: null }), protocol)
  search.release()
})

test('random runs show the run', () => {
  const protocol = protocolOf(LONG_WAIT)
  const hangs = hangsOf(protocol)
  const sampler = new Sampler(protocol, [hangs], { faults: { timeout: Infinity } })
  const { stall } = sampler.batch({ seed: 1, start: 0, count: 2, depth: 200, open: [hangs.name] }).findings[0]!
  expect(stall).toEqual({ run: 0, isProved: false })
  const trace = buildCounterexample(sampler.runAt(1, 0, 200), hangs, sampler.judge, {
    seed: 1,
    run: 0,
    modelFile: null,
  })
  expectRunToWait(trace, protocol)
})

test('guided search shows the run', () => {
  const protocol = protocolOf(LONG_WAIT)
  const hangs = hangsOf(protocol)
  const request = { strategy: 'phases', seed: 1, steps: 20, depth: 20, open: [hangs.name], until: [] } as const
  const [stall] = factsOfGuidedSearch([hangs], request, guidedSearch(new Sampler(protocol, [hangs]), request))
  expect(stall).toMatchObject({
    type: 'stall',
    path: expect.any(Array),
    gap: { reason: expect.stringContaining(WAITS) },
  })
})
