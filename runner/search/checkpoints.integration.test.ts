/** Checkpoints of a search that has spilled states to disk, or that lacked steps. */
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { searchOf } from '../../explore/exhaustive/index.js'
import { vocabularyOf } from '../../kernel/index.js'
import { buildCluster } from '../../kernel/system/index.js'
import { twoPhaseCommit } from '../../models/two-phase-commit/index.js'
import { always } from '../../properties/kinds/index.js'
import { erased, pingPong } from '../../test/protocols/minimal.js'
import { resultOf, smallSearches } from '../../test/searches/declared.js'
import { diskInMemory } from '../../test/searches/disk.js'
import { UsageError } from '../platform/errors.js'
import { openCheckpointStore } from './checkpoints.js'

test('a checkpoint includes the states that were spilled to disk', () => {
  const { search } = smallSearches.find(({ name }) => name.startsWith('two-phase-commit'))!
  const undisturbed = search({})
  undisturbed.run()
  // The next search gets a reused engine, whose memory has been cleared.
  const earlier = search({})
  earlier.run()
  earlier.release()
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
  const disk = diskInMemory()
  const checkpoints = openCheckpointStore({ folder, isResumed: false }, {}, disk, true)
  const broken = search({ checkpoints, disk })
  let pulses = 0
  expect(broken.run(() => (++pulses === 20 ? 'enough' : undefined)).storage.onDisk).toBeGreaterThan(0)
  const other = diskInMemory()
  const rest = search({ checkpoints: openCheckpointStore({ folder, isResumed: true }, {}, other), disk: other })
  expect(rest.run().resumed!.states).toBeGreaterThan(0)
  expect(resultOf(rest)).toEqual(resultOf(undisturbed))
  expect(() => openCheckpointStore({ folder, isResumed: true }, {})).toThrow(UsageError)
  expect(() => openCheckpointStore({ folder, isResumed: true }, {})).toThrow(
    /expected --disk <dir>, since the search of /,
  )
})

test.each([
  ['fifo', 'previous.checkpoint'],
  ['unordered', 'search.checkpoint'],
] as const)('a checkpoint from before adjacent duplicates, with %s links, is kept as %s', (order, kept) => {
  const protocol = pingPong(3, { order }, { duplication: 1 })
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
  const open = (isResumed: boolean) =>
    openCheckpointStore({ folder, isResumed, cluster: () => buildCluster(protocol) }, {}, undefined, true)
  searchOf(protocol, [always('true', () => true)], { checkpoints: open(false) }).run()
  expect(open(true).last).toBeDefined()
  const file = join(folder, 'search.checkpoint')
  writeFileSync(file, readFileSync(file, 'latin1').replace(/"corrections":\d+,/, ''), 'latin1')
  expect(open(true).restartReason?.includes('a duplicate right after its original') ?? false).toBe(order === 'fifo')
  expect(readdirSync(folder)).toEqual([kept])
})

test('a checkpoint in which an added timer spent the bound is resumed only with that bound', () => {
  const { variant, next } = vocabularyOf(twoPhaseCommit, { timers: { flush: {} } })
  const protocol = erased(
    variant(twoPhaseCommit, 'flushing', { participant: { durable: [], timeout: { flush: (state) => next(state) } } }),
  )
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
  const open = (isResumed: boolean, faults = {}) =>
    openCheckpointStore({ folder, isResumed, cluster: () => buildCluster(protocol, { faults }) }, {}, undefined, true)
  const shared = { freeTimers: 0 }
  const options = { system: { faults: shared }, limits: { states: 500 }, checkpoints: open(false, shared) }
  searchOf(protocol, [always('true', () => true)], options).run()
  expect(open(true, shared).last).toBeDefined()
  expect(open(true).restartReason).toContain('counted the added timers against the bound')
})
