/** Variants with additions, and named handlers: programs that must type-check, and slips that must not. */
import { List, Map, Record, type RecordOf, Set } from 'immutable'
import { type CoordinatorState, decide, twoPhaseCommit } from '../../models/two-phase-commit/model.js'
import { always, type Property, suite } from '../../properties/kinds/index.js'
import {
  type Context,
  type NodeId,
  type Received,
  type ViewOf,
  type VocabularyOf,
  vocabulary,
  vocabularyOf,
} from '../index.js'

type Base = VocabularyOf<typeof twoPhaseCommit>
declare const inherited: Property<ViewOf<typeof twoPhaseCommit>>[]

const fields = { acked: Set<NodeId>(), isDone: false }
const { variant, next, choose, send, setTimer, protocol } = vocabularyOf(twoPhaseCommit, {
  state: { coordinator: fields, participant: { hasAsked: false, count: 0 } },
  messages: { ack: { isNew: false }, vote: { isReadOnly: false } },
  timers: { resend: {}, retry: { attempt: 0 } },
})

type Coordinator = CoordinatorState & RecordOf<typeof fields>
const forget = (state: Coordinator, { from }: Received<Base, 'ask'>, { self }: Context<Base>) =>
  next(state.set('acked', state.acked.remove(from).add(self)).set('decision', null))

const mine = variant(twoPhaseCommit, 'mine', (original) => ({
  coordinator: {
    durable: [...original.coordinator.durable, 'acked'],
    receive: {
      ask: forget,
      ack: (state, { from, isNew }) => next(state.merge({ acked: state.acked.add(from), isDone: isNew, op: null })),
      vote(state, message, context) {
        message.isReadOnly satisfies boolean | undefined
        const result = original.coordinator.receive.vote(state, message, context)
        return next(result.state.set('isDone', true), ...result.effects, setTimer('resend'))
      },
    },
    timeout: {
      resend: (state, { nodes }) =>
        choose({ wait: next(state), abort: decide(state.set('isDone', true), 'abort', nodes.participant) }),
      retry: (state, { attempt }) => next(state, setTimer({ type: 'retry', attempt: attempt + 1 })),
    },
  },
  participant: {
    receive: {
      ask: (state, { from }) =>
        next(
          state.set('hasAsked', true).update('count', (count) => count + 1),
          send(from, { type: 'ack', isNew: true }),
          send(from, { type: 'vote', vote: 'yes', isReadOnly: true }),
          vocabularyOf(twoPhaseCommit).send(from, { type: 'ask' }),
        ),
    },
  },
}))

const withCollections = vocabularyOf(twoPhaseCommit, {
  state: { coordinator: { rounds: Map<NodeId, number>(), queue: List<string>(), acked: Set<NodeId>() } },
})
withCollections.variant(twoPhaseCommit, 'emptied', (original) => ({
  coordinator: {
    receive: {
      ask: (state) => withCollections.next(state.set('rounds', Map()).set('queue', List()).set('acked', Set())),
      vote(state, message, context) {
        const { filterEffects, mapTransitions, choose, next } = withCollections
        const result = original.coordinator.receive.vote(state, message, context)
        const quiet = filterEffects(result, ({ effect }) => effect !== 'send')
        const reset = mapTransitions(quiet, (each) => next(each.state.merge({ rounds: Map() }), ...each.effects))
        // @ts-expect-error a choice stays one
        filterEffects(choose({ quiet }), () => true).state
        // @ts-expect-error a Map of other values
        state.set('rounds', Map<NodeId, string>())
        return next(
          reset.state.set('yes', Set()).update('rounds', (rounds) => rounds.set('a', 1)),
          ...quiet.effects,
        )
      },
    },
  },
}))

const slips = variant(mine, 'slips', {
  coordinator: {
    // @ts-expect-error a field of another role
    durable: ['hasAsked'],
    receive: {
      // @ts-expect-error a misspelt field
      ack: (state) => next(state.set('isDoen', true)),
      // @ts-expect-error a field of the wrong type
      ask: (state, { from }) => next(state, send(from, { type: 'ack', isNew: 'yes' })),
      // @ts-expect-error the timer's data is missing
      vote: (state) => next(state, setTimer('retry')),
    },
  },
  // @ts-expect-error no such message
  participant: { receive: { nack: () => null as never } },
})
// @ts-expect-error no such role
vocabularyOf(twoPhaseCommit, { state: { leader: { count: 0 } } })
vocabularyOf(mine).variant(mine, 'again', { coordinator: { durable: ['acked'] } })
protocol({ ...mine.definition, name: 'renamed' })

suite(mine, inherited, { variants: [{ variant: slips, caughtBy: 'atomic' }] })
suite(mine, [
  ...inherited.filter(({ name }) => name !== 'atomic'),
  always('reads additions', ({ nodes, inFlight }) =>
    inFlight.every(({ message }) => message.type !== 'ack' || message.isNew || nodes.coordinator[0]!.isDone),
  ),
])
suite(mine, [{ kind: 'always', name: 'a literal', holds: ({ nodes }) => nodes.coordinator[0]!.isDone }])
// @ts-expect-error the base lacks the added fields
suite(twoPhaseCommit, [] as Property<ViewOf<typeof mine>>[])
// @ts-expect-error not a property
suite(mine, [{ name: 'atomic' }])

interface Audited extends Omit<Base, 'role' | 'message'> {
  role: Base['role'] | 'auditor'
  message: Base['message'] | { type: 'inspect' }
}
const audited = vocabulary<Audited>()
const Auditor = Record({ left: 0 })
const countDown = (state: ReturnType<typeof Auditor>) => audited.next(state.set('left', state.left - 1))

// A named handler beside an `init` that reads its context.
const auditor = audited.role({
  init: ({ config }) => Auditor({ left: config.participants }),
  durable: ['left'],
  receive: {
    inspect: countDown,
    decide: (state) => audited.next(state.set('left', state.left + 1)),
  },
  recover: countDown,
})
audited.role({
  init: ({ config }) => Auditor({ left: config.participants }),
  receive: {
    // @ts-expect-error a handler of another role is one error, at its own line
    ask: forget,
    decide: (state) => audited.next(state.set('left', state.left + 1)),
  },
})
const { roles, cluster } = twoPhaseCommit.definition
const withAuditor = audited.protocol({
  ...twoPhaseCommit.definition,
  roles: { ...roles, auditor },
  cluster: (config) => ({ ...cluster(config), auditor: 1 }),
})
suite(withAuditor, inherited)
suite(withAuditor as never, [always('fits a protocol without types', () => true)])

// Messages, operations and timers that are declared for several names at once have their fields in each handler.
interface Shared {
  role: 'store'
  message: { type: 'put' | 'repair'; cell: number } | { type: 'ask' }
  operation: { f: 'add' | 'remove'; value: number }
  timer: { type: 'retry' | 'expire'; attempt: number }
}
const shared = vocabulary<Shared>()
const Store = Record({ cell: 0 })
const store = shared.role({
  init: () => Store(),
  receive: {
    put: (state, { type, cell }) =>
      shared.next(state.set('cell', cell), shared.send('store', { type: type satisfies 'put', cell })),
    // @ts-expect-error the other messages do not get those fields
    ask: (state, { cell }) => shared.next(state.set('cell', cell)),
  },
  invoke: { add: (state, { value }) => shared.next(state.set('cell', value)) },
  timeout: { retry: (state, { attempt }) => shared.next(state.set('cell', attempt)) },
})
const stores = shared.protocol({
  name: 'stores',
  roles: { store },
  cluster: () => ({ store: 1 }),
  configs: { one: {} },
  workload: () => [],
})
const hinted = vocabularyOf(stores, { messages: { repair: { hint: 0 } } })
hinted.variant(stores, 'hinted', {
  store: {
    receive: {
      repair: (state, { cell, hint }) => hinted.next(state.set('cell', hint ?? cell)),
      // @ts-expect-error only a repair has a hint
      put: (state, { cell, hint }) => hinted.next(state.set('cell', hint ?? cell)),
    },
    timeout: { expire: (state, { attempt }) => hinted.next(state.set('cell', attempt)) },
  },
})
