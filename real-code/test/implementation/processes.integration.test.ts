/** Adapters that are executables: the templates, faulty ones, and the end of their processes. */
import { execFileSync, spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { Ajv } from 'ajv'
import { afterAll, expect, test, vi } from 'vitest'
import { adapter as typeScriptTemplate } from '../../../examples/implementation/templates/adapter.js'
import { System } from '../../../kernel/index.js'
import { suite } from '../../../properties/kinds/index.js'
import { sample } from '../../../test/suites/sampling.js'
import { driverOf } from '../../implementation/adapters/adapter.js'
import { compared, type ImplementationAdapter, implemented, jsonLines } from '../../implementation/index.js'
import { gossip } from './gossip.js'

const fromRoot = (path: string) => join(import.meta.dirname, `../../../${path}`)
const TEMPLATES = fromRoot('examples/implementation/templates')
const FAULTY = fromRoot('real-code/test/implementation/fixtures/faulty.py')
const folder = mkdtempSync(join(tmpdir(), 'faultline-adapters-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const comparedWith = (adapter: ImplementationAdapter<unknown, unknown>) =>
  compared(gossip, { replica: { adapter, value: ({ value }) => ({ value }) } })

const templates: Record<string, () => ImplementationAdapter<unknown, unknown>> = {
  TypeScript: () => typeScriptTemplate,
  Python: () => jsonLines('python3', ['adapter.py'], { cwd: TEMPLATES }),
  Go() {
    execFileSync('go', ['build', '-buildvcs=false', '-o', join(folder, 'go')], { cwd: join(TEMPLATES, 'go') })
    return jsonLines(join(folder, 'go'))
  },
  // Cargo is not among the requirements of the tests, so this takes a template that was built beforehand.
  ...(process.env.FAULTLINE_RUST_TEMPLATE && { Rust: () => jsonLines(process.env.FAULTLINE_RUST_TEMPLATE!) }),
}

test.each(Object.keys(templates))(
  'the %s template agrees with its model',
  { tags: ['long'], timeout: 300_000 },
  (language) => {
    const { found, reached } = sample(suite(comparedWith(templates[language]!()), []), { config: 'pair', runs: 50 })
    expect([...found.keys()]).toEqual([])
    expect(reached).toContain('the implementation of replica makes a visible step')
  },
)

test('events and replies match the schema', () => {
  const schema = JSON.parse(readFileSync(fromRoot('real-code/implementation/adapter.schema.json'), 'utf8'))
  const validate = new Ajv({ strict: false }).compile(schema)
  const driver = driverOf(templates.Python!())!
  const lines: string[] = []
  const connect = driver.connect
  driver.connect = () => {
    const connection = connect()
    const exchange = connection.exchange.bind(connection)
    connection.exchange = (events) => {
      const replies = exchange(events)
      lines.push(...events, ...replies)
      return replies
    }
    return connection
  }
  sample(suite(comparedWith({ [Symbol.for('faultline.adapter')]: driver } as never), []), { config: 'pair', runs: 10 })
  expect(new Set(lines.map((line) => JSON.parse(line).type)).size).toBe(5)
  expect(lines.filter((line) => !validate(JSON.parse(line)))).toEqual([])
  expect(validate({ sent: [{ to: 'replica1' }] })).toBe(false)
})

const hosting = (adapter: ImplementationAdapter) =>
  implemented(gossip, { replica: { adapter, timers: () => ['gossip'] } })

test('a missing executable is named', () => {
  expect(() => new System(hosting(jsonLines('./absent')) as never, {})).toThrow(
    /replica1, at its event 1 \(init\): the adapter '.\/absent' could not be started: .\/absent was not found/,
  )
})

test.each([
  ['exit', 'exited with code 3'],
  ['hang', 'did not reply within 3000 ms'],
  ['print', 'wrote something other than a reply on standard output: hello'],
  ['stray', "sent gossip to the unknown node 'replica9'"],
  ['differ', 'is not deterministic'],
])('the fault %s is reported with the node, the event and the standard error', { timeout: 60_000 }, (mode, problem) => {
  const protocol = hosting(jsonLines('python3', [FAULTY, mode], { timeoutMs: mode === 'hang' ? 3000 : 30_000 }))
  expect(() => sample(suite(protocol, []), { config: 'pair', runs: 5 })).toThrow(
    new RegExp(`replica\\d, at its event \\d+ \\(timeout gossip\\): .*${problem}[^]*\\| about to ${mode}`),
  )
})

/** A program that blocks in an adapter, which writes its own process id and its supervisor's to `file`. */
const hangingProgram = (file: string) => `
  import(${JSON.stringify(fromRoot('dist/real-code/implementation/index.js'))}).then(({ jsonLines }) =>
    jsonLines('python3', ${JSON.stringify([FAULTY, 'hang', file])}, { timeoutMs: 60000 })
      [Symbol.for('faultline.adapter')].connect().exchange(['{"type":"timeout"}']))`

function isRunning(pid: string): boolean {
  try {
    return !execFileSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).trim().startsWith('Z')
  } catch {
    return false
  }
}

test.each(['SIGINT', 'SIGKILL', 'terminate'] as const)(
  'no process is left after %s',
  { timeout: 60_000 },
  async (end) => {
    const file = join(folder, end)
    const program = hangingProgram(file)
    const owner = end === 'terminate' ? new Worker(program, { eval: true }) : spawn(process.execPath, ['-e', program])
    const pids = () => (existsSync(file) ? readFileSync(file, 'utf8').split(' ') : [])
    await vi.waitFor(() => expect(pids()).toHaveLength(2), { timeout: 25_000, interval: 200 })
    expect(pids().filter(isRunning)).toHaveLength(2)
    if (owner instanceof Worker) await owner.terminate()
    else owner.kill(end as NodeJS.Signals)
    await vi.waitFor(() => expect(pids().filter(isRunning)).toEqual([]), { timeout: 25_000, interval: 200 })
  },
)
