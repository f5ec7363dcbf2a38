/** An inherited property may be vacuous in one configuration, if another one has tested it. */
import { expect, test } from 'vitest'
import { flowed } from '../../traces/flowed.js'
import { model, quickly } from '../run.js'

async function checked(suite: string, ...flags: string[]) {
  const states = flags.includes('--states') ? [] : ['--states', '5000']
  const effort = ['--expected', '--runs', '100', '--guided', '0', ...states, '--workers', '1']
  const { code, stdout } = await quickly(['check', `${model('turns.ts')}/${suite}`, ...effort, ...flags])
  return { code, report: flowed(stdout) }
}

test('it passes with a warning that names the other configuration, and nothing counts as gained there', async () => {
  const { code, report } = await checked('inTurns')
  expect(report).toMatch(/\(refused\): no state here requires the original's property .*, which willing has tested/)
  expect(report).not.toMatch(/gained|If your design repairs/)
  expect(code).toBe(0)
})

test('alone, that configuration is unknown, and says what would decide it', async () => {
  const { code, report } = await checked('inTurns', '--config', 'refused')
  expect(report).toContain('a check of all configurations accepts that, if another one tests it')
  expect(report).not.toContain('gained')
  expect(code).toBe(2)
})

test('a search that does not finish shows nothing', async () => {
  expect((await checked('inTurns', '--states', '20')).code).toBe(2)
})

test('a property that is vacuous everywhere does not pass', async () => {
  const { code, report } = await checked('blind', '--states', '200000')
  expect(report).toContain('vacuous: no reachable state requires it')
  expect(report).not.toContain('has tested')
  expect(code).toBe(2)
})
