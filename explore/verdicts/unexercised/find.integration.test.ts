/** The rule for faults, operations and roles, on a small protocol whose declarations vary. */

import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { BUDGETS, KINDS } from '../../../kernel/base/events/index.js'
import { type AnyProtocol, kindOf, System, vocabulary } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { always } from '../../../properties/kinds/property.js'
import { searchOf, symbolicSearchOf } from '../../exhaustive/index.js'
import { Sampler } from '../../random/sample/sampler.js'
import { findUnexercised } from './find.js'

interface Relay {
  role: 'relay' | 'archive'
  message: { type: 'copy' }
  operation: { f: 'store' | 'refuse' | 'ignore' }
  config: { archives: number; crashes?: number }
}
const { role, next, send, complete, fail, protocol } = vocabulary<Relay>()
const Node = Record({ items: 0 })

/** The relay is reliable, and copies each item to every archive. */
function relayWith(options: object, archive: object = {}): AnyProtocol {
  return protocol({
    name: 'relay',
    roles: {
      relay: role({
        init: () => Node(),
        reliable: true,
        invoke: {
          store: (state, { id }, { nodes }) =>
            next(state.set('items', 1), ...nodes.archive.map((to) => send(to, { type: 'copy' })), complete(id)),
          refuse: (state, { id }) => next(state, fail(id, 'closed')),
          ignore: (state) => next(state),
        },
      }),
      archive: role({
        init: () => Node(),
        durable: ['items'],
        receive: { copy: (state) => next(state.set('items', 1)) },
        ...archive,
      }),
    },
    cluster: ({ archives }) => ({ relay: 1, archive: archives }),
    configs: { one: { archives: 1 } },
    workload: () => [[{ f: 'store' }]],
    ...options,
  }) as unknown as AnyProtocol
}

const PROPERTIES = [always('true', () => true)] as unknown as AnyProperty[]
const BUFFERED = { buffered: true }
const ALONE = { configs: { alone: { archives: 0 } } }

function searched(subject: AnyProtocol, system: object = {}, search = searchOf) {
  const { activity } = search(subject, PROPERTIES, { system }).run()
  return findUnexercised(subject, system, { activity: activity!, isComplete: true, runs: 0 })
}

const summaryOf = (...args: Parameters<typeof searched>): string[] =>
  searched(...args).map(({ names, severity }) => `${names.join()} ${severity}`)

describe('a fault that cannot occur', () => {
  test.each([
    ['wipe without crash', { faults: { wipe: 1 } }, {}, ['wipe vacuous']],
    ['wipe with crash: 0', { faults: { wipe: 1, crash: 0 } }, {}, ['wipe vacuous']],
    ['restart without crash', { faults: { restart: 1 } }, {}, ['restart vacuous']],
    ['restart with crash: 0', { faults: { restart: 1, crash: 0 } }, {}, ['restart info']],
    ['heal without partition', { faults: { heal: 1 } }, {}, ['heal vacuous']],
    ['resume without pause', { faults: { resume: 1 } }, {}, ['resume vacuous']],
    ['wipe, requested by an override', {}, { wipe: 1 }, ['wipe vacuous']],
    [
      'crashes switched off',
      { faults: { crash: 1, restart: 1, wipe: 1 } },
      { crash: 0 },
      ['restart info', 'wipe warning'],
    ],
    [
      'only reliable nodes',
      { ...ALONE, faults: { crash: 1, restart: 1, gray: 1 } },
      {},
      ['crash,gray vacuous', 'restart info'],
    ],
    ['a partition of one node', { ...ALONE, faults: { partition: 1 } }, {}, ['partition warning', 'heal info']],
    ['no messages', { ...ALONE, faults: { loss: 1, duplication: Infinity } }, {}, ['loss,duplication warning']],
    [
      'jumps beyond the skew',
      { clock: { horizon: 1, jumps: [2], skew: 1 }, faults: { clock: 1 } },
      {},
      ['clock vacuous'],
    ],
    ['giving up on atomic operations', { bounds: { giveUp: 1 } }, {}, ['giveUp info']],
  ])('%s', (_, options, faults, expected) => {
    expect(summaryOf(relayWith(options), { faults })).toEqual(expected)
  })

  test('is only a warning if another configuration has it', () => {
    const configs = {
      calm: { archives: 1, crashes: 0 },
      alone: { archives: 0, crashes: 1 },
      rough: { archives: 1, crashes: 1 },
    }
    const subject = relayWith({ configs, faults: ({ crashes }: Relay['config']) => ({ crash: crashes, wipe: 1 }) })
    expect(summaryOf(subject, { config: 'calm' })).toEqual(['wipe warning'])
    expect(summaryOf(subject, { config: 'alone' })).toEqual(['crash warning', 'wipe info'])
    expect(summaryOf(subject, { config: 'rough' })).toEqual([])
  })

  test('wipe needs something on a disk', () => {
    expect(searched(relayWith({ faults: { crash: 1, wipe: 1 } }, { durable: [] }))).toMatchObject([
      { names: ['wipe'], status: 'impossible', message: expect.stringContaining('no crashed node has anything') },
    ])
  })
})

test('a buffered role needs a budget for unsynced, even one of 0', () => {
  expect(summaryOf(relayWith({ faults: { crash: 1 } }, BUFFERED))).toEqual(['archive warning'])
  expect(summaryOf(relayWith({ faults: { crash: 1, unsynced: 0 } }, BUFFERED))).toEqual([])
})

test('operations of a model that always fail, or wait behind one that never ends, are warnings', () => {
  expect(searched(relayWith({ workload: () => [[{ f: 'refuse' }]] }))).toMatchObject([
    { severity: 'warning', message: 'no operation succeeded in any reachable state: refuse failed with "closed"' },
  ])
  const blocked = relayWith({ workload: () => [[{ f: 'ignore' }, { f: 'store' }]] })
  expect(summaryOf(blocked)).toEqual(['ignore info', 'client1#2 warning'])
})

/** The budgets that the enabled events of all reachable states would spend. */
function reachableBudgets(system: System): Set<string> {
  const states = new Map([[system.initial.join(), system.initial]])
  const budgets = new Set<string>()
  for (const state of states.values()) {
    const events: number[] = []
    system.enabled(state, events, events)
    for (const event of events) {
      for (const name of KINDS[kindOf(event)]!.spends ?? []) budgets.add(name)
      const after = system.successor(state, event, 0)
      states.set(after.join(), after)
    }
  }
  return budgets
}

test('every search, and enough runs, miss exactly the faults that brute force never enables', () => {
  const names = ['crash', 'restart', 'wipe', 'unsynced', 'loss', 'partition', 'heal', 'pause', 'resume', 'gray']
  for (let i = 1; i <= 60; i++) {
    const digits = [...(i * 7919).toString(3).padStart(names.length, '0')].reverse()
    const faults = Object.fromEntries(names.map((name, at) => [name, [0, 1, Infinity][Number(digits[at])]!]))
    const subject = relayWith({ configs: { one: { archives: i % 4 === 0 ? 0 : 1 } }, faults }, BUFFERED)
    const system = new System(subject)
    const reachable = reachableBudgets(system)
    // Nobody has asked for the default budget of `unsent`, so it is never missed.
    const asked = BUDGETS.filter((name) => system.cluster.budgets[name] > 0 && name !== 'unsent')
    const expected = asked.filter((name) => !reachable.has(name)).sort()
    const { activity } = new Sampler(subject, []).batch({ seed: 1, start: 0, count: 300, depth: 30, open: [] })
    const sampled = findUnexercised(subject, {}, { activity, isComplete: false, runs: 300 })
    for (const found of [searched(subject), searched(subject, {}, symbolicSearchOf as never), sampled])
      expect(found.flatMap(({ kind, names }) => (kind === 'fault' ? names : [])).sort(), String(i)).toEqual(expected)
  }
})
