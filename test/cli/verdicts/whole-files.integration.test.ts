/** A user's file is checked like the catalogue: completely, and against its declared expectations. */
import { expect, test } from 'vitest'
import { type CheckOutput, contract } from '../contract.js'
import { expectRefused, faultline, filesIn, fileWith, folder, model, quickly } from '../run.js'

const FILE = model('counters.ts')
const few = ['--runs', '200', '--workers', '1', '--no-database']
const check = (...args: readonly string[]) => quickly(['check', ...args, ...few])

interface Whole extends CheckOutput {
  readonly exitCodeBy: string
  readonly notTried?: readonly { readonly target: string; readonly command: string }[]
}

test('a file is checked in every configuration and with every planted bug, of each of its suites', async () => {
  const ended = await check(FILE, '--json')
  const { verdict, asExpected, exitCodeBy, targets, notTried } = contract<Whole>(ended, 'check')
  expect({ code: ended.code, verdict, asExpected, exitCodeBy }).toEqual({
    code: 1,
    verdict: 'invalid',
    asExpected: false,
    exitCodeBy: 'verdict',
  })
  expect(targets.map(({ target, config, asExpected: each }) => [target, config, each])).toEqual([
    ['counting', 'once', true],
    ['counting', 'repeated', false],
    ['counting', 'repeated-twice', true],
    ['counting/counts-double', 'once', true],
    ['counting/never-counts', 'once', true],
    ['counting/counts-double', 'once', true],
  ])
  expect(targets[2]!.properties[0]).toMatchObject({
    expected: 'refuted',
    because: 'nobody looks whether a message came before',
  })
  expect(notTried).toBeUndefined()
})

test('a planted liveness bug that is not searched is undecided, with a command that catches it', async () => {
  const ended = await check(`${FILE}/never-counts`, '--states', '0', '--expected', '--json')
  const { notTried } = contract<Whole>(ended, 'check')
  expect(ended.code).toBe(2)
  const { code, stdout } = await quickly(notTried![0]!.command.split(' ').slice(1).concat('--no-database', '--verbose'))
  expect(code).toBe(1)
  expect(stdout).toMatch(/✗ the first server counts both +eventually\s+violated in/)
})

test('an unexpected violation is drawn once; other results get one line each, and --verbose adds the reasons', async () => {
  const { stdout } = await check(FILE)
  expect(stdout.match(/VIOLATED: /g)).toHaveLength(1)
  expect(stdout).toMatch(/VIOLATED: .* · counting\n[\s\S]*\n {2}Found: config repeated\b/)
  expect(stdout).toMatch(/repeated-twice .*1 violated, expected\n/)
  expect(stdout).toContain('✓ 2 of 2 planted bugs caught')
  expect(stdout).toContain(
    "✗ Failed: counting (repeated) violates 'nothing is counted twice'.\n  Expected: counting (repeated-twice) violates",
  )
  const { stdout: verbose } = await check(FILE, '--verbose')
  expect(verbose).toMatch(/violated, expected: .*: nobody looks whether a\n {8}message came before\n/)
  expect(verbose).toMatch(/✓ counts-double\s+planted bug caught by 'nothing is counted twice'/)
  expect(verbose).toMatch(/✓ never-counts\s+planted bug caught by 'the first server counts both' .*found by search/)
  expect(verbose).toContain("'the first server counts both' proved")
})

test('a violation is drawn before the results; expected ones are counted, with a command that draws one', async () => {
  const { stdout } = await check(FILE, '--expected', '--verbose')
  const at = (text: string) => stdout.indexOf(text)
  expect(at('VIOLATED: ')).toBeGreaterThan(-1)
  expect(at('✗ repeated ')).toBeGreaterThan(at('VIOLATED: '))
  expect(at('✓ once ')).toBeGreaterThan(at('✗ repeated '))
  const asExpected = await check(`${FILE}/counts-double`, '--expected')
  expect(asExpected.stdout).not.toContain('VIOLATED: ')
  const [, command] = / see a planted bug: faultline (.*)\n/.exec(asExpected.stdout)!
  const shown = await quickly([...command!.split(' '), ...few])
  expect(shown.stdout).toMatch(/^✗ .*\n? *VIOLATED: nothing is counted twice/)
})

test('the exit code is the verdict on the unmodified protocols, or with --expected whether all is as expected', async () => {
  const suiteOf = (name: string) => `${FILE}/${name}`
  const codes = await Promise.all(
    [
      [suiteOf('doubleSuite')],
      // The planted bug is caught, so its verdict is invalid.
      [suiteOf('counts-double')],
      [suiteOf('countingSuite/counts-double'), '--expected'],
      [FILE, '--config', 'repeated-twice', '--property', 'nothing is counted twice'],
      [suiteOf('countingSuite'), '--config', 'repeated-twice', '--expected'],
      [FILE, '--expected'],
    ].map(async (args) => (await check(...args)).code),
  )
  expect(codes).toEqual([0, 1, 0, 1, 0, 1])
  const { stdout } = await check(suiteOf('counts-double'), '--expected')
  expect(stdout).toContain('✓ Passed, with 1 planted bug caught.')
})

test('file.ts/name selects a suite or variant in every command, and an ambiguous file lists the names', async () => {
  const listed = await quickly(['list', `${FILE}/doubleSuite`, '--json'])
  expect(contract<{ protocols: object[] }>(listed, 'list').protocols).toHaveLength(1)
  const compared = await check(`${FILE}/countingSuite`, '--against', `${FILE}/countingSuite/never-counts`)
  expect(compared.code).toBe(1)
  await expectRefused(
    ['exhaust', FILE],
    /got countingSuite, doubleSuite \(choose: faultline exhaust .*\/countingSuite\)/,
  )
  await expectRefused(
    ['explore', FILE],
    /got countingSuite, doubleSuite \(choose: faultline explore .*\/countingSuite\)/,
  )
  await expectRefused(['check', `${FILE}/countngSuite`], /no protocol 'countngSuite': did you mean countingSuite\?/)
})

test('a configuration keeps its result if the next one hangs', async () => {
  const file = fileWith(
    `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, setTimer, protocol } = vocabulary()
const Node = Record({ n: 0 })
const node = role({
  init: () => next(Node(), setTimer('go')),
  timeout: { go: (state, { config }) => { while (config.spins); return next(state.set('n', 1)) } },
})
const base = protocol({ name: 'spins', roles: { node }, cluster: () => ({ node: 1 }), configs: { ends: { spins: false }, never: { spins: true } }, workload: () => [] })
export const spins = suite(base, [always('small', ({ nodes }) => nodes.node[0].n < 2)])
`,
    'spins.ts',
  )
  const { code, stdout } = await faultline([
    'check',
    file,
    ...'--runs 10 --workers 1 --no-database --time-limit 5s'.split(' '),
  ])
  expect(stdout).toMatch(/\n {2}✓ ends +1 property proved/)
  expect(stdout).toMatch(/\n {2}\? never\s+unknown: .*time limit/)
  expect(code).toBe(2)
})

const SAFE = model('safe.ts')
const searched = (name: string, ...more: readonly string[]) =>
  quickly(['check', `${SAFE}/${name}`, '--runs', '50', ...more], { cwd: folder() })

test('the search finds a violation that needs one exact order, and reports it like one from a run', async () => {
  const cwd = folder()
  const { code, stdout } = await quickly(['check', `${SAFE}/small`, '--runs', '50', '--verbose'], { cwd })
  expect(code).toBe(1)
  expect(stdout).toMatch(/✗ the safe stays shut {2}always {5}violated in 8 steps \(found by search\)\n/)
  expect(stdout).toContain('8 steps; shortest possible')
  const saved = Object.keys(filesIn(cwd))
  expect(saved).toEqual(['.faultline/small-safe.only.the-safe-stays-shut.json'])
  // The next check replays it first.
  const again = await quickly(['check', `${SAFE}/small`, '--runs', '1'], { cwd })
  expect(again.stdout).toContain(`${saved[0]} still fails`)
  const none = await searched('small', '--states', '0')
  expect(none.code).toBe(0)
  expect(none.stdout).not.toMatch(/all states within|reachable state/)
})

test('a truncated search reports its extent, independent of the workers, and the command that finds the bug', async () => {
  const [one, three] = await Promise.all(['1', '3'].map((workers) => searched('large', '--workers', workers)))
  expect(one!.code).toBe(0)
  expect(three!.stdout).toBe(one!.stdout)
  expect(one!.stdout).toMatch(/all states within 3 steps\n.*deeper\s+states/s)
  const command = JSON.parse((await searched('large', '--json')).stdout).targets[0].search.command.replace(
    'faultline ',
    '',
  )
  const exhausted = await quickly([...command.split(' '), '--no-database', '--quiet'], { cwd: folder() })
  expect(exhausted.stdout).toContain('violated in 14 steps (the shortest)')
})
