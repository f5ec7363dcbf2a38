/** Explanations of recorded histories, with their references to lines and transactions as data. */
import { type CitingText, explainOrElse, withCitations } from '../../kernel/base/index.js'

/** A line of the file, or a transaction by its index in the history. */
export type HistoryCitation = { readonly line: number } | { readonly transaction: number }

export type HistorySentence = CitingText<HistoryCitation>

export interface HistoryExplanation {
  readonly why: readonly string[]
  /** The sentences of `why` with their citations as data. */
  readonly whyParts: readonly HistorySentence[]
}

export const historyCitationText = (citation: HistoryCitation): string =>
  'line' in citation ? `line ${citation.line}` : `T${citation.transaction + 1}`

/** Calls `write`, which explains evidence and prints each of its references through `cite`. */
export function explainWithCitations(
  write: (cite: (citation: HistoryCitation) => string) => readonly string[],
): HistoryExplanation {
  const whyParts = explainOrElse(
    'the explanation',
    () => withCitations(historyCitationText, write),
    (warning) => [[warning]],
  )
  const text = (part: HistorySentence[number]): string => (typeof part === 'string' ? part : historyCitationText(part))
  return { why: whyParts.map((parts) => parts.map(text).join('')), whyParts }
}

/** The form in which every checker explains a cycle: a numbered list with one item per edge. */
export const numberedEdges = (items: readonly string[]): string[] => items.map((text, i) => `${i + 1}. ${text}`)

/** The inverse of `numberedEdges`, for stored explanations. Returns no items if their count differs. */
export function edgeSentences(why: readonly string[], edges: number): string[] {
  const items = why.flatMap((text) => /^\d+\. (.*)$/s.exec(text)?.[1] ?? [])
  return items.length === edges ? items : []
}
