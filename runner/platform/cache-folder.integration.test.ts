import { readdirSync, readFileSync, statSync, truncateSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folder } from '../../test/cli/run.js'
import { readCacheFile, writeCacheFile } from './cache-folder.js'

const MB = 1 << 20

test('a file with any byte changed, or cut at any length, is not used', () => {
  const cache = folder()
  writeCacheFile(cache, 'entry', Buffer.from('compiled code'))
  expect(readCacheFile(cache, 'entry')?.toString()).toBe('compiled code')
  const stored = readFileSync(join(cache, 'entry'))
  for (let i = 0; i < stored.length; i++)
    for (const damaged of [stored.map((byte, at) => (at === i ? byte ^ 1 : byte)), stored.subarray(0, i)]) {
      writeFileSync(join(cache, 'entry'), damaged)
      expect(readCacheFile(cache, 'entry')).toBeUndefined()
    }
})

test('the least recently used files are removed, so that the folder stays within 256 MB', () => {
  const cache = folder()
  for (let i = 0; i < 10; i++) {
    const file = join(cache, `old-${i}`)
    writeFileSync(file, '')
    truncateSync(file, 50 * MB)
    // The oldest file was read last.
    utimesSync(file, i === 0 ? 2000 : 1000 + i, 1000 + i)
  }
  writeCacheFile(cache, 'new', Buffer.alloc(17 * MB))
  expect(readdirSync(cache).sort()).toEqual(['new', 'old-0', 'old-7', 'old-8', 'old-9'])
  for (const name of ['a', 'b', 'c', 'd', 'e']) {
    writeCacheFile(cache, name, Buffer.alloc(10 * MB))
    expect(readdirSync(cache).reduce((sum, each) => sum + statSync(join(cache, each)).size, 0)).toBeLessThan(256 * MB)
  }
})
