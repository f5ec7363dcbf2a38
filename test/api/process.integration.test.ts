/** The built `faultline/api` in a process of its own, on names and files, which run in worker threads. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { filesIn, fileWith, folder, LONG, model, quickly, run } from '../cli/run.js'

const API = new URL('../../dist/api/index.js', import.meta.url).href

/** Returns the result of `body`. The process must exit by itself, print nothing else and write no files. */
async function evaluate(body: string): Promise<unknown> {
  const cwd = folder()
  const script = `import * as api from '${API}'\nconsole.log(JSON.stringify(await (async () => { ${body} })()))`
  const { code, stdout, stderr } = await run(process.execPath, ['--input-type=module', '-e', script], { cwd, ...LONG })
  expect({ code, stderr, files: filesIn(cwd) }).toEqual({ code: 0, stderr: '', files: {} })
  return comparable(stdout)
}

/** Drops measurements, and the names of the files that only the command line writes. */
const comparable = (json: string): unknown =>
  JSON.parse(json, (key, value) =>
    /^(seconds|memoHitRate|peakMemoryBytes|bytes|trace|file)$/.test(key) ? undefined : value,
  )

test('every function returns what --json prints', { tags: ['long'], timeout: LONG.testMs }, async () => {
  const bug = 'two-phase-commit/impatient-participant'
  const out = folder()
  await quickly(['exhaust', bug, '--out', out])
  const trace = join(out, Object.keys(filesIn(out))[0]!)
  const events = [
    ['invoke', 'write', 1],
    ['ok', 'write', 1],
    ['invoke', 'read', null],
    ['ok', 'read', 2],
  ]
  const log = fileWith(
    events.map(([type, f, value]) => JSON.stringify({ process: 0, type, f, value })).join('\n'),
    'log.jsonl',
  )
  const calls: [command: string, argument: string, options: object][] = [
    ['check', bug, { runs: 50, workers: 1 }],
    ['exhaust', bug, {}],
    ['replay', trace, {}],
    ['shrink', trace, {}],
    ['history', log, { check: 'linearizable' }],
    ['audit', 'delta', { workers: 1 }],
    ['claims', 'n-4', { workers: 1 }],
    ['systems', 'crdt', { workers: 1 }],
  ]
  const printed = calls.map(async ([command, argument, options]) => {
    const flags = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)])
    return comparable((await quickly([command, argument, ...flags, '--json'])).stdout)
  })
  const expected = await Promise.all(printed)
  const results = await evaluate(`
    return Promise.all(${JSON.stringify(calls)}.map(async ([name, argument, options]) => {
      let progress
      const result = await api[name](argument, { ...options, timeLimit: '1h', onProgress: (now) => { progress = now } })
      if (progress.done !== progress.total) throw new Error(name + ' did not report its end')
      return result
    }))`)
  expect(results).toEqual(expected)
})

test('a signal stops a handler that never returns', async () => {
  const file = fileWith(
    `import { always, suite } from 'faultline'
     import { pingWith } from ${JSON.stringify(model('ping.ts'))}
     export const spins = suite(pingWith('spins', () => { for (;;); }), [always('true', () => true)])`,
    'spins.ts',
  )
  const result = await evaluate(`
    const controller = new AbortController()
    const onProgress = () => setTimeout(() => controller.abort(), 100)
    return api.exhaust(${JSON.stringify(file)}, { signal: controller.signal, onProgress })`)
  expect(result).toMatchObject({ verdict: 'unknown', reason: 'interrupted' })
})

test('an edited file is checked as it is now, or refused if its list of properties has changed', async () => {
  const source = (properties: string): string => `import { always, suite } from 'faultline'
    import { pingWith } from ${JSON.stringify(model('ping.ts'))}
    export const edited = suite(pingWith('edited'), [${properties}])`
  const holds = "always('a', ({ nodes }) => nodes.b[0].pings < 9)"
  const versions = [holds, holds.replace('9', '1'), `${holds}, always('b', () => false)`].map(source)
  const file = JSON.stringify(fileWith('', 'edited.ts'))
  const results = await evaluate(`
    const results = []
    for (const text of ${JSON.stringify(versions)}) {
      (await import('node:fs')).writeFileSync(${file}, text)
      results.push(await api.check(${file}, { runs: 5, workers: 1 }).then((r) => r.verdict, (error) => error.message))
    }
    return results`)
  expect(results).toEqual(['valid', 'invalid', expect.stringContaining('have changed since this process imported it')])
})
