import { describe, expect, test } from 'vitest'
import { type AnyProtocol, Run, type State, System } from '../../../kernel/index.js'
import { raft } from '../../../models/raft/index.js'
import { randomSource } from '../../../test/protocols/runs.js'
import { walk } from '../../walks/walk.js'
import { effectOf, PhasePolicy } from './phases.js'
import { RelationArchive } from './relation-archive.js'
import { Relations } from './relations.js'
import { Summariser } from './summary.js'
import { TypeInference } from './type-inference.js'
import { type Variation, VariationPolicy, withoutTrigger } from './variation.js'

const UNKNOWN = { units: new Map(), payloads: new Set<number>() }
const system = new System(raft as unknown as AnyProtocol, { config: 'crashes', checkPurity: false })
const inPhases = (seed: number): Run =>
  walk(system, randomSource(seed), 30, {
    name: 'phases',
    begin: (_, random) => new PhasePolicy(system, random, (state, event) => effectOf(system, state, event)),
  })
const runs = Array.from({ length: 20 }, (_, seed) => inPhases(seed))

function listed(relations: Relations, state: State, previous?: State): Set<number> {
  const others = relations.compare(state, previous).flatMap(({ remote, incidental }) => [...remote, ...incidental])
  return new Set([...relations.localRelations(state), ...relations.messageRelations(state, previous), ...others])
}

function varied(run: Run, variation: Variation): Run {
  const policy = new VariationPolicy(system, variation, { choose: () => undefined })
  const events = run.choices.slice(0, variation.from).map(({ event }) => event)
  const choose: typeof policy.choose = (...args) => events.shift() ?? policy.choose(...args)
  return walk(system, randomSource(0), 99, { name: 'variation', begin: () => ({ choose }) })
}

describe('relations', () => {
  const relations = new Relations(system, UNKNOWN)

  test('listing a step omits only what held before it', () => {
    for (const { states } of runs)
      for (const [i, state] of states.slice(1).entries()) {
        const [before, all, step] = [[states[i]!], [state], [state, states[i]!]].map(([a, b]) =>
          listed(relations, a!, b),
        )
        expect([...all!].filter((hash) => !step!.has(hash) && !before!.has(hash))).toEqual([])
        expect([...step!].filter((hash) => !all!.has(hash))).toEqual([])
      }
  })

  test('do not depend on which node plays which part', () => {
    // Server 3 has no client, so the runs that are compared end before the first request.
    const elections = runs.map((run) => run.prefix(run.schedule().findIndex(({ type }) => type === 'invoke')))
    expect(Math.max(...elections.map(({ length }) => length))).toBeGreaterThan(5)
    for (const run of elections) {
      const mirrored = varied(run, { from: 0, events: run.choices.map(({ event }) => event), swapped: [0, 2] })
      if (mirrored.length === run.length) expect(listed(relations, mirrored.last)).toEqual(listed(relations, run.last))
    }
  })
})

test('leaving out a trigger drops its consequences, and keeps the rest', () => {
  const run = new Run(system)
  for (const node of ['server1', 'server2']) {
    run.take(run.resolve({ type: 'timeout', node, timer: 'election' } as never)!)
    const message = { type: 'requestVote', term: 1, lastLogIndex: 0, lastLogTerm: 0 }
    run.take(run.resolve({ type: 'deliver', from: node, to: 'server3', message } as never)!)
  }
  expect(varied(run, withoutTrigger(run, 0)!).schedule()).toEqual(run.schedule().slice(2))
  expect(withoutTrigger(run, 2)).toBeUndefined()
})

test('numbers that are copied share a unit, and a string with many values is a payload', () => {
  const summariser = new Summariser(new Set(), UNKNOWN)
  const inference = new TypeInference()
  for (let i = 1; i < 20; i++) {
    const message = summariser.summarise({ term: i, one: 1 }, 'message')
    const node = summariser.summarise({ current: i, other: 2 * i, one: 1, role: `r${i % 2}`, value: `v${i}` }, 'node')
    inference.observe(0, undefined, node, [message])
  }
  const typed = new Summariser(new Set(), inference.types())
  const unitOf = (field: string, owner: string) => typed.summarise({ [field]: 1 }, owner).units[0]
  expect(unitOf('current', 'node')).toBe(unitOf('term', 'message'))
  expect(unitOf('other', 'node')).not.toBe(unitOf('term', 'message'))
  expect(unitOf('one', 'node')).not.toBe(unitOf('one', 'message'))
  const modeOf = (role: string, value: string) => typed.summarise({ role, value }, 'node').mode
  expect(modeOf('r0', 'a')).toBe(modeOf('r0', 'b'))
  expect(modeOf('r0', 'a')).not.toBe(modeOf('r1', 'a'))
})

test('an archive selects only among the cells of a salt, and does not stay with a cell that is never reached again', () => {
  const archive = new RelationArchive(randomSource(1), { tournamentSize: 32, weightOf: () => 1, startHits: 1 })
  const savedAt = (depth: number) => ({ state: undefined, path: undefined, depth, budget: 1 })
  archive.offer([10], 7, savedAt(1), 0, false)
  for (let rollout = 1; rollout <= 3; rollout++) archive.offer([20], 7, savedAt(2), rollout, false)
  archive.offer([10], 1_000, savedAt(3), 4, false)
  const depths = Array.from({ length: 20 }, () => archive.select(7)!.depth)
  expect([depths[0], new Set(depths), archive.select(8)]).toEqual([1, new Set([1, 2]), undefined])
})
