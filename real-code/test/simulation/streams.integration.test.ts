/** Real code that draws random values is checked on several streams, and a proof says what stood still. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Record } from 'immutable'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import { check, exhaust, replay } from '../../../api/index.js'
import { testSuite } from '../../../api/vitest.js'
import { settingOfTrace } from '../../../explore/analyses/stepper/offer.js'
import { Session } from '../../../explore/analyses/stepper/session.js'
import { type AnyView, vocabulary } from '../../../kernel/index.js'
import { type AnyProperty, always, type Suite, sometimes, suite } from '../../../properties/kinds/index.js'
import type { Job } from '../../../runner/workers/messages.js'
import { checkInProcess } from '../../../test/api/check-in-process.js'
import { lastLineOf } from '../../../test/api/last-line.js'
import { quickly, reloading } from '../../../test/cli/run.js'
import { observe, projectWith, runShards } from '../../../test/cli/sharded.js'
import { formatTrace, parseTrace, type Trace } from '../../../traces/index.js'
import { type InitEvent, implemented, inProcess } from '../../implementation/index.js'
import { keyValueStore, postgres } from '../../simulation/index.js'
import { simulateSource } from './inline-program.js'
import { scriptSimulation } from './postgres/scripts.js'
import { scripted } from './redis-scripts.js'

const returns =
  (wanted: unknown) =>
  ({ history }: AnyView): boolean =>
    history.some(({ type, value }) => type === 'ok' && value === wanted)
const isSilent = ({ history }: AnyView): boolean => history.every(({ type }) => type !== 'ok')
const neverBad = always<AnyView>('never bad', (view) => !returns('bad')(view))

/** One node, whose only method has this body. */
function program(body: string, options: object = {}, properties: readonly AnyProperty[] = [neverBad]): Suite {
  const source = `import { randomBytes, randomInt, randomUUID } from 'node:crypto'
    export const app = ({ call, disk }) => ({ async run() { ${body} } })`
  const protocol = simulateSource(source, { cluster: { app: 1 }, workload: [[{ f: 'run' }]], ...options })
  return suite(protocol as never, properties as never)
}

const UNLUCKY = "return Math.random() < 0.3 ? 'bad' : 'good'"

const failureOf = async (subject: Suite, options: object = {}) =>
  (await check(subject, options)).targets[0]!.properties.find(({ verdict }) => verdict === 'invalid')

const traceOf = async (subject: Suite): Promise<Trace> => (await check(subject)).traces[0]!

test('a stop among the other streams leaves no pass, since a later one might fail', async () => {
  const subject = program("return Math.random() < 2 ? 'good' : 'bad'")
  const outcomeIfStopped = async (isStopped: boolean) => {
    const stopAfter = (job: Job): boolean => isStopped && 'target' in job && job.target.stream === 1
    return (await checkInProcess(subject, { quick: true, workers: 1 }, { stopAfter })).outcomes[0]!
  }
  const [finished, stopped] = [await outcomeIfStopped(false), await outcomeIfStopped(true)]
  expect([finished.verdict, stopped.verdict]).toEqual(['valid', 'unknown'])
  // Unfinished direct runs withhold the pass too, but only in a check that still has some to make.
  expect(stopped.ledger.about(neverBad.name).stop).toMatchObject({ by: 'limit' })
})

describe('a violation on another stream', () => {
  test.each([
    'Math.random()',
    'randomUUID()',
    'randomInt(1e6)',
    "randomBytes(4).toString('hex')",
    'crypto.getRandomValues(new Uint32Array(1))[0]',
  ])('is found with %s', async (draw) => {
    const { steps } = await traceOf(program(`return String(${draw})`, {}, [always<AnyView>('no result', isSilent)]))
    const usual = steps.at(-1)!.client.at(-1)!.value
    const failure = await failureOf(program(`return String(${draw}) === '${usual}' ? 'good' : 'bad'`))
    expect(failure?.counterexample?.stream).toBe(1)
  })

  test.each([{}, { quick: true }, { runs: 30 }, { bail: true }])('fails a check with %j', async (options) => {
    expect((await failureOf(program(UNLUCKY), options))?.counterexample?.stream).toBeGreaterThan(0)
  })

  test('fails exhaust', async () => {
    expect(await exhaust(program(UNLUCKY))).toMatchObject({
      verdict: 'invalid',
      traces: [{ stream: expect.any(Number) }],
    })
  })

  test('is not looked for in the one run of path', async () => {
    expect(await failureOf(program(UNLUCKY), { path: 0 })).toBeUndefined()
  })

  test('is found if only a failed call leads to the draw', async () => {
    const body = `try { await call('store', 'set', 'x', 1); return 'good' } catch { ${UNLUCKY} }`
    const failure = await failureOf(program(body, { roles: { store: keyValueStore() }, faults: { callFailure: 1 } }))
    expect(failure?.counterexample?.stream).toBeGreaterThan(0)
  })

  test('may be an operation that hangs', async () => {
    const failure = await failureOf(program("if (Math.random() < 0.3) await new Promise(() => {}); return 'good'"))
    expect(failure).toMatchObject({ name: 'no operation hangs', counterexample: { stream: expect.any(Number) } })
  })

  test('is shrunk, replayed and explored on its stream', async () => {
    const subject = program(UNLUCKY)
    const trace = parseTrace(formatTrace(await traceOf(subject)), 'trace.json')
    expect(trace.stream).toBeGreaterThan(0)
    expect(trace.minimality).toBe('shortest')
    expect(await replay(trace, { suite: subject })).toMatchObject({ verdict: 'invalid' })
    expect(new Session(subject, settingOfTrace(subject, trace)).system.cluster.stream).toBe(trace.stream)
  })
})

test('an error on another stream names it', async () => {
  const subject = program("if (Math.random() < 0.3) (await import('node:child_process')).exec('true')")
  await expect(check(subject)).rejects.toThrow(/This happened on stream \d+ of random values/)
})

test('another stream may reach a sometimes', async () => {
  const subject = program(UNLUCKY, {}, [sometimes<AnyView>('unlucky', returns('bad'))])
  expect(await check(subject)).toMatchObject({ verdict: 'valid' })
  expect(await exhaust(subject)).toMatchObject({ verdict: 'valid' })
})

describe('a proof', () => {
  const twice = { workload: [[{ f: 'run' }, { f: 'run' }]] }

  test.each([
    ['ids', "const id = randomUUID(); if (disk[id]) return 'bad'; disk[id] = true"],
    [
      'letters as ids',
      "const id = Math.random().toString(36).slice(2, 8); if (disk[id]) return 'bad'; disk[id] = true",
    ],
    ['jitter', "await new Promise((done) => setTimeout(done, 100 * Math.random())); return 'good'"],
  ])('of a program with %s covers one stream', async (_, body) => {
    const subject = program(body, twice)
    expect(await lastLineOf(subject)).toMatch(/^Passed\. Proved for this scope, for one stream of random values: all/)
    expect((await exhaust(subject)).proofLimits).toEqual({ oneStream: true })
  })

  test('has no limit if the program neither draws nor reads the clock', async () => {
    const subject = program("return 'good'")
    expect((await check(subject)).targets[0]!.proofLimits).toBeUndefined()
    expect(await lastLineOf(subject)).toMatch(/^Passed\. Proved for this scope: all/)
  })

  test('says that time stands still, and the suggested clock lets a key expire', async () => {
    const body = "disk.seenAt ??= Date.now(); return Date.now() - disk.seenAt >= 60_000 ? 'bad' : 'good'"
    expect(await lastLineOf(program(body, twice))).toMatch(/Proved for this scope, while time stands still: all/)
    expect((await check(program(body, twice))).targets[0]!.proofLimits).toEqual({ stillTime: true })
    const timed = program(body, { ...twice, clock: { horizon: 1, tickMs: 60_000 } })
    expect(await failureOf(timed)).toMatchObject({ name: 'never bad' })
  })
})

test.each([
  [
    'PostgreSQL',
    () => scriptSimulation(postgres({ setup: '' }), { config: { scripts: [['select random()']], connection: {} } }),
  ],
  ['Redis', () => scripted([[['EVAL|return math.random(1000000)|0']]])],
])('what %s draws differs on another stream', async (name, simulate) => {
  const protocol = simulate() as never
  const { steps } = await traceOf(suite(protocol, [always<AnyView>('no result', isSilent)] as never))
  const usual = JSON.stringify(steps.at(-1)!.client.at(-1)!.value)
  const isUsual = ({ history }: AnyView): boolean =>
    history.every(({ type, value }) => type !== 'ok' || JSON.stringify(value) === usual)
  const failure = await failureOf(suite(protocol, [always<AnyView>('usual', isUsual)] as never), { runs: 2 })
  expect(failure?.counterexample?.stream, name).toBe(1)
})

describe('code behind an adapter', () => {
  const { role, protocol } = vocabulary<{ role: 'node' }>()
  const model = protocol({
    name: 'drawing',
    roles: { node: role({ init: () => Record({ value: 0 })() }) },
    cluster: () => ({ node: 1 }),
    configs: { default: {} },
    workload: () => [],
  })

  /** The node shows a number, which its only action replaces by the result of `draw`. */
  function drawing(draw: (init: InitEvent) => number, isGood: (value: number) => boolean): Suite {
    const adapter = inProcess<number, never>(
      (init) => (event) => (event.type === 'init' ? { state: -1, actions: ['draw'] } : { state: draw(init) }),
    )
    const code = implemented(model, { node: { adapter, state: (value: number) => ({ value }) } })
    const holds = (view: AnyView): boolean => isGood((view.stateOf('node') as { value: number }).value)
    return suite(code as never, [always<AnyView>('good', holds)] as never)
  }

  test.each([
    ['Math.random', () => Math.floor(Math.random() * 10)],
    ['its seed', ({ seed }: InitEvent) => seed % 10],
  ])('that draws from %s gets other streams', async (_, draw) => {
    const usual = (await traceOf(drawing(draw, (value) => value < 0))).steps[0]!.changes[0]!.after
    const failure = await failureOf(drawing(draw, (value) => value < 0 || value === usual))
    expect(failure?.counterexample?.stream).toBeGreaterThan(0)
    expect(await lastLineOf(drawing(draw, (value) => value < 10))).toContain('for one stream of random values')
  })

  describe('in Vitest', () => {
    const warnings: unknown[] = []
    beforeAll(() => {
      const spy = vi.spyOn(console, 'warn').mockImplementation((line) => void warnings.push(line))
      return () => spy.mockRestore()
    })
    testSuite(
      drawing(
        () => Math.random(),
        (value) => value < 1,
      ),
    )

    test('has a note on its proof', () => {
      expect(warnings).toContainEqual(expect.stringMatching(/^note: the proofs of .* for one stream of random values$/))
    })
  })

  test('that does not draw has a plain proof', async () => {
    const subject = drawing(
      () => 3,
      (value) => value < 10,
    )
    expect(await lastLineOf(subject)).toContain('Proved for this scope: all')
  })
})

describe('the command line', () => {
  const MODEL = `import { always, suite } from 'faultline'
    import { simulation } from 'faultline/simulation'
    const app = simulation({ name: 'app', file: 'app.js', cluster: { app: 1 }, workload: [[{ f: 'run' }, { f: 'run' }]] })
    export const checks = suite(app, [always('never bad', ({ history }) => history.every(({ value }) => value !== 'bad'))])`
  const write = (cwd: string, body: string): void =>
    writeFileSync(join(cwd, 'app.js'), `export const app = () => ({ async run() { ${body} } })`)

  function projectOf(body: string): string {
    const cwd = projectWith()
    writeFileSync(join(cwd, 'app.check.js'), MODEL)
    write(cwd, body)
    return cwd
  }

  test('saves a failure with its stream, repeats it there, and removes it once it is fixed', async () => {
    const cwd = projectOf(UNLUCKY)
    const { code, stdout, stderr } = await reloading('check app.check.js --workers 1', { cwd })
    expect([code, stdout]).toEqual([1, expect.stringMatching(/their stream,\s+number [1-9]/)])
    const file = /again: faultline replay (\S+)/.exec(stdout + stderr)![1]!
    expect(JSON.parse(readFileSync(join(cwd, file), 'utf8')).stream).toBeGreaterThan(0)
    expect((await quickly(['replay', file], { cwd })).code).toBe(1)
    expect((await reloading('check app.check.js --workers 1', { cwd })).stdout).toContain(`${file} still fails`)
    write(cwd, "return Date.now() && 'good'")
    const fixed = await reloading('check app.check.js --workers 1', { cwd })
    expect(fixed.stdout + fixed.stderr).toContain('no longer fails')
    expect(fixed.stdout).toContain('add clock: { horizon: 1, tickMs: 60_000 }')
    expect(fixed.stdout).not.toContain('other stream')
  })

  test('gives one report on two workers, and from shards', async () => {
    const cwd = projectOf(UNLUCKY)
    const command = 'check app.check.js --no-database'
    const whole = await observe(`${command} --workers 1`, cwd)
    expect(whole.report.code).toBe(1)
    expect((await observe(`${command} --workers 2`, cwd)).report).toEqual(whole.report)
    const { results } = await runShards(command, 2, cwd)
    const merged = await quickly(['merge', join(results, '1.json'), join(results, '2.json'), '--no-database'], { cwd })
    expect(merged.stderr).not.toContain('merge executes')
    expect([merged.code, merged.stdout]).toEqual([1, expect.stringMatching(/their stream,\s+number [1-9]/)])
  })
})
