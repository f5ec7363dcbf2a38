/** Generated worlds in a check: whose failure there counts, how it is reported and saved, and which checks get none. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { projectWith as projectWithFiles } from '../check-projects.js'
import { faultline, filesIn, folder, model, quickly, repeating, shared, shell } from '../run.js'
import { observe, projectWith, runShards } from '../sharded.js'

const WORLDS = model('worlds.ts')
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ')
const check = shared((name: string, ...flags: string[]) =>
  quickly(`check ${WORLDS}/${name} --quick --workers 1 ${flags.join(' ')}`),
)
const printedIn = (report: string): string => /^ *To check it there: (?:npx )?(.*)$/m.exec(report)![1]!

describe('a variant that keeps the configurations of its base', () => {
  test('fails in the smallest world, and the printed command repeats that', async () => {
    const { code, stdout } = await check('bug')
    expect(code).toBe(1)
    expect(oneLine(stdout)).toContain('in a generated world. It was found with 4 participants.')
    expect(stdout).toContain('add this option to the suite: { worlds: { participants: 3 } }')
    const again = await shell(`${printedIn(stdout)} --workers 1`)
    expect(again.code).toBe(1)
    expect(again.stdout).toContain('VIOLATED: no participant commits while another aborts')
  })

  test('fails if a setting must name an added node, and that name shrinks with the cluster', async () => {
    const { verdict, targets } = JSON.parse((await check('laterNo', '--json')).stdout)
    expect(verdict).toBe('invalid')
    expect(targets.at(-1)).toMatchObject({ verdict: 'invalid', world: { needs: ['5 participants'] } })
    expect(JSON.parse(targets.at(-1).config)).toMatchObject({ participants: 5, unwilling: ['participant5'] })
  })

  test('does not pass if it throws there', async () => {
    const { code, stdout, stderr } = await check('throwing')
    expect(code).toBe(1)
    expect(stdout + stderr).toContain('too many voters')
    expect(oneLine(stdout)).toContain('in a generated world. It was found with 4 participants.')
  })

  test('passes if it is correct, and says how far the worlds went', async () => {
    const { code, stdout } = await check('correct')
    expect(code).toBe(0)
    expect(oneLine(stdout)).toMatch(/\d+ generated worlds, with up to \d+ nodes, \d+ operations and \d+ faults of one/)
  })

  test('passes within the limits that its suite declares', async () => {
    const { verdict, targets } = JSON.parse((await check('limited', '--json')).stdout)
    expect(verdict).toBe('valid')
    expect(targets[0].worlds).toMatchObject({ largest: { nodes: 4 } })
    expect(targets[0].worlds.count).toBeGreaterThan(10)
  })

  test('fails under --vary too', async () => {
    const { code, stdout } = await check('bug', '--vary')
    expect(code).toBe(1)
    expect(oneLine(stdout)).toContain('It was found with 4 participants.')
  })
})

test.each([
  ['own', 'It was found with 5 requests.'],
  ['lastAttempt', 'It was found with 16 errors.'],
  ['ownConfigs', 'It was found with 4 participants.'],
  ['ofBase', 'It was found with 5 participants.'],
  ['ownVariant', 'It was found with 5 requests.'],
])('the failure of %s in a world counts, and is saved', async (name, needs) => {
  const { code, stdout } = await check(name)
  expect(code).toBe(1)
  expect(oneLine(stdout)).toContain(needs)
  expect(stdout).toContain('.faultline')
})

test('a failure that the shipped base has too is not counted, and is not saved', async () => {
  const { code, stdout } = await check('inherited')
  expect(code).toBe(0)
  expect(stdout).toContain('VIOLATED')
  expect(oneLine(stdout).split('Passed').at(-1)).toContain(
    'It was found with 5 participants, and the base fails there too.',
  )
  expect(stdout).not.toContain('.faultline')
})

test('a violation that a list of names cannot speak of is shown and is unknown, and hides no failure', async () => {
  const { code, stdout } = await check('unlisted')
  expect(code).toBe(2)
  expect(oneLine(stdout)).toMatch(
    /total.* in a generated world\. It was found with 3 requests\. Unknown: .*as a function/,
  )
  const both = await check('unlistedAndWrong')
  expect(both.code).toBe(1)
  expect(oneLine(both.stdout)).toContain('It was found with 5 requests.')
})

test('a limit of Faultline that a large world exceeds is no failure', async () => {
  const { targets } = JSON.parse((await check('manyTimers', '--json')).stdout)
  expect(targets[0].worlds.largest.operations).toBeGreaterThan(20)
  expect(targets).toMatchObject([{ verdict: 'valid' }])
})

test.each([
  ['unworldly', '', false],
  ['bug', '--config three-willing', true],
  ['bug', '--config willing --path 0', true],
  ['bug', '--faults {"crash":0}', true],
])('%s %s gets no worlds, and says so if a flag is the reason', async (name, flags, isMentioned) => {
  const { stdout } = await check(name, flags)
  expect(stdout).toContain('Passed')
  expect(stdout).not.toMatch(/\d generated world/)
  expect(/Not checked .*generated worlds/.test(oneLine(stdout))).toBe(isMentioned)
})

describe('a saved failure of a world', () => {
  const saved = (cwd: string) => readdirSync(join(cwd, '.faultline')).filter((name) => name.endsWith('.json'))
  const command = 'check worlds.ts/bug --quick --workers 1'
  /** The passes of the fixed and the limited design have tests of their own, with all budgets. */
  const BRIEFLY = '--runs 10 --states 0 --guided 0'
  const filesAfterFailure = shared(async () => {
    const cwd = projectWith('worlds.ts')
    await quickly(command, { cwd })
    return filesIn(cwd)
  })
  async function checkAfter(edit: (source: string) => string, flags = BRIEFLY) {
    const cwd = projectWithFiles(await filesAfterFailure())
    expect(saved(cwd)).toHaveLength(1)
    writeFileSync(join(cwd, 'worlds.ts'), edit(readFileSync(WORLDS, 'utf8')))
    return { ...(await quickly(`${command} --seed 2 ${flags}`, { cwd })), left: saved(cwd) }
  }

  test('is replayed before any other work', async () => {
    const { code, stdout, left } = await checkAfter((source) => source, '--verbose')
    expect({ code, left: left.length }).toEqual({ code: 1, left: 1 })
    expect(stdout).toContain(`.faultline/${left[0]}`)
    expect(oneLine(stdout)).toContain('It was found with 4 participants.')
    expect(stdout).toMatch(/not checked/i)
  })

  test('no longer fails the check once the bug is fixed', async () => {
    const { code, stdout } = await checkAfter((source) =>
      source.replace("'three-votes', 'commit'", "'three-votes', 'wait'"),
    )
    expect(oneLine(stdout)).toMatch(/generated-world\S+ .*no longer possible/)
    expect(code).toBe(0)
  })

  test('is set aside once the suite rules its world out', async () => {
    const limit = 'suite(threeVotes, atomicity, { worlds: { participants: 3 } })'
    const { code, left } = await checkAfter((source) => source.replace('suite(threeVotes, atomicity)', limit))
    expect({ code, left }).toEqual({ code: 0, left: [] })
  })
})

test.each(['bug', 'own'])('the report of %s is the same on any number of workers', async (name) => {
  const { stdout } = await faultline(`check ${WORLDS}/${name} --quick --workers 3`)
  expect(stdout).toBe((await check(name)).stdout)
})

describe('a failure that needs both size and time', () => {
  test('is repeated by its command and by its saved failure, until its property is limited to the horizon', async () => {
    const cwd = projectWith('archives.ts')
    const command = 'check archives.ts/fullAndOld --quick --workers 1'
    const { code, stdout } = await quickly(command, { cwd })
    expect(code).toBe(1)
    expect(oneLine(stdout)).toContain('It was found with 6 records and 86,401 ticks.')
    expect((await repeating(`${printedIn(stdout)} --no-database`, { cwd })).stdout).toContain('86,401 ticks pass')
    const { targets } = JSON.parse((await quickly(`${command} --json`, { cwd })).stdout)
    expect(targets.at(-1).saved).toMatchObject([{ status: 'fails' }])
  })
})

test('a constant that no world reaches is named', async () => {
  const { code, stdout } = await quickly(`check ${model('archives.ts')}/thousand --quick --workers 1`, {
    cwd: folder(),
  })
  expect(code).toBe(0)
  expect(oneLine(stdout)).toMatch(
    /Not checked .*the limit MOST = 1000 \(\S*archives\.ts:\d+\), which no generated world/,
  )
})

test('exhaust names a constant beyond its scope', async () => {
  const exhaust = (target: string) => quickly(`exhaust ${model(target)} --workers 1`, { cwd: folder() })
  const { code, stdout } = await exhaust('archives.ts/thousand')
  expect(code).toBe(0)
  expect(oneLine(stdout)).toMatch(/Not checked .*the limit MOST = 1000 \(\S*archives\.ts:\d+\)/)
  expect((await exhaust('archives.ts/fullAndOld')).stdout).toContain('the limit FULL = 6')
  expect((await exhaust(`archives.ts/fullAndOld --config {"records":5}`)).stdout).not.toContain('the limit')
})

test('a recovery that sends only one page of its backlog fails, and is not advised to declare its sends durable', async () => {
  const cwd = projectWith('outboxes.ts')
  const { code, stdout } = await quickly('check outboxes.ts/pageOfTen --quick --workers 1 --no-database', { cwd })
  expect(code).toBe(1)
  expect(oneLine(stdout)).toContain('It was found with 11 orders.')
  expect(oneLine(stdout)).toContain('sends event to broker (10 times)')
  expect(oneLine(stdout)).toMatch(/In step \d+, service sends messages of that type again/)
  expect(stdout).not.toContain('unsent: 0')
  const again = await repeating(printedIn(stdout), { cwd })
  expect(again.stdout).toContain('VIOLATED: every order is published')
})

test('the messages that one crash loses are folded, with the operations that sent them', {
  tags: ['long'],
}, async () => {
  const cwd = projectWith('outboxes.ts')
  const { stdout } = await quickly('check outboxes.ts/pageOfThirty --quick --workers 1 --no-database', { cwd })
  const drops = stdout.match(/LOST in the crash/g)!
  expect(drops.length).toBeLessThan(5)
  expect(stdout).toMatch(/steps \d+–\d+: 2\d more rounds like step \d+,/)
})

test('a world fails with its counterexample although `fields` leaves out a field of the configuration', async () => {
  const cwd = projectWith('outboxes.ts')
  const file = join(cwd, 'outboxes.ts')
  // A page of two orders gives a short counterexample, which is much cheaper to shrink.
  const source = readFileSync(file, 'utf8').replace('pending.take(10)', 'pending.take(2)')
  writeFileSync(file, source.replace('{ orders: 2 }', '{ orders: 2, region: 1 }'))
  const { stdout, stderr } = await quickly('check outboxes.ts/pageOfTen --quick --workers 1 --no-database', { cwd })
  expect(stderr).not.toContain('error:')
  expect(oneLine(stdout)).toContain('in a generated world. It was found with 3 orders.')
  expect(stdout).toContain('VIOLATED: every order is published')
  const changed = await quickly(['check', 'outboxes.ts/pageOfTen', '--config', '{"region":2}'], { cwd })
  expect(changed.stderr).toContain("no field 'region'")
})

test('a merge of shards tries the same worlds', async () => {
  const cwd = projectWith('worlds.ts')
  const { results } = await runShards('check worlds.ts/own', 2, cwd)
  const { report } = await observe(`merge ${results}`, cwd)
  expect(oneLine(report.stdout)).toContain('It was found with 5 requests.')
  expect(report).toEqual((await observe('check worlds.ts/own --workers 1', cwd)).report)
})

test('a design that survives a call which fails again and again passes its worlds', async () => {
  const { verdict, targets } = JSON.parse((await check('honestUploader', '--json')).stdout)
  expect(verdict).toBe('valid')
  expect(targets[0].worlds.count).toBeGreaterThan(10)
  expect(targets).toMatchObject([{ verdict: 'valid' }])
})
