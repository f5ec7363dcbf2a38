/** The options of `merge`, and those that all shards of a run share and that `merge` takes from them. */
import { CHECK_OPTIONS } from '../../runner/check/index.js'
import {
  ALL_MODES,
  type CommandModes,
  defineModes,
  described,
  type FlagsOf,
  inGroup,
  LIMIT_OPTIONS,
  type OptionTable,
  option,
  optionTypes,
  PAGE_OPTION,
  parseOptions,
  SOURCE_OPTION,
} from '../../runner/options/index.js'
import { appliesInMode, filterOptions, type GivenOf } from '../../runner/options/internal.js'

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
    markdown: described(CHECK_OPTIONS.markdown, 'for check: write one page for a design review'),
    /** Write counterexamples, or the invalid parts of histories, to this folder. Default: no files are written. */
    out: option(folder, 'where to write traces, or the cores of invalid histories'),
    /** False keeps the merge from replaying and saving failures in `.faultline/`. Default: as in the shards. */
    database: option(boolean, 'neither replay nor save failures in .faultline/', { default: true }),
  }),
}

export interface MergeFlags extends FlagsOf<typeof MERGE_OPTIONS> {}

/** The shards select the mode, so these are enforced once they are read. */
export const MERGE_MODES = defineModes({
  options: MERGE_OPTIONS,
  labels: { check: 'shards of check', vary: 'shards of check --vary', history: 'shards of history' },
  select: ({ shardsOf }: MergeFlags & { readonly shardsOf: 'check' | 'vary' | 'history' }) => [shardsOf],
  scopes: {
    modelFile: ALL_MODES,
    timeLimit: ALL_MODES,
    workers: ALL_MODES,
    memoryLimit: ALL_MODES,
    html: { in: ['check', 'history'], refusedIn: { vary: true } },
    hasSource: ALL_MODES,
    embedData: ALL_MODES,
    report: { in: ['check'], refusedIn: { vary: true, history: 'use --html <file>' } },
    junit: { in: ['check'], refusedIn: { vary: true, history: true } },
    markdown: { in: ['check'], refusedIn: { vary: true, history: true } },
    out: ALL_MODES,
    database: ALL_MODES,
  },
})

/** Options are shared unless declared otherwise, so that a new one cannot differ between shards unnoticed. */
export const sharedOptions = <Table extends OptionTable>(modes: CommandModes<Table>): Table =>
  filterOptions(modes.options, ({ perShard }, name) => !perShard && appliesInMode(modes, name, 'shard')) as Table

/** Returns the values that a shard records. Omits `false` if that is what absence means. */
export function campaignOptionsOf(flags: object, modes: CommandModes): Record<string, unknown> {
  const shared = sharedOptions(modes)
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
  modes: CommandModes<Table>,
): GivenOf<Table> {
  const recorded = Object.entries(sharedOptions(modes)).map(([name, { type }]) => [
    name,
    { type: type.recorded ?? type, isInLibrary: true },
  ])
  return parseOptions(source, options, Object.fromEntries(recorded) as Table)
}
