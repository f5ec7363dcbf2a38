import { expect, test } from 'vitest'
import { NO_EXTRA_WORK } from '../../kernel/run/extra-work/index.js'
import { largestPlan } from './group-plans.js'
import { turnsOf } from './guided/plan.js'
import { GuidedProgress } from './guided/progress.js'
import { type Round, RoundSchedule } from './rounds.js'
import { withAffordableWork, withRunsByWork } from './run-work.js'

const planOf = (flags = {}) => largestPlan({ seed: 1, workers: 1, database: false, ...flags }, [], false)
const limitsOf = ({ runs, searchStates, guided }: Round) => [runs, searchStates, guided!.steps]

test('the searches are completed before the last default runs', () => {
  const schedule = new RoundSchedule()
  const rounds = [1, 2, 3, 4].map(() => schedule.next(planOf()))
  expect(rounds.map(limitsOf)).toEqual([
    [100, 2_000, 0],
    [1_000, 20_000, 40_000],
    [1_000, 200_000, 300_000],
    [10_000, 0, 0],
  ])
  expect(rounds.map(({ isLast }) => isLast)).toEqual([false, false, false, true])
})

test('a search that cannot finish goes last, unless a flag gave its limit', () => {
  const roundsOf = (flags = {}) => {
    const schedule = new RoundSchedule()
    return [1, 2, 3, 4].map(() => limitsOf(schedule.next(planOf(flags), true)))
  }
  expect(roundsOf().slice(1)).toEqual([
    [1_000, 20_000, 40_000],
    [1_000, 0, 300_000],
    [10_000, 200_000, 0],
  ])
  expect(roundsOf({ states: 200_000 })[2]).toEqual([1_000, 200_000, 300_000])
})

test.each([
  [{}, [100, 0, 0]],
  [{ runs: 5_000 }, [5_000, 0, 0]],
  [{ states: 50_000 }, [100, 50_000, 0]],
  [{ guided: 700 }, [100, 0, 700]],
])('after a failure, only the budgets of %j are completed', (flags, limits) => {
  const schedule = new RoundSchedule()
  schedule.next(planOf(flags))
  expect(limitsOf(schedule.finish(planOf(flags)))).toEqual(limits)
})

test('long runs count as several, only in a small share and down to its minimum', () => {
  const runsAt = (length: number, runsMin?: number) =>
    withRunsByWork({ ...planOf(), runs: 4_000, runsMin }, { runs: 100, steps: 100 * length }).runs
  expect([runsAt(10, 500), runsAt(60, 500), runsAt(1_000, 500), runsAt(1_000)]).toEqual([4_000, 2_000, 500, 4_000])
})

test('extra work lowers the runs and the guided steps, unless a flag gave them', () => {
  const limitsAt = (perRun: number, flags = {}, lacksAnswer = false, guidedFactor = 1) => {
    const made = {
      runs: 100,
      steps: 100 * 50,
      extraWork: { ...NO_EXTRA_WORK, values: 100 * perRun },
      guidedWork: 100 * perRun * guidedFactor,
    }
    const { runs, guided } = withAffordableWork({ ...planOf(flags), lacksAnswer }, made)
    return [runs, guided?.steps]
  }
  expect(limitsAt(12)).toEqual([10_000, 300_000])
  expect(limitsAt(200)).toEqual([600, 57_143])
  expect(limitsAt(200, {}, true)).toEqual([2_400, 57_143])
  expect(limitsAt(200, {}, false, 4)).toEqual([600, 14_286])
  expect(limitsAt(100_000)).toEqual([100, 0])
  expect(limitsAt(200, { runs: 10_000, guided: 50_000 })).toEqual([10_000, 50_000])
})

test('every strategy has an early turn, unless a flag gives the steps or the strategy', () => {
  const firstTurns = (flags = {}) =>
    turnsOf(planOf(flags).guided!)
      .slice(0, 3)
      .map(({ strategy, steps }) => `${strategy} ${steps}`)
  expect(firstTurns()).toEqual(['phases 10000', 'conflicts 5000', 'bursts 5000'])
  expect(firstTurns({ guided: 50_000 })).toEqual(['phases 50000'])
  expect(firstTurns({ strategy: 'bursts' })).toEqual(['bursts 300000'])
})

test('a further strategy keeps its turns only while its coverage grows', () => {
  const progress = new GuidedProgress()
  const spent: Record<string, number> = {}
  for (const turn of turnsOf(planOf().guided!)) {
    if (!progress.isDue(turn)) continue
    spent[turn.strategy] = turn.steps
    progress.endTurn(turn, turn.strategy === 'bursts' ? turn.steps : 7)
  }
  expect(spent).toEqual({ phases: 300_000, bursts: 60_000, conflicts: 10_000 })
})
