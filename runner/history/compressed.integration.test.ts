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

const contentOf = (packed: Uint8Array): string => Buffer.concat([...decompressed('h.gz', [packed])]).toString()
const [first, second] = [gzipSync('write 1\n', { level: 0 }), gzipSync('read 1\n', { level: 0 })]
const members = Buffer.concat([first, second])

test('no flipped bit after the magic number changes the content of a file with two members', () => {
  expect(contentOf(members)).toBe('write 1\nread 1\n')
  for (let bit = 16; bit < 8 * members.length; bit += 1) {
    const damaged = members.map((byte, at) => (at === bit >> 3 ? byte ^ (1 << (bit % 8)) : byte))
    let outcome: string
    try {
      outcome = contentOf(damaged)
    } catch (error) {
      outcome = (error as Error).message
    }
    expect(outcome).toMatch(/^write 1\nread 1\n$|^expected a complete gzip file, got h\.gz/)
  }
})

test('a file is refused if it ends inside a member, or has zeros between its members', () => {
  for (let length = 2; length < members.length; length += 1)
    if (length !== first.length) expect(() => contentOf(members.subarray(0, length))).toThrow('a complete gzip file')
  expect(() => contentOf(Buffer.concat([first, Buffer.alloc(4), second]))).toThrow('it is damaged')
})
