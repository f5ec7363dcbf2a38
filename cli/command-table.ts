/**
 * The commands, under the headings and in the order of the help. This is the only module of the command line that knows
 * the leaves: it lists their commands, and hands them the flags of other commands that they implement.
 */
import { Help } from 'commander'
import { addServiceCheck, CONFORM_COMMAND } from '../real-code/cli/index.js'
import {
  AUDIT_COMMAND,
  CLAIMS_COMMAND,
  listAuditedSystems,
  RECORD_COMMAND,
  SYSTEMS_COMMAND,
} from '../real-systems/cli/index.js'
import { CHECK_MODES, CHECK_OPTIONS } from '../runner/check/index.js'
import { EXHAUST_MODES, EXHAUST_OPTIONS } from '../runner/exhaust/index.js'
import { EXPLAIN_OPTIONS } from '../runner/explain/index.js'
import { CONVERT_MODES, CONVERT_OPTIONS, HISTORY_MODES, HISTORY_OPTIONS } from '../runner/history/index.js'
import { MUTATE_OPTIONS } from '../runner/mutate/index.js'
import { REPLAY_MODES, REPLAY_OPTIONS, SHRINK_OPTIONS } from '../runner/replay/index.js'
import { RUN_OPTIONS } from '../runner/run/index.js'
import { checkShard, historyShard, SHARDING_COMMANDS } from '../sharding/cli/index.js'
import { exportFormats, exportNames } from '../traces/export/index.js'
import { type CommandDefinition, defineCommand, EXIT_BY_VERDICT } from './define-command.js'
import { EXPLORE_OPTIONS, INIT_OPTIONS, LIST_OPTIONS, SHOW_MODES, SHOW_OPTIONS } from './options.js'

const TARGETS =
  'A target is a protocol, protocol/variant, a file that exports suites, or file.ts/name. A folder or a quoted glob stands for its *.check.ts and *.check.js files.'

const MODEL_COMMANDS = [
  defineCommand({
    usage: 'init [dir]',
    summary: 'create a project with a model and its test, or add a check of a web service with --service',
    see: 'guide/tutorial.md',
    options: INIT_OPTIONS,
    run: async ([folder], flags) =>
      flags.service === undefined
        ? (await import('./commands/init.js')).init(folder, flags)
        : addServiceCheck(folder ?? '.', flags.service, flags),
  }),
  defineCommand({
    usage: 'list [name...]',
    summary: 'list protocols, and what can go wrong, by model, system or anomaly',
    options: LIST_OPTIONS,
    rare: ['modelFile'],
    notes: [
      `${TARGETS} The default is the built-in catalogue.`,
      'Each protocol gets one line. A name or a file shows what can go wrong, with a command for each anomaly. --verbose gives the configurations, the fields that --config accepts, and the properties. A real system, such as debezium or kafka, leads to the configurations that represent it, and --verbose adds any settings and promises that audit supports. An anomaly, such as stale-read, split-brain or write-skew, leads to the checks that show it.',
    ],
    run: async (words, flags) => (await import('./commands/list.js')).list(words, flags, listAuditedSystems),
  }),
  defineCommand({
    usage: 'run <target>',
    summary: 'draw a run of a model, which needs no properties',
    see: 'guide/tutorial.md',
    options: RUN_OPTIONS,
    rare: ['modelFile'],
    examples: {
      'model.ts --seed 2': 'one run, with what its handlers log',
      'model.ts --runs 100 --out runs': 'different runs as JSON, to test code in any language',
    },
    notes: [
      'A target is a protocol, protocol/variant, a file that exports a suite or a model, or file.ts/name. Runs in which the workload finishes are preferred.',
      'Exit code: 0 there is a run, 1 it throws or violates a property unexpectedly, 2 there is none, 254 bad input.',
    ],
    run: async ([target], flags) =>
      (await import('./commands/start.js')).withPool(1, [target], flags, async (pool) =>
        (await import('./commands/run.js')).runCommand(target, flags, pool),
      ),
  }),
  defineCommand({
    usage: 'check [target...]',
    summary: 'check models with random runs and bounded searches',
    see: 'guide/running-checks.md',
    options: CHECK_OPTIONS,
    modes: CHECK_MODES,
    common: ['quick', 'expected', 'config', 'property', 'runs', 'timeLimit', 'html'],
    rare: ['modelFile', 'guided', 'strategy', 'scheduler', 'workload'],
    examples: {
      'model.ts': 'every configuration and planted bug of your model',
      'quorum-store --config abd --runs 50000': 'one configuration of a built-in protocol, with more runs',
      'two-phase-commit/impatient-participant --html bug.html': 'a planted bug, with its counterexample as a page',
    },
    notes: [
      `${TARGETS} Write ./name for a folder that has the name of a protocol. The default target is the current folder. If that has no check files, or is Faultline's own source, the whole built-in catalogue is checked, as with --expected.`,
      `${EXIT_BY_VERDICT} The planted bugs of a file do not count.`,
    ],
    run: async (words, flags) => (await import('./commands/start.js')).startCheck(words, flags, checkShard),
  }),
  defineCommand({
    usage: 'exhaust <target>',
    summary: 'visit every reachable state of one configuration',
    see: 'guide/getting-a-proof.md',
    options: EXHAUST_OPTIONS,
    modes: EXHAUST_MODES,
    rare: ['modelFile'],
    examples: { 'two-phase-commit --config one-unwilling': 'prove the properties of one configuration' },
    notes: [
      TARGETS,
      'The default configuration is the first that the suite declares for exhaustive search.',
      EXIT_BY_VERDICT,
    ],
    run: async ([target], flags) => (await import('./commands/start.js')).startExhaust(target, flags),
  }),
  defineCommand({
    usage: 'mutate <target>',
    summary: 'find changes to a model that its properties do not notice',
    see: 'topics/mutation.md',
    options: MUTATE_OPTIONS,
    rare: ['modelFile'],
    examples: { 'model.ts': 'the mutants that survive your suite, grouped by what ends differently' },
    notes: [
      'A target is a protocol or a machine, a file that exports one suite, or file.ts/name.',
      'Exit code: 0 whatever survives, 1 the suite fails before mutation, 2 it is undecided or has no mutants. With --strict also 1 for a survivor or an unused acceptance, and 2 for an undecided or timed-out mutant.',
    ],
    run: async ([target], flags) => (await import('./commands/mutate.js')).mutateCommand(target, flags),
  }),
  defineCommand({
    usage: 'explore <target>',
    summary: 'step through a protocol, or continue a trace, in a local page',
    see: 'topics/viewer.md#the-explorer',
    options: EXPLORE_OPTIONS,
    rare: ['modelFile'],
    notes: [
      'A target is a protocol, protocol/variant, a file that exports a suite, file.ts/name, or a trace. The page is served on this machine only, to anyone who has its address. Ctrl-C stops the server, with exit code 0.',
    ],
    run: async ([target], flags) => (await import('./commands/explore.js')).exploreCommand(target, flags),
  }),
]

const exportLosses = exportNames.map((name) => {
  const { what, loses } = exportFormats[name]
  const text = `${what}\n${new Help().boxWrap(`without ${loses}`, 66)}`
  return `  ${name.padEnd(12)}${text.replaceAll('\n', `\n${' '.repeat(14)}`)}`
})

const TRACE_COMMANDS = [
  defineCommand({
    usage: 'show <trace>',
    summary: 'draw a trace, write it as a page, or export it',
    see: 'topics/viewer.md',
    options: SHOW_OPTIONS,
    modes: SHOW_MODES,
    notes: [
      'A trace is a Faultline trace, an ITF file (Apalache, Quint), or TLC output (text or -dumpTrace json).',
      `Each export omits some information, and says so on standard error:\n${exportLosses.join('\n')}`,
    ],
    run: async ([file], flags) => (await import('./commands/show.js')).showCommand(file, flags),
  }),
  defineCommand({
    usage: 'replay <trace>',
    summary: 'replay a trace against the current model',
    see: 'guide/counterexamples.md#replaying',
    options: REPLAY_OPTIONS,
    modes: REPLAY_MODES,
    run: async ([file], flags) => (await import('./commands/replay.js')).replayCommand(file, flags),
  }),
  defineCommand({
    usage: 'explain <trace>',
    summary: "rank the lines of a model's source to look at for a counterexample",
    see: 'guide/counterexamples.md#lines-to-look-at',
    options: EXPLAIN_OPTIONS,
    notes: ['Exit code: 0 lines were ranked, 2 none could be, 254 bad input.'],
    run: async ([file], flags) => (await import('./commands/explain.js')).explainCommand(file, flags),
  }),
  defineCommand({
    usage: 'shrink <trace>',
    summary: 'search for a shorter trace that violates the same property',
    see: 'guide/counterexamples.md',
    options: SHRINK_OPTIONS,
    run: async ([file], flags) => (await import('./commands/shrink.js')).shrinkCommand(file, flags),
  }),
]

const SYSTEM_COMMANDS = [
  AUDIT_COMMAND,
  CONFORM_COMMAND,
  defineCommand({
    usage: 'history <file...>',
    summary: 'check recorded histories',
    see: 'real-systems/histories.md',
    options: HISTORY_OPTIONS,
    modes: HISTORY_MODES,
    examples: { 'history.edn --check linearizable': 'a history that Jepsen recorded' },
    notes: [EXIT_BY_VERDICT],
    run: async (files, { shard, ...flags }) =>
      shard === undefined
        ? (await import('./commands/history.js')).historyCommand(files, flags)
        : historyShard(files, flags, shard),
  }),
  defineCommand({
    usage: 'history convert <in>',
    summary: 'write a history in another format',
    see: 'real-systems/histories.md#converting',
    options: CONVERT_OPTIONS,
    modes: CONVERT_MODES,
    run: async ([file], flags) => (await import('./commands/convert.js')).convert(file, flags),
  }),
  RECORD_COMMAND,
  CLAIMS_COMMAND,
  SYSTEMS_COMMAND,
]

export const COMMAND_GROUPS: Readonly<Record<string, readonly CommandDefinition[]>> = {
  Models: MODEL_COMMANDS,
  Counterexamples: TRACE_COMMANDS,
  'Real systems': SYSTEM_COMMANDS,
  'Several machines': SHARDING_COMMANDS,
}
