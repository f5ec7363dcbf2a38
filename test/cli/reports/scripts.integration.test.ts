/** Scripts in the reports of the command line and of Vitest, for a simulation and for the example of Zyzzyva. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createLinkedProject, REPOSITORY, vitest } from '../docs-project.js'
import { filesIn, folder, LONG, model, quickly } from '../run.js'

const FILE = model('scripted.ts')
const IMPOSSIBLE = 'line 2 is impossible: crash at teller cannot happen there, because the budget faults.crash is 0'

const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ')

test('a script that cannot be followed is drawn once, in the terminal, in JUnit and on a page', async () => {
  const cwd = folder()
  const args = ['check', `${FILE}/crash`, '--junit', 'junit.xml', '--html', 'report.html']
  const { code, stdout } = await quickly(args, { cwd })
  expect(code).toBe(1)
  expect(stdout.match(/✗ IMPOSSIBLE: the teller crashes \(script\)/g)).toHaveLength(1)
  expect(stdout).toContain('the next line is impossible')
  expect(unwrapped(stdout)).toContain(IMPOSSIBLE)
  const files = filesIn(cwd)
  expect(Object.keys(files)).toEqual(['junit.xml', 'report.html'])
  expect(files['junit.xml']).toContain(`<failure`)
  expect(files['junit.xml']).toContain(IMPOSSIBLE)
})

test('--show draws the run of a script, which replays but is no counterexample', async () => {
  const cwd = folder()
  const shown = await quickly(['check', `${FILE}/lostReply`, '--show', 'a reply is lost', '--out', 'runs'], { cwd })
  expect(shown).toMatchObject({ code: 0, stdout: expect.stringContaining('FOLLOWED: a reply is lost (script)') })
  const trace = join('runs', Object.keys(filesIn(join(cwd, 'runs')))[0]!)
  expect(await quickly(['replay', trace], { cwd })).toMatchObject({ code: 0 })
  expect((await quickly(['shrink', trace], { cwd })).stderr).toContain('which is the run of the script')
})

test('a violation that a script leads to is the same on any number of workers', { timeout: LONG.testMs }, async () => {
  const reportOn = async (workers: number) => {
    const cwd = folder()
    const flags = `--runs 1 --depth 1 --states 4 --guided 50 --json --out traces --workers ${workers}`
    const { stdout } = await quickly(['check', `${FILE}/lostReply`, ...flags.split(' ')], { cwd })
    return { properties: JSON.parse(stdout).targets[0].properties, traces: filesIn(join(cwd, 'traces')) }
  }
  const single = await reportOn(1)
  expect(single.properties).toMatchObject([{ fromScript: 'a reply is lost' }, {}, {}, { verdict: 'valid' }])
  expect(await reportOn(3)).toEqual(single)
})

test('Vitest has a test for each script', { tags: ['long'], timeout: LONG.testMs }, async () => {
  const cwd = createLinkedProject()
  for (const name of ['scripted.ts', 'scripted-program.ts']) writeFileSync(join(cwd, name), readFileSync(model(name)))
  const imports = "import { testSuite } from 'faultline/vitest'\nimport { crash, lostReply } from './scripted.js'"
  writeFileSync(join(cwd, 'story.test.ts'), `${imports}\ntestSuite(crash)\ntestSuite(lostReply, { runs: 50 })\n`)
  const { stdout, stderr } = await vitest(cwd, './story')
  expect(stdout, stderr).toMatch(/Tests +2 failed \| 5 passed/)
  expect(stderr).toContain("'the teller crashes' can be followed")
  expect(stderr).toContain('IMPOSSIBLE: the teller crashes')
})

test("Zyzzyva's script leads to the published error", { tags: ['long'], timeout: LONG.testMs }, async () => {
  const resultOf = async (name: string) => {
    const target = join(REPOSITORY, 'examples/papers/zyzzyva-script.ts', name)
    const { stdout } = await quickly(['check', target, '--quick', '--states', '2000', '--json'])
    return JSON.parse(stdout).targets[0].properties
  }
  const found = { verdict: 'invalid', fromScript: 'a view change hides a certificate' }
  expect(await resultOf('published')).toMatchObject([found, {}, { verdict: 'valid' }])
  expect(await resultOf('fixed')).toMatchObject(Array(3).fill({ verdict: 'valid' }))
})

/** The bank settles a charge only when a timer fires. With two configurations, the report is a summary. */
const QUEUED = `
import { always, script, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, setTimer, protocol } = vocabulary()
const Bank = Record({ charges: 0 })
const bank = role({
  init: () => next(Bank(), setTimer('settle')),
  timeout: { settle: (state) => next(state.set('charges', 2)) },
})
const queued = protocol({
  name: 'queued', roles: { bank }, cluster: () => ({ bank: 1 }), configs: { one: { n: 1 }, two: { n: 2 } }, workload: () => [],
})
export const checks = suite(queued, [
  always('no refund', ({ nodes }) => nodes.bank[0].charges >= 0),
  script('twice', [{ until: ({ nodes }) => nodes.bank[0].charges === 2 }], { refuted: () => 'it is repaired' }),
])`
const PENDING = 'if no timer fires (pending: settle at bank)'

test.each([
  ['check --expected --quick', 0],
  ['exhaust', 1],
])('%s names the timer that an expected impossibility rests on', async (command, code) => {
  const cwd = folder()
  writeFileSync(join(cwd, 'queued.ts'), QUEUED)
  const [name, ...flags] = command.split(' ')
  const result = await quickly([name!, 'queued.ts', ...flags, '--workers', '1'], { cwd })
  expect(unwrapped(result.stdout), result.stderr).toContain(PENDING)
  expect(result.code).toBe(code)
})

test('Vitest warns of that timer', { tags: ['long'], timeout: LONG.testMs }, async () => {
  const cwd = createLinkedProject()
  writeFileSync(join(cwd, 'queued.ts'), QUEUED)
  const imports = "import { testSuite } from 'faultline/vitest'\nimport { checks } from './queued.js'"
  writeFileSync(join(cwd, 'queued.test.ts'), `${imports}\ntestSuite(checks, { runs: 20 })\n`)
  const { stdout, stderr } = await vitest(cwd, './queued')
  expect(stdout, stderr).toMatch(/Tests +4 passed/)
  expect(stdout + stderr).toContain(PENDING)
})
