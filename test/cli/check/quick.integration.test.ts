/** `check --quick` ends after small budgets, unless that would leave the result unknown. */
import { expect, test } from 'vitest'
import { expectRefused, fileWith, quickly } from '../run.js'

/** Each step adds a random digit, so no search finishes. `rare` is 1 in `odds` runs. */
const modelWith = (properties: string) =>
  fileWith(
    `import { always, machineSuite, sometimes } from 'faultline/properties'
import { each, oneOf, range, variables } from 'faultline/machine'
const m = variables(() => ({ at: oneOf(...range(0, 12)), digits: each(range(0, 11), oneOf(...range(0, 9))) }))
const machine = m.machine({
  name: 'digits',
  configs: { only: {} },
  init: () => ({ at: 0, digits: 0 }),
  actions: () => ({ Add: m.forSome(range(0, 9), (d) => ({ at, digits }) => at < 12 && { at: at + 1, digits: digits.set(at, d) }) }),
})
const isRare = ({ at, digits }) => at === 12 && digits.get(9) === 7 && digits.get(10) === 3 && digits.get(11) === 5
export const digits = machineSuite(machine, [always('bounded', ({ at }) => at <= 12), ${properties}])
`,
    'digits.ts',
  )

async function check(properties: string, flags = '') {
  const { code, stdout } = await quickly(`check ${modelWith(properties)} --quick --no-database --json ${flags}`.trim())
  const { targets, quick } = JSON.parse(stdout)
  return { code, quick, ...targets[0] }
}

test('a pass ends after the quick budgets, and says so', async () => {
  const result = await check('')
  expect(result).toMatchObject({ code: 0, quick: true, runs: 100, bounds: { runs: 100 }, proved: false })
  expect(result.guided.steps).toBeGreaterThanOrEqual(2_000)
  expect(result.guided.steps).toBeLessThan(2_100)
  const { stdout } = await quickly(`check ${modelWith('')} --quick --no-database`)
  expect(stdout.trimEnd().split('\n').at(-1)).toBe('✓ Passed a quick check. Nothing is proved.')
})

test('an explicit budget replaces the quick one', async () => {
  expect(await check('', '--runs 3000 --guided 0')).toMatchObject({ code: 0, runs: 3_000 })
})

test.each([
  ['a state that must be reached', "sometimes('rare', isRare)", ''],
  [
    'an expected violation',
    "always('never rare', (view) => !isRare(view), { refuted: { only: 'the digits are free' } })",
    '--expected',
  ],
])('%s gets further rounds', async (_, property, flag) => {
  const result = await check(property, `--guided 0 ${flag}`)
  expect(result).toMatchObject({ code: 0, asExpected: true })
  expect(result.runs).toBeGreaterThan(100)
})

test('a further round has no guided search if its runs find what was missing', async () => {
  const result = await check("sometimes('rare', isRare)", '--seed 2')
  expect(result).toMatchObject({ code: 0, runs: 1_000 })
  expect(result.guided.steps).toBeLessThan(2_100)
})

test('a violation ends it, also after the probe of --bail', async () => {
  const property = "always('no late seven', ({ digits }) => digits.get(10) !== 7 || digits.get(11) !== 7)"
  for (const flag of ['', '--bail']) expect(await check(property, flag)).toMatchObject({ code: 1, quick: true })
})

test('refuses the flags that ask for more', async () => {
  await expectRefused('check raft --quick --thorough', /expected --quick or --thorough, got both/)
  await expectRefused('check raft --quick --fuzz 1m', /expected --quick or --fuzz, got both/)
})
