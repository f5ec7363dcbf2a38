// The layers of the source, which `npm run lint` enforces. The tables of docs/internals/architecture.md are generated from
// this file: run `npm run docs -- layers` after changing it.

/** The folders of the core that a leaf builds on. Only its own `cli/` may also import the command line. */
const BELOW_LEAVES = ['kernel', 'checkers', 'models', 'properties', 'traces', 'explore', 'runner']
/** Simulations start the same PostgreSQL and Redis as recordings do. */
const BELOW_REAL_CODE = [...BELOW_LEAVES, 'real-systems/servers']

/**
 * The top-level folders, lowest first. Each may import those before it, or only those in `imports`.
 * `uses` lists what it may use of Node, fast-check and Vitest.
 * A leaf is an optional part, with its own commands, reports, pages and tests.
 */
export const FOLDERS = {
  kernel: { holds: 'what a model is, and how it takes a step' },
  checkers: {
    holds: 'real and modelled histories, their formats and [their checkers](history-checking.md)',
    imports: ['kernel/base'],
  },
  models: { holds: 'the protocols, one folder each. Their paths are public', imports: ['kernel'] },
  properties: { holds: 'the property language, and the suites of the catalogue' },
  traces: {
    holds:
      'the trace format, replay, following a run on another model, shrinking, rendering and exports; `viewer/` is the page',
    imports: ['kernel', 'checkers'],
  },
  explore: {
    holds: 'the searches. They know the kinds of property, but not the catalogue',
    uses: ['fast-check'],
  },
  runner: {
    holds: 'what each command does, without printing: its plan, its run in worker threads, and its result',
    uses: ['node', 'fast-check'],
  },
  api: { holds: 'the public functions, and the Vitest adapter', uses: ['node', 'fast-check', 'vitest'] },
  cli: {
    holds: "`commands/`, `text/` reports, `descriptions/` of the models, `pages/`, the explorer's server and `init/`",
    uses: ['node'],
  },
  'real-systems': {
    holds: 'a leaf: `audit/` of settings, `recording/` from databases, local `servers/`, and the `claims/`',
    isLeaf: true,
    imports: BELOW_LEAVES,
    uses: ['node', 'fast-check'],
  },
  'real-code': {
    holds: 'a leaf: `simulation/` of TypeScript with its kits, `implementation/` in any language, and `logs/`',
    isLeaf: true,
    imports: BELOW_REAL_CODE,
    uses: ['node', 'fast-check'],
  },
  sharding: {
    holds: 'a leaf: `shards/` of a check and their merging, `batch/` jobs, and `spark/`',
    isLeaf: true,
    imports: BELOW_LEAVES,
    uses: ['node'],
  },
  site: { holds: 'the static site and the playground, with packages of their own' },
  test: {
    holds: 'tests of the core that cross folders, by subject, and the `reference/` implementation of the kernel',
  },
  tools: { holds: 'the build and the benchmarks', uses: ['node', 'fast-check'] },
  examples: { holds: 'programs as a user writes them' },
}

/** The only files of the core that may import a leaf: the command table, and the public functions that a leaf implements. */
export const LEAF_IMPORTERS = [
  'cli/command-table.ts',
  'api/index.ts',
  'api/vitest.ts',
  'api/check.ts',
  'api/history.ts',
]

/**
 * The only files of the core outside `properties/` that may import what loads a shipped model: those that find a suite by its name,
 * or describe them all. The others import the property language from `properties/kinds/index.ts`, which loads none.
 */
export const CATALOGUE_IMPORTERS = [
  'runner/loading/shipped.ts',
  'cli/commands/list.ts',
  'cli/descriptions/index.ts',
  'cli/init/shipped-model.ts',
  'cli/init/uncopyable.ts',
]

/** The layers of the largest folders, lowest first, and what each holds. A layer may import only those before it. */
export const LAYERS = {
  kernel: {
    base: 'errors, JSON, the types of events, and data structures',
    draws: "seeded values of fast-check's arbitraries, and their shrinking, without promises",
    'user-code': "what is known of the user's code: its locations, its syntax, and the call in progress",
    vocabulary: 'what handlers are written with: effects, choices, assertions and configuration fields',
    guards: 'the detection of impure handlers, and of slips in properties',
    value: 'the equality, normal form and interning of states and messages',
    machine: 'plain state machines',
    protocol: 'the definitions of roles, protocols and variants',
    system: 'the semantics: a cluster, its enabled events and its successor function',
    run: 'runs, and the view of a state that properties receive',
    'machine-adapter': 'a machine as a protocol of one node',
  },
  properties: {
    kinds: 'the property language: properties, expectations and suites',
    oracles: 'predicates that several suites share',
    suites: 'one suite for each shipped protocol',
  },
  explore: {
    engine: 'the search loop and the storage of states, in WebAssembly',
    'state-space': 'normal forms, renamings and fault-free continuations of a system',
    judging: 'the evaluation of properties, their explanations, and coverage',
    walks: 'one random run, and the schedulers that choose its events',
    liveness: 'fairness, cycles, and runs that cannot finish',
    following: 'judging a recorded run on another model or configuration',
    exhaustive: 'explicit and symbolic search',
    counterexamples: 'from a violating run to a minimal trace',
    random: 'batches of random runs, guided search, and the first search over all configurations',
    scripts: 'the search for a run that follows a script',
    verdicts: 'the ledger that combines all results, inherited expectations, and vacuity',
    bounded: 'exhaustive searches with a limit: of a configuration, of its smaller scopes, and past its deadlines',
    vary: 'generated configurations: worlds, and those of `--vary`',
    direct: 'runs without caches, which test that the searches saw the model as it is written',
    analyses: 'what builds on the searches: remedies, causes, mutation and the explorer',
  },
  runner: {
    platform: 'the process and its machine: errors, files, paths, the environment and secrets',
    compiler: "compiles and bundles a user's TypeScript",
    host: 'what differs between Node and the playground',
    options: 'how options are declared and parsed, and those that commands share',
    loading: 'from a name or a file to suites and targets',
    workers: 'the pool of worker threads, its jobs and time limits',
    summary: 'the one conclusion from which the exit code and the headlines derive',
    search: 'the exhaustive search of one target as a job, with its threads and checkpoints',
    check: 'the command `check`, with all its parts. The folders before it are shared by all commands',
    exhaust: 'the command `exhaust`, which reuses the phases of `check`',
    replay: 'the commands `replay` and `shrink`',
    explain: 'the command `explain`',
    run: 'the command `run`',
    'model-worker': 'the worker that answers the jobs of all those commands',
    mutate: 'the command `mutate`',
    history: 'the command `history`, which needs no model',
  },
}

/** The order of the folders within a layer that has several, lowest first. */
export const SUBLAYERS = {
  'explore/engine': ['wasm', 'cluster'],
  'explore/judging': ['explanation', 'steps', 'coverage'],
  'explore/liveness': ['graph', 'progress'],
  'explore/exhaustive': ['explicit', 'symbolic', 'model'],
  'explore/random': ['sample', 'guided', 'first'],
  'explore/verdicts': ['unexercised', 'inherited', 'ledger'],
  'explore/analyses': [
    'costs',
    'differences',
    'cap',
    'rechecks',
    'advice',
    'blame',
    'mutation',
    'assertions',
    'stepper',
    'causes',
  ],
  'kernel/base': ['integers', 'secrets', 'events', 'property-kinds'],
}

/** Folders and files with rules of their own, parents first. Their options replace those of their top-level folder. */
export const EXCEPTIONS = {
  'index.ts': { imports: ['kernel', 'properties', 'explore'] },
  // Only the source of a step tells a forgotten `return` from a rejection that was built in advance.
  'checkers/history/own-specification': { imports: ['kernel/base', 'kernel/user-code'] },
  'kernel/draws': { uses: ['fast-check'] },
  'traces/viewer': { imports: ['kernel/base', 'checkers/history'] },
  // The readers of settings are pure. Only the command reads files.
  'real-systems/audit': { imports: ['kernel', 'checkers', 'models', 'runner/platform'], uses: [] },
  'real-systems/audit/command': {},
  'real-systems/claims/statements': { imports: ['kernel', 'checkers', 'models', 'properties'], uses: ['fast-check'] },
  'real-systems/cli': { imports: [...BELOW_LEAVES, 'cli'] },
  'real-code/cli': { imports: [...BELOW_REAL_CODE, 'cli'] },
  'real-code/vitest': { imports: [...BELOW_REAL_CODE, 'api'], uses: ['vitest'] },
  'sharding/cli': { imports: [...BELOW_LEAVES, 'api', 'cli'] },
}
