/** A time limit may end the shrinking of a slow simulation at any point, and must still leave a counterexample. */
import { expect, test } from 'vitest'
import { buildCounterexample } from '../../../explore/counterexamples/counterexample.js'
import { Sampler } from '../../../explore/index.js'
import type { AnyView } from '../../../kernel/index.js'
import { always } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { simulateSource } from './inline-program.js'

test('the unshrunk trace of a simulation is reported before shrinking starts', () => {
  const protocol = simulateSource('export const app = () => ({ run: async () => 1 })', {
    cluster: { app: 1 },
    workload: [[{ f: 'run' }], [{ f: 'run' }]],
  })
  const property = always<AnyView>('nothing ends', ({ history }) => history.every(({ type }) => type !== 'ok'))
  const sampler = new Sampler(protocol, [property], {})
  const events: string[] = []
  buildCounterexample(sampler.runAt(1, 0, 20), property, sampler.judge, {
    ...{ seed: 1, run: 0, modelFile: null },
    onUnproved: ({ minimality }: Trace) => events.push(minimality),
    shouldStop: () => {
      events.push('candidate')
      return false
    },
  })
  expect(events.slice(0, 2)).toEqual(['unshrunk', 'candidate'])
})
