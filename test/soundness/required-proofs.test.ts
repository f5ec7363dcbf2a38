/** In a configuration that the suite lists in `proved`, no route gives a pass without a proof. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { vocabulary } from '../../kernel/index.js'
import { each, oneOf, range, variables } from '../../kernel/machine/index.js'
import { always, eventually, machineSuite, sometimes, suite } from '../../properties/kinds/index.js'
import { simulateSource } from '../../real-code/test/simulation/inline-program.js'

const KEYS = ['a', 'b', 'c', 'd']
const { machine, forSome } = variables(({ top }: { top: number }) => ({ n: each(KEYS, oneOf(...range(0, top))) }))
/** `large` has 4,096 states, which is more than a quick check searches. */
const counters = machine({
  name: 'counters',
  configs: { small: { top: 1 }, large: { top: 7 } },
  init: () => ({ n: 0 }),
  actions: ({ top }) => ({
    Add: forSome(
      KEYS,
      (key) =>
        ({ n }) =>
          n.get(key) < top && { n: n.set(key, n.get(key) + 1) },
    ),
  }),
})
const countersSuite = (proved?: readonly string[]) =>
  machineSuite(
    counters,
    [
      always('bounded', ({ n, config }) => n.get('a') <= config.top),
      sometimes('full', ({ n, config }) => n.get('a') === config.top),
      eventually('ends', ({ n, config }) => KEYS.every((key) => n.get(key) === config.top), {
        fairness: { weak: ['Add'] },
      }),
    ],
    { proved },
  )
const required = countersSuite(['large'])
const LITTLE = { runs: 20, guided: 0 }

const { role, next, setTimer, protocol } = vocabulary<{ role: 'node'; message: never; timer: 'beat' }>()
const Node = Record({ beats: 0 })
const beating = protocol({
  name: 'beating',
  roles: {
    node: role({
      init: () => next(Node(), setTimer('beat')),
      timeout: { beat: (state) => next(state.set('beats', state.beats + 1), setTimer('beat')) },
    }),
  },
  cluster: () => ({ node: 3 }),
  configs: { only: {}, other: {} },
  workload: () => [],
  bounds: { timeout: 7 },
})
type View = { readonly nodes: { readonly node: readonly { readonly beats: number }[] } }
const counts = always<View>('counts', ({ nodes }) => nodes.node[0]!.beats >= 0)

type Judged = { readonly properties: readonly { readonly cause?: string; readonly reason?: string }[] }
const reasonsOf = ({ properties }: Judged): string[] =>
  properties.flatMap(({ cause, reason }) => (cause === 'unproved' ? reason! : []))

describe('check', () => {
  test('proves safety and liveness in its first round, even if it is quick', async () => {
    const [plain] = (await check(countersSuite(), { config: 'large', quick: true })).targets
    expect(plain).toMatchObject({ verdict: 'valid', proved: false })
    for (const quick of [true, false]) {
      const [large] = (await check(required, { config: 'large', quick })).targets
      expect(large).toMatchObject({ verdict: 'valid', proved: true, runs: 100 })
      expect(large!.properties.filter(({ upTo }) => upTo !== undefined)).toEqual([])
    }
  })

  test('has no pass without the proof, and leaves the other configurations alone', async () => {
    const { verdict, asExpected, targets } = await check(required, { ...LITTLE, states: 10 })
    expect({ verdict, asExpected }).toEqual({ verdict: 'unknown', asExpected: null })
    expect(targets.map((target) => target.verdict)).toEqual(['valid', 'unknown'])
  })

  test.each([
    [{ ...LITTLE, states: 100 }, /reached its limit after 1\d\d states; give it more with --states/],
    [{ ...LITTLE, states: 100, property: 'bounded' }, /reached its limit/],
    [{ ...LITTLE, states: 100, bail: true }, /reached its limit/],
    [{ states: 100, quick: true }, /reached its limit/],
    [{ ...LITTLE, states: 0 }, /there was no search/],
    [{ path: 0 }, /there was no search/],
  ])('says why it has no proof with %j', async (options, reason) => {
    const [large] = (await check(required, { config: 'large', ...options })).targets
    expect(large!.verdict).toBe('unknown')
    expect(reasonsOf(large!)[0]).toMatch(reason)
  })

  test('has the proof once it gets more states', async () => {
    expect((await check(required, { ...LITTLE, states: 5_000 })).verdict).toBe('valid')
  })

  test('proves the other properties beside an expected violation, and finds an unexpected one', async () => {
    const slow = (options = {}) => always<View>('slow', ({ nodes }) => nodes.node[0]!.beats < 7, options)
    const expecting = suite(beating, [counts, slow({ refuted: { only: 'it beats' } })], { proved: ['only'] })
    expect((await check(expecting, { config: 'only' })).targets[0]).toMatchObject({ asExpected: true, proved: true })
    expect((await check(suite(beating, [counts, slow()], { proved: ['only'] }), { config: 'only' })).verdict).toBe(
      'invalid',
    )
  })

  test('requires the proof under other bounds too', async () => {
    const checks = suite(beating, [counts], { proved: ['only'] })
    const options = { ...LITTLE, config: 'only', states: 200 }
    expect((await check(checks, options)).verdict).toBe('valid')
    expect((await check(checks, { ...options, bounds: { timeout: 20 } })).verdict).toBe('unknown')
  })

  test('takes liveness up to a bound for no proof, unless the property is kept out of the configuration', async () => {
    const checksWith = (options: object) =>
      suite(beating, [counts, eventually<View>('beats', ({ nodes }) => nodes.node[0]!.beats > 0, options)], {
        proved: ['only'],
      })
    const [bounded] = (await check(checksWith({}), { ...LITTLE, config: 'only' })).targets
    expect(reasonsOf(bounded!)).toEqual([expect.stringMatching(/passed only up to timeout ≤ 7.*`only`/)])
    expect((await check(checksWith({ only: ['other'] }), LITTLE)).verdict).toBe('valid')
  })

  test('takes one stream of random values for no proof', async () => {
    const verdictOf = async (value: string) => {
      const source = `export const app = () => ({ async run() { return ${value} } })`
      const program = simulateSource(source, { cluster: { app: 1 }, workload: [[{ f: 'run' }]] })
      const small = always<{ history: readonly { value?: number }[] }>('small', ({ history }) =>
        history.every(({ value }) => (value ?? 0) < 1),
      )
      const proved = Object.keys(program.definition.configs)
      return (await check(suite(program as never, [small] as never, { proved }), { runs: 4 })).targets[0]!
    }
    expect(reasonsOf(await verdictOf('Math.random()'))[0]).toContain('draws random values')
    expect(await verdictOf('0.5')).toMatchObject({ verdict: 'valid', proved: true })
  })
})

describe('exhaust', () => {
  test('searches the required configurations after the default one', async () => {
    expect(await exhaust(required)).toMatchObject({
      config: 'large',
      verdict: 'valid',
      firstSearch: { config: 'small' },
    })
    expect((await exhaust(required, { config: 'small' })).firstSearch).toBeUndefined()
  })

  test.each([{ states: 100 }, { depth: 6 }])('has no pass at the limit %j', async (limit) => {
    const options = { ...limit, property: 'bounded' }
    expect((await exhaust(countersSuite(), { ...options, config: 'large' })).verdict).toBe('valid')
    const found = await exhaust(required, options)
    expect([found.verdict, reasonsOf(found).length]).toEqual(['unknown', 1])
  })

  test('has no pass if a limit has stopped the default search as well', async () => {
    const found = await exhaust(required, { states: 5, property: 'bounded' })
    expect(found).toMatchObject({ config: 'large', verdict: 'unknown', firstSearch: { complete: false } })
  })
})

describe('the option', () => {
  test.each([
    [['olny'], /expected a config \(only, other\) in proved, got olny/],
    [[], /expected proved to be a list of configurations/],
    [[''], /expected proved to be a list of configurations/],
    ['only', /expected proved to be a list of configurations/],
    [['smaller'], /got the exhaustive 'smaller'; add that scope to configs/],
  ])('refuses %j', (proved, message) => {
    const exhaustive = { smaller: { faults: { timeout: 1 } } }
    expect(() => suite(beating, [counts], { proved: proved as never, exhaustive })).toThrow(message)
  })

  test('refuses a configuration with nothing to prove, or whose search leaves a property out', () => {
    const elsewhere = always<View>('elsewhere', () => true, { only: ['other'] })
    expect(() => suite(beating, [elsewhere], { proved: ['only'] })).toThrow('no guarantee must hold')
    const exhaustive = { only: { without: ['counts'] } }
    expect(() => suite(beating, [counts], { proved: ['only'], exhaustive })).toThrow('cover every property')
  })

  test('is checked in the suite of a machine, and after a spread', async () => {
    await expect(check(countersSuite(['lagre']))).rejects.toThrow('in proved, got lagre')
    await expect(check({ ...suite(beating, [counts]), proved: ['olny'] })).rejects.toThrow('in proved, got olny')
    expect(() => machineSuite(counters, [], { prove: ['large'] } as never)).toThrow(/prove/)
  })
})
