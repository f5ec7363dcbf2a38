/** `check` and `exhaust` say what a variant or an edited copy gained and cost. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, folder, model, quickly } from '../run.js'

const FILE = model('changed.ts')
const TO_ALL = [`${model('inheriting.ts')}/corrected`]

function resultOf({ stdout }: { readonly stdout: string }) {
  const result = JSON.parse(stdout)
  return result.targets?.[0] ?? result
}

test.each(['check', 'exhaust'])('%s names a gained guarantee and its price in three lines', async (command) => {
  const { stdout, code } = await quickly([command, ...TO_ALL])
  expect(/^Change.*(\n .*)*/m.exec(stdout)?.[0].split('\n')).toEqual([
    "Change       gained 'linearizable': proved (base: violated)",
    '             read takes 2 message delays (base: 0)',
    '             base: weak; sampled in runs without faults; --verbose lists 1 more',
  ])
  expect(code).toBe(0)
})

test('a pass without a complete search is no gain', async () => {
  const { verdict, proved, change } = resultOf(
    await quickly(['check', ...TO_ALL, '--states', '0', '--runs', '100', '--json']),
  )
  expect([verdict, proved, change.gained]).toEqual(['valid', false, []])
})

test('a proof is no gain if it leaves out the fault that the base needs for its violation', async () => {
  const flags = ['--config', 'one-writer-clock-back', '--faults', '{"clock":0}', '--json']
  const { verdict, complete, change } = resultOf(await quickly(['exhaust', `${FILE}/unchanged`, ...flags]))
  expect([verdict, complete, change]).toEqual(['valid', true, undefined])
})

test('a wrong design gets no credit for its speed', async () => {
  const { verdict, change } = resultOf(
    await quickly(['exhaust', `${FILE}/toOne`, '--config', 'abd-write-all', '--json']),
  )
  expect([verdict, change]).toEqual(['invalid', undefined])
})

test('the result is the same for other seeds, workers and shards', { tags: ['long'] }, async () => {
  const cwd = folder()
  const check = ['check', ...TO_ALL, '--runs', '100', '--json']
  const { change } = resultOf(await quickly(check, { cwd }))
  expect(change).toMatchObject({
    base: 'weak',
    gained: ['linearizable'],
    costs: [{ operation: 'read' }, { operation: 'write' }],
  })
  expect(resultOf(await faultline([...check, '--seed', '7', '--workers', '2'], { cwd })).change).toEqual(change)
  for (const shard of [1, 2])
    writeFileSync(join(cwd, `${shard}.json`), (await quickly([...check, '--shard', `${shard}/2`], { cwd })).stdout)
  expect(resultOf(await quickly('merge 1.json 2.json --json', { cwd })).change).toEqual(change)
})

test.each([
  ['an untouched copy', '...prepares,', undefined],
  ['an edited copy', '...prepares, ...prepares,', { min: 6, max: 6 }],
])('%s is compared with the shipped model', async (_, prepares, base) => {
  const cwd = folder()
  await quickly('init . --from two-phase-commit', { cwd })
  const file = join(cwd, 'models/two-phase-commit/model.ts')
  writeFileSync(file, readFileSync(file, 'utf8').replace('...prepares,', prepares))
  const flags = [
    '--config',
    'willing',
    '--property',
    'no participant commits while another aborts',
    '--quick',
    '--json',
  ]
  const { verdict, change } = resultOf(await quickly(['check', 'two-phase-commit.check.ts', ...flags], { cwd }))
  expect([verdict, change?.costs[0].base]).toEqual(['valid', base])
})
