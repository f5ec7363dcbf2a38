/** An error in a reachable state comes with its source line and the steps to it, whichever search finds it. */
import { readFileSync } from 'node:fs'
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { always, type ModelError, sometimes, suite, vocabulary } from '../../index.js'
import { ANY, each, type MachineView, oneOf, subsetOf, variables } from '../../kernel/machine/index.js'
import { eventually, machineSuite } from '../../properties/kinds/index.js'

const LINES = readFileSync(new URL(import.meta.url), 'utf8').split('\n')
const COMMON = { database: false } as const

const SEARCHES = {
  check: (target: never) => check(target, { ...COMMON, runs: 5 }),
  exhaust: (target: never) => exhaust(target),
  'depth-first': (target: never) => exhaust(target, { search: 'depth-first' }),
  symbolic: (target: never) => exhaust(target, { search: 'symbolic' }),
}

/** Returns the parts of the error's message, with the text of the line that it cites. */
async function failureOf(result: Promise<unknown>) {
  const { message } = await result.then(
    () => expect.fail('expected an error'),
    (error: ModelError) => error,
  )
  const [problem, , ...steps] = message.split('\n')
  const line = /\(test\/api\/model-errors\.integration\.test\.ts:(\d+)\)$/.exec(problem!)?.[1]
  return { problem, line: LINES[Number(line) - 1], steps: steps.map((step) => step.trim().replace(/ +/g, ' ')) }
}

const untyped = (value: unknown) => value as never
const member = (value: unknown) => value as { readonly [name: string]: never }
function fail(): never {
  throw new Error('boom')
}

describe('a machine', () => {
  const PING = { type: 'ping', round: 1 }
  const { machine, forSome } = variables(() => ({
    n: oneOf(0, 1, 2),
    sent: subsetOf<object>([PING, { type: 'stop' }]),
    term: each(['a'], oneOf(0)),
  }))
  const counter = (mistake: string) =>
    machine({
      name: 'counter',
      configs: { only: {} },
      init: () => ({ n: 0, sent: [PING, { type: 'stop' }], term: 0 }),
      constraint:
        () =>
        ({ n }) =>
          mistake === 'constraint' && n === 2 ? untyped(undefined) : true,
      actions: () => ({
        Count: forSome(
          [[1]],
          () =>
            ({ n }) =>
              n < 2 && { n: untyped(n + 1) },
        ),
        Slip: ({ n, term }) => {
          if (n < 2) return false
          if (mistake === 'key') term.get(untyped('b'))
          return untyped({ value: { n: 3 }, variable: { m: 1 } }[mistake] ?? false)
        },
      }),
    })
  type View = MachineView<ReturnType<typeof counter>>
  const properties = {
    member: always<View>('p', ({ n, sent }) => n < 2 || member(sent).length !== 1),
    field: always<View>('p', ({ n, sent }) => n < 2 || sent.filter((each) => member(each).ruond === 1).length === 0),
    'property key': sometimes<View>('p', ({ n, term }) => n === 2 && term.get(untyped('c')) === 0),
  }
  const trivial = always<View>('p', ({ n }) => n >= 0)
  const STEPS = ['1 Count([1]) n 0→1', '2 Count([1]) n 1→2']

  describe.each(['check', 'exhaust', 'depth-first'] as const)('in %s', (search) => {
    test.each([
      ['key', 'counter: Slip: expected a key of variable term', "untyped('b')"],
      ['field', "counter: property 'p': it reads the field", 'sent.filter((each)'],
      ['value', 'counter: Slip: expected a value of variable n', 'Slip:'],
      ['variable', 'counter: Slip: expected a variable (n, sent, term), got m', 'Slip:'],
      ['constraint', 'counter: constraint: expected true or false', 'constraint:'],
      ['member', "counter: property 'p': it reads .length of sent", '.length'],
      ['property key', "counter: property 'p': expected a key of variable term", "untyped('c')"],
    ])('%s', async (mistake, problem, line) => {
      const target = machineSuite(counter(mistake), [Reflect.get(properties, mistake) ?? trivial])
      const failure = await failureOf(SEARCHES[search](untyped(target)))
      expect(failure.problem).toContain(problem)
      expect(failure.line).toContain(line)
      expect(failure.steps).toEqual([expect.stringMatching(/^0 start n 0, /), ...STEPS])
    })
  })

  test('a record keeps its identity, and may lack the field of another kind of record', async () => {
    const isPing = (message: object) => message === PING && member(message).round === 1
    const hasNoRound = (message: object) => member(message).round !== 1
    const property = always<View>(
      'p',
      ({ n, sent }) => n + sent.filter(isPing).length > 0 && sent.filter(hasNoRound).length === 1,
    )
    expect(await exhaust(machineSuite(counter('none'), [property]))).toMatchObject({ verdict: 'valid' })
  })

  test('a throwing property is a violation that cites the line', async () => {
    const target = machineSuite(counter('none'), [always<View>('p', ({ n }) => n < 2 || fail())])
    for (const { traces } of [await check(target, { ...COMMON, runs: 5 }), await exhaust(target)])
      expect(JSON.stringify(traces)).toMatch(/boom \(test\/api\/model-errors\.integration\.test\.ts:\d+\)/)
  })

  test('liveness and invariants are judged under a constraint', async () => {
    const ends = eventually<View>('ends', ({ n }) => n === 2, { fairness: { weak: ['Count'] } })
    const target = machineSuite(counter('none'), [trivial, ends])
    expect((await exhaust(target)).properties).toMatchObject([{ verdict: 'valid' }, { verdict: 'valid' }])
  })

  test.each(['check', 'exhaust'] as const)('%s gives the steps to a mistake in a liveness property', async (search) => {
    const unbounded = machine({
      name: 'unbounded',
      configs: { only: {} },
      init: () => ({ n: 0, sent: [], term: 0 }),
      actions: () => ({ Count: ({ n }) => n < 2 && { n: untyped(n + 1) } }),
    })
    const ends = eventually<View>('ends', ({ n, term }) => n === 2 && member(term).a === 0)
    const { line, steps } = await failureOf(SEARCHES[search](untyped(machineSuite(unbounded, [ends]))))
    expect(line).toContain('member(term).a')
    expect(steps.slice(1)).toEqual(['1 Count n 0→1', '2 Count n 1→2'])
  })

  test.each(['check', 'exhaust'] as const)('%s starts from the initial state that fails', async (search) => {
    const chosen = machine({
      name: 'chosen',
      configs: { only: {} },
      init: () => ({ n: ANY, sent: [], term: 0 }),
      actions: () => ({ Slip: ({ n }) => n === 1 && untyped({ n: 7 }) }),
    })
    const { steps } = await failureOf(SEARCHES[search](untyped(machineSuite(chosen, [trivial]))))
    expect(steps).toEqual([expect.stringMatching(/^0 start n 1, /)])
  })

  test.each([
    ['init', { init: fail }],
    ['actions', { actions: fail }],
    ['Act(1)', { actions: () => ({ Act: forSome([1], fail) }) }],
    ['constraint', { constraint: fail }],
  ])('an exception while %s is set up cites its line', async (place, entry) => {
    const start = { n: 0, sent: [], term: 0 } as const
    const broken = machine({ name: 'broken', configs: { only: {} }, init: () => start, actions: () => ({}), ...entry })
    for (const search of [SEARCHES.check, SEARCHES.exhaust])
      expect(await failureOf(search(untyped(machineSuite(broken, [trivial]))))).toMatchObject({
        problem: expect.stringContaining(`broken: ${place}: it threw: boom`),
        line: expect.stringContaining('throw new Error'),
      })
  })

  test('under symmetry, the failing action matches the steps', async () => {
    const words = variables(() => ({ level: each(['a', 'b', 'c'], oneOf(0, 1, 2)) }))
    const climbing = words.machine({
      name: 'climbing',
      configs: { only: {} },
      symmetric: () => [['a', 'b', 'c']],
      init: () => ({ level: 0 }),
      actions: () => ({
        Up: words.forSome(['a', 'b', 'c'], (key) => ({ level }) => ({
          level: level.set(key, untyped(level.get(key) + 1)),
        })),
      }),
    })
    const target = machineSuite(climbing, [always('p', () => true)])
    const { problem, steps } = await failureOf(exhaust(target, { reductions: 'symmetry' }))
    expect(problem).toContain('climbing: Up(a): expected a value of variable level')
    expect(steps.slice(1)).toEqual(['1 Up(a) level.a 0→1', '2 Up(a) level.a 1→2'])
  })
})

describe('a protocol', () => {
  const State = Record({ count: 0 })
  type State = ReturnType<typeof State>
  const { role, next, send, protocol } = vocabulary<{ role: 'node'; message: { type: 'step'; n: number } }>()
  const counter = (mistake: string) =>
    protocol({
      name: 'counter',
      configs: { only: {} },
      cluster: () => ({ node: 1 }),
      workload: () => [],
      network: mistake === 'kept' ? { delivery: 'repeated', ignored: 'kept' } : {},
      roles: {
        node: role({
          init: () => next(State(), send('node', { type: 'step', n: 0 })),
          receive: {
            step: (state: State, { n }) => {
              if (n !== state.count || n > 2) return next(state)
              if (n === 2 && (mistake === 'throw' || mistake === 'kept')) fail()
              if (n === 2 && mistake === 'result') return untyped(state)
              return next(state.set('count', n + 1), send('node', { type: 'step', n: n + 1 }))
            },
          },
        }),
      },
      observers: {
        last: {
          init: () => 0,
          observe: (_, { after }) => {
            if (member(after).count !== 3) return 0
            return mistake === 'observer throw' ? fail() : untyped(mistake === 'observer result' ? [] : 0)
          },
        },
      },
    })

  describe.each(Object.keys(SEARCHES) as (keyof typeof SEARCHES)[])('in %s', (search) => {
    test.each([
      ['result', 'node.receive.step: expected next(state, …)', 'step: (state'],
      ['observer throw', 'observers.last.observe: the handler threw: boom', 'throw new Error'],
      ['observer result', 'observers.last.observe: state: expected an Immutable', 'observe:'],
      ['property', "property 'p': it uses the field 'cuont'", '.cuont'],
    ])('%s', async (mistake, problem, line) => {
      const holds = (view: { stateOf(id: string): unknown }): boolean => {
        const state = member(view.stateOf('node'))
        return state.count !== 3 || mistake !== 'property' || state.cuont === 3
      }
      const target = suite(counter(mistake), [always('p', untyped(holds))])
      const failure = await failureOf(SEARCHES[search](untyped(target)))
      expect(failure.problem).toContain(problem)
      expect(failure.line).toContain(line)
      expect(failure.steps).toEqual([1, 2, 3].map((step) => `${step} deliver step from node to node`))
    })

    test.each(['throw', 'kept'])('%s is a counterexample', async (mistake) => {
      const { traces } = await SEARCHES[search](untyped(suite(counter(mistake), [always('p', () => true)])))
      expect(traces.map(({ property, steps, why }) => [property.name, steps.length, why])).toEqual([
        ['no exceptions', 3, [expect.stringContaining('Error: boom (test/api/model-errors')]],
      ])
    })
  })
})
