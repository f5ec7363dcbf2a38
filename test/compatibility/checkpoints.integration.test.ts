/** Checkpoints whose properties or model have changed. `releases.ts` tests the others. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { PACKAGE } from '../../runner/platform/index.js'
import { folder, quickly } from '../cli/run.js'
import { unpack } from './calls.js'
import { checkpointFiles, resumeCommand } from './checkpoints.js'

async function resume(name: string, search: string, edit?: (text: string) => string) {
  const cwd = unpack(folder(), checkpointFiles(name, edit))
  return { ...(await quickly(resumeCommand(search), { cwd })), cwd }
}

const unchanged = (text: string) => text
const renamed = (text: string) => text.replace('manager aborts', 'manager stops')
const TWO_PHASE = ['machine', 'specs/two-phase-commit --config {"rms":5}', 8_832] as const

test.each([
  ['whose query log is incomplete', 'model-file', 'tickets.ts --reductions all', 3_204, unchanged],
  ['with other properties and reductions', ...TWO_PHASE, (text: string) => renamed(text).replace(':true,', ':false,')],
  ['in an earlier format', ...TWO_PHASE, (text: string) => text.replace('"madeBy"', '"imageVersion":0,"madeBy"')],
])('starts over after a checkpoint %s, says so, and keeps it', async (_, name, search, distinct, edit) => {
  const { stdout, cwd } = await resume(name, search, edit)
  const restarted = expect.stringMatching(/^the checkpoint is from Faultline 0\.1\.0 .* kept as previous\.checkpoint$/)
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'valid', distinct, resumed: { states: 0, restarted } })
  expect(existsSync(join(cwd, 'previous.checkpoint'))).toBe(true)
})

test('resumes a checkpoint that is older than the fault unsent without it, and says so', async () => {
  const cwd = unpack(folder(), checkpointFiles('example'))
  const command = resumeCommand('job-queue.ts --config crashes --all').replace(' --json', '')
  const text = (await quickly(command, { cwd })).stdout.replace(/\s+/g, ' ')
  expect(text).toContain('without the fault unsent, which is newer than the checkpoint')
  expect(text).toContain('sends are durable (unsent: 0)')
  expect(text).toContain('146,323')
})

test('resumes a checkpoint with another list of properties', async () => {
  const [name, search, distinct] = TWO_PHASE
  const result = JSON.parse((await resume(name, search, renamed)).stdout)
  expect(result).toMatchObject({ verdict: 'valid', distinct })
  expect(result.resumed.states).toBeGreaterThan(1)
})

test.each([
  ['raft-combined', 'raft-combined --config pre-vote --all', { states: 98, levels: 4 }, []],
  ['step-properties', 'raft', { states: 196, levels: 6 }, ['a client sees only committed writes']],
])(
  'judges the %s checkpoint again, since its properties read the state differently',
  async (name, search, restored, added: string[]) => {
    const resultOf = ({ stdout }: { stdout: string }) => {
      const { seconds: _, peakMemoryBytes: __, storage: ___, ...result } = JSON.parse(stdout)
      // A resumed search only names a property that has come to apply since the checkpoint.
      const properties = result.properties.filter(({ name }: { name: string }) => !added.includes(name))
      return { ...result, properties, ...(added.length > 0 && { unexercised: undefined }) }
    }
    const uninterrupted = resultOf(await quickly(`exhaust ${search} --workers 1 --no-database --json`))
    expect(resultOf(await resume(name, search))).toEqual({ ...uninterrupted, resumed: { ...restored, rejudged: true } })
  },
)

test('starts over after a checkpoint of an earlier build of this version that does not fit', async () => {
  const { version } = JSON.parse(readFileSync(PACKAGE, 'utf8'))
  const sameVersion = (text: string) => text.replace(/"madeBy":"[^"]*"/, `"imageVersion":1,"madeBy":"${version}"`)
  const { stdout } = await resume('model-file', 'tickets.ts --reductions all', sameVersion)
  const restarted = expect.stringContaining('it was kept as previous.checkpoint')
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'valid', distinct: 3_204, resumed: { states: 0, restarted } })
})

test('resumes a checkpoint of a shipped suite that has gained properties, and names those', async () => {
  const result = JSON.parse((await resume('versioned', 'two-phase-commit')).stdout)
  const added = 'every client gets a response'
  expect(result).toMatchObject({ verdict: 'valid', distinct: 91_201, resumed: { states: 34_236 } })
  expect(result.properties.map(({ name }: { name: string }) => name)).not.toContain(added)
  expect(result.unexercised).toContainEqual(
    expect.objectContaining({ kind: 'property', severity: 'warning', names: expect.arrayContaining([added]) }),
  )
})

test('resumes a checkpoint of processes that store Records, and judges its states for deadlocks too', async () => {
  const result = JSON.parse((await resume('records', 'mailbox.ts')).stdout)
  expect(result).toMatchObject({ verdict: 'valid', distinct: 137, resumed: { states: 57, rejudged: true } })
  expect(result.properties).toContainEqual(expect.objectContaining({ name: 'no deadlock', verdict: 'valid' }))
})

test('refuses a checkpoint of another configuration, and leaves it in place', async () => {
  const { stderr, cwd } = await resume('machine', 'specs/two-phase-commit --config six')
  expect(stderr).toContain('expected a checkpoint of this search')
  expect(existsSync(join(cwd, 'search.checkpoint'))).toBe(true)
})

test('refuses a checkpoint in a later format', async () => {
  const later = (text: string) => text.replace('"madeBy"', '"imageVersion":99,"madeBy"')
  const { code, stderr } = await resume('liveness', 'two-phase-commit', later)
  expect(stderr).toContain('expected checkpoint format 1')
  expect(code).toBe(254)
})
