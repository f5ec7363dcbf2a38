/** A failure prints the commands and the waiver with which to go on, and each of them works. */
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { LINES_AFTER_DIAGRAM_MAX } from '../../../traces/render/index.js'
import { fileWith, folder, quickly, reloading } from '../run.js'

/** A duplicate charges twice. `options` are those of the property that notices it. */
const payments = (options: string): string =>
  fileWith(
    `import { always, suite, vocabulary } from 'faultline'
    import { Record } from 'immutable'
    const { role, next, send, protocol } = vocabulary()
    const [Shop, Bank] = [Record({}), Record({ charges: 0 })]
    const shop = role({ init: () => next(Shop(), send('bank', { type: 'charge' })) })
    const bank = role({ init: () => Bank(), receive: { charge: (state) => next(state.set('charges', state.charges + 1)) } })
    const payments = protocol({
      name: 'payments', roles: { shop, bank }, cluster: () => ({ shop: 1, bank: 1 }), workload: () => [],
      configs: { calm: { duplication: 0 }, noisy: { duplication: 1 } }, faults: ({ duplication }) => ({ duplication }),
    })
    export const checks = suite(payments, [
      always('charged once', ({ nodes }) => nodes.bank[0].charges <= 1, ${options}),
      always('not negative', ({ nodes }) => nodes.bank[0].charges >= 0),
    ], { /* waiver */ })`,
    'payments.ts',
  )

function commandAfter(label: string, report: string): string[] {
  const [, command] = new RegExp(`${label}: faultline (.*)`).exec(report) ?? []
  expect(command, report).toBeDefined()
  return command!.split(' ')
}

function expectBrief(report: string): void {
  const lines = report.trimEnd().split('\n')
  expect(lines.length - lines.indexOf('', lines.indexOf('') + 1), report).toBeLessThanOrEqual(LINES_AFTER_DIAGRAM_MAX)
}

test('a failure of a file prints the command that rechecks only its configuration', async () => {
  const cwd = folder()
  const whole = await quickly(['check', payments('{}'), '--quick', '--seed', '7', '--no-database'], { cwd })
  expectBrief(whole.stdout)
  const command = commandAfter('only this configuration', whole.stdout)
  expect(command.slice(2)).toEqual(['--config', 'noisy', '--quick', '--seed', '7'])
  const again = await quickly(command, { cwd })
  expect(again).toMatchObject({ code: 1, stdout: expect.stringContaining("(noisy) violates 'charged once'") })
  expect(again.stdout).not.toContain('only this configuration')
})

test.each([
  ['check', '--quick'],
  ['exhaust', '--config=noisy'],
])('with --bail, %s prints the waiver of a violated lemma and the next command', async (verb, flag) => {
  const file = payments('{ lemma: true }')
  const cwd = dirname(file)
  const bailed = await quickly([verb, 'payments.ts', flag, '--bail'], { cwd })
  expect(bailed.code).toBe(1)
  expectBrief(bailed.stdout)
  const next = commandAfter('To check the contract', bailed.stdout)
  expect((await quickly(next, { cwd })).stdout).toContain('only lemmas are violated')
  const [waiver] = /waived: .*/.exec(bailed.stdout)!
  writeFileSync(file, readFileSync(file, 'utf8').replace('/* waiver */', waiver))
  expect((await reloading([...next, '--bail'], { cwd })).code).toBe(0)
})

test('a violation of the contract gets no waiver', async () => {
  const { stdout } = await quickly(['check', payments('{}'), '--quick', '--bail'])
  expect(stdout).not.toMatch(/waived|To check the contract/)
})
