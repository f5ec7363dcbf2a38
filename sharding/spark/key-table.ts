/** Combines the driver's records of `spark history` into a table of verdicts. Field names are a public interface. */
import { isFieldNote } from '../../checkers/history/formats/index.js'
import { type Verdict, worst } from '../../checkers/index.js'
import { vacuousResult } from '../../checkers/internal.js'
import type { Value } from '../../kernel/base/index.js'
import type { FileOutcome } from '../../runner/history/index.js'
import { UsageError } from '../../runner/platform/index.js'
import type { RowsResult } from './check-rows.js'
import type { RowPlan } from './plan.js'
import type { DriverRecord } from './submit.js'

/** The answer for one key, or for the whole history, whose key is empty. */
export interface KeyRecord extends DriverRecord {
  readonly type: 'key' | 'explanation'
  readonly key: string
  readonly rows: number
  readonly result?: RowsResult
  readonly error?: { readonly message: string }
}

export interface KeyVerdict {
  readonly key: Value
  readonly verdict: Verdict
  readonly operations: number
  readonly reason?: string
  readonly vacuous?: string
  /** Why the key could not be checked. */
  readonly error?: string
}

/** The output of `faultline spark history --json`, without the explanations. */
export interface KeyTable {
  readonly verdict: Verdict
  readonly checker: string
  readonly model: string
  readonly rows: number
  readonly operations: number
  /** Why the history was checked as a whole, on one executor. `keys` is then empty. */
  readonly unsplit?: string
  readonly counts: Readonly<Record<Verdict, number>>
  readonly notes: readonly string[]
  /** Invalid keys first, then unknown and valid ones. */
  readonly keys: readonly KeyVerdict[]
}

export interface ExplainedKey {
  readonly key: string
  readonly outcome: FileOutcome
  readonly text: string | undefined
}

const RANKS: Readonly<Record<Verdict, number>> = { invalid: 0, unknown: 1, valid: 2 }
const NOTES_MAX = 20

const verdictOf = ({ result }: KeyRecord): Verdict => result?.verdict ?? 'unknown'

/** Throws `UsageError` unless the results cover every row exactly once. */
export function keyTableOf(records: readonly DriverRecord[]): { table: KeyTable; explained: readonly ExplainedKey[] } {
  const ofType = (type: string) => records.filter((record) => record.type === type) as KeyRecord[]
  const plan = ofType('plan')[0] as unknown as RowPlan
  const results = requireEvidence(ofType('key')).sort(
    (a, b) => RANKS[verdictOf(a)] - RANKS[verdictOf(b)] || (a.key < b.key ? -1 : 1),
  )
  const { unsplit, clientRows, rows } = plan
  const covered = results.reduce((sum, each) => sum + each.rows, 0)
  if (covered !== clientRows || new Set(results.map(({ key }) => key)).size < results.length)
    throw new UsageError(
      `expected one result for each of ${clientRows} rows, got results for ${covered}, so there is no verdict: did the input change?`,
    )
  if (unsplit !== undefined && results[0]!.error !== undefined) throw new UsageError(results[0]!.error.message)
  const keys = unsplit === undefined ? results.map(keyVerdict) : []
  const count = (verdict: Verdict): number => keys.filter((each) => each.verdict === verdict).length
  const { checker = 'linearizable', model = '' } = results.find(({ result }) => result !== undefined)?.result ?? {}
  const table: KeyTable = {
    ...{ verdict: worst(results.map(verdictOf)), checker, model, rows },
    operations: results.reduce((sum, { result }) => sum + (result?.operations ?? 0), 0),
    ...(unsplit === undefined ? {} : { unsplit }),
    counts: { valid: count('valid'), invalid: count('invalid'), unknown: count('unknown') },
    notes: [...notesOf(plan, results), ...(unsplit === undefined ? notesOfKeys(results) : [])],
    keys,
  }
  const verdicts = new Map(results.map((each) => [each.key, verdictOf(each)]))
  // Under a time limit, the second check of a key may end differently. It then explains nothing.
  const explained = [...results, ...ofType('explanation')].flatMap(({ key, result }) =>
    result?.outcome === undefined || result.verdict !== verdicts.get(key)
      ? []
      : [{ key, outcome: result.outcome, text: result.text }],
  )
  return { table, explained }
}

/** A history is vacuous if all of its keys are. */
function requireEvidence(results: KeyRecord[]): KeyRecord[] {
  if (results.some(({ result }) => result?.vacuous === undefined)) return results
  return results.map((each) => ({ ...each, result: { ...each.result!, ...vacuousResult(each.result!.vacuous!) } }))
}

function keyVerdict(record: KeyRecord): KeyVerdict {
  const { operations = 0, reason, vacuous } = record.result ?? {}
  return {
    ...{ key: JSON.parse(record.key) as Value, verdict: verdictOf(record), operations },
    ...(reason === undefined ? {} : { reason }),
    ...(vacuous === undefined ? {} : { vacuous }),
    ...(record.error === undefined ? {} : { error: record.error.message }),
  }
}

const keysText = (count: number): string => `${count} ${count === 1 ? 'key' : 'keys'}`

function notesOf({ unsplit, layout, faultRows, notes }: RowPlan, results: readonly KeyRecord[]): string[] {
  const tied = results.filter(({ result }) => result?.hasTies).length
  const vacuous = results.filter(({ result }) => result?.vacuous !== undefined).length
  const where = unsplit === undefined ? ` in ${keysText(tied)}` : ''
  const candidates: readonly (readonly [boolean, string])[] = [
    [unsplit !== undefined, `checked as a whole on one executor, because ${unsplit}`],
    [unsplit !== undefined, 'line numbers count the rows in order of time'],
    [
      unsplit === undefined && layout === 'events',
      'not checked: that a process has one operation open at a time across different keys',
    ],
    [tied > 0, `events with equal times${where} have no known order, so --ties applies (default: concurrent)`],
    [
      unsplit === undefined && vacuous > 0,
      `${keysText(vacuous)} could not have failed: no operation observed anything`,
    ],
    [faultRows > 0, `rows of the nemesis (${faultRows}) do not affect the verdict`],
  ]
  return [...candidates.flatMap(([applies, note]) => (applies ? [note] : [])), ...notes]
}

/** Notes that differ only in their numbers and values are reported once. */
function notesOfKeys(results: readonly KeyRecord[]): string[] {
  const kinds = new Map<string, { readonly key: string; readonly note: string; count: number }>()
  for (const { key, result } of results)
    for (const note of result?.notes ?? []) {
      const kind = isFieldNote(note) ? note : note.replace(/[\d"(;].*/s, '')
      const known = kinds.get(kind) ?? { key, note, count: 0 }
      kinds.set(kind, known)
      known.count += 1
    }
  return [...kinds.values()]
    .slice(0, NOTES_MAX)
    .map(({ key, note, count }) => `key ${key}${count > 1 ? ` and ${count - 1} more` : ''}: ${note}`)
}
