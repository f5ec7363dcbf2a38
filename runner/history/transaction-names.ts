/** Names transactions and their events in explanations, so that a reader can find them in the file. */
import type { RecordedTransactions } from '../../checkers/history/index.js'
import { type HistoryCitation, placeOfTransaction, placeText } from '../../checkers/history/internal.js'
import type { TransactionNaming } from '../../checkers/isolation/anomalies/index.js'

export type Cite = (citation: HistoryCitation) => string
export type CreateNamer = (cite: Cite) => TransactionNaming

/** @param eventLines the line of each event. Without them, beginnings and ends are not cited */
export function eventNamer({ realTime }: RecordedTransactions, eventLines: ArrayLike<number> | undefined): CreateNamer {
  return (cite) => ({
    process: (number) => `${realTime ? 'client' : 'session'} ${number}`,
    transaction: (transaction) => cite({ transaction }),
    ...(realTime && eventLines !== undefined && { position: (at: number) => cite({ line: eventLines[at]! }) }),
  })
}

/** Appends a sentence with the places of the transactions that `explain` cites, for an explanation without a table of them. */
export function withPlaces(
  recorded: RecordedTransactions,
  cite: Cite,
  explain: (cite: Cite) => readonly string[],
): readonly string[] {
  const cited = new Set<number>()
  const sentences = explain((citation) => {
    if ('transaction' in citation) cited.add(citation.transaction)
    return cite(citation)
  })
  const places = [...cited]
    .sort((a, b) => a - b)
    .flatMap((transaction) => {
      const place = placeOfTransaction(recorded, transaction)
      return place === undefined ? [] : `${cite({ transaction })} at ${placeText(place)}`
    })
  return places.length === 0 ? sentences : [...sentences, `In the file: ${places.join(', ')}.`]
}
