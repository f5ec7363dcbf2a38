/** Splits a byte stream into lines. Reads only as fast as the lines are consumed. */
import { createUtf8Converter, MARK_BYTES_MAX } from '../../checkers/history/bytes/index.js'

/** Maximum size of a job, which must fit in one JavaScript string. */
export const JOB_BYTES_MAX = 2 ** 28

const [NEWLINE, SPACE] = [10, 32]

export interface InputLine {
  /** Counts from 1, blank lines included. */
  readonly number: number
  /** UTF-8. Undefined if the line exceeds the limit. */
  readonly bytes: Buffer | undefined
}

/** Yields the lines that are not blank. The input is UTF-8, or UTF-16 with a byte order mark. */
export async function* inputLines(input: AsyncIterable<Buffer>, bytesMax = JOB_BYTES_MAX): AsyncGenerator<InputLine> {
  let parts: Uint8Array[] = []
  let [size, number] = [0, 0]
  const append = (part: Uint8Array): void => {
    size += part.length
    if (size <= bytesMax) parts.push(part)
    else parts = []
  }
  function* endLine(): Generator<InputLine> {
    const bytes = size <= bytesMax ? Buffer.concat(parts) : undefined
    parts = []
    size = 0
    number += 1
    if (bytes === undefined || !isBlank(bytes)) yield { number, bytes }
  }
  for await (const chunk of inUtf8(input)) {
    let start = 0
    for (let end = chunk.indexOf(NEWLINE); end !== -1; end = chunk.indexOf(NEWLINE, start)) {
      append(chunk.subarray(start, end))
      start = end + 1
      yield* endLine()
    }
    append(chunk.subarray(start))
  }
  yield* endLine()
}

const isBlank = (bytes: Buffer): boolean => bytes.every((byte) => byte <= SPACE)

async function* inUtf8(input: AsyncIterable<Buffer>): AsyncGenerator<Uint8Array> {
  let head = Buffer.alloc(0)
  let convert: ReturnType<typeof createUtf8Converter> | undefined
  for await (const chunk of input) {
    if (convert) yield convert(chunk)
    else {
      head = Buffer.concat([head, chunk])
      if (head.length < MARK_BYTES_MAX && !head.includes(NEWLINE)) continue
      convert = createUtf8Converter(head, 'standard input')
      yield convert(head)
    }
  }
  yield convert ? convert() : createUtf8Converter(head)(head)
}
