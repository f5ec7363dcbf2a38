import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { decompressed } from './compressed.js'

test('a gzip bomb is refused after a bounded number of bytes, however large it is', () => {
  const member = gzipSync(Buffer.alloc(2 ** 24, 'a'))
  let bytes = 0
  const read = () => {
    for (const chunk of decompressed('bomb.gz', Array(1000).fill(member))) bytes += chunk.length
  }
  expect(read).toThrow('expected a compression ratio of at most 200')
  expect(bytes).toBeLessThanOrEqual(2 ** 26)
})
