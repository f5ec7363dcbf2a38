/** The options of `audit`. */
import {
  ALL_MODES,
  defineModes,
  type FlagsOf,
  flagOnly,
  GENERAL_OPTIONS,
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

export const AUDIT_MODES = defineModes({
  options: { ...AUDIT_OPTIONS, json: GENERAL_OPTIONS.json },
  labels: { default: null, markdown: '--markdown' },
  select: ({ markdown }) => [markdown ? 'markdown' : 'default'],
  scopes: {
    assume: ALL_MODES,
    exclude: ALL_MODES,
    require: ALL_MODES,
    faults: ALL_MODES,
    show: { in: ['default'] },
    markdown: { in: ['markdown'] },
    html: { in: ['default'] },
    json: { in: ['default'] },
    timeLimit: ALL_MODES,
    workers: ALL_MODES,
  },
})
