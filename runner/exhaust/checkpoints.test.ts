/** Checkpoints of a search that has spilled states to disk. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { resultOf, smallSearches } from '../../test/declared-searches.js'
import { diskInMemory } from '../../test/disk.js'
import { UsageError } from '../platform/errors.js'
import { openCheckpointStore } from './checkpoints.js'

test('a checkpoint includes the states that were spilled to disk', () => {
  const { search } = smallSearches(1).find(({ name }) => name.startsWith('two-phase-commit'))!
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
