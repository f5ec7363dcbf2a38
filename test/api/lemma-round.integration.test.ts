/** A check that `--quick` or `--bail` would end after violating only lemmas gives one configuration the next round. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { check } from '../../api/index.js'
import { vocabulary } from '../../kernel/index.js'
import { always, suite } from '../../properties/kinds/index.js'
import { lemmaReport } from '../../runner/summary/index.js'
import { summaryFor } from './last-line.js'

interface Dice {
  role: 'die'
  message: { type: 'roll' }
  config: { rolls: number }
}

const { role, next, choose, send, protocol } = vocabulary<Dice>()
const roll = send('die', { type: 'roll' })
const Die = Record({ faces: '' })

/** Its states are too many for a quick check, unless it has few rolls. */
const dice = protocol({
  name: 'dice',
  roles: {
    die: role({
      init: () => next(Die(), roll),
      receive: {
        roll(state, _, { config }) {
          const shows = (face: string) => next(state.set('faces', state.faces + face), roll)
          return state.faces.length === config.rolls ? next(state) : choose({ a: shows('a'), b: shows('b') })
        },
      },
    }),
  },
  cluster: () => ({ die: 1 }),
  configs: { proved: { rolls: 3 }, first: { rolls: 30 }, second: { rolls: 31 } },
  workload: () => [],
})

function suiteWith(isLemmaViolated: boolean, forbidden: string) {
  const lacks = (start: string) => (view: { nodes: { die: readonly { faces: string }[] } }) =>
    !view.nodes.die[0]!.faces.startsWith(start)
  return suite(dice, [
    { ...always('lemma', lacks(isLemmaViolated ? 'a' : 'c')), lemma: true },
    always('contract', lacks(forbidden)),
  ])
}

const runsOf = async (...args: Parameters<typeof suiteWith>) =>
  (await check(suiteWith(...args), { quick: true, guided: 0 })).targets.map(({ runs }) => runs)

test('the first unproved configuration gets it, and only if a lemma is violated', async () => {
  expect(await runsOf(true, 'c')).toEqual([100, 1_000, 100])
  expect(await runsOf(false, 'c')).toEqual([100, 100, 100])
})

test('with --bail it is taken at once, and the check then ends', async () => {
  const { targets } = await check(suiteWith(true, 'c'), { bail: true, config: 'first', guided: 0, states: 0 })
  expect(targets[0]).toMatchObject({ runs: 1_000, properties: [{ verdict: 'invalid' }, { cause: 'bail' }] })
})

test.each([
  [{ config: 'proved' }, 'first check all configurations. If'],
  [{ config: 'first', quick: true }, 'first check all configurations without --quick. If'],
  [{ quick: true }, 'first check without --quick. If'],
  [{}, 'in every configuration. If you intend it'],
])('with %j, the advice for a waiver says: %s', async (flags, advice) => {
  const summary = await summaryFor(suiteWith(true, 'c'), { ...flags, runs: 20, states: 0 })
  expect(lemmaReport(summary)).toContain(advice)
})

test('a violation of the contract that it finds takes the place of the waiver', async () => {
  const deep = 'abbabaababbab'
  expect((await check(suiteWith(false, deep), { quick: true, guided: 0 })).verdict).toBe('valid')
  const { onlyLemmas, targets } = await check(suiteWith(true, deep), { quick: true, guided: 0 })
  expect(targets[1]!.properties.map(({ verdict }) => verdict)).toEqual(['invalid', 'invalid'])
  expect(onlyLemmas).toBeUndefined()
})
