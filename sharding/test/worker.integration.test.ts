/** Tests `faultline worker` as a process. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { expect, onTestFinished, test } from 'vitest'
import { pollUntil } from '../../real-systems/test/servers/process.js'
import { REPOSITORY } from '../../test/cli/docs-project.js'
import { filesIn, folder, quickly } from '../../test/cli/run.js'
import { V8_FLAGS } from '../../test/harness/v8-flags.js'
import { isRunning } from '../../tools/bench/processes.js'

function startWorker(cwd = folder()) {
  const child = spawn(process.execPath, [...V8_FLAGS, join(REPOSITORY, 'dist/cli/main.js'), 'worker'], { cwd })
  onTestFinished(() => void child.kill())
  let stderr = ''
  child.stderr.on('data', (chunk) => {
    stderr += chunk
  })
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const send = async (job: object | string) => {
    child.stdin.write(`${typeof job === 'string' ? job : JSON.stringify(job)}\r\n`)
    return JSON.parse((await lines.next()).value!)
  }
  return { child, cwd, send, stderr: () => stderr }
}

const TEXT = '{"f":"write","value":1,"start":1,"end":2}\n{"f":"read","value":2,"start":3,"end":4}\n'
const untimed = (value: unknown) =>
  JSON.stringify(value, (name, field) => (/^(seconds|trace)$/.test(name) ? undefined : field))

test('answers bad jobs with errors, and good ones with the output of --json', { tags: ['long'] }, async () => {
  const { child, cwd, send } = startWorker()
  const history = { id: 'h', command: 'history', text: TEXT }
  const mistakes: [object | string, unknown, RegExp][] = [
    ['\uFEFF{"id":1', null, /^line 1: .*invalid JSON/],
    ['[]', null, /one JSON object/],
    ['{"id":9007199254740993,"command":"check"}', null, /"id" to be a string or an integer/],
    [{ id: 2, command: 'chekc' }, 2, /did you mean check/],
    [{ ...history, option: {} }, 'h', /did you mean options/],
    [{ ...history, options: { chek: 'x' } }, 'h', /did you mean check/],
    [{ ...history, text: '{"type":"ok"}' }, 'h', /^text:1:1: expected/],
    [{ id: 3, command: 'check', target: 'raft', options: { database: true } }, 3, /depend on earlier ones/],
  ]
  for (const [job, id, message] of mistakes)
    expect(await send(job)).toEqual({ id, error: { kind: 'input', message: expect.stringMatching(message) } })

  const target = 'two-phase-commit/impatient-participant'
  const checked = await send({ id: 4, command: 'check', target, options: { runs: 50, workers: 1 } })
  expect(untimed(checked.result)).toBe(untimed(JSON.parse((await quickly(`check ${target} --runs 50 --json`)).stdout)))
  expect(checked.traces[0].steps.length).toBeGreaterThan(0)
  expect(filesIn(cwd)).toEqual({})

  writeFileSync(join(cwd, 'text'), TEXT)
  const [inline, fromFile] = [await send(history), await send({ id: 5, command: 'history', files: ['text'] })]
  expect(inline.result.verdict).toBe('invalid')
  expect(untimed(inline.result)).toBe(untimed(fromFile.result))
  child.stdin.end()
  expect(await once(child, 'exit')).toEqual([0, null])
})

const specification = (top: string, read: string) => `
import { writeSync } from 'node:fs'
import { reject } from 'faultline/checkers'
${top}
export const cell = {
  name: 'cell',
  initial: 0,
  operations: { write: { kind: 'write', step: (_, { input }) => input }, read: { kind: 'read', step: (state) => ${read} } },
}`

test("survives a model's output and crash, loads a specification once, and notices an edit", async () => {
  const { cwd, send, stderr } = startWorker()
  const job = { id: 1, command: 'history', text: TEXT, options: { model: 'cell.ts' } }
  const noise = "console.log('loaded'); writeSync(1, 'raw\\n'); import { accepts } from './rule.js'"
  writeFileSync(join(cwd, 'cell.ts'), specification(noise, "(accepts() ? state : reject('no'))"))
  writeFileSync(join(cwd, 'rule.ts'), 'export const accepts = () => true')
  for (let i = 0; i < 20; i++) expect((await send(job)).result.verdict).toBe('valid')
  await pollUntil('the output', async () => stderr().includes('raw'))
  expect(stderr()).toBe('loaded\nraw\n')
  writeFileSync(join(cwd, 'rule.ts'), 'export const accepts = () => process.exit(3)')
  expect(await send(job)).toEqual({ id: 1, error: { kind: 'crash', message: expect.stringContaining('exit code 3') } })
  writeFileSync(join(cwd, 'rule.ts'), 'export const accepts = () => false')
  expect((await send(job)).result.verdict).toBe('invalid')
})

test('Ctrl-C ends a job that never returns', async () => {
  const { child, cwd } = startWorker()
  const file = join(cwd, 'pid')
  const text = "import { writeFileSync } from 'node:fs'; writeFileSync('pid', String(process.pid)); for (;;);"
  writeFileSync(join(cwd, 'model.ts'), text)
  child.stdin.write('{"id":1,"command":"check","target":"model.ts"}\n')
  await pollUntil('the job', async () => existsSync(file) && readFileSync(file, 'utf8') !== '')
  child.kill('SIGINT')
  expect(await once(child, 'exit')).toEqual([130, null])
  await pollUntil('the end of the job', async () => !isRunning(Number(readFileSync(file, 'utf8'))))
})
