/** For each public function, calls with a wrong name or option and what they must report. A new function needs an entry. */
import {
  definition,
  entries,
  machineDefinition,
  machineWords,
  payments,
  toggle,
  untyped,
  WRITE_SKEW,
  words,
} from './name-subjects.js'

export interface Probe {
  readonly call: () => unknown
  readonly outcome: 'error' | 'warning'
  readonly says: string
}

type Probes = Readonly<Record<string, readonly Probe[]>>

const throws = (says: string, call: () => unknown): Probe => ({ call, outcome: 'error', says })
/** `call` passes its argument as options. */
const refuses = (call: (options: object) => unknown): Probe => throws('colour', () => call({ colour: 'red' }))

/** Calls an export, or a member of an exported table, without types. */
const caller =
  (module: object) =>
  (path: string, ...args: unknown[]) =>
    path.split('.').reduce((owner, name) => owner[name]!, untyped(module))(...args)
const root = caller(entries.root)
const histories = caller(entries.history)
const checkers = caller(entries.checkers)
const properties = caller(entries.properties)
const api = caller(entries.api)
const simulation = caller(entries.simulation)
const implementation = caller(entries.implementation)
const word = caller(words)

const yes = (): boolean => true
const fine = root('always', 'fine', yes)
const suite = root('suite', payments, [fine])
const checked = (property: unknown, protocol: unknown = payments) =>
  api('check', root('suite', protocol, [property]), { runs: 5 })
const each = (names: readonly string[], probes: (name: string) => readonly Probe[]): Probes =>
  Object.fromEntries(names.map((name) => [name, probes(name)]))
const membersOf = (table: keyof typeof entries.checkers): string[] =>
  Object.keys(entries.checkers[table]).map((name) => `${table}.${name}`)

/** `args` are those between the name of the property and its options. */
const propertyProbes = (name: string, ...args: unknown[]): Probe[] => [
  throws('(small)', () => checked(properties(name, 'p', ...args, { only: ['smal'] }))),
  throws('did you mean refuted?', () => properties(name, 'p', ...args, { refutd: {} })),
  refuses((options) => checked(properties(name, 'p', ...args, options))),
]

const COMMON: Probes = {
  ...each(['always', 'sometimes', 'everyStep'], (name) => propertyProbes(name, yes)),
  ...each(['eventually', 'eventuallyAlways'], (name) => [
    ...propertyProbes(name, yes),
    throws('deliver', () => checked(properties(name, 'p', yes, { fairness: { weak: ['delivr'] } }))),
  ]),
  script: [
    ...propertyProbes('script', [{ until: yes }]),
    throws('did you mean timeout?', () => checked(properties('script', 'p', [{ type: 'timout' }]))),
  ],
  leadsTo: propertyProbes('leadsTo', yes, yes),
  forEachNodeStep: [
    throws('(shop, bank)', () => checked(root('everyStep', 'p', properties('forEachNodeStep', 'bnak', yes)))),
  ],
  ...each(['writtenOnce', 'neverDecreases'], (name) => [
    throws('(shop, bank)', () => checked(root('everyStep', 'p', properties(name, 'bnak', 'charges')))),
    throws('(charges)', () => checked(root('everyStep', 'p', properties(name, 'bank', 'chargs')))),
    refuses((options) => properties(name, 'bank', 'charges', options)),
  ]),
  finallyHolds: [
    ...propertyProbes('finallyHolds', yes),
    throws('did you mean retry?', () => checked(root('finallyHolds', 'p', yes, { ignoredTimers: ['retyr'] }))),
  ],
  history: [
    ...propertyProbes('history', checkers('isolation', 'causal')),
    throws('expected a checker', () => root('history', 'p', 'serializable')),
  ],
  suite: [
    throws('did you mean fine?', () =>
      root('suite', payments, [fine], { variants: [{ variant: payments, caughtBy: 'fien' }] }),
    ),
    throws('did you mean fine?', () =>
      root('suite', payments, [fine], { exhaustive: { tiny: { without: ['fien'] } } }),
    ),
    throws('did you mean crash?', () =>
      api('exhaust', root('suite', payments, [fine], { exhaustive: { tiny: { faults: { crsh: 1 } } } })),
    ),
    refuses((options) => api('check', root('suite', payments, [fine], options), { runs: 5 })),
  ],
}

const systemProbes = (call: (options: object) => unknown): Probe[] => [
  throws('(small)', () => call({ config: 'smal' })),
  throws('(retries)', () => call({ config: { retrys: 1 } })),
  throws('did you mean crash?', () => call({ faults: { crsh: 1 } })),
]

const levelProbes = (call: (level: unknown, options?: object) => unknown): Probe[] => [
  throws('did you mean serializable?', () => call('serialisable')),
  throws('got undefined', () => call(undefined)),
  throws('between read-committed and', () => call('cursor stability')),
  throws('did you mean adya?', () => call('causal', { definition: 'adyaa' })),
  refuses((options) => call('causal', options)),
]

const MATCHERS: Probes = {
  'historyMatchers.toBeIsolated': levelProbes((...args) =>
    checkers('historyMatchers.toBeIsolated', WRITE_SKEW, ...args),
  ),
  'historyMatchers.toSatisfyChecker': [
    throws('expected a checker', () => checkers('historyMatchers.toSatisfyChecker', WRITE_SKEW, 'causal')),
  ],
}

const optionProbes = (name: string, wrong: object, meant: string): Probe[] => [
  refuses((options) => checkers(name, options)),
  throws(`did you mean ${meant}?`, () => checkers(name, wrong)),
]

const LINES = entries.history.writeJsonLines(WRITE_SKEW)
const adapter = implementation('inProcess', () => ({}))
const replicatedType = { name: 'r', create: yes, updates: yes, read: yes, apply: yes }

export const PROBES: Readonly<Record<string, Probes>> = {
  root: {
    ...COMMON,
    schedules: [
      ...systemProbes((options) => root('schedules', payments, options)),
      throws('did you mean uniform?', () => root('schedules', payments, { scheduler: 'unifrom' })),
      refuses((options) => root('schedules', payments, options)),
    ],
    logFormat: [refuses((options) => api('conform', root('logFormat', suite, options), import.meta.filename))],
    runOf: [
      ...systemProbes((options) => root('runOf', payments, [], options)),
      throws('did you mean deliver?', () => root('runOf', payments, [{ type: 'delivr' }])),
      refuses((options) => root('runOf', payments, [], options)),
    ],
    vocabulary: [
      throws('(once, repeated)', () => word('protocol', { ...definition, network: { delivery: 'onec' } })),
      throws('did you mean crash?', () =>
        checked(fine, word('protocol', { ...definition, faults: () => ({ crsh: 1 }) })),
      ),
      throws('did you mean receive?', () => word('role', { recieve: {} })),
      refuses((options) => checked(fine, word('protocol', { ...definition, ...options }))),
    ],
    vocabularyOf: [
      throws('(state, messages, timers)', () => root('vocabularyOf', payments, { mesages: {} })),
      throws('(shop, bank)', () => root('vocabularyOf', payments).variant!(payments, 'v', { bnak: { durable: [] } })),
    ],
  },
  history: {
    ...each(['readHistory', 'readTransactions'], (name) => [
      throws('did you mean csv?', () => histories(name, LINES, { format: 'cvs' })),
      throws('did you mean sequential?', () => histories(name, LINES, { ties: 'sequental' })),
      refuses((options) => histories(name, LINES, options)),
    ]),
    record: [
      refuses((options) => histories('record', {}, { to: yes, operations: {}, ...options })),
      {
        call: () => histories('record', new Map(), { to: yes, operations: { gte: yes } }),
        outcome: 'warning',
        says: 'did you mean get?',
      },
    ],
    writeEdn: [refuses((options) => histories('writeEdn', [], options))],
  },
  checkers: {
    ...MATCHERS,
    checkHistory: [
      ...levelProbes((...args) => checkers('checkHistory', WRITE_SKEW, ...args)),
      refuses((keys) => checkers('checkHistory', WRITE_SKEW, 'all', { keys })),
    ],
    isolation: levelProbes((...args) => checkers('isolation', ...args)),
    implies: [throws('did you mean causal?', () => checkers('implies', 'serializable', 'casual'))],
    impliesConsistency: [throws('did you mean causal?', () => checkers('impliesConsistency', 'sequential', 'casual'))],
    consistency: [throws('did you mean linearizable?', () => checkers('consistency', 'linearisable'))],
    explainIsolation: [
      refuses((naming) =>
        checkers('explainIsolation', checkers('checkHistory', WRITE_SKEW, 'serializable').evidence, naming),
      ),
    ],
    sessionGuarantees: [
      throws('did you mean monotonic-reads?', () => checkers('sessionGuarantees', ['monotonic-read'])),
      throws('expected a list', () => checkers('sessionGuarantees', 'monotonic-reads')),
    ],
    worst: [throws('did you mean invalid?', () => checkers('worst', ['valid', 'invlaid']))],
    specificationNamed: [refuses((options) => checkers('specificationNamed', 'kv', options))],
    ...each(['linearizable', 'sequential'], (name) => [
      throws('expected a specification', () => checkers(name, 'register')),
    ]),
    ...each(['register', 'casRegister', 'kv', ...membersOf('specifications')], (name) =>
      name.endsWith('mutex')
        ? optionProbes(name, { release: 'holdr' }, 'holder')
        : optionProbes(name, { nil: 'wildcrad' }, 'wildcard'),
    ),
    ...each(membersOf('sessionCheckers'), (name) => optionProbes(name, { order: 'realtime' }, 'real-time')),
    ...each([...membersOf('deliveryCheckers'), ...membersOf('convergenceCheckers')], (name) =>
      /once|ordered|gaps/.test(name)
        ? optionProbes(name, { receivers: 'eahc' }, 'each')
        : [refuses((options) => checkers(name, options))],
    ),
  },
  properties: {
    ...COMMON,
    ...each(['forEachNode', 'forEachPair'], (name) => [
      throws('(shop, bank)', () => checked(root('always', 'p', properties(name, 'bnak', yes)))),
    ]),
    noDeadlock: [refuses((options) => properties('noDeadlock', options))],
    isolationLattice: [
      throws('did you mean causal?', () => properties('isolationLattice', { small: ['casual'] })),
      throws('did you mean causal?', () => properties('isolationLattice', {}, ['casual'])),
      throws('did you mean causal?', () =>
        checked(untyped(properties('isolationLattice', () => ({ strongest: [], broken: ['casual'] })))[0]),
      ),
    ],
    consistencyLattice: [
      throws('did you mean causal?', () =>
        properties('consistencyLattice', { small: { strongest: [], untested: ['casual'] } }),
      ),
      refuses((options) => properties('consistencyLattice', { small: { strongest: [], ...options } })),
    ],
    machineSuite: [
      throws('(small)', () => properties('machineSuite', toggle, [root('always', 'p', yes, { only: ['smal'] })])),
    ],
    propertiesFor: [throws('(small)', () => properties('propertiesFor', suite, 'smal'))],
    propertiesOf: [throws('election safety', () => properties('propertiesOf', { name: 'raft' }, 'election safty'))],
    refines: [
      throws('(small)', () => checked(properties('refines', toggle, () => ({ on: false }), { config: 'smal' }))),
      refuses((options) => checked(properties('refines', toggle, () => ({ on: false }), options))),
    ],
  },
  machine: {
    MachineSystem: [
      throws('(small)', () => new (untyped(entries.machine.MachineSystem))(toggle, { config: 'smal' })),
      refuses((options) => new (untyped(entries.machine.MachineSystem))(toggle, options)),
    ],
    variables: [
      throws('did you mean constraint?', () => machineWords.machine!({ ...machineDefinition, constriant: yes })),
    ],
  },
  api: {
    ...each(['check', 'exhaust', 'mutate'], (name) => [
      throws('did you mean raft?', () => api(name, 'rfat')),
      throws('did you mean small?', () => api(name, suite, { config: 'smal' })),
      refuses((options) => api(name, suite, options)),
    ]),
    history: [
      throws('did you mean serializable?', () => api('history', 'h.jsonl', { check: 'serialisable' })),
      throws('did you mean register?', () => api('history', 'h.jsonl', { model: 'regsiter' })),
      refuses((options) => api('history', 'h.jsonl', options)),
    ],
    ...each(['audit', 'systems'], (name) => [
      throws('did you mean kafka?', () => api(name, 'kafak')),
      refuses((options) => api(name, 'kafka', options)),
    ]),
    conform: [refuses((options) => api('conform', root('logFormat', suite), 'log.jsonl', options))],
    claims: [throws('no claim', () => api('claims', 'none')), refuses((options) => api('claims', undefined, options))],
    ...each(['replay', 'shrink', 'merge', 'drawTrace', 'recordAndCheck'], (name) => [
      refuses((options) => api(name, {}, options)),
    ]),
  },
  simulation: {
    ...each(['behavesSerially', 'retriesAreIdempotent', 'postgres', 'redis'], (name) => [
      refuses((options) => simulation(name, options)),
    ]),
    distributedLock: [throws('did you mean leaseMs?', () => simulation('distributedLock', { name: 'l', leasMs: 1 }))],
    httpService: [refuses((options) => simulation('httpService', { entry: 'app.js', ...options }))],
    partitionedLog: [refuses((options) => simulation('partitionedLog', { events: [[]] }, options))],
    request: [refuses((options) => simulation('request', 'GET /', options))],
    simulation: [throws('did you mean workload?', () => simulation('simulation', { name: 's', worklaod: yes }))],
  },
  implementation: {
    ...each(['implemented', 'compared'], (name) => [
      throws('(shop, bank)', () => implementation(name, payments, { bnak: { adapter } })),
      throws('did you mean faults?', () => implementation(name, payments, {}, { fualts: {} })),
    ]),
    replicated: [
      throws('did you mean combine?', () => implementation('replicated', { ...replicatedType, combnie: yes })),
      throws('did you mean causal?', () => implementation('replicated', { ...replicatedType, delivery: 'casual' })),
    ],
    jsonLines: [refuses((options) => implementation('jsonLines', 'node', [], options))],
  },
  vitest: {
    ...MATCHERS,
    expectConformance: [
      refuses((options) => untyped(entries.vitest.expectConformance)(root('logFormat', suite), 'log.jsonl', options)),
    ],
    testSuite: [
      throws('uniform', () => untyped(entries.vitest.testSuite)(suite, { scheduler: 'unifrom' })),
      refuses((options) => untyped(entries.vitest.testSuite)(suite, options)),
    ],
  },
}

/** Functions that take neither a name from a known set nor options, and look-ups whose answer may be "none". */
export const NAMELESS: Readonly<Record<string, readonly string[]>> = {
  root: ['ModelError', 'Run', 'ScheduleArbitrary', 'Violation', 'anyTransaction', 'assert', 'assertHolds'],
  history: [
    'HistoryError',
    'locate',
    'pairOperations',
    'recogniseFormat',
    'sameValue',
    'showValue',
    'valueKey',
    'writeJsonLines',
  ],
  checkers: ['causal', 'levelNamed', 'levelsNear', 'reject'],
  properties: ['expectationOf', 'isLiveness', 'none'],
  machine: ['anyValue', 'between', 'choose', 'each', 'oneOf', 'range', 'subsetOf'],
  api: ['UsageError', 'defineAdapter'],
  simulation: ['keyValueStore', 'messageQueue', 'transactionalStore'],
  implementation: ['inProcess'],
}
