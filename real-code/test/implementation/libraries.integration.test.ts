/**
 * Published libraries and the examples, through the command line. They need Go, raftos and PySyncObj (see tools/).
 * @module-tag long
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'

const ROOT = join(import.meta.dirname, '../../..')
const LONG = { timeout: 600_000 }

const project = mkdtempSync(join(tmpdir(), 'faultline-implementations-'))
afterAll(() => rmSync(project, { recursive: true, force: true }))
cpSync(join(ROOT, 'examples/implementation'), project, { recursive: true })
cpSync(join(ROOT, 'real-code/test/implementation/raftos'), project, { recursive: true })
writeFileSync(join(project, 'package.json'), '{ "type": "module" }')
mkdirSync(join(project, 'node_modules'))
symlinkSync(ROOT, join(project, 'node_modules/faultline'))
for (const name of ['immutable', 'delta-crdts', 'delta-crdts-msgpack-codec'])
  symlinkSync(join(ROOT, 'node_modules', name), join(project, 'node_modules', name))

function faultline(words: string, env = {}) {
  const args = [join(ROOT, 'dist/cli/main.js'), ...words.split(' ')]
  const options = { cwd: project, encoding: 'utf8', env: { ...process.env, NO_COLOR: '1', ...env } } as const
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { ...options, timeout: LONG.timeout })
  return { status, text: stdout + stderr }
}

const savedFailures = (prefix: string) =>
  readdirSync(join(project, '.faultline')).flatMap((name) => (name.startsWith(prefix) ? `.faultline/${name}` : []))

test('the Python participant fails alike on one and two workers, and its failure survives changes', LONG, () => {
  const [two, one] = [2, 1].map((workers) => {
    rmSync(join(project, '.faultline'), { recursive: true, force: true })
    const { status, text } = faultline(`check commit.check.ts --config buggy --workers ${workers}`)
    expect(status, text).toBe(1)
    expect(text).toContain('recovery: no vote on disk')
    expect(text).not.toMatch(/\$(memory|wire|real)/)
    return savedFailures('python-commit').map((file) => readFileSync(join(project, file), 'utf8'))
  })
  expect(one).toHaveLength(5)
  expect(two).toEqual(one)
  expect(faultline('exhaust commit.check.ts --config fixed --workers 2')).toMatchObject({ status: 0 })

  const source = join(project, 'participant.py')
  const edit = (from: string, to: string) => writeFileSync(source, readFileSync(source, 'utf8').replace(from, to))
  const replay = () => faultline(`replay ${savedFailures('python-commit')[0]}`)
  edit('"vote": self.vote}', '"vote": self.vote, "epoch": 2}')
  expect(replay()).toMatchObject({ status: 1, text: expect.stringContaining('still fails') })
  edit('if self.logs_vote:', 'if True:')
  expect(replay()).toMatchObject({ status: 0, text: expect.stringContaining('no longer fails') })
  expect(faultline('check commit.check.ts --config buggy --runs 50 --workers 1').text).toMatch(
    /no\s+longer\s+fails:\s+removed/,
  )
})

test('etcd raft 3.1.0 has a stale read, and 3.6.0 passes', LONG, () => {
  const build = (...tags: string[]) =>
    execFileSync('go', ['build', '-buildvcs=false', '-o', 'adapter', ...tags], { cwd: join(project, 'etcd') })
  const search = 'exhaust etcd.check.ts --config two-servers --property linearizable --depth 15 --workers 1'
  build('-tags', 'v3_1')
  expect(faultline(search)).toMatchObject({ status: 1, text: expect.stringContaining('; 14 steps') })
  build()
  expect(faultline(`replay ${savedFailures('etcd-raft')[0]}`).text).toContain('no longer fails')
  const { status, text } = faultline('check etcd.check.ts --config crashes --runs 200 --states 100 --workers 1')
  expect(status, text).toBe(0)
})

test('PySyncObj 0.3.17 counts a stale acknowledgement, which is found without naming a property', LONG, () => {
  const python = execFileSync(join(ROOT, 'tools/pysyncobj.sh'), { encoding: 'utf8' }).trim()
  const { status, text } = faultline('check pysyncobj.check.ts --runs 200 --states 100 --workers 1', {
    PATH: `${dirname(python)}:${process.env.PATH}`,
  })
  expect(status, text).toBe(1)
  const traces = savedFailures('pysyncobj').map((file) => JSON.parse(readFileSync(join(project, file), 'utf8')))
  expect(traces.map(({ property }) => property.name)).toEqual(['matchIndex is true of the follower'])
  expect(text).toContain("'only a candidate counts votes' is not checked: the mapping lacks vote from messages.toModel")
})

test('raftos has four bugs', LONG, () => {
  const RAFTOS_PYTHON = execFileSync(join(ROOT, 'tools/raftos.sh'), { encoding: 'utf8' }).trim()
  const { status, text } = faultline('check raftos.check.ts --runs 60 --states 100 --workers 1', { RAFTOS_PYTHON })
  expect(status, text).toBe(1)
  const traces = savedFailures('raftos').map((file) => JSON.parse(readFileSync(join(project, file), 'utf8')))
  expect(traces.map(({ property }) => property.name).sort()).toEqual([
    'committed entries are on a majority',
    'matchIndex never decreases',
    'one vote per term',
    'the implementation raises no exception',
  ])
  expect(JSON.stringify(traces)).toContain("KeyError('request_id')")
})

test('delta-crdts loses a removal that is sent as a delta, but merges whole states correctly', LONG, () => {
  const { status, text } = faultline('check crdts.check.ts/deltas --runs 100 --states 500 --workers 1')
  expect(status, text).toBe(1)
  expect(text).toContain('shows ["milk"], but the model shows []')
  const states = faultline('check crdts.check.ts/states --config add-wins-set --runs 50 --states 500 --workers 1')
  expect(states.status, states.text).toBe(0)
})
