/** Adds the validation of options, and the doubts, to a table of checkers. */
import { checkOptionNames, type OptionShape } from '../kernel/base/index.js'
import { type CheckedHistory, checkBothReadings, withDoubts } from './doubts/index.js'
import type { HistoryChecker } from './verdict.js'

type Factory = (options?: never) => HistoryChecker

type Shapes<Table> = {
  readonly [Name in keyof Table]: Table[Name] extends (options?: infer Options) => unknown
    ? OptionShape<Options>
    : never
}

/** Returns the same table, whose factories first check their options. The compiler requires a shape for each. */
export function withCheckedOptions<Table extends Record<keyof Table, Factory>>(
  table: Table,
  shapes: Shapes<Table>,
): Table {
  const checked = Object.entries<Factory>(table).map(([name, create]) => [
    name,
    (options?: never) => {
      checkOptionNames<object>(name, options, shapes[name as keyof Table])
      const plain = create(options)
      return withDoubts(plain, { name, options }, (history, limits) => {
        const implied = impliedOptions(name, history)
        const checker =
          implied === undefined ? plain : create({ ...implied, ...(options as object | undefined) } as never)
        return checkBothReadings(checker, history, limits)
      })
    },
  ])
  return Object.fromEntries(checked) as Table
}

/** `record` takes final reads after the last transfer, so a recording must have an answer to them. */
export const impliedOptions = (name: string, { view, defaults }: CheckedHistory): object | undefined =>
  name === 'bank' && defaults.recording !== undefined && view.hasFinals ? { finalBalances: true } : undefined
