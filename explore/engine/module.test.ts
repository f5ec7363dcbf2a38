/** Constraints on the compiled engine. */
import { expect, test } from 'vitest'
import { CODE } from './code.js'

const HEADER_BYTES = 8
const SECTION = { code: 10, data: 11 }

function sectionIds(bytes: Uint8Array): number[] {
  const ids = []
  for (let at = HEADER_BYTES; at < bytes.length;) {
    ids.push(bytes[at++]!)
    let length = 0
    for (let shift = 0, byte = 128; byte >= 128; shift += 7) {
      byte = bytes[at++]!
      length += (byte & 127) << shift
    }
    at += length
  }
  return ids
}

test('the module has no static data, which would overlap the memory map', () => {
  const ids = sectionIds(Buffer.from(CODE, 'base64'))
  expect(ids).toContain(SECTION.code)
  expect(ids).not.toContain(SECTION.data)
})
