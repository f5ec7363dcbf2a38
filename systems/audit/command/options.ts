/** The options of `audit`. */
import {
  type FlagsOf,
  flagOnly,
  inGroup,
  type OptionType,
  option,
  optionTypes,
  PAGE_OPTION,
  PARALLEL_OPTIONS,
  TARGET_OPTIONS,
} from '../../../runner/options/index.js'

const { boolean, listOf, object, text, textAs } = optionTypes

/** Planners get `name=value` for each setting. */
const settings: OptionType<readonly string[], Readonly<Record<string, string | number | boolean>>> = {
  word: listOf(textAs('setting')).word!,
  expected: object.expected,
  parse: (given) => object.parse(given) && Object.entries(given as object).map(([name, value]) => `${name}=${value}`),
}

/** Planners get the names with commas between them. */
const names: OptionType<string, readonly string[]> = {
  word: textAs('names').word!,
  expected: listOf(text).expected,
  parse: (given) => listOf(text).parse(given)?.join(','),
}

export const AUDIT_OPTIONS = {
  ...inGroup('What to check', {
    /** Settings that override the files, such as `{ acks: 'all' }`. */
    assume: option(settings, 'name=value, overriding the files; may be repeated', { default: [] }),
    /** Globs for the files, folders and servers (`compose.yml#cache`) to leave out. */
    exclude: option(
      listOf(textAs('glob')),
      'leave out these files or folders, or a server as file#name; may be repeated',
    ),
    /** Check only these promises. */
    require: option(names, 'check only these promises, separated by commas', {
      defaultText: 'all that concern the files',
    }),
    faults: TARGET_OPTIONS.faults,
  }),
  ...inGroup('Report', {
    show: flagOnly(text, 'draw the shortest run that breaks this promise'),
    markdown: flagOnly(boolean, 'print the reference of the system: settings, defaults by version, promises'),
    ...PAGE_OPTION,
  }),
  ...PARALLEL_OPTIONS,
}

export interface AuditFlags extends FlagsOf<typeof AUDIT_OPTIONS> {
  readonly json?: boolean
}
