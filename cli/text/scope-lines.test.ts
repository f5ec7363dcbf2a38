import { Set as ImmutableSet, Record } from 'immutable'
import { expect, test } from 'vitest'
import { type AnyProtocol, vocabulary } from '../../kernel/index.js'
import { buildCluster } from '../../kernel/system/index.js'
import { quorumStore } from '../../models/quorum-store/model.js'
import { twoPhaseCommit } from '../../models/two-phase-commit/model.js'
import type { Target } from '../../runner/loading/index.js'
import { scopeLines } from './scope-lines.js'

const scopeOf = (protocol: AnyProtocol, ...configs: string[]): string[] =>
  scopeLines(
    configs.map((config) => ({
      target: { protocol, config } as unknown as Target,
      budgets: buildCluster(protocol, { config, faults: { loss: config === 'willing' ? 1 : 0 } }).budgets,
    })),
  )

/** A user's model, which declares no fields. */
function modelWith<Config extends object>(
  configs: { readonly [name: string]: Config },
  options: { readonly [option: string]: (config: Config) => unknown } = {},
): AnyProtocol {
  const { role, next, protocol } = vocabulary<{ role: 'node'; config: Config; operation: { f: 'put' } }>()
  const node = role({ init: () => Record({})(), invoke: { put: (state) => next(state) } })
  const defaults = { cluster: () => ({ node: 1 }), workload: () => [] }
  return protocol({ name: 'own', roles: { node }, configs, ...defaults, ...options } as never)
}

const put = { f: 'put' }

test('says when the largest numbers come from different configurations', () => {
  expect(scopeOf(twoPhaseCommit, 'three-willing', 'willing')[0]).toMatch(
    /3 participants.*1 lost message.*no configuration combines/,
  )
  expect(scopeOf(twoPhaseCommit, 'one-unwilling', 'willing')[0]).toMatch(
    /2 participants.*1 lost message(?!.*no configuration combines)/,
  )
})

test('gives the predefined operations and the quorums, and repeats no number of the sentence', () => {
  expect(scopeOf(quorumStore, 'write-all')).toEqual([
    '3 replicas, 1 client that runs one workload of 2 operations; at most 1 duplicated message',
    'readQuorum=1, writeQuorum=3, versions=asked, reads=plain',
  ])
})

test('counts the workloads of an open one, and names the configurations that have one', () => {
  const any = (options: number) => ({ anyOf: Array.from({ length: options }, (_, value) => ({ ...put, value })) })
  const configs = {
    small: { clients: [[any(2), put], [any(3)]] },
    huge: { clients: [Array.from({ length: 20 }, () => any(10))] },
    listed: { clients: [[put]] },
  }
  const protocol = modelWith<{ clients: object[][] }>(configs, { workload: ({ clients }) => clients })
  expect(scopeOf(protocol, 'small')).toEqual([
    '1 node, 2 clients that run any of 6 workloads of 3 operations; no faults',
  ])
  expect(scopeOf(protocol, 'small', 'huge')[0]).toContain('any of up to about 10^20 workloads;')
  expect(scopeOf(protocol, 'small', 'listed')[0]).toContain(
    'any of 6 workloads in small, and otherwise only predefined operations',
  )
})

test('tells settings from budgets, nodes and operations by their use, whatever their names', () => {
  const config = { a: 3, b: { c: 1, d: 1 }, e: [[put]], faults: 1, clients: ['x'], timeouts: 3 }
  const protocol = modelWith(
    { only: config },
    { cluster: ({ a }) => ({ node: a }), faults: ({ b }) => ({ crash: b.c }), workload: ({ e }) => e },
  )
  expect(scopeOf(protocol, 'only')).toEqual([
    '3 nodes, 1 client that runs one workload of 1 operation; at most 1 crash',
    'b={"d":1}, faults=1, clients=["x"], timeouts=3',
  ])
})

test('keeps a field that only influences the nodes, the budgets or the operations', () => {
  const protocol = modelWith(
    { only: { f: 1, hostile: true, keys: ['x'] } },
    {
      cluster: ({ f }) => ({ node: 2 * f + 1 }),
      faults: ({ hostile }) => (hostile ? { crash: 1 } : {}),
      workload: ({ keys }) => [[put, ...keys.map(() => put)]],
    },
  )
  expect(scopeOf(protocol, 'only')[1]).toBe('f=1, hostile=true, keys=["x"]')
})

test('keeps a field whose other values the protocol refuses', () => {
  const cluster = ({ size }: { size: number }) => (size === 2 ? { node: 2 } : expect.unreachable())
  expect(scopeOf(modelWith({ only: { size: 2 } }, { cluster }), 'only')[1]).toBe('size=2')
})

test('gives shared settings once, and the others by configuration', () => {
  expect(scopeOf(quorumStore, 'abd', 'abd-five')).toEqual([
    expect.stringMatching(/^up to 5 replicas, 3 clients that run only predefined operations; /),
    'versions=asked, reads=write-back',
    'abd: replicas=3, readQuorum=2, writeQuorum=2',
    'abd-five: replicas=5, readQuorum=3, writeQuorum=3',
  ])
  expect(scopeOf(quorumStore, 'majority', 'weak', 'abd', 'write-all', 'read-all').slice(1)).toEqual([
    'versions=asked',
    'the configurations differ in readQuorum, writeQuorum and reads (--verbose lists them)',
  ])
})

test('shows values that JSON lacks, and cuts long ones', () => {
  const config = { ttl: Infinity, merge: Math.max, ids: ImmutableSet([1]), note: 'a b', long: 'x'.repeat(99) }
  expect(scopeOf(modelWith({ only: config }), 'only')[1]).toBe(
    `ttl=Infinity, merge=max(…), ids=[1], note="a b", long=${'x'.repeat(47)}…`,
  )
})

test('masks secrets, also where the value is cut', () => {
  const url = `postgres://${'u'.repeat(28)}:kX93mQp7Lw2Z@localhost/shop`
  const [, settings] = scopeOf(modelWith({ only: { password: 'postgres', db: { pwd: 'hunter' }, url } }), 'only')
  expect(settings).toMatch(/^password=\*\*\*, db={"pwd":"\*\*\*"}, url=postgres:\/\/u+:\*\*\*@/)
})

test('gives the budget of errors beside the faults, and not as a setting', () => {
  const protocol = modelWith({ none: { errors: 0 }, one: { errors: 1 }, any: { errors: Infinity } })
  expect(scopeOf(protocol, 'none')[0]).toBe('1 node; no faults')
  expect(scopeOf(protocol, 'one')).toEqual(['1 node; at most 1 error per node'])
  expect(scopeOf(protocol, 'none', 'one')).toEqual(['up to 1 node; at most 1 error per node'])
  expect(scopeOf(protocol, 'any')).toEqual(['1 node; any number of errors'])
  const crashing = modelWith({ only: { errors: 2 } }, { faults: () => ({ crash: 1 }) })
  expect(scopeOf(crashing, 'only')).toEqual(['1 node; at most 1 crash and 2 errors per node'])
})

test.each([[[1]], [['timeout']], ['2'], [true], [0.5], [-1], [{ disk: 1 }]])(
  'takes errors=%j for a setting',
  (errors) => {
    expect(scopeOf(modelWith({ only: { errors } }), 'only')).toEqual([
      '1 node; no faults',
      expect.stringMatching(/^errors=/),
    ])
  },
)

test('keeps a list named errors among the settings, beside a configuration with a budget', () => {
  const protocol = modelWith({ budget: { errors: 1 }, list: { errors: ['timeout'] } })
  expect(scopeOf(protocol, 'budget', 'list').join(' ')).toContain('errors=["timeout"]')
})

test('does not take a number of faults, nodes or operations for a budget of errors', () => {
  const scopeWith = (options: { [option: string]: (config: { errors: number }) => unknown }) =>
    scopeOf(modelWith({ only: { errors: 1 } }, options), 'only')
  expect(scopeWith({ faults: ({ errors }) => ({ crash: errors }) })).toEqual(['1 node; at most 1 crash'])
  expect(scopeWith({ cluster: ({ errors }) => ({ node: 2 * errors + 1 }) })).toEqual(['3 nodes; no faults', 'errors=1'])
  expect(scopeWith({ workload: ({ errors }) => [Array(errors).fill(put)] })[0]).toMatch(/; no faults$/)
})
