/** Counterexamples name the code behind their steps, and `explain` ranks the lines to look at. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { ExplainOutput } from '../../../runner/explain/index.js'
import { flowed } from '../../traces/flowed.js'
import { folder, model, quickly } from '../run.js'

const SWALLOWING = readFileSync(model('transfers.ts'), 'utf8')
const CONDITION = 'serial <= (state.booked.max() ?? 0)'
const FIXED = SWALLOWING.replace(CONDITION, 'state.booked.has(serial)')
const FORGETFUL = FIXED.replace("['balance', 'serial', 'open']", "['balance', 'open']")
const OFF_BY_ONE = FIXED.replace('state.balance + amount', 'state.balance + amount - 1')

const lineWith = (source: string, text: string): number =>
  source.split('\n').findIndex((line) => line.includes(text)) + 1

async function check(files: Readonly<Record<string, string>>) {
  const cwd = folder()
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
  const { code, stdout } = await quickly('check model.ts --bail --no-database', { cwd })
  expect(code, stdout).toBe(1)
  const trace = /^again: (?:npx )?faultline replay (\S+)/m.exec(stdout)![1]!
  const explain = (flags = '') => quickly(`explain ${trace} ${flags}`, { cwd })
  return {
    cwd,
    stdout,
    trace,
    explain,
    ranked: async () => JSON.parse((await explain('--json')).stdout) as ExplainOutput,
  }
}

describe('a report', () => {
  test('gives the condition of a step that changes nothing, the line of a cited step, and the overtaking message', async () => {
    const { stdout, cwd, trace } = await check({ 'model.ts': SWALLOWING })
    const condition = `model.ts:${lineWith(SWALLOWING, CONDITION)} ${CONDITION} is true: 1 <= 2`
    expect(flowed(stdout)).toContain(condition)
    expect(stdout).toContain(`model.ts:${lineWith(SWALLOWING, 'state.balance + amount')}\n`)
    expect(flowed(stdout)).toContain('serial 2); overtakes the credit sent in step 1')
    expect(stdout).not.toContain('Hint:')
    expect(stdout.match(/faultline explain/g)).toHaveLength(1)
    expect(flowed((await quickly(['replay', trace], { cwd })).stdout)).toContain(condition)
    expect(readFileSync(join(cwd, trace), 'utf8')).not.toContain(CONDITION)
  })

  test('names the field that a crash must not forget, and explain its declaration', async () => {
    const { stdout, ranked } = await check({ 'model.ts': FORGETFUL })
    expect(flowed(stdout)).toMatch(
      /▸ 2 \W+FAULT payer crashes forgets serial 1 \^ Hint: If serial is durable in payer, the/,
    )
    const { suspects, durable } = await ranked()
    expect(durable).toEqual({ role: 'payer', fields: ['serial'], step: 2, runs: 120 })
    expect(suspects[0]).toMatchObject({ file: 'model.ts', line: lineWith(FORGETFUL, "['balance', 'open']") })
  })

  test('does not suggest a durable field if other runs fail with it too', async () => {
    const source = FORGETFUL.replace('state.booked.has(serial)', CONDITION).replace(
      'loss: 1, ',
      'loss: 1, duplication: 0, ',
    )
    const { cwd, trace } = await check({ 'model.ts': FORGETFUL })
    writeFileSync(join(cwd, 'both.ts'), source)
    const { stdout } = await quickly(['replay', trace, '--model-file', 'both.ts'], { cwd })
    expect(flowed(stdout)).toContain('FAULT payer crashes forgets serial')
    expect(stdout).not.toContain('Hint:')
  })

  test('prints no built-in function among the values of a condition', async () => {
    const condition = `Array.isArray(${CONDITION} ? [] : 0)`
    const { stdout } = await check({ 'model.ts': SWALLOWING.replace(CONDITION, condition) })
    expect(flowed(stdout)).toContain(`${condition} is true`)
    expect(stdout).not.toContain('function')
  })

  test('follows a handler into the files that the model imports', async () => {
    const helper =
      'export function isOld(serial: number, last: number) {\n  if (serial > last) return false\n  return true\n}\n'
    const source = `import { isOld } from './rules.js'\n${SWALLOWING.replace(CONDITION, 'isOld(serial, state.booked.max() ?? 0)')}`
    const { ranked } = await check({ 'model.ts': source, 'rules.ts': helper })
    expect((await ranked()).suspects.slice(0, 3)).toContainEqual(expect.objectContaining({ file: 'rules.ts' }))
  })

  test('leaves the code out if the model cannot be instrumented', async () => {
    const { stdout, explain } = await check({ 'model.ts': `${SWALLOWING}\nawait Promise.resolve()\n` })
    expect(stdout).not.toMatch(/model\.ts:\d|faultline explain/)
    expect(await explain('--quiet')).toMatchObject({
      code: 2,
      stdout: expect.stringContaining('cannot be instrumented'),
    })
  })
})

describe('explain', () => {
  test('ranks first the line that only failing runs take, and marks its step', async () => {
    const { explain, ranked } = await check({ 'model.ts': SWALLOWING })
    const line = lineWith(SWALLOWING, CONDITION)
    const [first, again] = [await ranked(), await ranked()]
    expect(first.suspects[0]).toMatchObject({ file: 'model.ts', line, step: 4, condition: { values: '1 <= 2' } })
    expect(first.suspects[0]!.values).toEqual(expect.arrayContaining(['serial = 1', 'state.booked = {2}']))
    expect(again).toEqual(first)
    const { code, stdout } = await explain()
    expect(code).toBe(0)
    expect(stdout).toMatch(/^▸ {2}4 /m)
    expect(stdout).toContain(`Lines to look at:\n  model.ts:${line}, at step 4\n`)
    expect(flowed(stdout)).toContain('These are hints, not fixes.')
  })

  test('reports a change that passes its recheck, and the model passes with that text', async () => {
    const { cwd, ranked } = await check({ 'model.ts': OFF_BY_ONE })
    const line = lineWith(OFF_BY_ONE, 'amount - 1')
    const { change } = (await ranked()).suspects.slice(0, 3).find((each) => each.line === line)!
    const lines = OFF_BY_ONE.split('\n')
    const changed = lines[line - 1]!.replace(change!.expression, `(${change!.replacement})`)
    writeFileSync(join(cwd, 'changed.ts'), lines.with(line - 1, changed).join('\n'))
    expect((await quickly('check changed.ts --runs 200 --states 2000 --no-database', { cwd })).code).toBe(0)
  })

  test('suggests no change of an expression that a property evaluates too', async () => {
    const source = OFF_BY_ONE.replace('const Payer =', 'const worth = (amount: number) => amount - 1\nconst Payer =')
      .replace('state.balance + amount - 1', 'state.balance + worth(amount)')
      .replace('=== 100)', '=== worth(101))')
      .replace('=== 35', '> 30')
    const { suspects } = await (await check({ 'model.ts': source })).ranked()
    expect(suspects.filter(({ change }) => change).map(({ line }) => line)).not.toContain(
      lineWith(source, 'const worth'),
    )
    expect(suspects.some(({ change }) => change)).toBe(true)
  })

  test('suggests no change that only moves the violation to another schedule', { tags: ['long'] }, async () => {
    const cwd = folder()
    const { stdout } = await quickly('check quorum-store --property monotonic-reads --no-database --json', { cwd })
    const { trace } = JSON.parse(stdout).targets[0].counterexample
    const { suspects } = JSON.parse((await quickly(['explain', trace, '--json'], { cwd })).stdout) as ExplainOutput
    expect(suspects[0]!.change).toMatchObject({ expression: "config.reads === 'write-back'", replacement: 'true' })
    expect(suspects.filter(({ change, source }) => change && /isNewer|counter/.test(source))).toEqual([])
  })

  test('survives changes that malform a history, or give a library an endless range', { tags: ['long'] }, async () => {
    const cwd = folder()
    const { stdout } = await quickly('check snapshot-isolation/forgets-readers --bail --no-database', { cwd })
    const command = /^lines to look at: (?:npx )?faultline (.*)/m.exec(stdout)![1]!
    expect(await quickly(`${command} --quiet`, { cwd })).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('Lines to look at'),
    })
  })

  test('finds the source of a shipped model', async () => {
    const cwd = folder()
    const { stdout } = await quickly('check two-phase-commit/silence-is-consent --bail --no-database', { cwd })
    const command = /^lines to look at: (?:npx )?faultline (.*)/m.exec(stdout)![1]!
    const { suspects } = JSON.parse((await quickly(`${command} --json`, { cwd })).stdout) as ExplainOutput
    expect(suspects[0]!.file).toBe('models/two-phase-commit/variants.ts')
  })
})

describe('a plain machine', () => {
  const VAULT = `import { anyValue, oneOf, range, variables } from 'faultline/machine'
import { always, machineSuite, sometimes } from 'faultline/properties'
const { machine, forSome } = variables(() => ({ balance: oneOf(...range(-3, 4)), last: anyValue<string>() }))
const vault = machine({
  name: 'vault',
  configs: { small: {} },
  init: () => [1, 2].map((balance) => ({ balance, last: 'none' })),
  actions: () => ({
    Deposit: ({ balance }) => balance < 4 && { balance: balance + 1, last: 'deposit' },
    Withdraw: forSome([3], (amount) => ({ balance }) => {
      if (balance + 1 < amount) return false
      if (balance > 4) {
        return { balance: 0 }
      }
      return { balance: balance - amount, last: 'withdrawal' }
    }),
    Idle: ({ balance }) => balance > 9 && {},
  }),
})
export const checks = machineSuite(vault, [
  always('never overdrawn', ({ balance }) => balance >= 0),
  sometimes('money is withdrawn', ({ last }) => last === 'withdrawal'),
])
`

  test('names the line of each action, and explain finds the guard', async () => {
    const { stdout, ranked, explain } = await check({ 'model.ts': VAULT })
    expect(stdout).toMatch(/^✗ +1 +Withdraw\(3\) .*; model\.ts:15$/m)
    const guard = (await ranked()).suspects.slice(0, 3).find(({ line }) => line === 11)
    expect(guard).toMatchObject({ step: 1, condition: { values: '3 < 3' }, change: { runs: 120 } })
    expect((await explain()).stdout).toContain('model.ts:11, at step 1')
  })

  test.each(['check', 'exhaust'])('%s names the branch that never ran apart from the idle action', async (command) => {
    const cwd = folder()
    writeFileSync(join(cwd, 'model.ts'), VAULT.replace('balance + 1 < amount', 'balance < amount'))
    const { code, stdout } = await quickly(`${command} model.ts`, { cwd })
    expect(code, stdout).toBe(0)
    expect(stdout).toMatch(/^Not checked +progress.*\n +Never changed anything: \S*Idle\n +Never ran: model\.ts:13$/m)
  })
})
