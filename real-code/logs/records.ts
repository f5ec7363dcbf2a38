/** Splits the files of a log into records, with the readers of histories. */
import { eachLine, lineOf, openText } from '../../checkers/history/internal.js'
import { chunksOf } from '../../runner/history/index.js'
import { UsageError } from '../../runner/platform/index.js'
import { withCommas } from '../../traces/render/index.js'

export interface LogFile {
  readonly name: string
  /** The lines that are not blank, and their numbers from 1. */
  readonly texts: readonly string[]
  readonly numbers: readonly number[]
  /** The number of a last line that was cut off. It is not among `texts`. */
  readonly cutOff?: number | undefined
}

/** The states of the whole run stay in memory. These limits keep an ordinary log within Node's default heap. */
export const RECORDS_MAX = 500_000
const BYTES_MAX = 2 ** 28

/** Nothing is parsed yet, so a log that is too long is refused at the speed of reading. */
export function readLogFiles(names: readonly string[]): LogFile[] {
  let [records, bytes] = [0, 0]
  return names.map((name) => {
    const [texts, numbers]: [string[], number[]] = [[], []]
    let cutOff: number | undefined
    // Only a line without a line break is visited after the last chunk.
    let hasEnded = false
    function* chunks(): Generator<Uint8Array> {
      yield* openText({ file: name, chunks: chunksOf(name) }).chunks
      hasEnded = true
    }
    const source = { file: name, chunks: chunks() }
    eachLine(source, (chunk, start, end, number) => {
      bytes += end - start
      if (++records > RECORDS_MAX || bytes > BYTES_MAX) throw tooLongError(`${name}:${number}`)
      if (hasEnded && isCutOff(chunk.subarray(start, end))) cutOff = number
      else {
        texts.push(lineOf(source, chunk, start, end, number).text)
        numbers.push(number)
      }
    })
    return { name, texts, numbers, cutOff }
  })
}

/** The file may end in the middle of a character, so this decodes leniently. */
function isCutOff(line: Uint8Array): boolean {
  const text = new TextDecoder().decode(line).trim()
  try {
    JSON.parse(text)
    return false
  } catch (error) {
    // An error before the end of the text is damage, as where two records have run together.
    const position = /at position (\d+)/.exec((error as Error).message)?.[1]
    return position === undefined ? /end of JSON/.test((error as Error).message) : Number(position) >= text.length
  }
}

const tooLongError = (location: string): UsageError =>
  new UsageError(
    `${location}: expected a log of at most ${withCommas(RECORDS_MAX)} records and ${BYTES_MAX / 2 ** 20} MiB, got more; ` +
      'remove the records that the mapping skips, or check it in parts, each with its start',
  )
