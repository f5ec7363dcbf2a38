/** The law that more effort never finds less, for the plans: no flag that asks for more work lowers a limit, or switches a search off. */
import { expect, test } from 'vitest'
import { BEYOND } from './beyond/policy.js'
import { largestPlan } from './group-plans.js'
import type { CheckFlags } from './options.js'
import { RoundSchedule } from './rounds.js'
import { worldsPlan } from './worlds/plan.js'

/** The work of a check that has an answer after any round, and so ends as early as its flags allow. */
function workOf(given: Partial<CheckFlags>): Record<string, number> {
  const flags = { seed: 1, workers: 1, database: false, ...given } as CheckFlags
  const plan = largestPlan(flags, [], false)
  const round = flags.quick ? new RoundSchedule().next({ ...plan, followsFirstSearch: true }) : plan
  const worlds = worldsPlan(flags, [])!
  return {
    runs: round.runs,
    search: round.searchStates,
    restrictions: round.restrictionStates,
    scopes: plan.scopeStates ?? 0,
    liveness: round.livenessStates.initial,
    firstSearch: plan.firstSearchWork ?? 0,
    guided: round.guided?.steps ?? 0,
    furtherStrategies: flags.quick ? 0 : (plan.guided?.furtherSteps ?? 0),
    lateRuns: Number(plan.hasLateRuns),
    afterScripts: flags.quick ? plan.scripts!.steps.first : plan.scripts!.steps.last,
    ...BEYOND.deadlines.limitsAt(plan.scaleRuns ?? plan.runs),
    ...BEYOND.worlds.limitsAt(worlds.runs, 3),
    worldDepth: worlds.reproduction.depth,
    ...BEYOND.raisedBounds.limitsAt(worlds.runs),
  }
}

const RUNS = [1, 20, 99, 100, 200, 1_000, 1_001, 1_999, 2_000, 10_000, 50_000, 1e6]
const quick = true

const LADDERS: readonly (readonly Partial<CheckFlags>[])[] = [
  [{ quick }, {}, { thorough: true }],
  RUNS.map((runs) => ({ runs })),
  RUNS.map((runs) => ({ runs, quick })),
  [{ quick }, { quick, runs: 100 }, { quick, runs: 200 }, { quick, runs: 5_000 }],
  [{}, { runs: 10_000 }, { runs: 50_000 }, { runs: 50_000, thorough: true }],
  [{ states: 0 }, { states: 1_000 }, {}, { states: 200_000 }, { states: 1e7 }],
  [{ quick }, { quick, states: 2_000 }, { quick, states: 1e6 }],
  [{ guided: 0 }, { guided: 1_000 }, {}, { guided: 300_000 }, { guided: 1e7 }],
  [{ quick }, { quick, guided: 2_000 }, { quick, guided: 5_000 }, { quick, guided: 1e6 }],
  [{}, { fuzz: 60_000 }],
  [{ depth: 5 }, {}, { depth: 500 }, { depth: 5_000 }],
  [{}, { timeLimit: 60_000 }, { workers: 8 }, { seed: 7 }, { bail: true }],
]

test.each(LADDERS.flatMap((ladder) => ladder.slice(1).map((more, i) => [more, ladder[i]!])))(
  '%j does all the work of %j',
  (more, less) => {
    const [larger, smaller] = [workOf(more!), workOf(less!)]
    expect(Object.keys(smaller).filter((phase) => larger[phase]! < smaller[phase]!)).toEqual([])
  },
)

test('a few runs get little work beyond the named configurations', () => {
  expect(workOf({ runs: 5 })).toMatchObject({ inAll: 1_000, nearRuns: 5, farRuns: 5 })
})
