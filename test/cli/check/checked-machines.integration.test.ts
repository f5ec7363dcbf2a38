/** `check` and `shrink` on plain machines: the same behaviour as for protocols, in machine terms. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type CheckOutput, contract, targetOf } from '../contract.js'
import { expectRefused, filesIn, fileWith, folder, model, quickly } from '../run.js'

const BASKET = model('basket.ts')

interface Traced {
  readonly minimality: string
  readonly steps: readonly { readonly action: string | null; readonly state: object }[]
}
const read = (file: string): Traced => JSON.parse(readFileSync(file, 'utf8')) as Traced

test("a machine's violation is shrunk to a shortest run and described by its actions", async () => {
  const cwd = folder()
  const { stdout, code } = await quickly(['check', `${BASKET}/basket`, '--config', 'small', '--runs', '500'], { cwd })
  expect(code).toBe(1)
  // The search may take either fruit first.
  expect(stdout).toMatch(
    /^✗ VIOLATED: .* · basket\n {2}Nothing was paid, and 2 kinds of fruit were seen\.?\n\n {3}0 start +paid 0; held \{\}; seen \{\}\n {3}1 Take\((apple|pear)\) +held \+ \1; seen \+ \1;\s+\S*basket\.ts:21\n✗ {2}2 .*\n\n {2}Found: config \S+; 2 steps \(shrunk from \d+\), the shortest\n/,
  )
  const { stdout: table } = await quickly([
    'check',
    `${BASKET}/basket`,
    '--config',
    'small',
    '--runs',
    '500',
    '--quiet',
  ])
  expect(table).toMatch(/eventually +proved/)
  // Protocol terms must not appear.
  expect(stdout + table).not.toMatch(/message|handler|deliver|node|fault(?!line)|\(start\)/)
})

test('the JSON has the same fields as for protocols, and the same state count as exhaust', async () => {
  const target = targetOf(await quickly(['check', 'specs/termination-detection', '--runs', '2000', '--json']))
  expect(target).toMatchObject({ verdict: 'valid', asExpected: true, actionsNever: [] })
  expect(target.properties.map(({ verdict }) => verdict)).toEqual(['valid', 'valid', 'valid', 'valid'])
  const { distinct } = JSON.parse((await quickly('exhaust specs/termination-detection --all --json')).stdout)
  expect(target).toMatchObject({
    notSampled: [{ kind: 'leadsTo' }],
    search: { settings: [{ complete: true, states: distinct }] },
  })
  expect(target.coverage!.states.distinct).toBeLessThanOrEqual(distinct)
  expect(Object.keys(target.coverage!.handlers)).toEqual(['InitiateProbe', 'PassToken', 'SendMessage', 'Deactivate'])
  const puzzle = targetOf(await quickly('check specs/die-hard --runs 500 --expected --json'))
  expect(puzzle).toMatchObject({ verdict: 'invalid', asExpected: true, counterexample: { length: 6 } })
})

const DARTS = `
import { machineSuite, always } from 'faultline/properties'
import { range, oneOf, variables } from 'faultline/machine'
const { machine } = variables(() => ({ x: oneOf(...range(0, 9)), y: oneOf(...range(0, 29)), hit: oneOf(...range(0, 999)) }))
export const darts = machineSuite(
  machine({
    name: 'darts',
    configs: { only: {} },
    init: () => ({ x: 0, y: 0, hit: 0 }),
    actions: () => ({
      Right: ({ x }) => x < 9 && { x: x + 1 },
      Up: ({ y }) => y < 29 && { y: y + 1 },
      Throw: ({ x, y, hit }) => x === 9 && y === 29 && hit === 0 && range(1, 999).map((next) => ({ hit: next })),
    }),
  }),
  [always('it hits the left half', ({ hit }) => hit < 500)],
)
`

test('samples, shrinks and replays a late action with a thousand successors', { tags: ['long'] }, async () => {
  const file = fileWith(DARTS, 'darts.ts')
  const cwd = join(file, '..')
  const found = targetOf(await quickly(['check', file, '--runs', '100', '--out', 'found', '--json'], { cwd }))
  expect(found).toMatchObject({ verdict: 'invalid', properties: [{ run: expect.any(Number) }] })
  expect(found.counterexample).toMatchObject({ length: 39 })
  const [trace] = Object.keys(filesIn(join(cwd, 'found')))
  const [replayed, shrunk] = await Promise.all(
    ['replay', 'shrink'].map((command) => quickly([command, join('found', trace!)], { cwd })),
  )
  expect(replayed!.stdout).toContain('is violated after step 39 of 39; every action behaved as recorded')
  expect(shrunk!.stdout).toContain('in 39 of 39 steps')
})

test('a pass within a constraint says so', async () => {
  const text = readFileSync(BASKET, 'utf8').replace('init:', 'constraint: () => ({ paid }) => paid > 0,\n    init:')
  const { stdout } = await quickly([
    'check',
    `${fileWith(text, 'bounded.ts')}/basket`,
    '--config',
    'small',
    '--runs',
    '200',
  ])
  expect(stdout).toMatch(/always +proved\n.*no state outside the machine's constraint/s)
  expect(stdout).toContain('Never changed anything: Haggle')
})

test("a file's machines are checked along with its protocols, in every configuration", async () => {
  const file = fileWith(
    `export { basket } from ${JSON.stringify(BASKET)}\nexport { small } from ${JSON.stringify(model('safe.ts'))}`,
    'both.ts',
  )
  const ended = await quickly(['check', file, '--runs', '200', '--faults', '{"loss":1}', '--json'])
  const { targets, ...rest } = contract<CheckOutput>(ended, 'check')
  expect(targets.map(({ target, config }) => `${target} ${config}`)).toEqual(
    expect.arrayContaining(['basket small', 'basket large']),
  )
  expect(targets.length).toBeGreaterThan(2)
  expect(rest).not.toHaveProperty('notTried')
  // If a single target is needed, the protocol is chosen.
  const compared = await quickly(['check', file, '--against', `${model('safe.ts')}/small`, '--runs', '20'])
  expect(compared.stdout).toContain('small-safe')
})

test('a saved failure is replayed by the next check, until it is fixed', async () => {
  const text = readFileSync(BASKET, 'utf8')
  const file = fileWith(text, 'basket.ts')
  const cwd = join(file, '..')
  const check = () => quickly('check basket.ts/basket --config small --runs 500 --quiet', { cwd })
  await quickly('check basket.ts --runs 500 --quiet', { cwd })
  const saved = Object.keys(filesIn(join(cwd, '.faultline'))).filter((name) => !name.startsWith('witnesses'))
  // The property is also violated in `large`, but is shrunk and saved once.
  expect(saved).toEqual(['basket.small.whoever-has-seen-both-has-paid.json'])
  expect((await check()).stdout).toMatch(/violated in 2 steps \(again, from .*basket\.small/)
  expect((await quickly(['replay', `.faultline/${saved[0]}`], { cwd })).stdout).toContain('after step 2 of 2')
  const fixed = fileWith(text.replace('paid > 0 ||', 'paid >= 0 ||'), 'mended.ts')
  const { code, stdout } = await quickly(
    ['check', 'basket', '--model-file', fixed, '--config', 'small', '--runs', '500'],
    { cwd },
  )
  expect({ code, stdout }).toMatchObject({ code: 0 })
})

test('shrink minimises a depth-first counterexample', async () => {
  const cwd = folder()
  await quickly('exhaust specs/die-hard --search depth-first --out out', { cwd })
  const [found] = Object.keys(filesIn(join(cwd, 'out')))
  const ended = await quickly(['shrink', `out/${found}`, '--json'], { cwd })
  const { trace, ...shrunk } = contract<{ trace: string }>(ended, 'shrink')
  expect(shrunk).toMatchObject({ before: 8, after: 6, minimality: 'shortest' })
  expect(read(join(cwd, trace)).steps).toHaveLength(7)
  for (const command of ['replay', 'show'])
    expect((await quickly([command, trace], { cwd })).stdout).toContain('✗  6 BigToSmall     big 5→4; small 2→3')
})

test('each counterexample has its page', { tags: ['long'] }, async () => {
  const cwd = folder()
  await quickly(['check', BASKET, '--report', 'pages', '--no-database', '--runs', '500'], { cwd })
  const pages = filesIn(join(cwd, 'pages'))
  const page = Object.keys(pages).find((name) => name.startsWith('basket.small'))!
  expect(pages['index.html']).toContain(page)
  expect(pages[page]).toContain('"kind":"machine"')
})

test('--faults is rejected for a machine', async () => {
  await expectRefused(['check', 'specs/die-hard', '--faults', '{"crash":1}'], /expected no --faults: a plain machine/)
  await expectRefused(['explore', 'specs/die-hard', '--faults', '{"crash":1}'], /expected no --faults/)
})
