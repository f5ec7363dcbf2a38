/** Follows docs/topics/scaling-out.md in a project with the installed package, on a real Spark whose executors have no Node. */
import { type ChildProcess, execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { findProgram, pollUntil } from '../../real-systems/test/servers/process.js'
import { descendantsOf, isSparkExecutor, type ProcessEntry, processTable } from '../../tools/bench/processes.js'
import { createSparkHome } from '../../tools/bench/spark-home.js'
import { blocks, REPOSITORY } from '../cli/docs-project.js'
import { type Ended, filesIn, run } from '../cli/run.js'

const PAGE = 'docs/topics/scaling-out.md'
const HANG_MS = 600_000
/** Short runs gain nothing from the optimising compiler, a parallel collector or the verification of Spark's classes. */
const QUICK_JVM =
  '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:-UsePerfData'
/** The programs that Spark's scripts and Hadoop's file utilities start. */
const PROGRAMS = [
  'bash',
  'sh',
  'env',
  'dirname',
  'head',
  'tar',
  'gzip',
  'chmod',
  'rm',
  'ls',
  'id',
  'uname',
  'ps',
  'grep',
  'java',
]

/** Blocks the first job that loads it on an executor, so that the test can interfere in the middle of a job. */
const GATE = `import { existsSync, writeFileSync } from 'node:fs'
const { FAULTLINE_WORKER_PARENT, GATE } = process.env
if (FAULTLINE_WORKER_PARENT !== undefined && !existsSync(GATE)) {
  const facts = { pid: process.pid, node: process.execPath, hasSecrets: existsSync('.env') }
  let isFirst = true
  try { writeFileSync(GATE, JSON.stringify(facts), { flag: 'wx' }) } catch { isFirst = false }
  if (isFirst) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
}`

const SPECIFICATION = `import 'gate'
import { register } from 'faultline/checkers'
export const cell = { ...register(), name: 'cell' }`

interface Blocked {
  readonly pid: number
  readonly node: string
  readonly hasSecrets: boolean
  readonly child: ChildProcess
  /** All processes that the command has started. */
  readonly started: readonly ProcessEntry[]
}

/** Kills the executor of the blocked job. */
function killExecutor({ pid, started }: Blocked): void {
  const owner = started.find(
    (each) => isSparkExecutor(each) && descendantsOf(each.pid, started).some((one) => one.pid === pid),
  )
  process.kill(owner!.pid, 'SIGKILL')
}

const untimed = (json: string): unknown =>
  JSON.parse(json, (name, value) => (/^(seconds|memoHitRate)$/.test(name) ? undefined : value))

/** `project` has the package installed. */
export function describeSpark(top: string, project: string): void {
  const [home, cwd, gate] = [join(top, 'spark'), join(project, 'on spark'), join(top, 'gate.json')]
  const env = { NO_COLOR: '1', SPARK_HOME: home, GATE: gate, JAVA_TOOL_OPTIONS: QUICK_JVM }
  const sh = (command: string, meanwhile?: (child: ChildProcess) => void): Promise<Ended> =>
    run('bash', ['-c', command], { cwd, env, hangMs: HANG_MS, ...(meanwhile && { meanwhile }) })
  // The first two blocks are those on shards, which scaling-out.ts runs.
  const commands = blocks(PAGE, 'sh')
    .slice(2)
    .flatMap((block) => block.trim().split('\n'))
  const documented = (start: string): string => commands.find((line) => line.startsWith(`npx faultline ${start}`))!

  /** Calls `interfere` while the gate blocks a job, and verifies that no process outlives the command. */
  async function interrupted(command: string, interfere: (blocked: Blocked) => void): Promise<Ended & Blocked> {
    rmSync(gate, { force: true })
    let child!: ChildProcess
    const ending = sh(command, (started) => {
      child = started
    })
    const isBlocked = () => existsSync(gate) && readFileSync(gate, 'utf8') !== ''
    await pollUntil('a job', async () => isBlocked() || child.exitCode !== null)
    if (!isBlocked()) throw new Error(`no job started: ${(await ending).stderr}`)
    const blocked: Blocked = { ...JSON.parse(readFileSync(gate, 'utf8')), child, started: descendantsOf(child.pid!) }
    interfere(blocked)
    const ended = await ending
    const isOurs = ({ pid, command }: ProcessEntry) =>
      blocked.started.some((each) => each.pid === pid && each.command === command)
    await pollUntil('the end of every process', async () => !processTable().some(isOurs))
    return { ...ended, ...blocked }
  }

  describe('spark', { timeout: HANG_MS + 60_000 }, () => {
    beforeAll(() => {
      createSparkHome(REPOSITORY, home, { 'spark.executor.extraJavaOptions': QUICK_JVM })
      const path = join(home, 'path')
      mkdirSync(path)
      for (const name of PROGRAMS) symlinkSync(findProgram(name), join(path, name))
      const python = execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).trim()
      writeFileSync(join(home, 'conf/spark-env.sh'), `PATH='${path}'\nPYSPARK_PYTHON='${python}'\n`)

      const dependency = join(cwd, 'node_modules/gate')
      mkdirSync(dependency, { recursive: true })
      writeFileSync(join(dependency, 'package.json'), '{"name":"gate","type":"module","main":"index.js"}')
      writeFileSync(join(dependency, 'index.js'), GATE)
      const template = readFileSync(join(project, 'node_modules/faultline/dist/cli/init/template/model.ts'), 'utf8')
      writeFileSync(join(cwd, 'register.ts'), template)
      writeFileSync(join(cwd, 'model.ts'), "import 'gate'\nexport * from './register.js'\n")
      writeFileSync(join(cwd, 'cell.ts'), SPECIFICATION)
      writeFileSync(join(cwd, '.env'), 'TOKEN=secret\n')
      const [events, jobs] = blocks(PAGE, 'json')
      writeFileSync(join(cwd, 'events.jsonl'), events!)
      writeFileSync(join(cwd, 'jobs.jsonl'), jobs!)
      for (const name of ['lake', 'lake.jsonl'])
        cpSync(join(REPOSITORY, 'sharding/test/spark', name), join(cwd, name), { recursive: true })
    }, HANG_MS)

    test('the page has no command that these tests leave out', () => {
      expect(commands).toEqual(['spark check', 'spark history events', 'spark history lake', 'worker'].map(documented))
    })

    test('check equals a single run, although an executor is killed', { tags: ['long'] }, async () => {
      const command = documented('spark check')
      const ended = await interrupted(`${command} --json`, killExecutor)
      expect(ended).toMatchObject({
        code: 0,
        stderr: '',
        hasSecrets: false,
        node: expect.stringContaining('faultline.tgz'),
      })
      const traces = filesIn(join(cwd, 'faultline-traces'))
      expect(Object.keys(traces)).not.toEqual([])
      expect(existsSync(join(cwd, 'report/index.html'))).toBe(true)
      rmSync(join(cwd, 'faultline-traces'), { recursive: true })
      const single = await sh(`${command.replace('spark ', '').replace(/ --master \S+/, '')} --json --no-database`)
      expect(untimed(ended.stdout)).toEqual(untimed(single.stdout))
      expect(traces).toEqual(filesIn(join(cwd, 'faultline-traces')))
    })

    test('history prints what the page shows, and the file of the worst key fails again', async () => {
      const { code, stdout, stderr } = await sh(documented('spark history events'))
      expect({ code, stderr }).toEqual({ code: 1, stderr: '' })
      expect(stdout).toContain(blocks(PAGE, 'text')[1]!.trimEnd())
      expect(readFileSync(join(cwd, 'keys.html'), 'utf8')).toContain('1 of 2 keys is not linearizable')
      expect((await sh('npx faultline history faultline-traces/key-x.jsonl')).code).toBe(1)
    })

    test('Parquet loses no precision and gets the verdict of history, although an executor is killed', {
      tags: ['long'],
    }, async () => {
      const command = `${documented('spark history lake')} --model cell.ts --master 'local-cluster[2,1,1024]'`
      const { code, stdout, stderr } = await interrupted(command, killExecutor)
      expect({ code, stderr }).toEqual({ code: 1, stderr: '' })
      const { keys, explained, operations } = JSON.parse(stdout)
      const rows = readFileSync(join(cwd, 'lake.jsonl'), 'utf8').split(/(?<=\n)/)
      const files = keys.map(({ key }: { key: string }) => {
        writeFileSync(join(cwd, `${key}.part`), rows.filter((row) => row.includes(`"key": "${key}"`)).join(''))
        return `${key}.part`
      })
      const single = JSON.parse((await sh(`npx faultline history ${files.join(' ')} --json`)).stdout)
      const verdicts = (list: { verdict: string }[]) => list.map(({ verdict }) => verdict)
      expect(files).toEqual(['1.part', 'large.part', 'types.part', '01.part', 'lists.part'])
      expect(verdicts(keys)).toEqual(['invalid', 'invalid', 'invalid', 'valid', 'valid'])
      expect(verdicts(keys)).toEqual(verdicts(single.files))
      expect([operations, explained.length]).toEqual([rows.length / 2, 3])
    })

    test('Ctrl-C leaves nothing running, and gives no verdict', { tags: ['long'] }, async () => {
      const command =
        'exec ../node_modules/.bin/faultline spark check model.ts --shards 1 --verbose --conf spark.x.y=hunter2'
      const { code, stdout, stderr } = await interrupted(command, ({ child }) => child.kill('SIGINT'))
      expect({ code, stdout }).toEqual({ code: 2, stdout: '' })
      expect(stderr).toContain('interrupted: Spark was stopped')
      expect(stderr).not.toContain('hunter2')
    })

    test('the worker answers the jobs of the page', { tags: ['long'] }, async () => {
      // The third job reads a file of an earlier test, which a filter may have skipped.
      if (!existsSync(join(cwd, 'faultline-traces/key-x.jsonl'))) await sh(documented('spark history events'))
      expect(await sh(documented('worker'))).toMatchObject({ code: 0, stderr: '' })
      const answers = readFileSync(join(cwd, 'results.jsonl'), 'utf8')
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line))
      expect(answers.map(({ id, result }) => [id, result.verdict])).toEqual([
        ['first', 'unknown'],
        ['second', 'unknown'],
        [3, 'invalid'],
      ])
    })

    test('an executor of another platform gets advice', async () => {
      const script = `
from faultline_executor import FaultlineError, Runtime, find_node
for node, ships, compilers in [("node", True, None), ("node", False, ["aix-ppc64"]), ("./missing", False, None), ("node", False, None)]:
    try:
        print(find_node(Runtime("", "", "", node, ships, "aix-ppc64", compilers), ""))
    except FaultlineError as error:
        print(error)`
      const paths = [
        join(project, 'node_modules/faultline/dist/sharding/spark/python'),
        join(home, 'python'),
        join(home, 'python/lib/py4j-0.10.9.9-src.zip'),
      ]
      const { stdout, stderr } = await run('python3', ['-B', '-c', script], { env: { PYTHONPATH: paths.join(':') } })
      expect(stdout.trim().split('\n'), stderr).toEqual([
        expect.stringMatching(/the Node that was shipped is aix-ppc64: .*--executor-node/),
        expect.stringContaining(`@esbuild/${process.platform}-${process.arch}@`),
        expect.stringMatching(/missing does not run on an executor .*--executor-node/),
        'node',
      ])
    })
  })
}
