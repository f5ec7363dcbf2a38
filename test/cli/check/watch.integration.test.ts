/**
 * `check --watch` repeats a check whenever the model file or one of its imports changes.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import { expectRefused, folder, LONG, model } from '../run.js'
import { save, WAITING, watching } from '../watcher.js'

const MODEL = `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
import { LIMIT } from './limit.js'
const { next, protocol, role, setTimer } = vocabulary()
const Node = Record({ n: 0 })
const node = role({ init: () => next(Node(), setTimer('go')), timeout: { go: (state) => next(state.set('n', LIMIT)) } })
const base = protocol({ name: 'watched', roles: { node }, cluster: () => ({ node: 1 }), configs: { only: {} }, workload: () => [] })
export const watched = suite(base, [always('stays below three', ({ nodes }) => nodes.node[0].n < 3)])
`

test(
  'rechecks after a change to the file or an import, survives errors, and exits with 0 on Ctrl-C',
  async () => {
    const cwd = folder()
    save(cwd, { 'model.ts': MODEL, 'limit.ts': 'export const LIMIT: number = 1\n' })
    const outputs: string[] = []
    const command = 'check model.ts --watch --runs 5 --workers 1 --no-database'
    const { code, stdout, stderr } = await watching(command, cwd, async (until) => {
      const change = async (name: string, text: string) => {
        save(cwd, { [name]: text })
        outputs.push(await until(WAITING))
      }
      outputs.push(await until(WAITING))
      await change('limit.ts', 'export const LIMIT: number = 3\n')
      await change('limit.ts', 'export const LIMIT: number = = 3\n')
      await change('limit.ts', 'export const LIMIT: number = 2\n')
      await change('model.ts', MODEL.replace("'./limit.js'", "'./new.js'"))
      await change('new.ts', 'export const LIMIT: number = 1\n')
    })
    expect(code).toBe(0)
    const [first, violated, malformed, fixed, missing, found] = outputs
    expect(first).toMatch(/✓ stays below three[\s\S]*\nwaiting for changes to model\.ts and 1 file that it imports;/)
    expect(violated).toMatch(/changed: limit\.ts\n[\s\S]*VIOLATED: stays below three/)
    expect(malformed).toMatch(/changed: limit\.ts\n+error: [\s\S]*limit\.ts:1:\d+: ERROR: /)
    expect(fixed).toContain('✓ stays below three')
    expect(missing).toMatch(/changed: model\.ts\n+error: [\s\S]*new/)
    expect(found).toMatch(/changed: new\.ts\n[\s\S]*✓ stays below three/)
    // Standard output has only results, and no line is erased.
    expect(stdout).not.toMatch(/^changed: |waiting for/m)
    for (const control of ['\x1b', '\r']) expect(stdout + stderr).not.toContain(control)
  },
  LONG.testMs,
)

test('rejects a built-in protocol, a missing file, and --json', async () => {
  await expectRefused(
    'check raft --watch',
    /got raft, which comes with Faultline .* \(write: faultline check model\.ts --watch\)/,
  )
  await expectRefused('check --watch', /expected a model file with --watch, got no target/)
  await expectRefused(['check', model('ping.ts'), '--watch', '--json'], /expected --watch or --json, got both/)
  await expectRefused('check nowhere.ts --watch', /got nowhere\.ts: there is no such file/)
})

test(
  'gives the quick result first, and goes on with the full budget',
  async () => {
    let output = ''
    const flags = '--config large --watch --states 5000 --guided 0 --depth 8 --workers 1 --no-database'
    await watching(`check ${model('rounds.ts')} ${flags}`, folder(), async (until) => {
      output = await until(WAITING)
    })
    const [quick, full] = output.split('Passed a quick check')
    expect(quick).toContain('Checked      100 runs')
    expect(full).toMatch(/Checked +10,000 runs[\s\S]*Passed/)
  },
  LONG.testMs,
)
