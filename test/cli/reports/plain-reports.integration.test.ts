/** What a first report must get right: a fix that can be run, a plain ending, and names and lines that stay in their place. */
import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { wordsOf } from '../../../real-systems/test/cli/printed-command.js'
import { folder, quickly } from '../run.js'

const REASON =
  'the bank does not recognise a charge that it has seen, so the copy that the network makes is charged as well'

/** The bank charges twice if a message is duplicated, and `remembers` is off. */
const modelWith = ({ name = 'charged once', refuted = '{}', tags = '[]' } = {}): string => `
import { always, suite, vocabulary } from 'faultline'
import { Record, Set } from 'immutable'

const { role, next, send, protocol } = vocabulary()
const [Shop, Bank] = [Record({}), Record({ charges: 0 })]
const shop = role({ init: () => next(Shop(), send('bank', { type: 'charge' })) })
const bank = role({
  init: () => Bank(),
  receive: { charge: (state, _, { config }) => next(state.set('charges', config.remembers ? 1 : state.charges + 1)) },
})
const payments = protocol({
  name: 'payments',
  roles: { shop, bank },
  cluster: () => ({ shop: 1, bank: 1 }),
  configs: {
    small: { remembers: false, price: 1, tags: [] },
    large: { remembers: false, price: 9, tags: ${tags} },
  },
  workload: () => [],
})
const options = { remedies: [{ remembers: true }], refuted: ${refuted} }
export const checks = suite(payments, [always(${JSON.stringify(name)}, ({ nodes }) => nodes.bank[0].charges <= 1, options)])
`

function projectWith(source: string): string {
  const cwd = folder()
  symlinkSync(join(import.meta.dirname, '../../../node_modules'), join(cwd, 'node_modules'))
  writeFileSync(join(cwd, 'model.ts'), source)
  return cwd
}

const DUPLICATING = ['--faults', '{"duplication":1}', '--no-database']
const CHECK = ['check', 'model.ts', '--runs', '20', ...DUPLICATING]
const fixCommandIn = (stdout: string): string | undefined => /^ {4}try it: (?:npx )?(.*)/m.exec(stdout)?.[1]

test('the command of a fix keeps the other settings and the faults, and passes', async () => {
  const cwd = projectWith(modelWith())
  const found = await quickly([...CHECK, '--config', 'large', '--out', '.'], { cwd })
  const command = fixCommandIn(found.stdout)!
  expect(command).toBe(
    `faultline check model.ts/checks --config '{"remembers":true,"price":9}' --faults '{"duplication":1}' --property 'charged once'`,
  )
  expect((await quickly([...wordsOf(command).slice(1), '--runs', '20'], { cwd })).code).toBe(0)
  for (const other of [
    ['exhaust', 'model.ts', '--config', 'large', ...DUPLICATING],
    ['replay', 'payments.large.charged-once.json'],
  ])
    expect(fixCommandIn((await quickly(other, { cwd })).stdout), other[0]).toBe(command)
})

test('a fix has no command if JSON cannot express its configuration', async () => {
  const { stdout, stderr } = await quickly([...CHECK, '--config', 'large'], {
    cwd: projectWith(modelWith({ tags: 'Set([1])' })),
  })
  expect(stdout, stderr).toContain('Fix: Set remembers=true')
  expect(fixCommandIn(stdout)).toBeUndefined()
})

test('a report says that its violations are known only if all are, and wraps their reasons', async () => {
  const cwd = projectWith(modelWith({ refuted: JSON.stringify({ small: REASON }) }))
  const known = await quickly([...CHECK, '--config', 'small'], { cwd })
  expect(known.code).toBe(1)
  expect(known.stdout).toContain('Expected of this configuration: ')
  expect((await quickly([...CHECK, '--config', 'small', '--quiet'], { cwd })).stdout).toMatch(
    /\n✗ Found 1 violation in payments \(small\), known for this design: 'charged once'\.\n {2}Exit code 1; --expected gives 0\.\n$/,
  )
  expect((await quickly([...CHECK, '--config', 'small', '--expected'], { cwd })).code).toBe(0)
  const { stdout } = await quickly([...CHECK, '--verbose'], { cwd })
  expect(stdout).toContain('✗ Failed: payments (large)')
  expect(stdout).not.toContain('gives 0')
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(REASON)
  expect(stdout.split('\n').filter((line) => line.length > 100 && !line.includes('faultline '))).toEqual([])
})

test.each([undefined, 100])('terminal escapes in a name stay text, with %s columns', async (columns) => {
  const cwd = projectWith(modelWith({ name: 'once\x1b[45m\x1b]0;title\x07' }))
  const commands = [
    CHECK,
    [...CHECK, '--config', 'small'],
    ['exhaust', 'model.ts', ...DUPLICATING],
    ...(columns === undefined ? [['list', 'model.ts', '--verbose']] : []),
  ]
  for (const args of commands) {
    const { stdout } = await quickly(args, { cwd, ...(columns && { columns }) })
    expect(stdout, args.join(' ')).toContain('once\\x1b[45m\\x1b]0;title\\x07')
    for (const raw of ['\x1b[45m', '\x1b]', '\x07']) expect(stdout, args.join(' ')).not.toContain(raw)
  }
})

test('a proof states a declaration that it assumes, and not one that it has verified', async () => {
  const check = async (target: string, cwd = folder()) =>
    (await quickly(`check ${target} --runs 20 --states 20000 --guided 0`, { cwd })).stdout.replaceAll(/\s+/g, ' ')
  const ignoring = modelWith().replace('init: () => Bank(),', 'init: () => Bank(), obsolete: () => false,')
  const verified = await check('model.ts', projectWith(ignoring))
  expect(verified).toContain('Proved')
  expect(verified).not.toContain('The proof assumes')
  expect(await check('model.ts --config small --verbose', projectWith(ignoring))).toContain(
    'using bank.obsolete (verified)',
  )
  expect(await check('quorum-store --config write-all --property linearizable')).toContain(
    'The proof assumes that messages the model declares obsolete have no effect.',
  )
})

test('the command of a fix contains the fix, even if the first configuration has that value', async () => {
  const cwd = projectWith(modelWith().replace('small: { remembers: false', 'small: { remembers: true'))
  const command = fixCommandIn((await quickly([...CHECK, '--config', 'large'], { cwd })).stdout)!
  expect(command).toContain(`--config '{"remembers":true,"price":9}'`)
  expect((await quickly([...wordsOf(command).slice(1), '--runs', '20'], { cwd })).code).toBe(0)
})
