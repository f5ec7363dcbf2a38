/** The time of worlds, and the sizes that they take from the constants of a design. */
import { expect, test } from 'vitest'
import type { Suite } from '../../properties/kinds/index.js'
import * as archives from '../../test/cli/models/archives.js'
import * as limits from '../../test/cli/models/limits.js'
import * as outboxes from '../../test/cli/models/outboxes.js'
import { own } from '../../test/cli/models/worlds.js'
import { FIRST_BACKLOG_RUN, isBacklogRun, isLeapingRun } from '../walks/schedulers/index.js'
import { joinExtents, NO_WORLDS, ScenarioSpace, WorldChecker } from './index.js'

/** Checks the worlds of a seed in order, up to the first that fails, and shrinks that. */
function search(given: unknown, worlds: number) {
  const suite = given as Suite
  const checker = new WorldChecker(new ScenarioSpace(suite, suite.protocol, suite.properties))
  let extent = NO_WORLDS
  for (let index = 0; index < worlds; index++) {
    const request = { seed: 1, index, depth: 1_000 }
    const { failure, extent: more } = checker.check(request)
    extent = joinExtents(extent, more)
    if (failure !== undefined) return { extent, shrunk: checker.shrink(request, failure) }
  }
  return { extent }
}

test('a bug of both size and time is found, and shrinks in size', () => {
  const { shrunk } = search(archives.fullAndOld, 24)
  expect(shrunk).toMatchObject({ smallest: { records: 6 }, property: 'no record is lost' })
  expect(isLeapingRun(shrunk!.path)).toBe(true)
})

test('time stops short of a leap that a handler could not catch up with', () => {
  const { shrunk, extent } = search(archives.catchingUp, 3)
  expect(shrunk).toBeUndefined()
  expect(extent.largest.ticks).toBeGreaterThan(512)
  expect(extent.largest.ticks).toBeLessThan(2 ** 30)
})

test('a bug behind a constant of 100 is found, and loses the leaps that it does not need', () => {
  // The first world that a constant sizes is also one that leaps.
  const { shrunk, extent } = search(archives.hundred, 2)
  expect(extent.largest.ticks).toBeGreaterThan(1)
  expect(shrunk).toMatchObject({ smallest: { records: 101 } })
  expect(isLeapingRun(shrunk!.path)).toBe(false)
})

test('a constant is unreached only if no run came up to it', () => {
  expect(search(archives.thousand, 4).extent.unreached).toMatchObject([{ code: 'MOST', value: 1_000 }])
  expect(search(archives.hundred, 1).extent.unreached).toMatchObject([{ value: 100 }])
  expect(search(archives.hundred, 2).extent.unreached).toEqual([])
})

test('a bug that needs a crash at a backlog above a constant is found', () => {
  const { shrunk } = search(outboxes.pageOfThirty, 24)
  expect(shrunk).toMatchObject({ smallest: { orders: 31 }, property: 'every order is published' })
  expect(isBacklogRun(shrunk!.path)).toBe(true)
})

test('a design that recovers its whole backlog passes', () => {
  expect(search(outboxes.everyPage, 24).shrunk).toBeUndefined()
})

test('a bug that needs a crash after the whole backlog has been delivered is found', () => {
  const { shrunk } = search(limits.firstPage, 24)
  expect(shrunk!.property).toBe('the mirror is whole')
  expect(shrunk!.path).toBe(FIRST_BACKLOG_RUN + 1)
})

test('a world keeps a restart for each crash while it shrinks, since the repaired design needs them too', () => {
  expect(search(limits.droppedJob, 200).shrunk!.smallest).toMatchObject({ faults: { crash: 5, restart: 5 } })
})

test('a bug behind a limit on distinct keys is found', () => {
  expect(search(limits.lossyCache, 60).shrunk!.property).toBe('no key is lost')
})

test('the repairs of those three designs pass', () => {
  for (const design of [limits.allPages, limits.endedJob, limits.writeBackCache])
    expect(search(design, 60).shrunk).toBeUndefined()
})

test('a limit is reached only if the field that it is compared with comes up to it', () => {
  expect(search(limits.pool, 12).extent.unreached).toMatchObject([{ value: 10, key: 'n' }])
  expect(search(limits.writeBackCache, 60).extent.unreached).toEqual([])
})

test('a model without a clock has no time', () => {
  expect(search(own, 3).extent.largest).not.toHaveProperty('ticks')
})
