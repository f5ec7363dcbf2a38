/**
 * `faultline record ./adapter.ts` as a process: reports, signals and adapters that misbehave.
 * @module-tag long
 */
import type { ChildProcess } from 'node:child_process'
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { RecordOutput } from '../../../api/index.js'
import { blocks } from '../../../test/cli/docs-project.js'
import { faultline, folder, quickly } from '../../../test/cli/run.js'
import { pollUntil } from '../servers/process.js'
import { checkLater } from './run.js'

const STORE = new URL('./memory-store.ts', import.meta.url).href

/** Creates a project whose adapter writes the file `removed` in its teardown. */
function project(intercept = 'undefined', members = ''): string {
  const cwd = folder()
  const source = `import { writeFileSync } from 'node:fs'
import { memoryAdapter } from '${STORE}'
export default { ...memoryAdapter(${intercept}), teardown: () => writeFileSync('removed', ''), ${members} }`
  writeFileSync(join(cwd, 'store.mts'), source)
  return cwd
}

/** Sends a signal once the history has some length. */
async function signalled(cwd: string, signal: NodeJS.Signals) {
  const file = join(cwd, 'h.jsonl')
  const meanwhile = (child: ChildProcess) =>
    void pollUntil('a history', async () => existsSync(file) && statSync(file).size > 30_000).then(() =>
      child.kill(signal),
    )
  const args = 'record store.mts --workload list-append --duration 1h --rate 1000 --history h.jsonl --workers 1'
  return { file, ...(await faultline(args, { cwd, meanwhile })) }
}

test('the adapter of the manual passes, and each run gets a file of its own', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'adapter.ts'), blocks('docs/real-systems/recording.md', 'ts')[0]!)
  const text = await quickly('record adapter.ts --operations 100 --html page.html', { cwd })
  expect(text.code, text.stderr).toBe(0)
  expect(text.stderr).toMatch(
    /^recording register on my-store to faultline-traces\/my-store-register.jsonl .*\nusing .*faultline_\w{12}/,
  )
  expect(text.stdout).toMatch(/^recorded 108 operations in .*\n✓ \S+ {2}linearizable .*\npage: page.html\n$/)
  const json = await quickly('record adapter.ts --operations 100 --json', { cwd })
  const { recording, ...report } = JSON.parse(json.stdout) as RecordOutput
  expect(recording).toMatchObject({ file: 'faultline-traces/my-store-register-2.jsonl', ok: 108, cleanedUp: true })
  const later = JSON.parse((await quickly(['history', recording.file!, '--json'], { cwd })).stdout) as RecordOutput
  expect(later).toEqual({ ...report, files: [{ ...report.files[0], seconds: expect.any(Number) }] })
})

test.each(['SIGINT', 'SIGTERM'] as const)('%s tears down, and reports what was recorded as unknown', async (signal) => {
  const cwd = project()
  const { code, stdout } = await signalled(cwd, signal)
  expect([code, existsSync(join(cwd, 'removed'))]).toEqual([2, true])
  expect(stdout).toContain('no violation was found, but the recording is incomplete: interrupted')
})

test('after SIGKILL the history can be checked, and does not pass', async () => {
  const { file, signal } = await signalled(project(), 'SIGKILL')
  expect(signal).toBe('SIGKILL')
  const { verdict, reason } = await checkLater(file, { check: 'strict-serializable' })
  expect([verdict, reason]).toEqual(['unknown', expect.stringContaining('the recording ends before its final reads')])
})

test('a second Ctrl-C during teardown says what is left', async () => {
  const cwd = project('undefined', "teardown: () => new Promise(() => process.kill(process.pid, 'SIGINT'))")
  const { code, stderr } = await signalled(cwd, 'SIGINT')
  expect(code).toBe(130)
  expect(stderr).toMatch(/warning: exited before the cleanup: remove what was written under faultline_/)
})

test('an uncaught error of the adapter is reported without its password, and leftover timers do not block the exit', async () => {
  const stray =
    "setup() { setInterval(() => {}, 1000); setTimeout(() => { throw new Error('lost ' + process.env.DB_PASSWORD) }) }"
  const cwd = project('undefined', stray)
  const { code, stderr } = await faultline('record store.mts --duration 1h --rate 100', {
    cwd,
    env: { DB_PASSWORD: 'hunter2' },
  })
  expect([code, existsSync(join(cwd, 'removed'))]).toEqual([254, true])
  expect(stderr).toMatch(/\nerror: uncaught error in the adapter: lost \*\*\*\n$/)
})

test('an adapter that exits with 0 does not pass', async () => {
  const { code, stderr } = await faultline('record store.mts', { cwd: project('() => process.exit(0)') })
  expect(code).toBe(254)
  expect(stderr).toContain('error: the adapter ended the process before the history was checked')
})

test('a violation has the exit code 1, a core and a page', async () => {
  const cwd = project("(op, apply) => op.f === 'write' && op.value % 5 === 0 ? { type: 'ok' } : apply()")
  const { code, stdout } = await quickly('record store.mts --operations 200 --clients 2 --html page.html', { cwd })
  expect(code).toBe(1)
  expect(stdout).toMatch(/not linearizable[\s\S]*written: faultline-traces\/store-register-core.jsonl/)
  expect((await checkLater(join(cwd, 'faultline-traces/store-register-core.jsonl'))).verdict).toBe('invalid')
  expect(readFileSync(join(cwd, 'page.html'), 'utf8')).toContain('not linearizable')
})
