/** Tests the splitting of the worker's input. */
import { expect, test } from 'vitest'
import { inputLines } from './lines.js'

async function* byteByByte(bytes: Buffer): AsyncGenerator<Buffer> {
  for (const byte of bytes) yield Buffer.of(byte)
}

async function linesOf(bytes: Buffer, bytesMax?: number) {
  const lines = []
  for await (const line of inputLines(byteByByte(bytes), bytesMax))
    lines.push([line.number, line.bytes?.toString().trim()])
  return lines
}

const TEXT = '\uFEFF\r\n"é😀"\r\n \n2'

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-16LE', Buffer.from(TEXT, 'utf16le')],
  ['UTF-16BE', Buffer.from(TEXT, 'utf16le').swap16()],
])('reads %s with a byte order mark, CRLF and no final newline', async (_, bytes) => {
  expect(await linesOf(bytes)).toEqual([
    [2, '"é😀"'],
    [4, '2'],
  ])
})

test('skips a line over the limit, and continues after it', async () => {
  expect(await linesOf(Buffer.from('1234\n12345\n1\n'), 4)).toEqual([
    [1, '1234'],
    [2, undefined],
    [3, '1'],
  ])
})

test('reads no further than the line that was requested', async () => {
  let chunks = 0
  async function* endless(): AsyncGenerator<Buffer> {
    for (;;) yield Buffer.from(`line ${chunks++}\n`)
  }
  await inputLines(endless()).next()
  expect(chunks).toBe(1)
})
