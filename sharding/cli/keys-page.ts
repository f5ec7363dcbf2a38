/** `faultline spark history --html`: the explanations of the worst keys, each with the verdict on all keys. */
import { HISTORY_PAGE_VERSION, type HistoryPageFile } from '../../checkers/history/page/index.js'
import { historyPage, historyPageFile } from '../../cli/pages/history-page.js'
import { recordedPage } from '../../cli/pages/html.js'
import { showValue } from '../../kernel/base/index.js'
import type { FileOutcome } from '../../runner/history/index.js'
import { truncateForPage } from '../../runner/history/page/index.js'
import type { KeyTable } from '../spark/index.js'
import { keysVerdictText } from './key-table-text.js'

const ERRORS_MAX = 10

export function keysPage(table: KeyTable, explained: readonly FileOutcome[]): string {
  const outcomes = explained.map((outcome) => ({ ...outcome, notes: [...(outcome.notes ?? []), ...table.notes] }))
  if (table.unsplit !== undefined) return historyPage(outcomes)
  const title = keysVerdictText(table)
  // If no explanation was reproduced, the table's own verdicts stand in.
  const bare = table.keys.filter(({ error }) => error !== undefined || explained.length === 0).slice(0, ERRORS_MAX)
  const unexplained = bare.map(({ key, verdict, error, reason }): HistoryPageFile => {
    const summary = truncateForPage(error === undefined ? (reason ?? verdict) : `not judged: ${error}`)
    return { file: `key ${showValue(key)}`, verdict, story: summary, facts: [], parts: [] }
  })
  const files = [...outcomes.map(historyPageFile), ...unexplained].map((file) => ({
    ...file,
    facts: [...file.facts, `overall: ${title}`],
  }))
  return recordedPage(title, { kind: 'history', version: HISTORY_PAGE_VERSION, files })
}
