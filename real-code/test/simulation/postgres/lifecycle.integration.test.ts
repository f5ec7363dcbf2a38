/**
 * The private server: what is missing for it, and that nothing of it remains.
 * @module-tag long
 */
import { chmodSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { listProcesses } from '../../../../real-systems/servers/process-tree.js'
import { REPOSITORY } from '../../../../test/cli/docs-project.js'
import { faultline, folder, LONG } from '../../../../test/cli/run.js'
import { postgres } from '../../../simulation/index.js'
import { scriptOutcomes, scriptSimulation } from './scripts.js'

const LOST_UPDATE = join(REPOSITORY, 'examples/databases/lost-update.check.ts')

function serverPidsIn(temporary: string): number[] {
  const files = readdirSync(temporary, { recursive: true, encoding: 'utf8' })
  const pidFile = files.find((name) => name.endsWith('postmaster.pid'))!
  const text = readFileSync(join(temporary, pidFile), 'utf8')
  expect(text).toContain('ready')
  const pid = Number.parseInt(text, 10)
  const children = listProcesses().filter(({ parent }) => parent === pid)
  // A stopped session cannot react to the end of its server.
  expect(children.map(({ state }) => state)).toContain('T')
  return [pid, ...children.map((child) => child.pid)]
}

test.each(['SIGINT', 'SIGKILL'] as const)('after %s, no server and no folder remains', async (signal) => {
  const temporary = folder()
  chmodSync(temporary, 0o711)
  let pids: Promise<number[]> | undefined
  await faultline(['exhaust', LOST_UPDATE, '--config', 'fixed-three', '--workers', '1'], {
    ...LONG,
    env: { TMPDIR: temporary },
    meanwhile: (child) => {
      pids = vi.waitFor(() => serverPidsIn(temporary), { timeout: LONG.hangMs, interval: 200 })
      pids.then(
        () => child.kill(signal),
        () => {},
      )
    },
  })
  const known = await pids!
  await vi.waitFor(
    () => {
      expect(known.flatMap((pid) => listProcesses(pid)).filter(({ state }) => state !== 'Z')).toEqual([])
      expect(readdirSync(temporary).filter((name) => name.startsWith('faultline-cluster'))).toEqual([])
    },
    { timeout: 60_000, interval: 200 },
  )
})

test('without libfaketime, only a program that depends on the clock is refused', () => {
  vi.stubEnv('FAULTLINE_LIBFAKETIME', join(folder(), 'absent.so'))
  onTestFinished(() => void vi.unstubAllEnvs())
  const dump = join(folder(), 'dump.sql')
  writeFileSync(
    dump,
    'create table plain (a text);\nCOPY plain (a) FROM stdin;\nx; y\n\\.\ncreate table timed (at timestamptz default now());',
  )
  const protocol = scriptSimulation(postgres({ setup: new URL(`file://${dump}`) }))
  const run = (sql: string) => scriptOutcomes(protocol, { scripts: [[sql]] }, ({ results }) => String(results))
  expect(run('table plain')).toEqual(['x; y'])
  expect(() => run('insert into timed default values')).toThrow(
    /now\(\), in the definition of timed, depends on the server's clock.*apt install libfaketime/,
  )
})
