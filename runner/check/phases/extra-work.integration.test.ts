/** A check of a model with costly steps does less work, and says so. A flag still gets the work that it asks for. */
import { expect, test } from 'vitest'
import type { AnyProtocol } from '../../../kernel/index.js'
import { always } from '../../../properties/kinds/index.js'
import { suite } from '../../../properties/kinds/suite.js'
import { checkInProcess } from '../../../test/api/check-in-process.js'
import { loggingWriter, type WriterView, writerOf } from '../../../test/protocols/costly.js'
import type { CheckFlags } from '../options.js'
import { costlyStepsTexts } from '../wording/costly-steps.js'
import { searchHints } from '../wording/next-steps.js'

async function check(model: AnyProtocol, flags: Partial<CheckFlags> = {}, stepsMax = Infinity) {
  const property = always<WriterView>('few steps', ({ nodes }) => nodes.writer[0]!.steps <= stepsMax)
  const made = { runs: 0, directLimits: [] as unknown[] }
  const { outcomes } = await checkInProcess(
    suite(model as never, [property] as never),
    { quick: true, workers: 1, states: 0, depth: 40, ...flags },
    {
      onAnswer(job, answer) {
        if (job.type === 'batch') made.runs += (answer as { runs: number }).runs
        if (job.type === 'direct') made.directLimits.push(job.extraWorkMax)
      },
    },
  )
  return { outcome: outcomes[0]!, ...made }
}

test('growing states get fewer runs, which the report counts and explains, and advice on a bound', async () => {
  const { outcome, runs } = await check(loggingWriter(40))
  expect([outcome.properties[0]!.verdict, outcome.runs]).toEqual(['valid', runs])
  expect(runs).toBeLessThan(15)
  expect(costlyStepsTexts([outcome])).toEqual([expect.stringContaining('large states or messages')])
  expect(searchHints(outcome)).toEqual([expect.stringMatching(/still growing\. Bound the timeouts/)])
})

test('an ordinary model gets all runs, and no remark', async () => {
  const { outcome } = await check(loggingWriter(1))
  expect([outcome.runs, costlyStepsTexts([outcome]), searchHints(outcome)]).toEqual([100, [], []])
})

test('large states that do not grow get fewer runs, and no advice on a bound', async () => {
  const shifting = writerOf((state) =>
    ['a', 'b'].map((letter) => ({ state: state.set('text', (letter + state.text).slice(0, 8_000).padEnd(8_000)) })),
  )
  const { outcome } = await check(shifting)
  expect([outcome.costlySteps, searchHints(outcome)]).toEqual([{ cause: 'values', isGrowing: false }, []])
})

test('the runs that a flag asks for are made at any cost', async () => {
  expect((await check(loggingWriter(40), { runs: 10 })).outcome.runs).toBe(10)
})

test('a bug at the end of a costly run is found', async () => {
  const { outcome } = await check(loggingWriter(40), {}, 35)
  expect(outcome.properties[0]!.verdict).toBe('invalid')
})

test('the direct runs behind a proof have no limit on their cost', async () => {
  const { outcome, directLimits } = await check(loggingWriter(40, [0], 3), { states: 100 })
  expect(outcome.searched!.requested.isComplete).toBe(true)
  expect(directLimits.slice(0, 2)).toEqual([expect.any(Number), undefined])
})

test('guided search reports the steps that it took, and not those that paid for wide calls', async () => {
  const stepsWith = async (outcomes: number) => {
    const model = writerOf((state) => Array.from({ length: outcomes }, () => ({ state })))
    return (await check(model, { runs: 1, guided: 1_000 })).outcome.guided!.steps
  }
  expect(await stepsWith(2)).toBeGreaterThanOrEqual(1_000)
  expect(await stepsWith(160)).toBeLessThan(200)
})
