/** Truncates explanations for a page, and links their citations to the drawn operations. */
import { type HistoryCitation, type HistorySentence, historyCitationText } from '../../../checkers/history/internal.js'
import { type Drawing, type PageSentence, truncateLabel } from '../../../checkers/history/page/index.js'
import { plural } from '../../../checkers/tally/index.js'

const SENTENCES_MAX = 120
const LENGTH_MAX = 1_000

export function briefSentences(why: readonly string[]): string[] {
  const kept = why.slice(0, SENTENCES_MAX).map(truncateForPage)
  return why.length > kept.length ? [...kept, `(${plural(why.length - kept.length, 'more sentence')})`] : kept
}

export const truncateForPage = (text: string): string => truncateLabel(text, LENGTH_MAX)

const citationsIn = (sentences: readonly HistorySentence[]): HistoryCitation[] =>
  sentences.flat().filter((part) => typeof part !== 'string')

export const citedLines = (sentences: readonly HistorySentence[]): number[] =>
  citationsIn(sentences).flatMap((citation) => ('line' in citation ? [citation.line] : []))

export const citedTransactions = (sentences: readonly HistorySentence[]): number[] =>
  citationsIn(sentences).flatMap((citation) => ('transaction' in citation ? [citation.transaction] : []))

/** Returns the drawn operations that begin or end in a line. */
export const operationsInLine = ({ drawn }: Drawing, line: number): number[] =>
  drawn.operations.flatMap(({ begin, end }, i) =>
    drawn.lines[begin] === line || (end !== undefined && drawn.lines[end] === line) ? [i] : [],
  )

/**
 * Splits each of the `printed` sentences at the citations of `sentences`, of which they are truncated copies. A line
 * with several operations is ambiguous, and stays text.
 */
export function linkSentences(
  printed: readonly string[],
  sentences: readonly HistorySentence[],
  drawing: Drawing,
): PageSentence[] {
  const operationOf = (citation: HistoryCitation): number | undefined => {
    if ('transaction' in citation) return drawing.drawnIndexOf(citation.transaction)
    const [only, another] = operationsInLine(drawing, citation.line)
    return another === undefined ? only : undefined
  }
  return printed.map((whole, i) => {
    const linked: PageSentence[number][] = []
    let offset = 0
    for (const part of (i < SENTENCES_MAX && sentences[i]) || []) {
      const text = typeof part === 'string' ? part : historyCitationText(part)
      if (!whole.startsWith(text, offset)) break
      const operation = typeof part === 'string' ? undefined : operationOf(part)
      linked.push(operation === undefined ? text : { text, operation })
      offset += text.length
    }
    return offset === whole.length ? linked : [...linked, whole.slice(offset)]
  })
}
