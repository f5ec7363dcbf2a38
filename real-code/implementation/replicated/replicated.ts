/** Checks any replicated data type without a model: the updates that a replica has received must determine its value. */
import { Map as ImmutableMap, Record } from 'immutable'
import { knownName } from '../../../kernel/base/index.js'
import { captureStack, Declaration, optionNames } from '../../../kernel/guards/index.js'
import { ModelError, markShipped, type NodeId, predicateOf, type ViewOf, vocabulary } from '../../../kernel/index.js'
import { findOutermostCaller } from '../../../kernel/internal.js'
import { describeValue } from '../../../kernel/value/index.js'
import { suiteMadeBy } from '../../../properties/internal.js'
import { always, type Property, type Suite, sometimes } from '../../../properties/kinds/index.js'
import { expectCount } from '../../shared/index.js'
import { awaitingAdapter } from '../adapters/awaiting.js'
import type { DateOffset } from '../adapters/seeded-environment.js'
import { hostedBy } from '../protocols.js'
import type { AdapterMessage } from '../wire.js'
import { type Packet, Replica, type ReplicaStatus } from './replica.js'
import { type AnyReplicatedType, LETTERS, REPLICAS_DEFAULT, type ReplicatedType, UPDATES_DEFAULT } from './type.js'

// biome-ignore format: a list of names
const OPTIONS = optionNames<AnyReplicatedType>({
  name: 0, create: 0, updates: 0, read: 0, apply: 0, delivery: 0, combine: 0, save: 0, merge: 0, load: 0, version: 0, diff: 0,
  invariant: 0, replicas: 0, updatesEach: 0,
})
const REQUIRED = ['create', 'updates', 'read'] as const
/** A method would never be called without one of these others. */
const NEEDS = {
  invariant: [],
  apply: [],
  combine: ['apply'],
  save: ['merge', 'load'],
  merge: ['save', 'diff'],
  load: ['save'],
  version: ['diff'],
  diff: ['version'],
} as const

/** A step runs a library, and a search replays a replica for every branch. Long random runs find the bugs. */
const COSTS = { stepCost: 20, startCost: 5 }

/**
 * The clocks start this long before a new minute, hour and day, so that a replica's updates fall on both sides. That finds
 * bugs in types that group updates by time. Traces of earlier releases lack `crossesMidnight`, and start at midnight.
 */
const MS_BEFORE_MIDNIGHT = 5
const dateOffsetOf: DateOffset = ({ config }) => (config.crossesMidnight ? -MS_BEFORE_MIDNIGHT : 0)

const NONDETERMINISM_ADVICE =
  'All replicas and runs share the variables of a module, such as its last timestamp or a counter. Keep that state in ' +
  'the replica, or load a new copy of the module in create: with require, after deleting it from require.cache.\n' +
  'Random ids cannot be seeded if they come from native code, or from a pool that outlives a replica. ' +
  'Give the library the id that create receives, and build other ids from it or from fresh'

/** The replicas without their behaviour, and the first value that each set of updates gave. */
function modelOf({ name, replicas = REPLICAS_DEFAULT, invariant }: AnyReplicatedType) {
  const Status = Record<ReplicaStatus>({
    value: '',
    updates: '',
    early: '',
    savedAs: '',
    ...(invariant && { breaksInvariant: false }),
  })
  const { role, protocol } = vocabulary<{ role: 'replica' }>()
  return protocol({
    name,
    roles: { replica: role({ init: () => Status(), reliable: true }) },
    cluster: () => ({ replica: replicas }),
    configs: { default: { crossesMidnight: true } },
    workload: () => [],
    faults: { duplication: 1 },
    bounds: { timeout: 0 },
    observers: {
      values: {
        init: () => ImmutableMap<string, string>(),
        observe: (values, { after: { updates, early, value } }) =>
          early !== '' || values.has(updates) ? values : values.set(updates, value),
      },
    },
  })
}

type View = ViewOf<ReturnType<typeof modelOf>>

const findReplica = (view: View, matches: (status: ReplicaStatus) => boolean): NodeId | undefined =>
  view.ids.replica.find((id) => matches(view.stateOf(id)))

const findDivergent = (view: View): NodeId | undefined =>
  findReplica(view, ({ updates, early, value }) => early === '' && view.observers.values.get(updates, value) !== value)

const findAltered = (view: View): NodeId | undefined => findReplica(view, ({ savedAs }) => savedAs !== '')

const findInvalid = (view: View): NodeId | undefined =>
  findReplica(view, ({ breaksInvariant }) => breaksInvariant === true)

function propertiesOf({ save, invariant }: AnyReplicatedType): Property<View>[] {
  const converges = always<View>('the same updates give the same value', (view) => !findDivergent(view), {
    explain(view, past) {
      const id = findDivergent(view)!
      const { updates, value } = view.stateOf(id)
      const step = past.since((earlier) => earlier.observers.values.has(updates))
      const first = view.observers.values.get(updates)
      const witness = findReplica(view, (other) => other.updates === updates && other.value === first) ?? 'a replica'
      return `With the updates {${updates}}, ${id} shows ${value}, but ${witness} showed ${first} ${past.at(step)}.`
    },
  })
  const reopens = always<View>('a saved state reopens with the same value', (view) => !findAltered(view), {
    explain(view) {
      const { savedAs, value } = view.stateOf(findAltered(view)!)
      return `${findAltered(view)} showed ${savedAs} when it was saved, and reopened with ${value}.`
    },
  })
  const isValid = always<View>('every value satisfies the invariant', (view) => !findInvalid(view), {
    explain: (view) =>
      `${findInvalid(view)} shows ${view.stateOf(findInvalid(view)!).value}, for which invariant returns false.`,
  })
  return [
    converges,
    ...(invariant ? [isValid] : []),
    ...(save ? [reopens] : []),
    // If `read` were constant, or no update arrived, the others could not fail.
    sometimes<View>('replicas show different values', ({ nodes }) =>
      nodes.replica.some(({ value, updates }) => updates !== '' && value !== nodes.replica[0]!.value),
    ),
    sometimes<View>('two replicas have the updates of both', ({ nodes: { replica } }) => {
      const [first, second] = replica
      return (
        first!.early + second!.early === '' && first!.updates === second!.updates && /\b1\..*\b2\./.test(first!.updates)
      )
    }),
  ]
}

/** What the result does not cover, each as a clause. */
function gapsOf(type: AnyReplicatedType): string[] {
  const {
    apply,
    delivery = 'any',
    combine,
    save,
    merge,
    diff,
    replicas = REPLICAS_DEFAULT,
    updatesEach = UPDATES_DEFAULT,
  } = type
  const gaps: [isLeftOut: unknown, what: string][] = [
    [!apply, 'single changes (needs apply)'],
    [apply && delivery !== 'any', `changes out of causal order (delivery is ${delivery})`],
    [apply && delivery === 'causal-once', 'duplicated changes'],
    [!combine, 'batches (needs combine)'],
    [!(save && merge), 'relayed states (needs save and merge)'],
    [!save, 'reopening (needs save)'],
    [!diff, 'sync by version (needs version and diff)'],
    [diff, 'a sync that needs several rounds (one diff must bring all that a replica lacks)'],
    [!type.invariant, 'whether the value on which replicas agree is right (needs invariant)'],
    [true, `more than ${replicas} replicas with ${updatesEach} updates each`],
    [apply && delivery === 'any', 'the agreement of a replica while it lacks an earlier update'],
    [true, `more than ${updatesEach > 1 ? 'two updates' : 'one update'} in one turn of the event loop`],
    [true, 'overlapping calls to one replica'],
    [true, 'callbacks of setInterval'],
    [true, 'the passing of time (a clock gains only 1 ms for each event)'],
  ]
  return gaps.flatMap(([isLeftOut, what]) => (isLeftOut ? what : []))
}

function checkType(type: AnyReplicatedType, declaration: Declaration): void {
  const refuse = (problem: string): never => {
    throw new ModelError('replicated', problem)
  }
  if (typeof type !== 'object' || type === null) refuse(`expected an object of options, got ${describeValue(type)}`)
  declaration.checkOptions('replicated', type, OPTIONS)
  const given = (Object.keys(NEEDS) as (keyof typeof NEEDS)[]).filter((method) => type[method] !== undefined)
  for (const method of [...REQUIRED, ...given])
    if (typeof type[method] !== 'function')
      refuse(`expected ${method} to be a function, got ${describeValue(type[method])}`)
  for (const method of given)
    if (NEEDS[method].length > 0 && !NEEDS[method].some((other) => type[other]))
      refuse(`expected ${NEEDS[method].join(' or ')} beside ${method}, got none`)
  if (!type.merge && (type.diff || !type.apply))
    refuse(
      `expected ${type.diff ? 'merge beside diff' : 'apply or merge, so that updates reach other replicas'}, got none`,
    )
  const { delivery = 'any', replicas = REPLICAS_DEFAULT, updatesEach = UPDATES_DEFAULT } = type
  knownName('delivery', delivery, ['any', 'causal', 'causal-once'])
  expectCount('replicated', 'replicas', replicas, 2)
  expectCount('replicated', 'updatesEach', updatesEach, 1)
  if (replicas * updatesEach > LETTERS.length)
    refuse(`expected at most ${LETTERS.length} updates in all, got ${replicas} replicas with ${updatesEach} each`)
}

/**
 * Returns a suite that checks a CRDT library, or any other replicated data type. Replicas with the same updates must show the
 * same value, however those were reordered, duplicated, batched or relayed, and a saved state must reopen with its value.
 *
 *     export const counter = replicated({
 *       name: 'counter',
 *       create: (id) => new Counter(id),
 *       updates: (counter) => ({ increment: () => counter.increment() }),
 *       read: (counter) => counter.value,
 *       save: (counter) => counter.toJSON(),
 *       merge: (counter, saved) => counter.merge(saved),
 *     })
 * @throws ModelError if a method is missing, or could never be called
 */
export function replicated<Doc, Saved = unknown, Change = unknown, Version = unknown, Value = unknown>(
  options: ReplicatedType<Doc, Saved, Change, Version, Value>,
): Suite {
  const type = options as AnyReplicatedType
  const declaration = new Declaration(replicated)
  checkType(type, declaration)
  const model = modelOf(type)
  const file = findOutermostCaller(captureStack(replicated))?.file
  const adapter = awaitingAdapter(
    { name: type.name, nondeterminismAdvice: NONDETERMINISM_ADVICE },
    file,
    (init, idle) => {
      const replica = new Replica(type, init, idle)
      return (event) => replica.handle(event as never) as never
    },
    dateOffsetOf,
  )
  const label = (message: AdapterMessage) => {
    const { ids } = message as Packet
    return ids.length === 0 ? {} : { updates: ids.join(' ') }
  }
  const replica = { adapter, state: (status: unknown) => status as ReplicaStatus, label, leavesOut: gapsOf(type) }
  const protocol = hostedBy(declaration, model as never, { replica }, type.name, COSTS)
  const properties = propertiesOf(type)
  // The guards against slips in a user's observers and properties would take a third of the time.
  markShipped(protocol, ...properties.map(predicateOf))
  return suiteMadeBy(replicated, protocol as never as typeof model, properties)
}
