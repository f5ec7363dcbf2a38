/**
 * `check --watch` repeats a check whenever the model file or one of its imports changes.
 * @module-tag long
 */
import type { ChildProcess } from 'node:child_process'
import { renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { expectRefused, faultline, folder, LONG, model } from '../run.js'

const MODEL = `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
import { LIMIT } from './limit.js'
const { next, protocol, role, setTimer } = vocabulary()
const Node = Record({ n: 0 })
const node = role({ init: () => next(Node(), setTimer('go')), timeout: { go: (state) => next(state.set('n', LIMIT)) } })
const base = protocol({ name: 'watched', roles: { node }, cluster: () => ({ node: 1 }), configs: { only: {} }, workload: () => [] })
export const watched = suite(base, [always('stays below three', ({ nodes }) => nodes.node[0].n < 3)])
`

/** Reads both streams of a process incrementally. */
function reader(child: ChildProcess) {
  let text = ''
  let wake = () => {}
  for (const stream of [child.stdout!, child.stderr!])
    stream.on('data', (piece: string) => {
      text += piece
      wake()
    })
  /** Consumes and returns the output up to and including `end`. */
  return async (end: string): Promise<string> => {
    while (!text.includes(end))
      await new Promise<void>((settle) => {
        wake = settle
      })
    const at = text.indexOf(end) + end.length
    const read = text.slice(0, at)
    text = text.slice(at)
    return read
  }
}

test(
  'rechecks after a change to the file or an import, survives errors, and exits with 0 on Ctrl-C',
  async () => {
    const cwd = folder()
    const write = (name: string, text: string) => {
      // Save as many editors do, by renaming a new file over the old one.
      writeFileSync(join(cwd, `${name}~`), text)
      renameSync(join(cwd, `${name}~`), join(cwd, name))
    }
    write('model.ts', MODEL)
    write('limit.ts', 'export const LIMIT: number = 1\n')
    const outputs: string[] = []
    let watching = Promise.resolve()
    const { code, stdout, stderr } = await faultline('check model.ts --watch --runs 5 --workers 1 --no-database', {
      cwd,
      hangMs: LONG.hangMs,
      meanwhile: (child) => {
        const until = reader(child)
        const change = async (name: string, text: string) => {
          write(name, text)
          outputs.push(await until('press Ctrl-C to stop\n'))
        }
        watching = (async () => {
          outputs.push(await until('press Ctrl-C to stop\n'))
          await change('limit.ts', 'export const LIMIT: number = 3\n')
          await change('limit.ts', 'export const LIMIT: number = = 3\n')
          await change('limit.ts', 'export const LIMIT: number = 2\n')
          await change('model.ts', MODEL.replace("'./limit.js'", "'./new.js'"))
          await change('new.ts', 'export const LIMIT: number = 1\n')
          child.kill('SIGINT')
        })()
      },
    })
    await watching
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
    let watching = Promise.resolve('')
    const flags = '--config large --watch --states 5000 --guided 0 --depth 8 --workers 1 --no-database'
    await faultline(`check ${model('rounds.ts')} ${flags}`, {
      hangMs: LONG.hangMs,
      meanwhile: (child) => {
        watching = reader(child)('press Ctrl-C to stop\n').finally(() => child.kill('SIGINT'))
      },
    })
    const [quick, full] = (await watching).split('Passed a quick check')
    expect(quick).toContain('Checked      100 runs')
    expect(full).toMatch(/Checked +10,000 runs[\s\S]*Passed/)
  },
  LONG.testMs,
)
