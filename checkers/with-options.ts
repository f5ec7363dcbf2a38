/** Adds the validation of options to a table of checkers. */
import { checkOptionNames, type OptionShape } from '../kernel/base/index.js'

type Factory = (options?: never) => unknown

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
      return create(options)
    },
  ])
  return Object.fromEntries(checked) as Table
}
