/** What a newcomer types first leads somewhere, and the first report fits a screen. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { flowed } from '../../traces/flowed.js'
import { expectRefused, fileWith, folder, quickly } from '../run.js'

test('the usual name of a family works in every command that takes a protocol', async () => {
  const cwd = folder()
  for (const [command, expected] of [
    ['list LWW', /^multi-leader/],
    ['exhaust sink', /^idempotent-sink · orders/],
    ['check 2PC/impatient-participant --quick', /two-phase-commit\/impatient-participant/],
    ['check two-phase-commit/impatient-participant --against 2pc --runs 20', /two-phase-commit/],
    ['check 2pc --against impatient-participant --runs 20', /two-phase-commit/],
    ['list XA', /^xa-commit/m],
    ['list cdc', /^upsert-sink/m],
    ['check changefeed --runs 20', /change-feed/],
    ['init copy --from crdt', /crdt-state\.check\.ts --expected/],
  ] as const)
    expect((await quickly(command, { cwd })).stdout, command).toMatch(expected)
  await expectRefused('systems saga', /faultline check order-saga/)
  await expectRefused('check lww-register', /did you mean multi-leader\?/)
  await expectRefused('check quorum-replication', /did you mean quorum-store\?/)
  await expectRefused('init other --from saga-pattern', /did you mean order-saga\?/)
  await expectRefused('check raft-leas', /did you mean raft-lease\?/)
})

test('a folder with such a name is never taken for the shipped model', async () => {
  const cwd = folder()
  mkdirSync(join(cwd, 'saga'))
  const { code, stderr } = await quickly('check saga', { cwd })
  expect([code, stderr]).toEqual([254, expect.stringContaining('in the folder saga')])
})

test('another word for check, or a target without a command, suggests check', async () => {
  await expectRefused('test raft --quick', /unknown command 'test': did you mean faultline check raft --quick\?/)
  await expectRefused('2pc', /did you mean faultline check 2pc\?/)
})

test('the starter is a project, whose CI fails once its planted bug is no longer caught', async () => {
  const cwd = folder()
  await quickly('init .', { cwd })
  const quick = await quickly('check . --quick --no-database', { cwd })
  expect(quick).toMatchObject({ code: 0, stdout: expect.stringContaining('1 of 1 planted bug caught') })
  expect(quick.stdout).toContain('a full check: faultline check model.check.ts')

  const model = join(cwd, 'model.ts')
  const source = readFileSync(model, 'utf8')
  writeFileSync(model, source.replace('durable: []', "durable: ['log']"))
  expect(readFileSync(model, 'utf8')).not.toBe(source)
  const [, command] = JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8')).scripts['check:ci'].split(
    'faultline ',
  )
  const { code, stdout } = await quickly(`${command} --runs 100 --no-database`, { cwd: copyOf(cwd) })
  expect([code, stdout]).toEqual([1, expect.stringContaining('0 of 1 planted bug caught')])
})

/** A process loads each model once, so an edit needs another path. */
function copyOf(project: string): string {
  const copy = folder()
  for (const file of ['model.ts', 'model.check.ts']) writeFileSync(join(copy, file), readFileSync(join(project, file)))
  return copy
}

test('a report names each violation and each expectation once', async () => {
  const { stdout } = await quickly('check quorum-store --runs 300 --states 0', { cwd: folder() })
  for (const text of ['sequential', 'one read may return']) expect(flowed(stdout).split(text), text).toHaveLength(2)
  expect(stdout).toContain('✗ 4 violated: monotonic-reads, causal, sequential, linearizable')
  expect(stdout).not.toContain("write '', value ∅}, stored")
})

test('a quick check does not advise a setting that only its few runs support', { tags: ['long'] }, async () => {
  const { stdout } = await quickly('check quorum-store --config weak --property writes-follow-reads --quick', {
    cwd: folder(),
  })
  expect(flowed(stdout)).toMatch(/Fix: Set [^.]*reads=write-back/)
})

test('JSON names no strongest level if the check of one was cut short', async () => {
  const targetOf = async (command: string) =>
    JSON.parse((await quickly(`${command} --quick --json`, { cwd: folder() })).stdout).targets[0]
  const cut = await targetOf('check quorum-store/no-write-back')
  expect([cut.endedByViolation, cut.strongestConsistency]).toEqual([true, undefined])
  expect((await targetOf('check quorum-store --config abd')).strongestConsistency).toEqual(['linearizable'])
})

test('the page of a planted bug has one name for each property, and says which were cut short', {
  tags: ['long'],
}, async () => {
  const cwd = folder()
  await quickly('check quorum-store/copies-in-memory --report .', { cwd })
  const [attention] = /Needs attention.*?<\/section>/s.exec(readFileSync(join(cwd, 'index.html'), 'utf8'))!
  expect(attention).toContain('the version of a key on a replica never decreases')
  expect(attention).toMatch(/cut short.*\d+ of its other properties/)
})

test('a property may print its arguments', async () => {
  const file = fileWith(
    `import { everyStep, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, setTimer, protocol } = vocabulary()
const server = role({ init: () => next(Record({ term: 0 })(), setTimer('elect')), timeout: { elect: (state) => next(state.set('term', 1)) } })
const model = protocol({ name: 'printed', roles: { server }, cluster: () => ({ server: 1 }), configs: { default: {} }, workload: () => [] })
export const checks = suite(model, [everyStep('printable', (_, after, event) => JSON.stringify([after, event]).includes('"term":1'))])`,
    'printed.ts',
  )
  expect(await quickly(`exhaust ${file}`)).toMatchObject({ code: 0, stderr: '' })
})
