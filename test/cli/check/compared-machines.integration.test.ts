/** `--against` on plain machines: a step-by-step comparison on one schedule of actions. */
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { contract } from '../contract.js'
import { expectRefused, fileWith, quickly } from '../run.js'

const COUNTERS = `
import { machineSuite, always } from 'faultline/properties'
import { range, oneOf, variables } from 'faultline/machine'
const { machine } = variables(() => ({ n: oneOf(...range(0, 9)) }))
const counting = (name: string, by: (n: number) => number) =>
  machineSuite(
    machine({
      name,
      configs: { only: {} },
      init: () => ({ n: 0 }),
      actions: () => ({ Add: ({ n }) => n < 4 && { n: n + by(n) }, Reset: ({ n }) => n > 4 && { n: 0 } }),
    }),
    [always('four is never reached', ({ n }) => n !== 4)],
  )
export const counter = counting('counter', () => 1)
export const hasty = counting('hasty', (n) => (n === 2 ? 3 : 1))
`

test('the first divergence of two machines is reported, saved, and reproduced from the trace', async () => {
  const cwd = dirname(fileWith(COUNTERS, 'counters.ts'))
  const args = ['check', 'counters.ts/counter', '--against', 'hasty', '--runs', '100']
  const [text, json] = await Promise.all([quickly(args, { cwd }), quickly([...args, '--json'], { cwd })])
  expect(text.code).toBe(1)
  expect(text.stdout).toContain(
    '≠ DIFFERENT: After the same 2 steps, “Add” gives n 2→3 in the base, and n 2→5 in the variant.',
  )
  expect(text.stdout).not.toMatch(/message|handler|deliver|node|fault(?!line)|\(start\)/)
  expect(json.code).toBe(1)
  expect(contract(json, 'compare')).toMatchObject({
    base: 'counter',
    variant: 'hasty',
    divergence: {
      step: 3,
      kind: 'effects',
      event: { action: 'Add' },
      base: { action: 'Add', state: { n: 3 } },
      variant: { action: 'Add', state: { n: 5 } },
    },
  })
  const [, trace] = /trace: (\S+)/.exec(text.stdout)!
  const [again, same, shown] = await Promise.all([
    quickly(['replay', trace!, '--against', 'hasty'], { cwd }),
    quickly(['replay', trace!, '--against', 'counter'], { cwd }),
    quickly(['show', trace!], { cwd }),
  ])
  expect(again).toMatchObject({ code: 1, stdout: expect.stringContaining('counter and hasty differ in step 3 of 3') })
  expect(same).toMatchObject({ code: 0, stdout: expect.stringContaining('do the same in all 3 steps') })
  expect(shown.stdout).toMatch(/ 3 Add +n 2→3\n/)
  await expectRefused(
    ['replay', trace!],
    /expected --against with .*, which shows where two machines differ, got none/,
    {
      cwd,
    },
  )
})

test("replaying a machine's counterexample on another machine reports the property's result on both", async () => {
  const cwd = dirname(fileWith(COUNTERS, 'counters.ts'))
  const found = await quickly(['exhaust', 'counters.ts/counter', '--out', 'found'], { cwd })
  const [, trace] = /again: faultline replay (\S+)/.exec(found.stdout)!
  const args = ['replay', trace!, '--against', 'counters.ts/hasty']
  const [text, json] = await Promise.all([quickly(args, { cwd }), quickly([...args, '--json'], { cwd })])
  expect(text.stdout).toMatch(/is violated after step 4 in the base[\s\S]*holds in the variant, .*without @4/)
  expect(contract(json, 'compareTrace')).toMatchObject({
    steps: 4,
    property: { base: 4, variant: null, skipped: [4] },
    divergence: { step: 3 },
  })
})

test('a machine equals itself, and cannot be compared with a protocol', async () => {
  const same = await quickly('check specs/termination-detection --against specs/termination-detection --runs 50')
  expect(same).toMatchObject({ code: 0, stdout: expect.stringContaining('no difference up to 50 runs of each') })
  await expectRefused(
    'check specs/die-hard --against raft',
    /expected two protocols or two plain machines to compare, got the machine specs\/die-hard and the protocol raft/,
  )
  await expectRefused(
    ['check', 'specs/die-hard', '--against', 'specs/die-hard', '--faults', '{"crash":1}'],
    /expected no --faults: a plain machine/,
  )
  await expectRefused('check specs/die-hard --against specs/paxos', /expected a config that both have, got film/)
})
