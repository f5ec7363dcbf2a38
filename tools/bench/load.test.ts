import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test, vi } from 'vitest'
import { LoadMeter, readUsage } from './load.js'
import { withFigures } from './readme.js'
import { sectionText, writeSection } from './results.js'

/** Each period is its length in seconds and the processors that others use. The first precedes the measurement. */
function objectionAfter(...periods: [seconds: number, load: number][]) {
  const usage = { wall: 0, others: 0 }
  const pass = ([seconds, load]: [number, number]) => {
    usage.wall += seconds
    usage.others += seconds * load
  }
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => usage.wall * 1000)
  const meter = new LoadMeter(
    () => ({ ...usage }),
    () => pass(periods[0]!),
  )
  for (const period of periods.slice(1)) {
    pass(period)
    meter.sample()
  }
  clock.mockRestore()
  return meter.reasonNotToRecord()
}

test('accepts an idle machine, and a moment of activity', () => {
  expect(objectionAfter([1, 0.1], [60, 0.1])).toBeUndefined()
  expect(objectionAfter([1, 0], [0.1, 1], [10, 0], [0.1, 1])).toBeUndefined()
})

test('refuses to record under load before, during or at the end of a measurement', () => {
  expect(objectionAfter([1, 1], [600, 0])).toContain('used 1.00 processors')
  expect(objectionAfter([1, 0], [600, 0], [4, 0.5], [600, 0])).toContain('used 0.50 processors')
  expect(objectionAfter([1, 0], [600, 0], [2, 1.5])).toContain('used 1.00 processors')
})

test('writes no section unless the machine is known to have been idle', () => {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => {
    stderr.mockRestore()
    process.exitCode = undefined
  })
  writeSection({ name: 'unmeasured', title: 'A figure', command: 'none', body: '1 s' })
  expect(sectionText('unmeasured')).toBe('')
  expect(stderr).toHaveBeenCalledWith(expect.stringContaining('Not recorded: A figure'))
  expect(process.exitCode).toBe(3)
})

test.runIf(process.platform === 'linux')('counts the CPU time of a process that is not a descendant', async () => {
  const before = readUsage()
  // The shell ends at once, which orphans the busy process. Its output closes when it has used 0.3 s.
  const busy = 'while (process.cpuUsage().user + process.cpuUsage().system < 3e5);'
  await once(spawn('sh', ['-c', '"$0" -e "$1" &', process.execPath, busy]).stdout.resume(), 'close')
  expect(readUsage().others - before.others).toBeGreaterThan(0.2)
})

test("the README's figures are those of RESULTS.md", () => {
  const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8')
  expect(withFigures(readme, sectionText)).toBe(readme)
  const table = (...ratios: number[]) =>
    `| search | Faultline, s CPU | ratio | MiB |\n| --- |\n${ratios.map((ratio) => `| a | 9 | ${ratio} | 9 |\n`).join('')}`
  const recorded = (name: string) => ({ 'stateright-full': table(0.2, 0.1), 'stateright-long': table(0.3) })[name] ?? ''
  expect(withFigures(readme, recorded)).toContain('---|\n| 3 large searches | Stateright | 0.1 to 0.3 | 0.2 |\n\n')
  const partlyOlder = (name: string) => (name === 'stateright-long' ? 'x · Node v20.1.0\n' : '') + recorded(name)
  expect(withFigures(readme, partlyOlder)).toContain('| 3 large searches, on Node 20 | Stateright |')
})
