/** Each input reaches a condition under which a cycle is rejected, or progress stays in doubt, and fails without it. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { machineLassoFlaw } from '../../explore/exhaustive/model/machine-lasso.js'
import { Judge } from '../../explore/judging/judge.js'
import { progressGoal } from '../../explore/liveness/progress/goal.js'
import { ProgressProbe } from '../../explore/liveness/progress/probe.js'
import { type AnyProtocol, type AnyView, System, type ViewOf, vocabulary } from '../../kernel/index.js'
import { between, choose, MachineSystem } from '../../kernel/machine/index.js'
import { type AnyProperty, eventually, finallyHolds, suite } from '../../properties/kinds/index.js'
import { searchSimulation, simulateSource } from '../../real-code/test/simulation/inline-program.js'
import { HUGE, type Pair, type PairActions, pairMachine } from '../choices/machines.js'

const words = vocabulary<{
  role: 'node'
  timer: 'retry' | 'audit'
  message: { type: 'finish'; count: number }
  operation: { f: 'ask' }
}>()
const { role, next, send, setTimer, complete, protocol } = words
const Node = Record({ count: 0, isDone: false })
type NodeState = ReturnType<typeof Node>

const ONE_NODE = { name: 'one-node', cluster: () => ({ node: 1 }), configs: { default: {} }, workload: () => [] }
const counted = (state: NodeState): NodeState => state.set('count', state.count + 1)

test('an end that needs more clients to give up than the bound allows prevents a proof', async () => {
  const dropping = protocol({
    ...ONE_NODE,
    roles: {
      node: role({
        init: () => Node(),
        invoke: {
          ask: (state, { id }) => words.choose({ answer: next(state, complete(id)), drop: next(counted(state)) }),
        },
      }),
    },
    workload: () => [[{ f: 'ask' }], [{ f: 'ask' }]],
    network: { delivery: 'repeated', ignored: 'kept' },
    bounds: { giveUp: 1 },
  })
  const answersOne = finallyHolds<ViewOf<typeof dropping>>('answers one', ({ nodes }) => nodes.node[0]!.count < 2)
  const { properties } = await exhaust(suite(dropping, [answersOne]), { database: false })
  expect(properties[0]).toMatchObject({ verdict: 'unknown', cause: 'no-progress' })
})

test('a probe gives up on a handler that keeps failing, and proves nothing', () => {
  let failures = 0
  const failing = protocol({
    ...ONE_NODE,
    roles: {
      node: role({
        init: () => next(Node(), setTimer('retry'), setTimer('audit')),
        timeout: {
          retry: (state) => next(counted(state), setTimer('retry')),
          audit() {
            failures++
            throw new Error('out of order')
          },
        },
      }),
    },
  })
  const ends = finallyHolds<ViewOf<typeof failing>>('ends', ({ nodes }) => nodes.node[0]!.isDone) as AnyProperty
  const system = new System(failing as unknown as AnyProtocol)
  const probe = new ProgressProbe(new Judge(system), progressGoal([ends]))
  expect(probe.probe(system.initial)).toBe('not-found')
  expect(probe.error).toContain('out of order')
  // The walks and the searches of a probe each have thousands of steps.
  expect(failures).toBeLessThan(1_000)
})

describe('a cycle that closes only under a view', () => {
  /** A node that retries forever. Only a few retries lie within the bound. */
  const retrying = (retried: (state: NodeState) => NodeState, ...messages: readonly ReturnType<typeof send>[]) =>
    protocol({
      ...ONE_NODE,
      roles: {
        node: role({
          init: () => next(Node(), setTimer('retry'), ...messages),
          timeout: { retry: (state) => next(retried(state), setTimer('retry')) },
          receive: { finish: (state) => next(state.set('isDone', true)) },
        }),
      },
      bounds: { timeout: 4 },
    })
  type View = ViewOf<ReturnType<typeof retrying>>

  function checksOf(model: ReturnType<typeof retrying>, isGoal = ({ isDone }: NodeState): boolean => isDone) {
    const view = {
      name: 'relative counts',
      base: ({ nodes }: View) => nodes.node[0]!.count,
      node: (state: NodeState) => state.set('count', 0),
      message: (body: { count: number }, base: number) => ({ ...body, count: body.count - base }),
    }
    return suite(model, [eventually<View>('finishes', ({ nodes }) => isGoal(nodes.node[0]!), { view } as never)])
  }

  const INPUTS = [
    ['a later turn leaves it', checksOf(retrying((state) => counted(state).set('isDone', state.count >= 100)))],
    ['a later turn meets the goal', checksOf(retrying(counted), ({ count }) => count >= 100)],
    [
      'a message waits throughout, under changing labels',
      checksOf(retrying((state) => state.set('count', 1 - state.count), send('node', { type: 'finish', count: 0 }))),
    ],
  ] as const

  test.each(INPUTS)('is no violation in a search if %s', async (_, checks) => {
    const { properties } = await exhaust(checks, { database: false })
    expect(properties[0]).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining('do not repeat fairly') })
  })

  test.each(INPUTS)('is no violation in random runs if %s', async (_, checks) => {
    const { targets } = await check(checks, { runs: 20, states: 0, guided: 10, database: false })
    expect(targets[0]!.properties[0]!.verdict).not.toBe('invalid')
  })

  test('is a violation if the real states repeat it', async () => {
    const { properties } = await exhaust(checksOf(retrying(counted)), { database: false })
    expect(properties[0]!.verdict).toBe('invalid')
  })
})

describe('a lasso of an action that is too wide to list', () => {
  const Flip: PairActions[string] = ({ y }) => choose('amount', between(1, HUGE)) > 0 && { y: 1 - y }

  /** Why flipping forever is no counterexample, beside an action whose steps all leave the constraint. */
  function flawBeside(Leave: PairActions[string]): string | undefined {
    const system = new MachineSystem(pairMachine({ Flip, Leave }, ({ x }) => x === 0) as never)
    const states: number[][] = []
    system.initial((initial, length) => states.push([...initial.subarray(0, length)]))
    for (const position of [0, 1]) states.push(Array.from(system.draw(0, states[position]!, () => 0)!.next!))
    const leaves = eventually<Pair>('leaves', ({ x }) => x > 0)
    return machineLassoFlaw(system, leaves as never, { states, start: 0, labelAt: () => 0 })
  }

  test.each<[string, PairActions[string]]>([
    ['a step', () => ({ x: 1 })],
    ['a choice of steps', () => ({ x: choose('to', between(1, 3)) })],
  ])('is unfair to %s out of the constraint', (_, Leave) => {
    expect(flawBeside(Leave)).toContain("'Leave' is postponed forever")
  })

  test('is fair if the other action is disabled', () => {
    expect(flawBeside(() => false)).toBeUndefined()
  })
})

describe('a program that sleeps past the horizon', () => {
  const sleeping = () =>
    simulateSource(`export const app = () => ({ run: () => new Promise((resolve) => setTimeout(resolve, 500)) })`, {
      cluster: { app: 1 },
      workload: [[{ f: 'run' }]],
      clock: { horizon: 1, tickMs: 100 },
    })
  const hasReturned = ({ history }: AnyView): boolean => history.some(({ type }) => type === 'ok')

  test('has not stalled, and the result says that its end was not checked', () => {
    const { verdicts, notes } = searchSimulation(sleeping(), [finallyHolds('returns', hasReturned) as AnyProperty])
    expect(verdicts.returns).toBe('unknown')
    expect(notes).toContain('progress-bound')
  })

  test('does not violate liveness by waiting there', async () => {
    const checks = suite(sleeping() as never, [eventually('returns', hasReturned)] as never)
    const { properties } = await exhaust(checks, { database: false })
    expect(properties.find(({ name }) => name === 'returns')!.verdict).not.toBe('invalid')
  })
})
