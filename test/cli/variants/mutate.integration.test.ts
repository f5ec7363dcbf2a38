/** `faultline mutate` on a small model, with suites of different strength. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { mutate } from '../../../api/mutate.js'
import type { MutateOutput } from '../../../runner/mutate/index.js'
import { beating, calledAccepted, looping, padded, reviewed, uncalled, uncalledAccepted } from '../models/mutated.js'
import { faultline, folder, LONG, quickly } from '../run.js'

const FILE = join(import.meta.dirname, '../models/mutated.ts')

/** Only a process of its own can stop a mutant that hangs. */
const run = (suite: string, ...flags: string[]) =>
  flags.includes('--mutant-time-limit')
    ? faultline(['mutate', `${FILE}/${suite}`, ...flags], LONG)
    : quickly(['mutate', `${FILE}/${suite}`, ...flags])

async function strictly(suite: string, ...flags: string[]) {
  const { code, stdout, stderr } = await run(suite, '--strict', '--json', ...flags)
  expect(stdout, stderr).not.toBe('')
  const output = JSON.parse(stdout) as MutateOutput
  const ids = (status: string) => output.mutants.filter((each) => each.status === status).map(({ id }) => id)
  return { code, ids, ...output }
}

test('reports survivors with a run, a neighbour and an entry to copy, the same on any number of workers', {
  tags: ['long'],
}, async () => {
  const page = join(folder(), 'mutants.html')
  const [one, three] = await Promise.all([
    run('unreviewed', '--workers', '1'),
    run('unreviewed', '--workers', '3', '--html', page),
  ])
  expect(one.code).toBe(0)
  expect(three.stdout).toBe(`${one.stdout}page: ${page}\n`)
  for (const line of [
    'gateway.op ends differently, and no property notices (1)',
    'shortest run: 3 steps in default, for gateway.receive.added: skip op',
    'Faultline broke it in 18 ways',
    "drop setTimer retry (line)\n      'the client is answered' catches it in default with loss: 2",
    "volatile total (line)\n      'acknowledged means stored' catches it in default with crash: 1, restart: 1",
    'broke\n  gateway.receive.added: drop cancelTimer retry (line)',
    'total 0→1\n',
    "{ mutants: ['gateway.receive.added: skip op'], differs: ['gateway.op'], because: '' },",
    'counter: 18 mutants\n  11 caught by a property\n  2 caught only by an unreached `sometimes`\n  5 survived',
    'Finished: 5 mutants survived. With --strict, that fails the command.',
  ])
    expect(one.stdout.replaceAll(/\(\S+\.ts:\d+\)/g, '(line)')).toContain(line)
  expect(readFileSync(page, 'utf8')).toMatch(
    /5 of 18 mutants survived[\s\S]*href="#-run-1"[\s\S]*id="-run-1" data-page/,
  )
})

test('--strict passes once every survivor is accepted, and the library agrees', async () => {
  const { code, ids: _, ...output } = await strictly('reviewed')
  expect([code, output.counts.accepted, output.groups]).toEqual([0, 5, []])
  expect(await mutate(reviewed, { strict: true })).toEqual(output)
})

test('a deleted property leaves a survivor that no acceptance covers', async () => {
  const { code, ids, groups } = await strictly('weakened', '--quick')
  expect([code, ids('survived')]).toEqual([1, ['store.receive.add: skip total']])
  expect(groups).toMatchObject([
    { name: 'store.total', example: { differences: [{ field: 'store.total', mutant: '0', original: '1' }] } },
  ])
})

test('outcomes are not called the same if there are none', async () => {
  const { configs, mutants } = await mutate(beating, { only: 'skip isNoted', quick: true })
  expect(configs).toMatchObject([{ compared: false }])
  expect(mutants).toMatchObject([{ status: 'survived', outcomes: 'not-compared' }])
})

test('an acceptance covers only the differences that it lists', async () => {
  const { code, mutants } = await strictly('outgrown', '--only', 'added: skip op')
  expect([code, mutants]).toMatchObject([1, [{ status: 'survived', exceedsAcceptance: ['gateway.op'] }]])
})

test('an acceptance that matches no survivor fails', async () => {
  const { code, unusedAcceptances } = await strictly('stale', '--only', 'store')
  expect([code, unusedAcceptances]).toEqual([
    1,
    [
      { id: 'store.receive.add: skip total', cause: 'caught' },
      { id: 'store: volatile log', cause: 'no-such-mutant' },
    ],
  ])
})

test('a copy of a suite with another protocol inherits no acceptance', async () => {
  const { code, counts, unusedAcceptances } = await strictly('inherited', '--only', 'volatile', '--quick')
  expect([code, counts.accepted, unusedAcceptances[0]!.cause]).toEqual([1, 0, 'other-protocol'])
})

test('a handler that never returns times out, is not a catch, and does not stop the other mutants', {
  tags: ['long'],
}, async () => {
  const flags = { only: 'invoke.add: skip op|skip total', mutantTimeLimit: 2000 }
  const { code, ids } = await strictly('looping', '--only', flags.only, '--mutant-time-limit', '2s', '--workers', '1')
  expect([code, ids('timed-out'), ids('violation')]).toEqual([
    2,
    ['gateway.invoke.add: skip op'],
    ['store.receive.add: skip total'],
  ])
  const { verdict, counts } = await mutate(looping, { ...flags, strict: true })
  expect([verdict, counts['timed-out'], counts.crash]).toEqual(['unknown', 1, 0])
})

test('a mutant that times out in one configuration is still caught by a shallow trial in another', {
  tags: ['long'],
}, async () => {
  const { code, mutants } = await strictly('hanging', '--only', 'skip isStarted', '--mutant-time-limit', '1500ms')
  expect([code, mutants]).toMatchObject([0, [{ status: 'violation', config: 'large' }]])
})

test('a mutant that passed only short checks is undecided, and not a survivor', async () => {
  const { code, mutants } = await strictly('endless', '--only', 'skip isStarted', '--quick')
  expect([code, mutants]).toMatchObject([
    2,
    [{ status: 'undecided', outcomes: 'not-compared', sampledIn: ['default'] }],
  ])
})

test('a property that a limit leaves unknown is not a catch', { tags: ['long'], timeout: 600_000 }, async () => {
  const { verdict, mutants } = await mutate(`${FILE}/slow`, {
    only: 'skip isFast',
    strict: true,
    mutantTimeLimit: 300_000,
  })
  expect([verdict, mutants]).toMatchObject(['unknown', [{ status: 'undecided', property: 'it is done' }]])
})

test('a handler that only the default check reaches has mutants', { tags: ['long'] }, async () => {
  const { code, ids, uncalledHandlers } = await strictly('rare', '--only', 'skip hasRung', '--thorough')
  expect([code, ids('survived'), uncalledHandlers]).toEqual([1, ['clock.timeout.alarm: skip hasRung'], []])
})

test('the report writes values as traces do, says how a witness was lost, and sums up what was left out', async () => {
  const { stdout } = await run('collecting', '--quick')
  expect(stdout).toContain(
    'It ends with ticker.seen = {}. No run of the original ends like this; the most similar has {a}.',
  )
  expect(stdout).toMatch(/skip isDone \(\S+:\d+\)\s+'it is done' is no longer reached in default\n/)
  expect(stdout).toContain("{ mutants: ['ticker.recover: never called'], because: '' },")
  expect(stdout).toContain('1 mutant survived, 1 acceptance went unused and 1 handler never ran.')
})

test('a handler that is never called fails --strict, unless it is accepted', async () => {
  const strict = { strict: true, quick: true }
  expect(await mutate(uncalled, strict)).toMatchObject({
    verdict: 'invalid',
    groups: [],
    uncalledHandlers: ['ticker.recover'],
  })
  expect(await mutate(uncalledAccepted, strict)).toMatchObject({
    verdict: 'valid',
    uncalledHandlers: [],
    acceptedHandlers: [{ handler: 'ticker.recover', reason: 'it is not used' }],
  })
  expect(await mutate(calledAccepted, strict)).toMatchObject({
    verdict: 'invalid',
    unusedAcceptances: [{ id: 'ticker.timeout.tick: never called', cause: 'not-uncalled' }],
  })
})

test('a mutant that stops an endless protocol differs in termination, not in responses', async () => {
  const { stdout } = await run('beating', '--only', 'retry: drop setTimer', '--quick')
  expect(stdout).toContain('The protocol stops, which it never did before')
  expect(stdout).toContain('It comes to an end. No run of the original does.')
})

test('a crash is a catch of its own kind', async () => {
  const { code, mutants } = await strictly('throwing', '--only', 'invoke.add: skip op')
  expect([code, mutants]).toMatchObject([0, [{ status: 'crash', reason: expect.stringContaining('no operation') }]])
})

test.each([
  ['failing', [1], "in config default: 'nothing is added' is violated"],
  ['inert', [2], 'there are no mutants'],
  ['unreached', [1, 2], "does not pass before mutation, in config default: 'added twice'"],
])('the suite %s is not a pass, even without --strict', async (suite, codes, message) => {
  const { code, stdout } = await run(suite)
  expect(codes).toContain(code)
  expect(stdout).toContain(message)
})

test('a stop by the time limit is not a pass', async () => {
  const { code, stdout } = await faultline('mutate raft --strict --time-limit 1s')
  expect([code, stdout]).toEqual([2, expect.stringContaining('time limit of 1 s reached')])
})

test.each([
  [[`${FILE}/unexplained`], 'expected a reason in `because`'],
  [[`${FILE}/reviewed`, '--only', 'nothing'], "expected --only to be part of a mutant's id"],
  [[`${FILE}/reviewed`, '--only', 'skip total | skip totl'], "got 'skip totl'"],
  [[FILE], 'expected one suite in'],
  [['two-phase-commit/impatient-participant'], 'got the planted bug'],
])('refuses %j', async (words, message) => {
  const { code, stderr } = await quickly(['mutate', ...words])
  expect([code, stderr]).toEqual([254, expect.stringContaining(message)])
})

test('lists the properties that no mutant violates, but not those that an earlier violation hid', async () => {
  const { unviolatedProperties, mutants } = await mutate(padded, { quick: true })
  expect(mutants.map(({ property }) => property)).not.toContain('an acknowledged addition is stored in the end')
  expect(unviolatedProperties?.map(({ name }) => name)).toEqual(['the total is not negative'])
  expect(await mutate(padded, { quick: true, only: 'volatile' })).not.toHaveProperty('unviolatedProperties')
})

test('says that only a lemma caught a mutant, in the report, the page and JSON, and still counts it as caught', async () => {
  const [only, page] = [['--only', 'skip total', '--quick'], join(folder(), 'mutants.html')] as const
  const { code, counts, mutants } = await strictly('withOnlyLemma', ...only)
  expect([code, counts.violation]).toEqual([0, 1])
  expect(mutants).toMatchObject([{ status: 'violation', property: 'acknowledged means stored', onlyLemma: true }])
  const { stdout } = await run('withOnlyLemma', ...only, '--html', page)
  expect(stdout).toMatch(/Caught only by a lemma\.[^:]+\n {2}store\.receive\.add: skip total/)
  expect(stdout).toContain('1 caught only by a lemma')
  expect(stdout).not.toContain('caught by a property')
  expect(readFileSync(page, 'utf8')).toMatch(/<h2>Caught only by a lemma<\/h2>[\s\S]*skip total/)
})

test('a mutant that violates a lemma first is credited to the contract if it violates that too', async () => {
  const { mutants } = await strictly('withLemmaAndContract', '--only', 'skip total', '--quick')
  expect(mutants).toEqual([
    { id: 'store.receive.add: skip total', status: 'violation', config: 'default', property: 'stored in the end' },
  ])
})

test('a success that is reported as a failure survives, unless a property judges failures', async () => {
  const id = 'gateway.receive.added: fail instead'
  const mutantsOf = async (suite: string) => (await strictly(suite, '--only', 'fail instead', '--quick')).mutants
  expect(await mutantsOf('withoutFailures')).toMatchObject([{ id, status: 'survived', differs: ['responses'] }])
  expect(await mutantsOf('withFailures')).toMatchObject([{ id, status: 'violation' }])
})
