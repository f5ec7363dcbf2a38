/** A stepper saves only what opens and replays, and names the mistake in a request. */
import { describe, expect, test } from 'vitest'
import type { ScheduledEvent } from '../../../kernel/index.js'
import { checks as forgottenKey } from '../../../test/cli/models/forgotten-key.js'
import { parseTrace, replayTrace, systemOf, type Trace } from '../../../traces/index.js'
import { fingerprintOf } from '../../../traces/record.js'
import type { StepperSetting } from '../../../traces/report/index.js'
import { stepperOf } from './index.js'

const DAY = 86_400_000
const charge: ScheduledEvent = { type: 'deliver', from: 'shop', to: 'bank', message: { type: 'charge' } }
const PATH: readonly ScheduledEvent[] = [charge, { type: 'tick', by: DAY }, charge]
const SETTING: StepperSetting = { variant: null, config: 'default', property: null, clock: { lastTick: DAY } }

const stepper = stepperOf(forgottenKey)
const saved = async (property: string): Promise<Trace> =>
  parseTrace(await stepper.trace({ ...SETTING, property }, PATH), 'saved.json')
const replay = (trace: Trace) => replayTrace(trace, systemOf(trace, forgottenKey.protocol))

describe('a saved run', () => {
  test.each([
    ['charged at most once', undefined],
    ['charged', 'holds'],
  ])('opens and replays with its leap under the property %s', async (property, verdict) => {
    const trace = await saved(property)
    expect(trace.verdict).toBe(verdict)
    expect(replay(trace).schedule()).toEqual(PATH)
  })

  test('needs a cycle to violate liveness', async () => {
    const { verdict: _, ...violation } = await saved('charged')
    expect(() => parseTrace(JSON.stringify(violation), 'saved.json')).toThrow('expected a field "lasso"')
  })

  test('never leaves out a step', async () => {
    await expect(stepper.trace(SETTING, [charge, charge, charge])).rejects.toThrow('does not allow its step 3')
  })

  test('records an observer that is a number, and replays without it as earlier releases wrote it', async () => {
    const trace = await saved('charged at most once')
    const withSteps = (steps: Trace['steps']): Trace => ({
      ...trace,
      steps,
      fingerprint: fingerprintOf(trace.nodes, steps),
    })
    expect(trace.steps[2]!.observed).toEqual([{ node: 'charges', path: [], before: 1, after: 2 }])
    expect(replay(withSteps(trace.steps.map((step) => ({ ...step, observed: [] })))).length).toBe(3)
    const changed = trace.steps.with(2, { ...trace.steps[2]!, observed: [] })
    expect(() => replay(withSteps(changed))).toThrow('expected observed')
  })
})

describe('a request', () => {
  test.each([{ lastTick: -1 }, { lastTick: 9, leaps: [3] }, { lastTick: 9, leaps: [[0, 0]] }, null])(
    'with the clock %j is refused',
    (clock) => expect(stepper.tell({ ...SETTING, clock } as never, [])).rejects.toThrow('setting.clock'),
  )

  test('with a leap of half a tick is refused', async () => {
    await expect(stepper.tell(SETTING, [{ type: 'tick', by: 0.5 }])).rejects.toThrow('path[0].by')
  })

  test('for a misspelt field is refused, unlike one for a value or an entry that is not reached', async () => {
    const { clock: _, ...declared } = SETTING
    const runUntil = (...path: string[]) =>
      stepper.run(declared, [], { type: 'field', node: 'bank', path, value: 7 }, 1)
    await expect(runUntil('keyUntl')).rejects.toThrow("no field 'keyUntl' of bank: did you mean keyUntil?")
    expect(await runUntil('keyUntil')).not.toHaveProperty('result')
    expect(await runUntil('receipts', '7')).not.toHaveProperty('result')
  })
})
