/** `faultline record --local`: runs with faults, refusals, and the cleanup however a run ends. */
import type { ChildProcess } from 'node:child_process'
import { chmodSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { faultline, fileWith, folder, LONG, quickly } from '../../../test/cli/run.js'
import type { RecordOutput } from '../../recording/result.js'
import { listProcesses, type ProcessEntry } from '../../servers/process-tree.js'
import { pollUntil } from '../servers/process.js'

// The check runs in a worker thread, which only the build can start.
const { recordAndCheck } = createRequire(import.meta.url)(
  '../../../dist/api/index.js',
) as typeof import('../../../api/index.js')

const descendantsOf = (pid: number, all = listProcesses()): ProcessEntry[] =>
  all.filter(({ parent }) => parent === pid).flatMap((child) => [child, ...descendantsOf(child.pid, all)])

const isAlive = ({ pid, startedAt }: ProcessEntry): boolean =>
  listProcesses(pid).some((now) => now.startedAt === startedAt && now.state !== 'Z')

/** Starts a run whose cluster lives in a folder of its own. */
function start(args: string, env: Record<string, string> = {}) {
  const [cwd, TMPDIR] = [folder(), folder()]
  chmodSync(TMPDIR, 0o711)
  let child!: ChildProcess
  const meanwhile = (started: ChildProcess): void => {
    child = started
  }
  const ended = faultline(`record ${args} --history h.jsonl --workers 1`, {
    cwd,
    env: { TMPDIR, ...env },
    meanwhile,
    ...LONG,
  })
  onTestFinished(() => void child.kill('SIGKILL'))
  const history = (): string => (existsSync(join(cwd, 'h.jsonl')) ? readFileSync(join(cwd, 'h.jsonl'), 'utf8') : '')
  /** Returns the processes of the run, once `condition` holds for them. */
  const waitFor = async (condition: (processes: ProcessEntry[]) => boolean): Promise<ProcessEntry[]> => {
    let processes: ProcessEntry[] = []
    await pollUntil('the run to get far enough', async () => {
      if (child.exitCode !== null) throw new Error((await ended).stderr)
      processes = descendantsOf(child.pid!)
      return condition(processes)
    })
    return processes
  }
  /** Only the cache of compiled code may remain. */
  const isClean = (processes: readonly ProcessEntry[] = []): boolean =>
    !processes.some(isAlive) && readdirSync(TMPDIR).every((name) => name.startsWith('faultline-compiled-'))
  return { cwd, child, ended, history, waitFor, isClean }
}

const isPaused = (processes: readonly ProcessEntry[]): boolean => processes.some(({ state }) => state === 'T')

describe('a run with faults', () => {
  test('injects and reports each of them, and etcd stays linearizable', async () => {
    const faults = '--nemesis kill,pause,partition --nemesis-interval 1500ms'
    const run = start(`--local etcd --workload register ${faults} --duration 10m --rate 40 --timeout 2s --json`)
    // A fixed duration could be too short on a loaded machine, so the run is interrupted after its first round.
    await run.waitFor(() => run.history().split('"f":"stop-').slice(3).join().includes('"ok","f":"write"'))
    run.child.kill('SIGINT')
    const { recording, verdict } = JSON.parse((await run.ended).stdout) as RecordOutput
    expect([verdict, recording.stopped]).toEqual(['unknown', 'interrupted'])
    const complete = fileWith(run.history().replace(/.*"interrupted".*\n$/, ''), 'h.jsonl')
    const { code, stdout } = await quickly(['history', complete])
    // Without the mark of the interruption, only the missing final reads keep it from passing.
    expect(code, stdout).toBe(2)
    expect(stdout).toContain('no violation was found, but the recording ends before its final reads')
    expect(recording.cluster).toMatchObject({ layout: '3 members', settings: { 'election-timeout': '1000' } })
    const { injected } = recording.cluster!
    expect(new Set(injected.map(({ fault }) => fault))).toEqual(new Set(['kill', 'pause', 'partition']))
    expect(injected[0]!.role).toBe('leader')
    const lines = run.history().match(/(?<="nemesis","type":"info",).*(?=,"time")/g)
    expect(lines).toEqual(
      injected.flatMap(({ fault, node, role }) => [
        `"f":"start-${fault}","value":"${role} ${node}"`,
        `"f":"stop-${fault}","value":"${node}"`,
      ]),
    )
    expect(run.isClean()).toBe(true)
  })

  test('is unknown if it ends before the first one', async () => {
    const options = {
      nodes: 1,
      workload: 'set',
      operations: 100,
      nemesis: ['kill'],
      nemesisInterval: '1h',
      workers: 1,
    } as const
    const history = join(folder(), 'h.jsonl')
    const { verdict, files, recording } = await recordAndCheck(
      { local: 'redis' },
      { ...options, history, serverSettings: { hz: 20 } },
    )
    expect([verdict, recording.cluster?.injected]).toEqual(['unknown', []])
    expect(files[0]!.reason).toContain('too short to inject kill')
    expect(files[0]!.notes?.join()).toMatch(/local cluster of Redis \d.*appendonly=yes.*hz=20/)
  })
})

describe('nothing is left', { tags: ['long'] }, () => {
  const PAUSED = '--nodes 1 --nemesis pause --nemesis-interval 2s --duration 10m --rate 50'

  test('after kill -9 while PostgreSQL is paused, and the history can be checked', async () => {
    const run = start(`--local postgresql ${PAUSED}`)
    const processes = await run.waitFor((all) => isPaused(all) && run.history().includes('start-pause'))
    run.child.kill('SIGKILL')
    expect(processes.length).toBeGreaterThan(8)
    await pollUntil('the cleanup', async () => run.isClean(processes))
    const { code, stdout } = await quickly('history h.jsonl', { cwd: run.cwd })
    expect([0, 2], stdout).toContain(code)
    // The random password has 36 hexadecimal digits.
    expect(run.history() + (await run.ended).stderr).not.toMatch(/[0-9a-f]{36}/)
  })

  test.each(['SIGINT', 'SIGTERM'] as const)('after %s while Redis is paused', async (signal) => {
    const run = start(`--local redis ${PAUSED}`)
    const processes = await run.waitFor(isPaused)
    run.child.kill(signal)
    const { code, stdout } = await run.ended
    expect([code, run.isClean(processes)]).toEqual([2, true])
    expect(stdout).toContain('interrupted')
  })

  test('after Ctrl-C during the start', async () => {
    const run = start('--local postgresql')
    const processes = await run.waitFor(({ length }) => length > 1)
    run.child.kill('SIGINT')
    expect(await run.ended).toMatchObject({
      code: 2,
      stdout: expect.stringContaining('nothing was recorded: interrupted'),
    })
    expect(run.isClean(processes)).toBe(true)
  })

  test('after a server dies, which ends the run with its log and without a pass', async () => {
    const run = start('--local etcd --nodes 1 --workload register --duration 10m --rate 50')
    const processes = await run.waitFor(() => run.history().split('"ok"').length > 30)
    process.kill(processes.at(-1)!.pid, 'SIGKILL')
    const { code, stdout, stderr } = await run.ended
    expect([code, run.isClean(processes)]).toEqual([2, true])
    expect(stderr).toMatch(/server n1 was ended by SIGKILL\. Its log ends with:\n.*serving/s)
    expect(stdout).toContain('incomplete: server n1 was ended by SIGKILL')
  })

  test('after a server refuses a setting', async () => {
    const run = start('--local redis --set apendonly=no')
    const { code, stderr } = await run.ended
    expect([code, run.isClean()]).toEqual([254, true])
    expect(stderr).toMatch(/server n1 exited with code 1\. Its log ends with:.*apendonly no/s)
  })

  test('after a program was not found', async () => {
    const run = start('--local etcd', { PATH: folder() })
    const { code, stderr } = await run.ended
    expect([code, run.isClean()]).toEqual([254, true])
    expect(stderr).toContain('etcd was not found on PATH. Install etcd')
  })
})

test.each([
  ['--local postgressql', 'did you mean postgresql?'],
  ['--local etcd --nemesis kil', 'did you mean kill?'],
  ['--local etcd --nemesis ,', 'Expected names of faults'],
  ['--local etcd --nodes 1 --nemesis partition', 'expected at least 2 nodes for --nemesis partition'],
  ['--local etcd --nodes 8', 'from 1 to 7'],
  ['--local redis --sync-replication', 'min-replicas-to-write'],
  ['--local redis --set appendonly', 'Expected NAME=VALUE'],
  ['--local redis --set sentinel.quorom=1', 'sentinel.quorum'],
  ['--local redis --set DIR=data', 'the setting dir cannot be changed'],
  ['--local postgresql --set work_mem=4MB\nfsync=off', 'expected one line as the value of work_mem'],
  ['--local etcd --nodes 1 --set nosuch=1', 'not defined: -nosuch'],
  ['--local etcd adapter.ts', 'expected no URL or adapter file with --local'],
])('refuses %j', async (args, message) => {
  const { code, stderr } = await quickly(`record ${args}`)
  expect(stderr).toContain(message)
  expect(code).toBe(254)
})

test.skipIf(process.platform !== 'linux' || !existsSync('/bin/ps'))('ps and /proc list a process alike', () => {
  const [fromPs, fromProc] = ['ps', 'proc'].map((source) => listProcesses(process.pid, source)[0]!)
  expect([fromPs!.pid, fromPs!.parent]).toEqual([fromProc!.pid, fromProc!.parent])
  expect(listProcesses(undefined, 'ps')).toContainEqual({ ...fromPs, state: expect.any(String) })
})
