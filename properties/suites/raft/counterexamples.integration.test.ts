/** Tests the counterexample lengths of Raft's planted bugs, and replays figure 8 of the paper. */
import { describe, expect, it } from 'vitest'
import { Judge } from '../../../explore/index.js'
import { explain } from '../../../explore/judging/recorded.js'
import { describe as describeChoice, Run, type ScheduledEvent, System } from '../../../kernel/index.js'
import { commitsEarlierTerms } from '../../../models/raft/index.js'
import { catchVariant } from '../../../test/suites/sampling.js'
import { raftLeaseSuite } from '../raft-lease/suite.js'
import { raftSuite } from './suite.js'

/** Recorded length of the shortest counterexample, by variant. */
const SHORTEST = Object.fromEntries(raftSuite.variants.map(({ protocol, shortest }) => [protocol.variant!, shortest!]))
/** Seeds that find the rare bugs quickly. Seed 1 finds the others. */
const SEEDS: Readonly<Record<string, number>> = {
  'forgotten-vote': 9,
  'acknowledges-at-once': 7,
  'reads-without-asking': 4,
}
/** Allowed extra length, because a locally minimal counterexample may not be the shortest. */
const DETOUR = 5

describe('the counterexample of a planted bug', () => {
  it('lease-ignores-skew: shows a partitioned leader with a slow clock', () => {
    const caught = catchVariant(raftLeaseSuite, 'lease-ignores-skew', 1000)
    expect(caught, 'not caught').toBeDefined()
    expect(caught!.after).toBeLessThanOrEqual(18 + DETOUR)
  })

  it.each(Object.entries(SHORTEST))('%s: shrinks to about the shortest length', (variant, length) => {
    const caught = catchVariant(raftSuite, variant, 200, SEEDS[variant])
    expect(caught, 'not caught').toBeDefined()
    expect(caught!.after).toBeLessThanOrEqual(length + DETOUR)
  })
})

type IsMeant = (event: ScheduledEvent) => boolean

const election =
  (server: number): IsMeant =>
  (event) =>
    event.type === 'timeout' && event.node === `server${server}` && event.timer === 'election'

const write =
  (server: number): IsMeant =>
  (event) =>
    event.type === 'invoke' && event.node === `server${server}`

const deliver =
  (from: number, to: number, type: string, term: number): IsMeant =>
  (event) => {
    if (event.type !== 'deliver' || event.from !== `server${from}` || event.to !== `server${to}`) return false
    const message = event.message as { type: string; term: number }
    return message.type === type && message.term === term
  }

/** The vote requests and responses between a candidate and its voters. */
const votes = (candidate: number, term: number, ...voters: readonly number[]): IsMeant[] =>
  voters.flatMap((voter) => [deliver(candidate, voter, 'requestVote', term), deliver(voter, candidate, 'vote', term)])

const append = (leader: number, follower: number, term: number): IsMeant[] => [
  deliver(leader, follower, 'appendEntries', term),
  deliver(follower, leader, 'appended', term),
]

/** Runs a schedule, taking the first enabled choice that matches each entry. */
function taken(config: string, schedule: readonly IsMeant[]): Run {
  const system = new System(commitsEarlierTerms, { config })
  const run = new Run(system)
  for (const isMeant of schedule) {
    const events: number[] = []
    system.enabled(run.last, events, events)
    const event = events.find((candidate) =>
      isMeant(describeChoice(system, run.last, { event: candidate, alternative: 0 })),
    )
    if (event === undefined) throw new Error(`expected step ${run.length + 1} to be enabled`)
    run.take({ event, alternative: 0 })
  }
  return run
}

const invariants = raftSuite.properties.filter(({ kind }) => kind === 'always')

/** The invariants that are first violated in the last step. */
function violated(run: Run): string[] {
  const judge = new Judge(run.system)
  return invariants.flatMap((property) => (judge.failsAt(run, property) === run.length ? [property.name] : []))
}

describe('figure 8', () => {
  it("reproduces the paper's scenario from situation (b), with five servers", () => {
    const schedule = [
      // (c) S1 is elected for term 4 and replicates its entry of term 2 to a majority.
      election(1),
      ...votes(1, 4, 2, 3),
      ...append(1, 2, 4),
      // S3 lacks the preceding entry, so the leader sends it.
      ...append(1, 3, 4),
      ...append(1, 3, 4),
      // (d) S5 hears of term 4, and is elected for term 5 by servers whose last entry is older than its own.
      deliver(1, 5, 'requestVote', 4),
      election(5),
      ...votes(5, 5, 3, 4),
    ]
    const run = taken('figure-8-b-five', schedule)
    expect(violated(run)).toEqual(['leader completeness'])
    const property = invariants.find(({ name }) => name === 'leader completeness')!
    expect(explain(run, property, new Judge(run.system)).why).toEqual([
      'server1, leader of term 4, committed entry 2 (no-op of term 2) @11: ' +
        'it was in the logs of server1, server2 and server3, 3 of 5.',
      'server1 must not commit it by counting replicas: the entry is from term 2, not from its own term 4. ' +
        'A server whose last entry has a later term can still be elected without it.',
      'server5 became leader of term 5 @17 without it.',
      'server5 will overwrite it with its own entry 2 (no-op of term 3): the situation of figure 8 (d).',
    ])
  })

  it('takes at most 21 steps from the initial state, with three servers', () => {
    const schedule = [
      // S1 and S2 lead in turn with the vote of S3, and neither replicates its write.
      election(1),
      ...votes(1, 1, 3),
      write(1),
      deliver(1, 2, 'requestVote', 1),
      election(2),
      ...votes(2, 2, 3),
      write(2),
      // S1 is elected again and commits its entry of term 1 by counting.
      deliver(2, 1, 'requestVote', 2),
      election(1),
      ...votes(1, 3, 3),
      ...append(1, 3, 3),
      ...append(1, 3, 3),
      // S2 is elected again, because its entry is of term 2.
      deliver(1, 2, 'requestVote', 3),
      election(2),
      ...votes(2, 4, 3),
    ]
    expect(schedule).toHaveLength(21)
    expect(violated(taken('figure-8', schedule))).toEqual(['leader completeness'])
  })
})
