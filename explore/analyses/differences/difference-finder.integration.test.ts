/** Edits a small model in many ways, and expects a difference exactly where its behaviour changes. */
import { List, Map, Record, Set } from 'immutable'
import { describe, expect, test } from 'vitest'
import { type AnyProtocol, type Network, vocabulary } from '../../../kernel/index.js'
import { wrapAllHandlers } from '../../../kernel/internal.js'
import { catalogue } from '../../../properties/index.js'
import { always } from '../../../properties/kinds/index.js'
import { erased } from '../../../test/protocols/minimal.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { type Checkpoint, searchOf, symbolicSearchOf } from '../../exhaustive/index.js'
import { Sampler } from '../../index.js'
import { stepListeners } from '../../judging/coverage/index.js'
import { guidedSearch } from '../../random/guided/index.js'
import { DifferenceFinder } from './difference-finder.js'
import { hasOtherSettings } from './settings.js'

interface Log {
  role: 'writer' | 'store'
  message: { type: 'put'; value: number; isUrgent?: true; hop?: number } | { type: 'done' }
  timer: 'retry' | 'watch'
  operation: { f: 'write'; value: number }
  config: { values: number[]; crashes: number; timeouts: number }
}

const { role, next, choose, send, setTimer, complete, protocol } = vocabulary<Log>()

interface Environment {
  readonly network?: Network
  readonly crashes?: number
  readonly timeouts?: number
}

/** Like a copy of a file, each call has Record classes of its own. */
function logModel(edit: string, { network = {}, crashes = 0, timeouts = 0 }: Environment = {}): AnyProtocol {
  const is = (name: string): boolean => edit === name
  const hasWatchdog = is('an idle added timer') || is('an added timer that acts')
  class Entry extends Record({ value: 0, ...(is('a field of a nested Record') && { note: 'none' }) }) {
    get weight(): number {
      return is('a method') ? 2 : 1
    }
  }
  const Store = Record({
    log: Set<Entry>(),
    byEntry: Map<Entry, List<Entry>>(),
    total: is('the initial state') ? 1 : 0,
    ...(is('a field of the state') && { last: 0 }),
  })
  const Writer = Record({ sent: 0 })
  const writer = role<ReturnType<typeof Writer>>({
    reliable: true,
    init: () => Writer(),
    invoke: {
      write(state, { id, value }) {
        const extra = is('a new field of a message')
          ? { hop: 1 }
          : is('an optional field')
            ? { isUrgent: true as const }
            : {}
        const effects = [
          send('store', { type: 'put', value, ...extra }),
          send('store', { type: 'put', value: 0 }),
          complete(id, is('a response') ? -1 : value),
          ...(is('a timer') ? [] : [setTimer('retry')]),
          ...(hasWatchdog ? [setTimer('watch')] : []),
        ]
        return next(state.set('sent', value), ...(is('the order of effects') ? effects.toReversed() : effects))
      },
    },
    receive: { done: (state) => next(state) },
    timeout: {
      retry: (state) => next(state.set('sent', is('a timeout') ? 7 : 9)),
      ...(hasWatchdog && { watch: (state) => next(is('an idle added timer') ? state : state.set('sent', 3)) }),
    },
  })
  const store = role({
    init: () => Store(),
    durable: is('what is durable') ? ['log'] : ['log', 'total'],
    ...(is('an obsolete message') && {
      obsolete: (_: unknown, put: Log['message']) => 'value' in put && put.value === 0,
    }),
    receive: {
      put(state, { value, isUrgent }, context) {
        const entry = new Entry({ value })
        const isIgnored = value === 0 && (is('an ignored message') || is('an obsolete message'))
        if (isIgnored || state.log.has(entry) || (is('a branch that never runs') && value > 5)) return next(state)
        const kept = state.merge({
          log: state.log.add(entry),
          byEntry: state.byEntry.set(entry, List([entry])),
          total: state.log.reduce((sum, each) => sum + each.weight, isUrgent ? 10 : 0),
          ...(is('a field of the state') && { last: value }),
        })
        const isLate = !is('a deadline that is not read') && context.now >= (is('a deadline') ? 2 : 1)
        const [silent, loud] = [next(kept), next(kept, send('writer', { type: 'done' }))]
        if (isLate) return silent
        if (is('the labels of choices')) return choose({ first: silent, second: loud })
        if (is('a lost choice')) return silent
        return choose({ loud, silent, ...(is('a new choice') && { refuse: next(state) }) })
      },
    },
    recover: (state) => next(is('recovery') ? state.set('total', 5) : state),
  })
  const values = is('a configuration') ? [2] : [1]
  return erased(
    protocol({
      name: 'log',
      roles: { writer, store },
      cluster: () => ({ writer: 1, store: 1 }),
      configs: { small: { values, crashes, timeouts, ...(is('a new setting') && { isFast: true }) } },
      workload: (config) => [config.values.map((value) => ({ f: 'write', value }))],
      faults: { crash: crashes, restart: crashes, ...(is('the faults') && { loss: 1 }) },
      bounds: { timeout: timeouts },
      clock: { horizon: 1 },
      network,
    }),
  )
}

const anything = [always('anything', ({ inFlight }: { inFlight: readonly unknown[] }) => inFlight.length < 99)] as never
const sample = (model: AnyProtocol, count: number) =>
  new Sampler(model, []).batch({ seed: 1, start: 0, count, depth: 40, open: [] })
const reductions = { obsolete: true }

const WORK: { readonly [name: string]: (model: AnyProtocol) => unknown } = {
  'random runs': (model) => sample(model, 60),
  'guided search': (model) =>
    guidedSearch(new Sampler(model, anything), {
      strategy: 'phases',
      seed: 1,
      depth: 40,
      steps: 600,
      open: ['anything'],
      until: [],
    }),
  'explicit search': (model) => runAndRelease(searchOf(model, anything, { reductions })),
  'symbolic search': (model) => symbolicSearchOf(model, anything, { reductions }).run(),
}

function watch(model: AnyProtocol, base: AnyProtocol, work: (model: AnyProtocol) => unknown, isStopped = false) {
  const listener = new DifferenceFinder(model, base, { shouldStop: () => isStopped, comparesAll: false })
  stepListeners.add(listener)
  try {
    work(model)
  } finally {
    stepListeners.delete(listener)
  }
  return listener.finish()
}

const KEPT = { network: { ignored: 'kept' } } as const
const FIFO = { network: { order: 'fifo' } } as const

const EDITS: readonly (readonly [edit: string, environment: Environment, differs: boolean])[] = [
  ['nothing', { crashes: 1, timeouts: 1 }, false],
  ['nothing', KEPT, false],
  ['a branch that never runs', {}, false],
  ['a field of the state', { crashes: 1 }, false],
  ['a field of a nested Record', {}, false],
  ['a new field of a message', {}, false],
  ['the labels of choices', {}, false],
  ['the order of effects', {}, false],
  ['the order of effects', FIFO, true],
  // Quiescence calls this handler, but no run may take the step.
  ['a timeout', {}, false],
  ['a timeout', { timeouts: 1 }, true],
  ['an idle added timer', { timeouts: 2 }, false],
  ['an added timer that acts', { timeouts: 2 }, true],
  ['what is durable', {}, false],
  ['what is durable', { crashes: 1 }, true],
  ['recovery', {}, false],
  ['recovery', { crashes: 1 }, true],
  ['the initial state', {}, true],
  ['a method', {}, true],
  ['an optional field', {}, true],
  ['a response', {}, true],
  ['a timer', {}, true],
  ['a new choice', {}, true],
  ['a lost choice', {}, true],
  ['a deadline', {}, true],
  ['a deadline that is not read', {}, true],
  ['an ignored message', KEPT, true],
  ['an obsolete message', {}, true],
]

describe.each(Object.keys(WORK))('in %s', (name) => {
  test.each(EDITS)('an edit of %s, with %j, differs: %s', (edit, environment, differs) => {
    const { differing, isStopped } = watch(logModel(edit, environment), logModel('nothing', environment), WORK[name]!)
    expect([differing.length > 0, isStopped]).toEqual([differs, undefined])
  })
})

test('a batch has the same result, whatever batches its sampler has run before', () => {
  const [model, base] = [logModel('recovery', { crashes: 1 }), logModel('nothing', { crashes: 1 })]
  const differsIn = (sampler: Sampler, start: number): boolean =>
    watch(model, base, () => sampler.batch({ seed: 1, start, count: 1, depth: 4, open: [] })).differing.length > 0
  const [runs, used] = [Array.from({ length: 40 }, (_, run) => run), new Sampler(model, [])]
  const fresh = runs.map((run) => differsIn(new Sampler(model, []), run))
  expect(new globalThis.Set(fresh).size).toBe(2)
  expect(runs.toReversed().map((run) => differsIn(used, run))).toEqual(fresh.toReversed())
})

test('a resumed search knows of a difference from before its checkpoint', () => {
  const [model, base] = [logModel('a response', { crashes: 1 }), logModel('nothing', { crashes: 1 })]
  let last: Checkpoint | undefined
  const offer = (take: () => Checkpoint): void => {
    last = take()
  }
  const whole = searchOf(model, anything, { checkpoints: { offer } }).run()
  const { differing } = watch(model, base, (each) => {
    const { resumed } = searchOf(each, anything, { checkpoints: { offer: () => {}, last } }).run()
    expect(resumed!.states).toBeGreaterThan(whole.distinct / 2)
  })
  expect(differing).toHaveLength(1)
})

test.each([
  ['nothing', false],
  ['a new setting', false],
  ['a configuration', true],
  ['the faults', true],
])('an edit of %s changes the settings: %s', (edit, differs) => {
  expect(hasOtherSettings(logModel(edit), logModel('nothing'), 'small')).toBe(differs)
})

/** Its handlers are other functions, so every step is really compared. */
const wrapped = (model: AnyProtocol): AnyProtocol =>
  wrapAllHandlers(
    model,
    (_role, _name, handler) =>
      (...args) =>
        handler(...args),
  )

test('no shipped model differs from itself', () => {
  const differing = catalogue.filter(
    ({ protocol: model }) => watch(wrapped(model), model, (each) => sample(each, 3)).differing.length > 0,
  )
  expect(differing.map((suite) => suite.protocol.name)).toEqual([])
})

test('a stop leaves the answer open', () => {
  const raft = catalogue.find((suite) => suite.protocol.name === 'raft')!.protocol
  expect(watch(wrapped(raft), raft, (each) => sample(each, 40), true)).toEqual({ differing: [], isStopped: true })
})

test('the steps of another model are ignored', () => {
  const other = logModel('a response')
  expect(watch(logModel('nothing'), logModel('nothing'), () => sample(other, 5)).differing).toEqual([])
})
