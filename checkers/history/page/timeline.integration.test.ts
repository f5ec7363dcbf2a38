import { expect, test } from 'vitest'
import { readHistory } from '../index.js'
import { drawHistory } from './draw.js'

const timelineOf = (events: readonly object[], share = 1) =>
  drawHistory(readHistory(events.map((event) => JSON.stringify(event)).join('\n')), {
    wanted: {},
    fullDrawingMax: 10,
    excerptMax: 10,
    share,
  }).drawn.timeline

const write = (process: number, from: number, to: number, type = 'ok') => [
  { process, type: 'invoke', f: 'write', value: process, time: from },
  { process, type, f: 'write', value: process, time: to },
]
const nemesis = (f: string, time: number, value = 'n1') => ({ process: 'nemesis', type: 'info', f, value, time })

test('bins each outcome by time of invocation and latency, and pairs the faults', () => {
  const timeline = timelineOf([
    ...write(0, 1000, 1001),
    ...write(1, 1001, 1002),
    nemesis('pause', 1200),
    ...write(2, 1400, 1500, 'info'),
    nemesis('resume', 1600),
    ...write(3, 1800, 1810, 'fail'),
    nemesis('kill', 2000),
    { process: 4, type: 'invoke', f: 'read', time: 2600 },
  ])!
  expect(timeline).toMatchObject({ start: 1000, duration: 1600, decades: [0, 2], unplotted: 1, omittedFaults: 0 })
  const cells = timeline.series.map(({ status, count, columns }) => [
    status,
    count,
    columns.flatMap((digits, column) => (digits === '' ? [] : [column, digits])),
  ])
  expect(cells).toEqual([
    ['ok', 2, [0, '2']],
    ['fail', 1, [80, `${'0'.repeat(12)}1`]],
    ['info', 1, [40, `${'0'.repeat(23)}1`]],
  ])
  expect(timeline.faults).toEqual([
    { text: 'pause: n1', line: 5, from: 200, to: 600 },
    { text: 'kill: n1', line: 11, from: 1000 },
  ])
})

test('is absent without times, and if no time passes', () => {
  expect(timelineOf(write(0, 1, 2).map(({ time: _, ...event }) => event))).toBeUndefined()
  expect(timelineOf(write(0, 5, 5))).toBeUndefined()
})

test('plots latencies of zero, and leaves out those of a clock that went backwards', () => {
  const events = [...write(0, 1, 1), ...write(1, 9, 4), ...write(2, 10, 10)].map((event, index) => ({
    ...event,
    index,
  }))
  expect(timelineOf(events)).toMatchObject({ decades: [0, 1], unplotted: 1, series: [{ count: 2, max: 0 }] })
})

test('covers a long history in bounded space, with exact quantiles and a count of the omitted faults', () => {
  const events = Array.from({ length: 6_000 }, (_, i) => [
    ...write(i, 1e4 * i, 1e4 * i + Math.floor(i / 3) + 1, ['ok', 'fail', 'info'][i % 3]),
    ...(i % 10 === 0 ? [nemesis(i % 20 === 0 ? 'kill' : 'restart', 1e4 * i + 9_000, 'x'.repeat(500))] : []),
  ]).flat()
  const timeline = timelineOf(events)!
  expect(timeline.series[0]).toMatchObject({ count: 2_000, median: 1_000, p99: 1_980, max: 2_000 })
  expect([timeline.faults.length, timeline.omittedFaults]).toEqual([200, 100])
  expect(JSON.stringify(timeline).length).toBeLessThan(45_000)
  expect(JSON.stringify(timelineOf(events, 1 / 100)).length).toBeLessThan(3_000)
})
