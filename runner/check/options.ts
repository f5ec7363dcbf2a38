/** The options of `check`. */
import type { GuidedStrategyName } from '../../explore/random/guided/index.js'
import type { LedgerFact } from '../../explore/verdicts/ledger/index.js'
import type { WorkloadJson } from '../../kernel/system/index.js'
import type { Project } from '../loading/project.js'
import {
  LIMIT_OPTIONS,
  PAGE_OPTION,
  SEED_OPTION,
  SHARD_OPTION,
  SOURCE_OPTION,
  TARGET_OPTIONS,
  TRACE_FILE_OPTIONS,
} from '../options/across-commands.js'
import { type FlagsOf, flagOnly, inGroup, option } from '../options/declare.js'
import { accepting, isLosslessJson, type OptionType, optionTypes, parseJsonOrText } from '../options/option-types.js'
import { PHASE_BUDGETS } from './budgets.js'

const { boolean, duration, folderWith, integer, oneOf, outputFile, pathAs, text } = optionTypes

export const RUNS_DEFAULT: number = PHASE_BUDGETS.runs.default

/** One list per client, of objects with an `f`. */
const isWorkload = (value: unknown): value is WorkloadJson =>
  Array.isArray(value) && value.every((each) => Array.isArray(each) && each.every((op) => typeof op?.f === 'string'))

const workload: OptionType<WorkloadJson, readonly (readonly unknown[])[]> = {
  ...accepting('one array of operations per client', (value) => isWorkload(value) && isLosslessJson(value)),
  word: {
    placeholder: 'json',
    parse: (word) => [parseJsonOrText(word)].find(isWorkload),
    error: 'Expected a JSON list of operations per client, such as [[{"f":"read"}]].',
  },
}

/** The settings of the runs and searches. `testSuite` takes these too. */
export const SAMPLING_OPTIONS = inGroup('Effort', {
  /**
   * Random runs per configuration, or fewer once every property is decided. Default: 10,000; fewer for a configuration that is
   * proved, or is one of several.
   */
  runs: option(integer(1, 1e9), 'random runs per configuration', {
    defaultText: 'up to 10,000',
    see: 'guide/searching-further.md#rounds',
  }),
  ...SEED_OPTION,
  depth: option(integer(1, 1e6), 'maximum steps per run', { defaultText: '200, or more for a long workload' }),
  /**
   * Maximum states of each search: for violations that the runs missed, for liveness, and for a shorter counterexample.
   * 0 disables them, which leaves liveness `unknown`. Default: 200,000.
   */
  states: option(
    integer(0, 1e9),
    'maximum states of each search: for violations, liveness and a shorter counterexample; 0 skips them',
    { defaultText: 200_000 },
  ),
  /**
   * Steps of coverage-guided search per configuration; 0 disables it. Default: 30 per random run, shared by the
   * configurations of a protocol, and none with fewer than 2,000 runs or for the whole catalogue.
   */
  guided: option(integer(0, 1e12), 'steps of coverage-guided search; 0 skips it', {
    defaultText: '30 per run, shared by the configurations',
    see: 'guide/searching-further.md',
  }),
  /** The only strategy of guided search: `phases`, `bursts` or `conflicts`. Default: all take turns, or `phases` if `guided` is below its default. */
  strategy: option(
    oneOf<GuidedStrategyName>(['phases', 'bursts', 'conflicts']),
    'use only this strategy of guided search: phases, bursts or conflicts',
    {
      see: 'guide/searching-further.md#strategies',
    },
  ),
  /** How the next event is chosen: `uniform`, `pct2`, `pct3`, `pos`, `swarm`, `late`, `delays` or `portfolio` (the default). */
  scheduler: option(
    text,
    'how the next event is chosen: uniform, pct2, pct3, pos, swarm, late, delays or portfolio (the default)',
  ),
})

export const CHECK_OPTIONS = {
  ...TARGET_OPTIONS,
  ...inGroup('Effort', {
    ...SAMPLING_OPTIONS,
    /** End a configuration after 100 runs, 2,000 states and 2,000 guided steps, unless its result would be `unknown`. */
    quick: option(boolean, 'for the edit loop: little work, unless the result would be unknown', {
      conflicts: { thorough: true, fuzz: true },
      see: 'guide/searching-further.md#a-quick-check',
    }),
    thorough: option(boolean, 'ten times the runs, states and guided steps'),
    /** Continue guided search for this long in total, or until it finds a failure. */
    fuzz: option(duration, 'continue guided search for this long, such as 10m, and show coverage growth', {
      see: 'guide/searching-further.md#fuzzing',
    }),
  }),
  ...inGroup('Limits', {
    ...LIMIT_OPTIONS,
    /** Stop at the first unexpected violation. What was not checked is `unknown`, with the cause `bail`. */
    bail: option(boolean, 'stop at the first unexpected violation, and report the rest as not checked'),
  }),
  ...inGroup('Files', {
    ...PAGE_OPTION,
    ...SOURCE_OPTION,
    report: flagOnly(folderWith({ 'index.html': 'page' }), 'write an HTML index, and one page per counterexample'),
    junit: flagOnly(outputFile('junit'), 'write JUnit XML', { see: 'guide/running-checks.md#junit' }),
    markdown: flagOnly(outputFile('review'), 'write one page for a design review', {
      see: 'guide/running-checks.md#reports',
    }),
    ...TRACE_FILE_OPTIONS,
  }),
  ...inGroup('Repeating one run', {
    /** Execute only the run with this number, and no search. */
    path: option(integer(0, 2 ** 31 - 1), 'execute only this run: the number printed with a counterexample'),
    /** With `path`, one list of operations per client in place of the protocol's workload. */
    workload: option(workload, 'with --path: the operations of each client'),
  }),
  ...inGroup('Other modes', {
    watch: flagOnly(boolean, 'check again whenever the model or an import changes', {
      conflicts: { json: '--json prints one object, and --watch prints many' },
    }),
    /** Also check each kind of fault once and twice, or find the faults and timers that trigger a violation. No verdict changes. */
    tolerance: option(boolean, 'add a table of the faults that the design survives, or that trigger its failure'),
    expected: flagOnly(boolean, 'exit with 0 if every verdict is the one that the suite expects'),
    /**
     * Check generated scenarios (configuration, workload and fault budgets) instead of the named configurations, with 200
     * runs each by default. The result is in `varied`; an expected violation does not affect the verdict.
     */
    vary: option(boolean, 'generate configurations, workloads and fault budgets; keeps --config and --faults', {
      see: 'guide/searching-further.md',
    }),
    /** With `vary`, the number of scenarios. Default: 100. */
    scenarios: option(integer(1, 1e6), 'with --vary: scenarios per protocol, of 200 runs each', { defaultText: 100 }),
    against: flagOnly(
      pathAs('variant'),
      'show the first step at which this variant or other target behaves differently',
      {
        see: 'guide/variants.md#comparing-two-protocols',
      },
    ),
    show: flagOnly(text, 'draw a shortest run that reaches this `sometimes`, or the run of this script'),
    ...SHARD_OPTION,
  }),
}

export interface CheckFlags extends FlagsOf<typeof CHECK_OPTIONS> {
  /** Without `out`, the folder for traces that do not enter the database. If absent, they are not written. */
  readonly defaultOut?: string
  /** Skip the work that only explains expected violations. Verdicts are unaffected. */
  readonly expectationsOnly?: boolean
  /** Each property is a test of its own, which needs its result even if another is violated. */
  readonly testsEachProperty?: boolean
  /** Leave out generated worlds and raised bounds, because other tests of the suite have them. */
  readonly skipsWorlds?: boolean
  /** Set by a caller that has no `--verbose`, and prints the full report. */
  readonly verbose?: boolean
  /** The only output is the text report, so a counterexample that it leaves out is not needed. */
  readonly isTextOnly?: boolean
  /** The files that folders and patterns among the targets were expanded to. */
  readonly project?: Project | undefined
  /** In a merge: the digest of the shards' plan, and their findings by the index of the target. */
  readonly merged?: { readonly plan: string | undefined; readonly findings: ReadonlyMap<number, ShardFindings> }
}

/** The time that shards spent on one target, what they found, and their first error. */
export interface ShardFindings {
  readonly seconds: number
  readonly error: string | undefined
  readonly facts: readonly LedgerFact[]
}
