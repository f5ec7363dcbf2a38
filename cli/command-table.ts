/** The commands, under the headings and in the order of the help. */
import { Help } from 'commander'
import { CONFORM_OPTIONS } from '../programs/logs/index.js'
import { EXPLAIN_OPTIONS } from '../runner/causes/index.js'
import { CHECK_MODES, CHECK_OPTIONS } from '../runner/check/index.js'
import { CLAIMS_OPTIONS, SYSTEMS_OPTIONS } from '../runner/claims/index.js'
import { REPLAY_MODES, REPLAY_OPTIONS, SHRINK_OPTIONS } from '../runner/counterexamples/index.js'
import { EXHAUST_MODES, EXHAUST_OPTIONS } from '../runner/exhaust/index.js'
import { CONVERT_MODES, CONVERT_OPTIONS, HISTORY_MODES, HISTORY_OPTIONS } from '../runner/history/index.js'
import { MUTATE_OPTIONS } from '../runner/mutate/index.js'
import { RUN_OPTIONS } from '../runner/run/index.js'
import { MERGE_OPTIONS } from '../runner/sharding/shards/index.js'
import { SPARK_CHECK_OPTIONS, SPARK_HISTORY_OPTIONS } from '../runner/sharding/spark/index.js'
import { AUDIT_MODES, AUDIT_OPTIONS } from '../systems/audit/command/index.js'
import { RECORD_OPTIONS } from '../systems/recording/index.js'
import { exportFormats, exportNames } from '../traces/export/index.js'
import { type CommandDefinition, defineCommand } from './define-command.js'
import { EXPLORE_OPTIONS, INIT_OPTIONS, LIST_OPTIONS, SHOW_MODES, SHOW_OPTIONS } from './options.js'

const TARGETS =
  'A target is a protocol, protocol/variant, a file that exports suites, or file.ts/name. A folder or a quoted glob stands for its *.check.ts and *.check.js files.'
const EXIT_BY_VERDICT = 'Exit code: 0 valid, 1 invalid, 2 unknown, 254 bad input.'
const EXIT_BY_EXPECTATION = 'Exit code: 0 every check ends as expected, 1 one does not, 2 one did not finish.'

const MODEL_COMMANDS = [
  defineCommand({
    usage: 'init [dir]',
    summary: 'create a project with a model and its test, or add a check of a web service with --service',
    see: 'guide/tutorial.md',
    options: INIT_OPTIONS,
    run: async ([folder], flags) => (await import('./commands/init.js')).init(folder, flags),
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
    run: async (words, flags) => (await import('./commands/list.js')).list(words, flags),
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
    run: async (words, flags) => (await import('./commands/start.js')).startCheck(words, flags),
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
  defineCommand({
    usage: 'audit <system|file> [file...]',
    summary: 'check what a system guarantees with the settings in its files',
    see: 'real-systems/audit.md',
    options: AUDIT_OPTIONS,
    modes: AUDIT_MODES,
    examples: { '.': 'every system in this folder', 'kafka@3.9 --assume acks=1': 'the defaults, with one change' },
    notes: [
      'A system is kafka, flink, cassandra, postgresql, mysql, mongodb, redis, delta or iceberg, with or without a version.',
      'Exit code: 0 every promise holds within the bounds, 1 one is broken, 2 undecided, 254 the files cannot be understood.',
    ],
    run: async (words, flags) => (await import('./commands/start.js')).startAudit(words, flags),
  }),
  defineCommand({
    usage: 'conform <mapping> <log...>',
    summary: "check that a system's log is a run of its model",
    see: 'real-code/logs.md',
    options: CONFORM_OPTIONS,
    examples: { 'mapping.ts node1.jsonl node2.jsonl': 'one file for each node' },
    notes: [
      'A mapping is a file that exports a logFormat, or file.ts/name. A log is JSON Lines, plain or compressed with gzip.',
      EXIT_BY_VERDICT,
    ],
    run: async (words, flags) => (await import('./commands/conform.js')).conformCommand(words, flags),
  }),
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
        : (await import('./commands/shard.js')).historyShardCommand(files, flags, shard),
  }),
  defineCommand({
    usage: 'history convert <in>',
    summary: 'write a history in another format',
    see: 'real-systems/histories.md#converting',
    options: CONVERT_OPTIONS,
    modes: CONVERT_MODES,
    run: async ([file], flags) => (await import('./commands/convert.js')).convert(file, flags),
  }),
  defineCommand({
    usage: 'record [target]',
    summary: 'run a workload against a database, and check its history',
    see: 'real-systems/recording.md',
    options: RECORD_OPTIONS,
    examples: { '--local etcd --nemesis kill,partition': 'a temporary cluster, with faults' },
    notes: ['A target is a database URL or an adapter file.', EXIT_BY_VERDICT],
    run: async ([target], flags) => (await import('./commands/record.js')).recordCommand(target, flags),
  }),
  defineCommand({
    usage: 'claims [id]',
    summary: 'check common claims about distributed systems, or explain one',
    see: 'real-systems/claims.md',
    options: CLAIMS_OPTIONS,
    examples: { 'rep-5': 'the actual behaviour, the smallest run and advice for one claim' },
    notes: [`${EXIT_BY_EXPECTATION} Many claims are expected to be refuted.`],
    run: async ([id], flags) =>
      (await import('./commands/start.js')).withPool(flags.workers, [], {}, async (pool) =>
        (await import('./commands/claims.js')).claimsCommand(id, flags, pool),
      ),
  }),
  defineCommand({
    usage: 'systems [name]',
    summary: 'compare consistency, availability, durability and latency',
    see: 'real-systems/claims.md#the-system-matrix',
    options: SYSTEMS_OPTIONS,
    examples: { cassandra: 'one system, with the trace behind each "no"' },
    notes: [`${EXIT_BY_EXPECTATION} Many cells are expected to be "no".`],
    run: async ([name], flags) =>
      (await import('./commands/start.js')).withPool(flags.workers, [], {}, async (pool) =>
        (await import('./commands/systems.js')).systemsCommand(name, flags, pool),
      ),
  }),
]

const SCALING_COMMANDS = [
  defineCommand({
    usage: 'merge <path...>',
    summary: 'combine the results of --shard into one report',
    see: 'topics/scaling-out.md',
    options: MERGE_OPTIONS,
    notes: [
      'Each path is a file with the --json output of check --shard or history --shard, or a folder with such .json files at any depth. Merging a check loads the model, and executes any search whose result no shard has.',
      'The report, the files and the exit code are those of the same command without --shard. If a shard is missing, damaged, stopped early or from another run, the exit code is 254.',
    ],
    run: async (paths, flags) => (await import('./commands/merge.js')).mergeCommand(paths, flags),
  }),
  defineCommand({ usage: 'spark', summary: 'run check or history on Apache Spark', options: {}, isRare: true }),
  defineCommand({
    usage: 'spark check [target...]',
    summary: 'divide a check into shards, run them on Spark, and merge them',
    see: 'topics/scaling-out.md',
    options: SPARK_CHECK_OPTIONS,
    modes: CHECK_MODES,
    run: async (words, flags) => (await import('./commands/spark-check.js')).sparkCheckCommand(words, flags),
  }),
  defineCommand({
    usage: 'spark history <path...>',
    summary: 'check one history in Parquet or JSON Lines, key by key',
    see: 'topics/scaling-out.md',
    options: SPARK_HISTORY_OPTIONS,
    run: async (paths, flags) => (await import('./commands/spark-history.js')).sparkHistoryCommand(paths, flags),
  }),
  defineCommand({
    usage: 'worker',
    summary: 'answer one JSON job per line of standard input',
    see: 'topics/scaling-out.md#the-worker',
    options: {},
    isRare: true,
    notes: [
      'Jobs take the options of faultline/api:\n  {"id":1,"command":"check","target":"model.ts","options":{"seed":7}}\n  {"id":2,"command":"history","files":["run.jsonl"]}',
      'Each is answered with {"id":1,"result":{...}} or {"id":1,"error":{"kind":"input","message":"..."}}.',
      'Exit code: 0 once every line is answered, whatever the verdicts.',
    ],
    run: async (_, flags) => (await import('./commands/worker.js')).workerCommand(flags),
  }),
]

export const COMMAND_GROUPS: Readonly<Record<string, readonly CommandDefinition[]>> = {
  Models: MODEL_COMMANDS,
  Counterexamples: TRACE_COMMANDS,
  'Real systems': SYSTEM_COMMANDS,
  'Several machines': SCALING_COMMANDS,
}
