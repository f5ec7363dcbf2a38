/** A huge cluster, and a thrown value that is no `Error`, are reported in words. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { always, suite, type ViewOf, vocabulary } from '../../index.js'
import { type MachineView, oneOf, variables } from '../../kernel/machine/index.js'
import { machineSuite } from '../../properties/kinds/index.js'

const { role, next, complete, protocol } = vocabulary<{ role: 'server'; operation: { f: 'add' } }>()
const Server = Record({ total: 0 })

/** Every function of the model first calls `enter` with its own name. */
function counterSuite(enter: (part: string) => void, servers = 1) {
  const within = <T>(part: string, result: T): T => {
    enter(part)
    return result
  }
  const counter = protocol({
    name: 'counter',
    roles: {
      server: role({
        init: () => within('init', Server()),
        invoke: { add: (state, { id }) => within('handler', next(state.set('total', 1), complete(id))) },
      }),
    },
    configs: { default: {} },
    cluster: () => within('cluster', { server: servers }),
    workload: () => within('workload', [[{ f: 'add' as const }]]),
    observers: { seen: { init: () => 0, observe: () => within('observer', 1) } },
  })
  return suite(counter, [
    always<ViewOf<typeof counter>>('bounded', ({ observers }) => within('predicate', observers.seen < 2)),
  ])
}

function switchSuite(enter: (part: string) => void) {
  const within = <T>(part: string, result: T): T => {
    enter(part)
    return result
  }
  const { machine } = variables(() => ({ n: oneOf(0, 1, 2) }))
  const toggle = machine({
    name: 'switch',
    configs: { default: {} },
    init: () => within('machine init', { n: 0 }),
    actions: () => ({ Flip: ({ n }) => within('action', { n: n === 0 ? 1 : 0 }) }),
  })
  return machineSuite(toggle, [
    always<MachineView<typeof toggle>>('bounded', ({ n }) => within('machine predicate', n < 2)),
  ])
}

const SEARCHES = {
  check: (target: never) => check(target, { database: false, runs: 2 }),
  exhaust: (target: never) => exhaust(target),
}
const UNCONVERTIBLE = 'an object that cannot be converted to text'
const THROWN: readonly (readonly [name: string, thrown: unknown, text: string])[] = [
  ['an object without a prototype', Object.create(null), UNCONVERTIBLE],
  ['an object whose toString throws', { toString: () => expect.fail('no text') }, UNCONVERTIBLE],
  ['a symbol', Symbol('boom'), 'Symbol(boom)'],
  ['null', null, 'null'],
]
const PARTS = [
  ...['init', 'handler', 'cluster', 'workload', 'observer', 'predicate'].map((part) => [part, counterSuite] as const),
  ...['machine init', 'action', 'machine predicate'].map((part) => [part, switchSuite] as const),
]

describe.each(Object.entries(SEARCHES))('%s', (_, search) => {
  test.each([65, 1e7, 1e9, Infinity])('refuses a cluster of %d nodes', async (servers) => {
    await expect(async () => search(counterSuite(() => {}, servers) as never)).rejects.toThrow(
      new RegExp(`expected .* nodes.*, got ${servers}`),
    )
  })

  describe.each(THROWN)('names %s', (_, thrown, text) => {
    test.each(PARTS)('that the %s throws', async (part, suiteOf) => {
      const enter = (entered: string): void => {
        if (entered === part) throw thrown
      }
      if (part === 'handler' || part === 'action') {
        const { verdict, traces } = await search(suiteOf(enter) as never)
        expect(verdict).toBe('invalid')
        expect(traces).toMatchObject([{ property: { name: 'no exceptions' }, why: [expect.stringContaining(text)] }])
        return
      }
      const outcome = async () => JSON.stringify(await search(suiteOf(enter) as never))
      const report = await outcome().catch((error: Error) => `${error.name}: ${error.message}`)
      expect(report).toMatch(/^ModelError|"verdict":"invalid"/)
      expect(report).toContain(`threw: ${text}`)
    })
  })
})
