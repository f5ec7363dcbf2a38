/** The options of `merge`, and those that all shards of a run share and that `merge` takes from them. */
import { CHECK_OPTIONS } from '../../check/options.js'
import { LIMIT_OPTIONS, PAGE_OPTION, SOURCE_OPTION } from '../../options/across-commands.js'
import {
  described,
  type FlagsOf,
  filterOptions,
  flagOf,
  type GivenOf,
  inGroup,
  type OptionTable,
  option,
} from '../../options/declare.js'
import { parseOptions } from '../../options/library-call.js'
import { optionTypes } from '../../options/option-types.js'
import { UsageError } from '../../platform/errors.js'

const { boolean, folder, words } = optionTypes

export const MERGE_OPTIONS = {
  /** The model file or files, if they are not at the path that the shards had from their working directory. */
  modelFile: option(words, 'a model file that is not where the shards had it; may be repeated'),
  ...LIMIT_OPTIONS,
  ...inGroup('Files', {
    ...PAGE_OPTION,
    ...SOURCE_OPTION,
    report: described(CHECK_OPTIONS.report, 'for check: write an HTML index, and one page per counterexample'),
    junit: described(CHECK_OPTIONS.junit, 'for check: write JUnit XML'),
    /** Write counterexamples, or the invalid parts of histories, to this folder. Default: no files are written. */
    out: option(folder, 'where to write traces, or the cores of invalid histories'),
    /** False keeps the merge from replaying and saving failures in `.faultline/`. Default: as in the shards. */
    database: option(boolean, 'neither replay nor save failures in .faultline/', { default: true }),
  }),
}

export interface MergeFlags extends FlagsOf<typeof MERGE_OPTIONS> {}

/** Options are shared unless declared otherwise, so that a new one cannot differ between shards unnoticed. */
export const sharedOptions = <Table extends OptionTable>(table: Table): Table =>
  filterOptions(table, ({ perShard, notInShard }) => !perShard && notInShard === undefined) as Table

/** Returns the values that a shard records. Omits `false` if that is what absence means. */
export function campaignOptionsOf(flags: object, table: OptionTable): Record<string, unknown> {
  const shared = sharedOptions(table)
  const isRecorded = ([name, value]: [string, unknown]): boolean =>
    Object.hasOwn(shared, name) &&
    value !== undefined &&
    (value !== false || (shared[name]!.libraryDefault ?? shared[name]!.default) === true)
  return Object.fromEntries(Object.entries(flags).filter(isRecorded))
}

/** Shards are untrusted, so `merge` parses what they recorded. No shared option may name a file to write or load. */
export function parseCampaignOptions<Table extends OptionTable>(
  source: string,
  options: unknown,
  table: Table,
): GivenOf<Table> {
  const recorded = Object.entries(sharedOptions(table)).map(([name, { type }]) => [
    name,
    { type: type.recorded ?? type, isInLibrary: true },
  ])
  return parseOptions(source, options, Object.fromEntries(recorded) as Table)
}

/** Throws `UsageError` for an option that has no meaning in a shard. */
export function expectShardable(flags: object, table: OptionTable): void {
  for (const [name, value] of Object.entries(flags)) {
    const reason = value === undefined || value === false ? undefined : table[name]?.notInShard
    if (reason !== undefined)
      throw new UsageError(`expected --shard or ${flagOf(name, table[name]!)}, got both: ${reason}`)
  }
}
