/** A poll with a timeout always returns, and a loop of such polls still has finitely many states. */
import { expect, test } from 'vitest'
import { exactlyOnce } from '../../../../examples/pipelines/exactly-once.js'
import type { AnyView } from '../../../../kernel/index.js'
import { partitionedLog } from '../../../simulation/index.js'
import { fieldIn, searchSimulation, simulateSource } from '../inline-program.js'

const PROPERTIES = exactlyOnce<AnyView>(['a'], (view) => fieldIn<{ rows: string[] }>(view, 'app').rows)
const CLOCK = { clock: { horizon: 2, tickMs: 1000 } }

interface Sink {
  readonly isDue: string
  readonly flush?: string
  readonly onEmpty?: string
  readonly wait?: string
  readonly options?: object
}

function search({ isDue, flush = 'buffer.splice(0)', onEmpty = '', wait = 'buffer.length === 0', options }: Sink) {
  const source = `export function app({ call, show }) {
    show.rows = []
    let [buffer, since, emptyPolls, hasRung] = [[], 0, 0, false]
    async function run() {
      for (;;) {
        const { records } = await call('kafka', 'poll', { group: 'g', topics: ['t'], wait: ${wait} })
        if (records.length > 0) {
          [since, emptyPolls] = [Date.now(), 0]
          ${isDue === 'hasRung' ? 'setTimeout(() => { hasRung = true }, 1000)' : ''}
        } else {
          emptyPolls++
          ${onEmpty}
        }
        buffer.push(...records.map(({ value }) => value))
        if (buffer.length > 0 && ${isDue}) show.rows.push(...${flush})
      }
    }
    void run()
  }`
  const scenario = { cluster: { app: 1 }, roles: { kafka: partitionedLog({ t: [['a']] }) }, faults: { eviction: 0 } }
  const { verdicts, isComplete } = searchSimulation(simulateSource(source, { ...scenario, ...options }), PROPERTIES)
  return { isComplete, failed: Object.entries(verdicts).filter(([, verdict]) => verdict !== 'valid') }
}

const SINKS: [string, Sink][] = [
  ['after a timer', { isDue: 'hasRung' }],
  ['by age', { isDue: 'Date.now() - since >= 1000', options: CLOCK }],
  [
    'by age, on a punctual clock',
    { isDue: 'Date.now() - since >= 1000', options: { clock: { ...CLOCK.clock, punctual: true } } },
  ],
  ['by age, without a clock', { isDue: 'Date.now() - since >= 3_600_000' }],
  ['after a timer, and never waits for records,', { isDue: 'hasRung', wait: 'false' }],
  ['after seven empty polls', { isDue: 'emptyPolls === 7' }],
  ['after more empty polls, with more idle rounds', { isDue: 'emptyPolls === 15', options: { idleRounds: 15 } }],
  [
    'after pauses',
    {
      isDue: 'emptyPolls === 4',
      onEmpty: 'await new Promise((wake) => setTimeout(wake, 50))',
      options: { bounds: { timeout: 6 } },
    },
  ],
]

test.each(SINKS)('a sink that flushes %s is proved', (_, sink) => {
  expect(search(sink)).toEqual({ isComplete: true, failed: [] })
})

test.each(SINKS)('a flush %s that repeats its buffer is found', (_, sink) => {
  const { failed } = search({ ...sink, flush: '[...buffer, ...buffer.splice(0)]' })
  expect(failed).toEqual([['no duplicates', 'invalid']])
})

test.each<[string, Sink]>([
  ['never flushes', { isDue: 'false' }],
  ['never flushes or waits', { isDue: 'false', wait: 'false' }],
  ['waits for a full buffer', { isDue: 'buffer.length === 2', options: CLOCK }],
  ['compares the times the wrong way round', { isDue: 'since - Date.now() >= 1000' }],
  [
    'restarts the age with each poll',
    { isDue: 'Date.now() - since >= 1000', onEmpty: 'since = Date.now()', options: CLOCK },
  ],
  [
    'commits in place of a flush',
    {
      isDue: 'false',
      onEmpty: "await call('kafka', 'commit', { group: 'g', offsets: [] })",
      options: { bounds: { timeout: 1 } },
    },
  ],
])('a sink that %s loses its records', (_, sink) => {
  expect(search(sink).failed).toContainEqual(['no loss', 'invalid'])
})

test('a spent bound on timeouts does not make a waiting poll final', () => {
  const { failed } = search({ isDue: 'emptyPolls === 7', options: { bounds: { timeout: 1 } } })
  expect(failed).toEqual([['no loss', 'unknown']])
})
