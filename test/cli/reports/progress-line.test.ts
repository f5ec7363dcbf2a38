/** The progress line never wraps, because erasing it would then leave rows behind. It moves on while no count changes. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { withIo } from '../../../cli/io.js'
import { ExhaustProgress } from '../../../cli/text/exhaust-progress.js'
import { ProgressLine } from '../../../cli/text/progress-line.js'
import type { SearchReport } from '../../../explore/exhaustive/index.js'
import { reportPhase } from '../../../runner/platform/activity/index.js'

test.each([
  [80, '1,000 states · depth 7'],
  [22, '1,000 states'],
  [6, '1,000'],
])('on %i columns it is %s', (columns, line) => {
  const written: string[] = []
  const stderr = { isTTY: true, columns, write: (text: string) => written.push(text) }
  withIo({ stdout: stderr, stderr, env: {}, argv: [] }, () => new ProgressLine(false).draw(['1,000 states', 'depth 7']))
  expect(written).toEqual([`\r\x1b[K${line}`])
})

test('it is redrawn every second during long work, and erased when the work fails', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const written: string[] = []
  const stderr = { isTTY: true, columns: 80, write: (text: string) => written.push(text) }
  await withIo({ stdout: stderr, stderr, env: {}, argv: [] }, async () => {
    const line = new ProgressLine(false)
    const work = async () => {
      await vi.advanceTimersByTimeAsync(2_500)
      throw new Error('the trial failed')
    }
    await expect(line.tickDuring(work, () => line.draw(['1/2 mutants']))).rejects.toThrow('the trial failed')
    await vi.advanceTimersByTimeAsync(5_000)
  })
  expect(written).toEqual(['\r\x1b[K1/2 mutants', '\r\x1b[K1/2 mutants', '\r\x1b[K'])
})

test('that of exhaust names the phase, and has no rate once the search finds no more states', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const written: string[] = []
  const stderr = { isTTY: true, columns: 200, write: (text: string) => written.push(text.replace('\r\x1b[K', '')) }
  const counts = { distinct: 9, judged: 9, statesPerDepth: [1, 8], handlerCalls: 1, lookups: 2 }
  const report = { end: 'running', order: 'breadth-first', ...counts } as unknown as SearchReport
  await withIo({ stdout: stderr, stderr, env: {}, argv: [] }, () => {
    const progress = new ExhaustProgress(false)
    return progress.during(async () => {
      await vi.advanceTimersByTimeAsync(1_000)
      progress.show(report)
      progress.show(report)
      reportPhase({ name: 'recheck of remedies' })
      await vi.advanceTimersByTimeAsync(1_000)
    })
  })
  const phases = ['starting', 'breadth-first search', 'checks of liveness and reductions', 'recheck of remedies', '']
  expect(written.map((line) => line.split(' · ')[0])).toEqual(phases)
  expect(written.map((line) => line.includes('states/s'))).toEqual([false, true, false, false, false])
})
