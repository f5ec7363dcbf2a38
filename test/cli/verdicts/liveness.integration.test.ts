/** Liveness on the command line: saving, replaying and drawing lassos, and invalid properties. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { formatTrace, parseTrace } from '../../../traces/index.js'
import { contract, type ExhaustOutput } from '../contract.js'
import { expectRefused, filesIn, fileWith, folder, LONG, model, quickly } from '../run.js'

const DUEL = ['exhaust', 'raft', '--config', 'duel', '--property', 'a leader is elected, whenever timers fire']

test(
  'a lasso is found, saved, replayed and drawn with its view, but cannot be shrunk or compared',
  async () => {
    const cwd = folder()
    const found = await quickly([...DUEL, '--json'], { cwd })
    expect(found).toMatchObject({ code: 1, stderr: '' })
    const [property] = contract<ExhaustOutput>(found, 'exhaust').properties
    expect(property).toMatchObject({
      kind: 'eventually',
      verdict: 'invalid',
      expected: 'refuted',
      view: 'terms relative to the lowest',
      counterexample: { length: 6, lasso: { stem: 2, cycle: 4 } },
    })
    const file = property!.counterexample!.trace!
    const trace = parseTrace(filesIn(cwd)[file]!, file)
    expect(trace).toMatchObject({ lasso: { start: 2 }, budgets: { timeout: null }, origin: { seed: null } })
    const [replayed, json, shown] = await Promise.all([
      quickly(['replay', file], { cwd }),
      quickly(['replay', file, '--json'], { cwd }),
      quickly(['show', file], { cwd }),
    ])
    expect(replayed).toMatchObject({ code: 1 })
    expect(replayed.stdout).toContain(
      "reproduced: 'a leader is eventually elected, for any timing of timeouts' is violated",
    )
    expect(replayed.stdout).toContain('the state after step 6 is like that after step 2')
    expect(JSON.parse(json.stdout)).toMatchObject({ verdict: 'invalid', failsAt: 2, lasso: { stem: 2, cycle: 4 } })
    expect(shown.stdout).toMatch(/↺ .*steps 3 to 6 repeat forever/)
    expect(shown.stdout).toContain('↺    and again from step 3')
    await expectRefused(['shrink', file], /expected a finite trace, got a lasso in /, { cwd })
    await expectRefused(['replay', file, '--against', 'raft'], /expected a finite trace with --against/, { cwd })
    const moved = formatTrace({ ...trace, lasso: { ...trace.lasso!, start: 3 } })
    const elsewhere = await quickly(['replay', fileWith(moved, 'moved.json')])
    expect(elsewhere).toMatchObject({ code: 0 })
    expect(elsewhere.stdout).toContain(
      'is not violated by this: the state after step 6 is not like the one after step 3',
    )
    const { lasso: _, ...ending } = trace
    await expectRefused(['show', fileWith(formatTrace(ending), 'ending.json')], /expected a field "lasso"/)
  },
  LONG.testMs,
)

test('a run that stutters forever is a counterexample with an empty cycle', async () => {
  const cwd = folder()
  const args = ['exhaust', '--model-file', model('beacon.ts'), 'beacon']
  const [json, bounded] = await Promise.all([
    quickly([...args, '--json', '--all'], { cwd }),
    quickly([...args, '--depth', '1', '--verbose']),
  ])
  expect(contract<ExhaustOutput>(json, 'exhaust').properties).toMatchObject([
    { verdict: 'valid' },
    { verdict: 'invalid', counterexample: { length: 6, minimality: 'shortest', lasso: { stem: 6, cycle: 0 } } },
  ])
  expect(Object.keys(filesIn(cwd)).filter((file) => file.startsWith('.faultline'))).toHaveLength(1)
  expect(bounded.stdout).toMatch(/a ping arrives +eventually +unknown: .*before any run tested it: up to 1 step/)
})

test('check searches for lassos, and states the bounds of a pass', async () => {
  const bounded = await quickly('check two-phase-commit --runs 200 --verbose')
  expect(bounded.stdout).toMatch(
    /eventually decides.* leadsTo\s+passed up to 5,000 states .*cut off while still waiting in/,
  )
  expect(bounded.stdout.replace(/\s+/g, ' ')).toMatch(
    /Not checked .*liveness beyond 5,000 states .*in runs that need more than 2 timeouts/,
  )
  const violated = await quickly(['check', ...DUEL.slice(1), '--runs', '1', '--verbose'])
  expect(violated.code).toBe(1)
  expect(violated.stdout).toMatch(/steps 3 to 6 repeat forever[\s\S]*violated in 6 steps \(found by search\), expected/)
})

test.each([
  ['crashing', /property 'a ping arrives': expected fairness of steps .* got crash: faults are never fair/],
  ['blurred', /expected states that are equal in the view 'no numbers' to have the same future, got two/],
  ['throwing', /base of the view 'broken' threw/],
])('%s is rejected with a clear message', async (suite, message) => {
  await expectRefused(['exhaust', '--model-file', model('beacon.ts'), suite], message, { cwd: join(folder()) })
})
