/** The options of `record`. */
import {
  ALL_MODES,
  defineModes,
  described,
  type FlagsOf,
  flagOnly,
  inGroup,
  LIMIT_OPTIONS,
  type OptionType,
  option,
  optionTypes,
  PAGE_OPTION,
  SEED_OPTION,
} from '../../runner/options/index.js'
import type { WorkloadName } from './adapter.js'

const { boolean, duration, folder, integer, listOf, object, outputFile, text, textAs } = optionTypes

const settings: OptionType<Readonly<Record<string, string>>, Readonly<Record<string, string | number>>> = {
  expected: 'an object of strings and numbers',
  parse(value) {
    const given = object.parse(value)
    const entries = Object.entries(given ?? {})
    if (given === undefined || entries.some(([, each]) => !['string', 'number'].includes(typeof each))) return undefined
    return Object.fromEntries(entries.map(([name, each]) => [name, String(each)]))
  },
  word: {
    placeholder: 'name=value',
    parse(word, earlier) {
      const [, name, value] = /^\s*([^=\s]+)\s*=(.*)$/s.exec(word) ?? []
      return name === undefined ? undefined : { ...earlier, [name]: value!.trim() }
    },
    error: 'Expected NAME=VALUE, such as synchronous_commit=off.',
  },
}

const faultNames: OptionType<readonly string[]> = {
  ...listOf(text),
  word: {
    placeholder: 'faults',
    parse(word, earlier = []) {
      const names = word.split(/[\s,]+/).filter((name) => name !== '')
      return names.length === 0 ? undefined : [...earlier, ...names]
    },
    error: 'Expected names of faults, such as kill,pause,partition.',
  },
}

export const RECORD_OPTIONS = {
  ...inGroup('What to check', {
    workload: option(
      textAs<WorkloadName>('name'),
      'the workload: list-append, phantom, register, compare-and-set, set or bank',
      {
        defaultText: "list-append, or an adapter's first",
        see: 'real-systems/recording.md#workloads',
      },
    ),
    /** The database's own name of a level, such as `'REPEATABLE READ'`. Only with a URL. */
    isolation: option(textAs('level'), "the database's own name of a level, such as repeatable-read"),
    readFrom: option(
      textAs<'primary' | 'replica'>('source'),
      'with a URL, where read-only operations go: primary (the default) or replica',
    ),
    check: option(textAs('checker'), 'the level or checker', { defaultText: 'what the database promises' }),
  }),
  ...inGroup('Load', {
    clients: option(integer(1, 1000), 'concurrent clients', { defaultText: 8 }),
    duration: option(duration, 'how long the workload runs', { defaultText: '5s or 5,000 operations' }),
    operations: option(integer(1, 1e9), 'stop after this many operations'),
    /** The maximum number of operations per second, of all clients together. Default: no limit, or 400 with faults. */
    rate: option(integer(1, 1e9), 'maximum operations per second', { defaultText: 'no limit, or 400 with faults' }),
    timeout: option(duration, 'an operation that takes longer is indeterminate', { defaultText: '5s' }),
    /** Determines the sequence of operations and the schedule of faults. */
    seed: SEED_OPTION.seed,
  }),
  ...inGroup('Local cluster and faults', {
    local: flagOnly(textAs('system'), 'start a temporary cluster as the target: postgresql, redis or etcd', {
      see: 'real-systems/recording.md#local-clusters-with-faults',
    }),
    /** The number of nodes of a local cluster. Default: 3. */
    nodes: option(integer(1, 7), 'with --local: the number of nodes', { defaultText: 3 }),
    /** Settings for every server of a local cluster, as with `--set`. */
    serverSettings: option(settings, 'with --local: a setting of every server; may be repeated', { flagName: 'set' }),
    /** For a local PostgreSQL: a commit waits until every standby has applied it. */
    syncReplication: option(boolean, 'with --local postgresql: commits wait until every standby has applied them'),
    /** The faults to inject: an adapter's, or `kill`, `pause` and `partition` in a local cluster. Default: none. */
    nemesis: option(faultNames, "faults to inject: kill,pause,partition with --local, or an adapter's own"),
    nemesisInterval: option(duration, 'mean length of a fault, and of the pause before it', { defaultText: '3s' }),
  }),
  ...LIMIT_OPTIONS,
  /** Limits the check that follows the recording. Default: no limit. */
  timeLimit: described(LIMIT_OPTIONS.timeLimit, 'limit the check that follows the recording, such as 30s'),
  ...inGroup('Files', {
    /** The history file, which must not exist. Default: a new file in `faultline-traces/`. */
    history: option(outputFile('recording'), 'the history file to create', {
      defaultText: 'a new one in faultline-traces',
    }),
    ...PAGE_OPTION,
    /** Write the invalid part of the history to this folder. Default: it is not written. */
    out: option(folder, 'where to write the invalid core of the history'),
  }),
}

export interface RecordFlags extends FlagsOf<Omit<typeof RECORD_OPTIONS, 'seed'>> {
  readonly seed?: number
  readonly json?: boolean
}

const NEEDS_LOCAL = 'it configures the cluster that --local starts'
const IN_LOCAL_CLUSTER = { in: ['local'], refusedIn: { url: NEEDS_LOCAL, adapter: NEEDS_LOCAL } } as const
const IN_KNOWN_DATABASE = {
  in: ['url', 'local'],
  refusedIn: { adapter: 'an adapter makes this choice itself' },
} as const

/** The target selects the mode, so these are enforced where it is resolved. */
export const RECORD_MODES = defineModes({
  options: RECORD_OPTIONS,
  labels: { url: 'a URL', adapter: 'an adapter', local: '--local' },
  select: ({ target }: RecordFlags & { readonly target: 'url' | 'adapter' | 'local' }) => [target],
  scopes: {
    workload: ALL_MODES,
    isolation: IN_KNOWN_DATABASE,
    readFrom: IN_KNOWN_DATABASE,
    check: ALL_MODES,
    clients: ALL_MODES,
    duration: ALL_MODES,
    operations: ALL_MODES,
    rate: ALL_MODES,
    timeout: ALL_MODES,
    seed: ALL_MODES,
    local: { in: ['local'] },
    nodes: IN_LOCAL_CLUSTER,
    serverSettings: IN_LOCAL_CLUSTER,
    syncReplication: IN_LOCAL_CLUSTER,
    // The plan refuses each fault that the target cannot inject.
    nemesis: ALL_MODES,
    nemesisInterval: { in: ['adapter', 'local'] },
    timeLimit: ALL_MODES,
    workers: ALL_MODES,
    memoryLimit: ALL_MODES,
    history: ALL_MODES,
    html: ALL_MODES,
    out: ALL_MODES,
  },
})
