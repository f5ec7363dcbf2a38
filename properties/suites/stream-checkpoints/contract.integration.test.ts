/** The contract needs no lemma to catch the planted bugs. */
import { expect, test } from 'vitest'
import { System, vocabularyOf } from '../../../kernel/index.js'
import { streamCheckpoints } from '../../../models/stream-checkpoints/index.js'
import { expected, sample } from '../../../test/suites/sampling.js'
import { allArrive, noSurplus } from './results.js'
import { streamCheckpointsSuite as suite } from './suite.js'

const CAUGHT_BY: Readonly<Record<string, string>> = {
  'no-alignment': noSurplus.name,
  'local-disk': allArrive.name,
  'commits-at-barrier': noSurplus.name,
  'forgets-pending': allArrive.name,
  'mixes-checkpoints': allArrive.name,
  'ignores-failed-precommit': allArrive.name,
}

test.each(suite.variants.map((bug) => [bug.protocol.variant!, bug] as const))('%s breaks the contract', (name, bug) => {
  const contract = { ...suite, properties: suite.properties.filter(({ lemma }) => !lemma) }
  const { found } = sample(contract, { config: bug.config, runs: 5_000, until: CAUGHT_BY[name] }, bug.protocol)
  expect([...found.keys()]).toContain(CAUGHT_BY[name])
})

const { variant, next, send } = vocabularyOf(streamCheckpoints)

test('a sink that commits only the checkpoint of each notification loses orders, but only if one is missed', () => {
  const commitsOne = variant(streamCheckpoints, 'commits-one', {
    operator: {
      receive: {
        completed(state, { attempt, checkpoint }, { nodes }) {
          const transaction = state.pending.get(checkpoint)
          if (attempt !== state.attempt || transaction === undefined) return next(state)
          return next(state.deleteIn(['pending', checkpoint]), send(nodes.table[0]!, { type: 'commit', transaction }))
        },
      },
    },
  })
  const violatedIn = (config: string) => [...sample(suite, { config, runs: 100 }, commitsOne).found.keys()]
  expect(violatedIn('missed-checkpoints')).toContain(allArrive.name)
  expect(violatedIn('transaction')).toEqual([])
})

test('a coordinator that never misses a checkpoint leaves two properties unreached', () => {
  const infallible = variant(streamCheckpoints, 'infallible', ({ coordinator: { receive } }) => ({
    coordinator: {
      receive: {
        offset: (state, message, context) =>
          receive.offset(state, message, { ...context, config: { ...context.config, missedCheckpoints: 0 } }),
        snapshot: (state, message, context) =>
          receive.snapshot(state, message, { ...context, config: { ...context.config, missedCheckpoints: 0 } }),
      },
    },
  }))
  const { reached } = sample(suite, { config: 'missed-checkpoints', runs: 300 }, infallible)
  expect(expected(suite, 'missed-checkpoints').reached.filter((name) => !reached.has(name))).toEqual([
    'a checkpoint expires',
    'the notification of a checkpoint is lost',
  ])
})

test('refuses missed checkpoints if none are taken', () => {
  const config = { checkpoints: 'off', missedCheckpoints: 1 }
  expect(() => new System(streamCheckpoints, { config })).toThrow(
    'expected missedCheckpoints: 0 if checkpoints are off',
  )
})
