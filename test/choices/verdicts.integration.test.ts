/** Nothing is proved, impossible or stuck because of the outcomes that happened to be drawn. */
import { describe, expect, test } from 'vitest'
import { check, exhaust, replay } from '../../api/index.js'
import { assert } from '../../index.js'
import { between, choose } from '../../kernel/machine/index.js'
import { always, eventually, everyStep, leadsTo, script, sometimes } from '../../properties/kinds/index.js'
import { HUGE, type Pair, type PairActions, pairSuite } from './machines.js'

const BRIEF = { runs: 20, depth: 8, states: 2_000, guided: 200, database: false, seed: 1 } as const

/** Only the option 777 passes the guard. */
const guessing = (last: number): PairActions => ({
  Guess: ({ x }) => x === 0 && choose('guess', between(1, last)) === 777 && { x: 1 },
})
/** No option passes the guard. */
const hopeless = (last: number): PairActions => ({
  Start: ({ y }) => y === 0 && { y: 1 },
  Guess: () => choose('guess', between(1, last)) < 0 && { x: 1 },
})
const isGuessed = ({ x }: Pair): boolean => x === 1

async function checked(...given: Parameters<typeof pairSuite>) {
  const { targets, traces } = await check(pairSuite(...given), BRIEF)
  return { ...targets[0]!, traces }
}

describe('an action that is too wide to search', () => {
  test('stops exhaust without a verdict, and says why', async () => {
    const { properties } = await exhaust(pairSuite(guessing(HUGE), [always('never', (s) => !isGuessed(s))]), {
      database: false,
    })
    const reason = expect.stringContaining('Guess: its choices have at least 100,000,000,000,000 combinations')
    expect(properties).toMatchObject([{ verdict: 'unknown', reason }])
  })

  test('makes no sometimes unreachable, no script impossible, and no state a deadlock', async () => {
    const { properties, search } = await checked(hopeless(HUGE), [
      sometimes('guessed', isGuessed),
      script('guess', [{ action: 'Guess' }]),
      eventually('guessed in the end', isGuessed, { fairness: { weak: ['Start', 'Guess'] } }),
    ])
    expect(properties.map(({ verdict }) => verdict)).toEqual(['unknown', 'unknown', 'unknown'])
    expect(properties.find(({ name }) => name === 'guess')!.reason).toContain('Guess has too many outcomes')
    expect(search?.settings.some(({ complete }) => complete)).toBeFalsy()
  })

  test('may still follow a script, and be part of a run that gets stuck', async () => {
    const actions: PairActions = { Pay: ({ y }) => y === 0 && { y: choose('amount', between(1, HUGE)) } }
    const { properties } = await checked(actions, [
      script('pay', [{ action: 'Pay' }]),
      eventually('guessed', isGuessed),
    ])
    expect(Object.fromEntries(properties.map(({ name, verdict }) => [name, verdict]))).toEqual({
      pay: 'valid',
      guessed: 'invalid',
    })
  })

  test('reports an assertion that fails for some options, with the first of them', async () => {
    const Pay: PairActions[string] = () => {
      const amount = choose('amount', between(1, HUGE))
      assert(amount < HUGE / 2, 'the amount fits')
      return { x: amount }
    }
    const suite = pairSuite({ Pay }, [always('positive', ({ x }) => x >= 0)])
    const { traces } = await check(suite, BRIEF)
    expect(traces).toMatchObject([{ steps: [{ event: { choice: `[{"label":"amount","option":${HUGE / 2}}]` } }] }])
    expect(await replay(JSON.parse(JSON.stringify(traces[0])), { suite })).toMatchObject({ failsAt: 1 })
  })

  test('is judged on an option that changes nothing', async () => {
    const paying = (first: number): PairActions => ({
      Pay: ({ x }) => ({ x: x + choose('amount', between(first, HUGE)) }),
    })
    const verdictFrom = async (first: number) =>
      (await checked(paying(first), [everyStep('grows', (before: Pair, after: Pair) => after.x > before.x)]))
        .properties[0]!.verdict
    expect([await verdictFrom(0), await verdictFrom(1)]).toEqual(['invalid', 'valid'])
  })
})

describe('an action whose options can be listed', () => {
  test('is disabled if none of them passes its guard', async () => {
    const { properties } = await checked(hopeless(100), [
      script('guess', [{ action: 'Guess' }]),
      eventually('guessed', isGuessed),
    ])
    expect(properties.map(({ verdict }) => verdict)).toEqual(['invalid', 'invalid'])
  })

  test('is enabled if one of them does', async () => {
    const properties = [
      script<Pair>('guess', [{ action: 'Guess' }]),
      eventually('guessed', isGuessed, { fairness: { weak: ['Guess'] } }),
    ]
    const { properties: found } = await checked(guessing(1_000), properties)
    expect(found.map(({ verdict }) => verdict)).toEqual(['valid', 'valid'])
  })
})

test('liveness does not pass on the outcomes of a wide action that runs happened to draw', async () => {
  const paying: PairActions = { Pay: ({ x }) => x === 0 && { x: choose('amount', between(1, HUGE)) === 777 ? 2 : 1 } }
  const { properties } = await checked(paying, [
    eventually('paid', ({ x }) => x === 1, { fairness: { weak: ['Pay'] } }),
  ])
  expect(properties[0]).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining('before it chooses') })
})

describe('a run that stops beside a wide action', () => {
  const requesting = (deposit: PairActions[string], weak: string[]) =>
    pairSuite({ Request: ({ y }) => y === 0 && { y: choose('amount', between(1, HUGE)) }, Deposit: deposit }, [
      leadsTo(
        'paid',
        ({ y }) => y > 0,
        ({ x }) => x < 0,
        { fairness: { weak } },
      ),
    ])
  const deposit: PairActions[string] = ({ y }) => y > 0 && { x: choose('amount', between(1, HUGE)) }
  const traceOf = async () => (await check(requesting(deposit, ['Request']), BRIEF)).traces[0]!

  test('is replayed as a violation, unless the action has become fair', async () => {
    const trace = await traceOf()
    expect(await replay(trace, { suite: requesting(deposit, ['Request']) })).toMatchObject({ verdict: 'invalid' })
    expect(await replay(trace, { suite: requesting(deposit, ['Deposit']) })).toMatchObject({
      verdict: 'valid',
      reason: expect.stringContaining("'Deposit' is postponed forever"),
    })
  })

  test('gets no verdict if it depends on whether a fair action is enabled, and that cannot be told', async () => {
    const trace = await traceOf()
    const { Guess } = hopeless(HUGE)
    expect(await replay(trace, { suite: requesting(Guess!, ['Request']) })).toMatchObject({ verdict: 'invalid' })
    await expect(replay(trace, { suite: requesting(Guess!, ['Deposit']) })).rejects.toThrow('combinations')
  })
})
