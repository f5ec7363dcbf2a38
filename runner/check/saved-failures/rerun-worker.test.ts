/** A saved failure whose steps do not lead back to the scenario is repeated from its seed, whichever release saved it. */
import { expect, test } from 'vitest'
import { buildCounterexample } from '../../../explore/counterexamples/counterexample.js'
import { DEPTH_DEFAULT, Sampler } from '../../../explore/index.js'
import { rolloutScheduler } from '../../../explore/walks/schedulers/index.js'
import type { AnyView } from '../../../kernel/index.js'
import { always } from '../../../properties/kinds/index.js'
import { planted } from '../../../test/protocols/planted.js'
import type { WireTarget } from '../../loading/wire-target.js'
import { rerunFailure } from './rerun-worker.js'

const SEED = 1
const { protocol, isWrong } = planted['replicas that never agree again']!
const property = always<AnyView>('the replicas agree', (view) => !isWrong(view))
const current = new Sampler(protocol, [property])
const earlier = new Sampler(protocol, [property], {}, rolloutScheduler)

const fails = (sampler: Sampler, run: number): boolean =>
  sampler.judge.failsAt(sampler.runAt(SEED, run, DEPTH_DEFAULT), property) !== undefined

function findRun(failsNow: boolean, failedEarlier: boolean): number {
  for (let run = 0; run < 1_000; run++)
    if (fails(current, run) === failsNow && fails(earlier, run) === failedEarlier) return run
  throw new Error('expected such a run among the first 1,000')
}

test.each([
  ['only with delays', true, false],
  ['only without delays', false, true],
  ['with neither', false, false],
])('the run of the saved number fails %s', async (_, failsNow, failedEarlier) => {
  const failing = current.runAt(SEED, findRun(true, true), DEPTH_DEFAULT)
  const options = { seed: SEED, run: findRun(failsNow, failedEarlier), modelFile: null }
  const trace = buildCounterexample(failing, property, current.judge, options)
  // Without steps, and in another configuration, only the seed and the number can reproduce it.
  const saved = { ...trace, steps: [], config: { ...trace.config, value: { replicas: 1 } } }
  const answer = await rerunFailure(
    current,
    { reference: { file: null } } as WireTarget,
    { property: property.name, saved, unshrunk: undefined, isCompared: false, proofStates: 0, depth: DEPTH_DEFAULT },
    { shouldStop: () => false, onProgress: () => undefined },
  )
  expect(answer.trace !== undefined).toBe(failsNow || failedEarlier)
})
