/** Writes a converted history. It carries a mark, without which it could not be told from a recording that must never be replaced. */
import { readFileSync } from 'node:fs'
import type { writtenFormats } from '../../checkers/history/internal.js'
import { expectReplaceable } from '../../runner/options/index.js'
import { inBatches, statOf, writePieces } from '../../runner/platform/index.js'

type WrittenFormat = (typeof writtenFormats)[number]

/** Throws `UsageError` if `file` is neither a conversion nor equal to this one. It is private if its `source` is. */
export function writeConverted(file: string, lines: () => Iterable<string>, to: WrittenFormat, source: string): void {
  // A conversion that was redirected to the file, or that an earlier release wrote, has no mark.
  if (statOf(file)?.isFile() && hasContent(file, lines())) return
  expectReplaceable('--out', file, 'conversion')
  const status = statOf(source)
  const isPrivate = status?.isFile() === true && (status.mode & 0o077) === 0
  writePieces(file, markedAsConverted(lines(), to), { isPrivate })
}

/** The mark is a field or a comment on the first line, so that every event keeps its line and readers ignore it. */
export function* markedAsConverted(pieces: Iterable<string>, format: WrittenFormat): Generator<string> {
  const marked = format === 'jsonl' ? ',"convertedBy":"faultline"}\n' : '} ; converted by faultline\n'
  let isFirst = true
  for (const piece of pieces) {
    yield isFirst ? piece.replace('}\n', marked) : piece
    isFirst = false
  }
}

function hasContent(file: string, lines: Iterable<string>): boolean {
  let rest: Buffer
  try {
    rest = readFileSync(file)
  } catch {
    return false
  }
  for (const text of inBatches(lines)) {
    const expected = Buffer.from(text)
    if (!expected.equals(rest.subarray(0, expected.length))) return false
    rest = rest.subarray(expected.length)
  }
  return rest.length === 0
}
