/** The commands that read a model's source or its traces, on a machine with processes. */
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../cli/run.js'

const SOURCE = `import { always } from 'faultline'
import { oneOf, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
const { machine, sequence } = variables((_: { isSafe: boolean }) => ({ count: oneOf(0, 1, 2, 3) }))
const counter = machine({
  name: 'counter', configs: { safe: { isSafe: true }, racy: { isSafe: false } }, init: () => ({ count: 0 }),
  processes: ({ isSafe }) => ({ worker: sequence({ for: ['a', 'b'], locals: { seen: 0 }, steps: {
    Read: ({ count }) => ({ seen: count }),
    Write: ({ count, seen }) => {
      if (isSafe && count !== seen) return { goto: 'start' }
      if (count > 2) return { goto: 'Unused' }
      return { count: seen + 1, goto: 'done' }
    },
    Unused: () => ({ count: 0 }),
  } }) }),
})
export const checks = machineSuite(counter, [
  always('both count', ({ at, count }) => at.keys.some((id) => at.get(id) !== 'done') || count === 2),
])
`

test('a counterexample has the lines of its steps, and can be replayed, explained, exported and shown as a page', async () => {
  const cwd = dirname(fileWith(SOURCE, 'counter.ts'))
  const run = (command: string) => quickly(command, { cwd })
  const found = await run('exhaust counter.ts --config racy')
  expect(found.stdout).toMatch(/worker\.Write\(a\) +count 0→1; counter\.ts:12\n/)
  const trace = /replay (\S+)/.exec(found.stdout)![1]!
  expect(await run(`replay ${trace}`)).toMatchObject({ code: 1, stdout: expect.stringContaining('worker.Write(b)') })
  expect((await run(`explain ${trace}`)).stdout).toMatch(/counter\.ts:1[02]/)
  expect(JSON.parse((await run(`show ${trace} --export itf`)).stdout).vars).toContain('seen')
  await run(`show ${trace} --html page.html`)
  expect(readFileSync(join(cwd, 'page.html'), 'utf8')).toContain('worker.Write(a)')
})

test('a deadlock is saved, replayed and shown as a page, and a pass says where a process may wait', async () => {
  const stuck = SOURCE.replace("return { goto: 'start' }", 'return false')
  const cwd = dirname(fileWith(stuck, 'counter.ts'))
  const run = (command: string) => quickly(command, { cwd })
  const found = await run('check counter.ts --config safe --runs 10')
  expect(found).toMatchObject({ code: 1, stdout: expect.stringMatching(/worker\([ab]\) waits at Write/) })
  const trace = /replay (\S+)/.exec(found.stdout)![1]!
  expect(await run(`replay ${trace}`)).toMatchObject({ code: 1, stdout: expect.stringContaining('waits at Write') })
  await run(`show ${trace} --html page.html`)
  expect(readFileSync(join(cwd, 'page.html'), 'utf8')).toContain('waits at Write')
  writeFileSync(join(cwd, 'allowed.ts'), stuck.replace('locals:', 'mayWait: { Write: true }, $&'))
  expect((await run('exhaust allowed.ts')).stdout).toMatch(/Assumes +a process may wait forever at worker\.Write/)
})

test('a pass names the step that never ran', async () => {
  const cwd = dirname(fileWith(SOURCE, 'counter.ts'))
  expect((await quickly('exhaust counter.ts', { cwd })).stdout).toMatch(/worker\.Unused|counter\.ts:.*14/)
})

test('after the required proofs, exhaust suggests only a configuration that it has not searched', async () => {
  const source = SOURCE.replace('racy:', 'also: { isSafe: true, other: true }, racy:')
    .replace('safe: { isSafe: true },', '$& next: { isSafe: true, other: false },')
    .replace(/\]\)\n$/, "], { proved: ['next', 'also'] })\n")
  const { stdout } = await quickly('exhaust counter.ts', { cwd: dirname(fileWith(source, 'counter.ts')) })
  expect(stdout).toMatch(/Not checked +1 other configuration\b.*--config racy/s)
})
