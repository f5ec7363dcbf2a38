/** `faultline history convert`: converts a history to another format, and reports the information that is lost. */

import { type History, HistoryError, locate } from '../../checkers/history/index.js'
import { convertHistory, writtenFormats } from '../../checkers/history/internal.js'
import { plural } from '../../checkers/tally/index.js'
import type { CONVERT_OPTIONS } from '../../runner/history/index.js'
import { expectKnown, historySourceOf, ownSpecificationOf, readSource } from '../../runner/history/index.js'
import type { FlagsOf, OutputFlags } from '../../runner/options/index.js'
import { EXIT, inBatches, UsageError, unknownName } from '../../runner/platform/index.js'
import { print, printError, printJson } from '../print.js'
import { writeConverted } from './converted-file.js'

type ConvertFlags = FlagsOf<typeof CONVERT_OPTIONS>

export async function convert(file: string, flags: ConvertFlags & OutputFlags): Promise<number> {
  const to = writtenFormats.find((name) => name === flags.to)
  if (to === undefined) throw unknownName('format', flags.to!, writtenFormats, { where: 'for --to' })
  expectKnown(flags)
  if (flags.json && flags.out === undefined)
    throw new UsageError('expected --out <file> with --json: the report uses standard output')
  const source = historySourceOf(file)
  const recorded = readSource(source, flags, await ownSpecificationOf(flags.model))
  if (recorded.kind === 'transactions')
    throw new UsageError(
      `expected a history of operations, got ${file} with transactions (${recorded.format}): the other formats need ` +
        `timing that it does not record; \`faultline history ${file}\` judges them as they are`,
    )
  const conversion = () => convertHistory(recorded, to, { pairs: flags.pairs === true })
  const { lines, losses } = conversion()
  try {
    if (flags.out === undefined)
      for (const text of inBatches(lines)) print(text, { json: to === 'jsonl', isExact: true })
    else writeConverted(flags.out, () => conversion().lines, to, file)
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error
    const { message } = locate(error, recorded)
    throw new UsageError(flags.pairs && lacksKey(recorded.history, error) ? `${message} (leave out --pairs)` : message)
  }
  const { format, operations, annotations } = recorded
  if (flags.json) {
    printJson(
      { in: file, format, to, out: flags.out, operations, annotations: annotations.length, lost: losses },
      flags,
    )
  } else if (!flags.quiet) {
    const target = flags.out === undefined ? '' : ` to ${flags.out}`
    printError(`${file}: ${plural(operations, 'operation')}, ${format} as ${to}${target}`)
    for (const note of [...source.notes, ...recorded.notes]) printError(`  note: ${note}`)
    for (const loss of losses) printError(`  lost: ${loss}`)
  }
  return EXIT.valid
}

const lacksKey = (history: History, { position }: HistoryError): boolean =>
  position !== undefined && history[position]?.key === undefined
