/** Puts the result of `check --tolerance` into words. A row says `proved` or `passed`, within a named scope, and never "tolerates". */
import { isBound } from '../../../kernel/base/events/index.js'
import { listText } from '../../../kernel/base/index.js'
import type { Budgets } from '../../../kernel/index.js'
import { count } from '../../../traces/render/index.js'
import { configName } from '../../loading/config-name.js'
import type { ShortSearchOutput } from '../blame/result.js'
import { conditionsText } from '../blame/wording.js'
import type { TargetOutcome } from '../target-outcome.js'
import { limitsText } from '../wording/faults-text.js'
import type { FaultRowOutput, FaultTableOutput, TriggersOutput } from './result.js'

/** Plain text, for the terminal and for pages. */
export interface ToleranceTable {
  readonly title: string
  readonly rows: readonly (readonly [faults: string, result: string])[]
  readonly notes: readonly string[]
  /** Shows the counterexample of the first row that has one. */
  readonly command?: string
}

/** Returns nothing without `--tolerance`. */
export function toleranceTables({
  target,
  tolerance,
  budgets,
}: Pick<TargetOutcome, 'target' | 'tolerance' | 'budgets'>): ToleranceTable[] {
  if (tolerance === undefined) return []
  const { faults, triggers, reason } = tolerance
  const subject = `${target.name} (${configName(target)})`
  return [
    ...(triggers === undefined ? [] : [triggersTable(subject, triggers, budgets!)]),
    ...(faults === undefined ? [] : [faultsTable(subject, faults, budgets!)]),
    ...(reason === undefined ? [] : [{ title: `No table of faults for ${subject}: ${reason}`, rows: [], notes: [] }]),
  ]
}

const quoted = (titles: readonly string[]): string => listText(titles.map((title) => `'${title}'`))

const searchedText = ({ runs, states }: Pick<ShortSearchOutput, 'runs' | 'states'>): string =>
  `passed ${listText([...(runs > 0 ? [count(runs, 'run')] : []), ...(states > 0 ? [count(states, 'state')] : [])]) || 'a search'}`

function faultsTable(
  subject: string,
  { properties, omitted, rows }: FaultTableOutput,
  budgets: Budgets,
): ToleranceTable {
  const bounds = limitsText(Object.fromEntries(Object.entries(budgets).filter(([name]) => isBound(name))) as Budgets)
  const { command } = rows.find(({ result }) => result === 'violated' || result === 'error') ?? {}
  // A second occurrence of a fault mostly has the result of the first.
  const texts = rows
    .map((row) => rowText(row, properties.length))
    .map((text, i, all) =>
      text === all[i - 1] && !isPassingRow(rows[i]!) && text.length > REPEATED_LENGTH_MAX
        ? `${rows[i]!.result}, as above`
        : text,
    )
  return {
    title: `Results for ${subject} with other faults${omitted.length === 0 ? '' : `, apart from ${quoted(omitted)}`}`,
    rows: rows.map(({ label }, i) => [label, texts[i]!]),
    notes: [
      `Scope: the nodes and operations of this configuration${bounds && `, with ${bounds}`}. No row affects the exit code.`,
      `Properties: ${quoted(properties)}.`,
    ],
    ...(command !== undefined && { command }),
  }
}

const REPEATED_LENGTH_MAX = 40

export const isPassingRow = ({ result }: FaultRowOutput): boolean => result === 'proved' || result === 'passed'

function rowText(row: FaultRowOutput, judged: number): string {
  const { result, properties, reason } = row
  switch (result) {
    case 'proved':
      return `proved${conditionsText(row)}`
    case 'passed':
      return row.proofs === undefined
        ? searchedText(row)
        : `passed; ${row.proofs} of ${judged} properties proved${conditionsText(row)}`
    case 'violated':
      return `violates ${quoted(properties)}`
    case 'unknown':
      return `unknown for ${quoted(properties)}: ${reason}`
    case 'error':
    case 'not exercised':
      return `${result}: ${reason}`
  }
}

function triggersTable(subject: string, triggers: TriggersOutput, budgets: Budgets): ToleranceTable {
  const { property, failsWith, without, listsTimers, skipsWaitingRuns, cutShort } = triggers
  const nothing = listsTimers ? 'no fault or timer' : 'no fault'
  const resultOf = (search: ShortSearchOutput | undefined): string =>
    search === undefined ? 'unknown' : search.proved ? `proved${conditionsText(search)}` : searchedText(search)
  const limits = limitsText(budgets)
  return {
    title: `Triggers of the violation of '${property}' in ${subject}`,
    rows: [
      ...failsWith.map(
        ({ ingredients, steps }) =>
          [
            `with ${ingredients.length === 0 ? nothing : `only ${listText(ingredients)}`}`,
            `violated in ${count(steps, 'step')}`,
          ] as const,
      ),
      ...without.map(({ ingredients, search }) => [`without ${listText(ingredients)}`, resultOf(search)] as const),
    ],
    notes: [
      `Scope: this property in this configuration${limits && `, with ${limits}`}. One bug may have several triggers, and one trigger may hide several bugs.`,
      ...(listsTimers ? [] : ['Timers may always fire, since this run never ends.']),
      ...(skipsWaitingRuns ? ['A run that waits for a forbidden timer is not judged.'] : []),
      ...(cutShort ? ['Further sets of faults and timers were not tried.'] : []),
    ],
  }
}
