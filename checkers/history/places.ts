/** Where a transaction is in the file from which it was read. */
import type { RecordedTransactions } from './transactions.js'

export type TransactionPlace = { readonly line: number } | { readonly byte: number }

const BINARY_FORMATS: readonly string[] = ['cobra', 'dbcop']

/** Returns `undefined` for a history that was built in memory. */
export function placeOfTransaction(
  { format = 'events', lines }: Partial<Pick<RecordedTransactions, 'format' | 'lines'>>,
  transaction: number,
): TransactionPlace | undefined {
  const at = format === 'events' ? undefined : lines?.[transaction]
  if (at === undefined) return undefined
  return BINARY_FORMATS.includes(format) ? { byte: at } : { line: at }
}

export const placeText = (place: TransactionPlace): string =>
  'line' in place ? `line ${place.line}` : `byte ${place.byte}`
