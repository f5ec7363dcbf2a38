/** The sentences that follow the proof of a violation, where the proof alone could mislead. */
import type { Access } from '../history/transactions.js'
import type { Flaw, Observations } from './observations/index.js'

export const ONE_CASE =
  'The history does not show what its indeterminate transactions wrote. Every possible value was tried, and the level fails for each; this is one of those cases.'

export const ONLY_COMMITTED =
  'The lists are shown without the elements of transactions that failed or timed out, since this level allows a read of those.'

export function notesOnFlaw({ history }: Observations, { name, refutes, value }: Flaw): readonly string[] {
  // A history without real time has no invocations to repeat.
  if (
    value === null &&
    history.realTime &&
    history.transactions.every(({ accesses }) => accesses.every(isWithoutResult))
  )
    return [
      'Every read returned nil. An answer must list the steps with their results, as complete(id, steps) does in a model.',
    ]
  if (name === 'unwritten-read' && refutes === 'read-committed')
    return [
      'A transaction that failed may have written this value without recording it. That would be an aborted read (G1a).',
    ]
  return []
}

const isWithoutResult = ({ type, value = null }: Access): boolean => type !== 'read' || value === null
