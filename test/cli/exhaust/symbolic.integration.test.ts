/** `faultline exhaust --search symbolic`: proofs, counterexamples, limits, and flags that do not apply. */
import { expect, test } from 'vitest'
import { contract, type ExhaustOutput } from '../contract.js'
import { expectRefused, faultline, folder, model, quickly, run } from '../run.js'

const SYMBOLIC = '--search symbolic'
const growing = (args: string) => faultline(['exhaust', '--model-file', model('growing.ts'), ...args.split(' ')])

test('a proof reports the states, and names the declaration that it verified', async () => {
  const command = `exhaust quorum-store --config write-and-read ${SYMBOLIC}`
  const text = await quickly(command)
  expect(text.code).toBe(0)
  expect(text.stdout).toMatch(/14,179 states, symbolic, every reachable state, using .*obsolete \(verified\)/)
  expect(text.stdout).not.toMatch(/generated|depth/)
  const json = contract<ExhaustOutput>(await quickly(`${command} --json`), 'exhaust')
  expect(json).toMatchObject({ verdict: 'valid', complete: true, search: 'symbolic', distinct: 14_179 })
})

test('a counterexample is saved, replays, and does not claim to be shortest', async () => {
  const cwd = folder()
  const command = `exhaust two-phase-commit/decision-not-logged ${SYMBOLIC} --out here --verbose`
  const { code, stdout } = await quickly(command, { cwd })
  expect(code).toBe(1)
  expect(stdout).toMatch(/violated in \d+ steps, expected/)
  expect(stdout).not.toMatch(/the shortest/)
  const { properties } = contract<ExhaustOutput>(await quickly(`${command} --json`, { cwd }), 'exhaust')
  const { counterexample } = properties.find(({ verdict }) => verdict === 'invalid')!
  expect(counterexample).toMatchObject({ minimality: '1-minimal' })
  expect((await quickly(['replay', counterexample!.trace!], { cwd })).code).toBe(1)
})

test('a plain machine is unknown, with the reason', async () => {
  const { code, stdout } = await quickly(`exhaust specs/die-hard ${SYMBOLIC}`)
  expect(code).toBe(2)
  expect(stdout).toContain('unknown: symbolic search does not support plain machines')
})

test('the memory limit stops the search, and an explicit search that reaches it suggests the symbolic one', async () => {
  const explicit = await growing('sending --memory-limit 64m')
  expect(explicit.stdout).toMatch(/try +--search symbolic/)
  const memory = await growing(`counting ${SYMBOLIC} --memory-limit 64m`)
  expect(memory.stdout).toContain('unknown: memory limit of 64 MB reached')
  expect(memory.stdout).not.toContain('--search symbolic')
  expect([explicit.code, memory.code]).toEqual([2, 2])
})

test('the API reports progress, and stops at an abort signal', async () => {
  const script = `
    import { exhaust } from '${new URL('../../../dist/api/index.js', import.meta.url).href}'
    const controller = new AbortController()
    const onProgress = ({ states }) => states > 0 && controller.abort()
    const options = { config: 'calm', search: 'symbolic', signal: controller.signal, onProgress }
    console.log(JSON.stringify(await exhaust('kafka-replication', options)))`
  const { stdout } = await run(process.execPath, ['--input-type=module', '-e', script])
  const result = JSON.parse(stdout) as ExhaustOutput
  expect(result).toMatchObject({ verdict: 'unknown', complete: false, reason: expect.stringContaining('interrupted') })
  expect(result.distinct).toBeGreaterThan(0)
})

test.for(['--depth 3', '--states 9', '--disk d', '--checkpoint d', '--resume', '--check-reductions', '--html p.html'])(
  '%s is refused',
  async (flag) => {
    const message = new RegExp(`expected --search symbolic or ${flag.split(' ')[0]}, got both: `)
    await expectRefused(`exhaust two-phase-commit ${SYMBOLIC} ${flag}`, message)
  },
)

test('symmetry is refused', async () => {
  await expectRefused(
    `exhaust two-phase-commit ${SYMBOLIC} --reductions all`,
    /or --reductions, got both: .* not `symmetry`/,
  )
})
