/** Variants, which replace entries of a protocol, and may add state fields, messages and timers. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { erased, ToyState } from '../../test/protocols/minimal.js'
import { Steered } from '../../test/protocols/runs.js'
import { declarationOf } from '../guards/index.js'
import { ModelError, protocolName, vocabulary, vocabularyOf } from '../index.js'
import { baseOf } from './provenance.js'

interface Ruled {
  role: 'boss' | 'hand'
  message: { type: 'order' } | { type: 'done' }
  timer: 'nag'
  operation: { f: 'work' }
  rules: { patience: number; quorum: (nodes: number) => number }
}
const { role, next, send, setTimer, protocol, variant } = vocabulary<Ruled>()
const Boss = Record({ role: 'boss' as const, asked: 0, quorum: 0 })
const Hand = Record({ role: 'hand' as const, done: 0 })

const base = protocol({
  name: 'ruled',
  roles: {
    boss: role({
      init: () => Boss(),
      durable: ['asked'],
      invoke: {
        work: (state, _, { nodes, rules }) =>
          next(
            state.set('quorum', rules.quorum(3)),
            ...nodes.hand.map((hand) => send(hand, { type: 'order' })),
            setTimer('nag'),
          ),
      },
      receive: { done: (state) => next(state) },
      timeout: { nag: (state, { rules }) => next(state.set('asked', rules.patience)) },
    }),
    hand: role({
      init: () => Hand(),
      receive: { order: (state, { from }) => next(state.set('done', 1), send(from, { type: 'done' })) },
    }),
  },
  rules: { patience: 3, quorum: (nodes) => Math.floor(nodes / 2) + 1 },
  cluster: () => ({ boss: 1, hand: 1 }),
  configs: { only: {} },
  workload: () => [[{ f: 'work' }]],
  faults: { crash: 1, restart: 1 },
})

const work = { type: 'invoke', client: 'client1', node: 'boss', operation: { f: 'work' } } as const
const nag = { type: 'timeout', node: 'boss', timer: 'nag' } as const

test('a variant replaces one handler, and leaves its base unchanged', () => {
  const rude = variant(base, 'rude', { boss: { timeout: { nag: (state) => next(state.set('asked', 99)) } } })
  expect(protocolName(erased(rude))).toBe('ruled/rude')
  expect(new Steered(rude).take(work, nag).stateOf<{ asked: number }>('boss').asked).toBe(99)
  expect(new Steered(base).take(work, nag).stateOf<{ asked: number }>('boss').asked).toBe(3)
})

test('a variant replaces one rule', () => {
  const all = variant(base, 'all', { rules: { quorum: (nodes) => nodes } })
  expect(new Steered(all).take(work).stateOf<{ quorum: number }>('boss').quorum).toBe(3)
  expect(new Steered(base).take(work).stateOf<{ quorum: number }>('boss').quorum).toBe(2)
  expect(new Steered(all).take(work, nag).stateOf<{ asked: number }>('boss').asked).toBe(3)
})

test('a variant replaces init, durable or recover, also where the base leaves them to their defaults', () => {
  const crash = { type: 'crash', node: 'boss' } as const
  const asked = (of: object, ...more: Parameters<Steered['take']>) =>
    new Steered(of).take(work, nag, crash, ...more).stateOf<{ asked: number }>('boss').asked
  expect(asked(base)).toBe(3)
  expect(asked(variant(base, 'forgetful', { boss: { durable: [] } }))).toBe(0)
  expect(asked(variant(base, 'eager', { boss: { init: () => Boss({ asked: 7 }) } }))).toBe(3)
  expect(
    asked(variant(base, 'confused', { boss: { recover: (state) => next(state.set('asked', 5)) } }), {
      type: 'restart',
      node: 'boss',
    }),
  ).toBe(5)
})

test('a variant can be derived from an imported protocol', () => {
  const words = vocabularyOf(base)
  const idle = words.variant(base, 'idle', { hand: { receive: { order: (state) => words.next(state) } } })
  const order = { type: 'deliver', from: 'boss', to: 'hand', message: { type: 'order' } } as const
  expect(new Steered(idle).take(work, order).inFlight()).toEqual([])
})

type Patch = Parameters<typeof variant>[2]
test.each<[string, object, string]>([
  ['nothing', {}, 'expected a variant to replace at least one entry, got none'],
  ['nothing of a role', { boss: { receive: {} } }, 'expected a variant to replace at least one entry, got none'],
  ['a table by a function', { boss: { receive: next } }, 'expected boss.receive to be a plain object, got a function'],
  ['a role that is not there', { bos: { durable: [] } }, 'expected a role (boss, hand), got bos'],
  ['a rule that is not there', { rules: { patients: 1 } }, 'expected a rule of ruled (patience, quorum), got patients'],
  [
    'a handler that is not there',
    { boss: { receive: { order: () => next(ToyState()) } } },
    'expected a variant to replace at least one entry, got only new handlers (boss.receive.order); also replace the handler that sends the message or sets the timer',
  ],
  [
    'a misspelled handler',
    { boss: { timeout: { nagg: () => next(ToyState()) } } },
    'expected an entry of role boss, got timeout.nagg; did you mean timeout.nag?',
  ],
  [
    'a misspelled table',
    { boss: { recieve: { done: () => next(ToyState()) } } },
    'expected an entry of role boss, got recieve; the nearest are recover, receive.done, receive.order',
  ],
])('a variant that replaces %s is refused', (_, patch, problem) => {
  expect(() => variant(base, 'odd', patch as Patch)).toThrow(new ModelError('ruled/odd', problem))
})

const deliver = (from: string, to: string, type: string) => ({ type: 'deliver', from, to, message: { type } }) as const
const fieldsAt = (run: Steered, node: string): object => run.stateOf<{ toObject(): object }>(node).toObject()

test('a variant replaces several rules and handlers, and gives a role a message of another', () => {
  const mutinous = variant(base, 'mutinous', {
    rules: { patience: 5, quorum: () => 1 },
    hand: { receive: { order: (state, { from }) => next(state, send(from, { type: 'order' })) } },
    boss: { receive: { order: (state) => next(state.set('asked', state.asked + 1)) } },
  })
  const run = new Steered(mutinous).take(work, nag, deliver('boss', 'hand', 'order'), deliver('hand', 'boss', 'order'))
  expect(fieldsAt(run, 'boss')).toEqual({ role: 'boss', asked: 6, quorum: 1 })
})

const additions = { state: { boss: { praises: 0, mood: 'calm' } }, messages: { praise: {} }, timers: { rest: {} } }
const wide = vocabularyOf(base, additions)
const kind = wide.variant(base, 'kind', (original) => ({
  boss: {
    durable: [...original.boss.durable, 'praises'],
    timeout: {
      nag: (state) => wide.next(state.merge({ praises: 1, mood: 'glad' }), wide.send('hand', { type: 'praise' })),
    },
  },
  hand: {
    receive: { praise: (state) => wide.next(state, wide.setTimer('rest')) },
    timeout: { rest: (state) => wide.next(state.set('done', 2)) },
  },
}))

test('a variant adds state fields, a message and a timer, and its base has none of them', () => {
  const rest = { type: 'timeout', node: 'hand', timer: 'rest' } as const
  const run = new Steered(kind).take(work, nag, deliver('boss', 'hand', 'praise'), rest)
  expect(fieldsAt(run, 'boss')).toEqual({ role: 'boss', asked: 0, quorum: 2, praises: 1, mood: 'glad' })
  expect(fieldsAt(run, 'hand')).toEqual({ role: 'hand', done: 2 })
  expect(fieldsAt(new Steered(base), 'boss')).toEqual({ role: 'boss', asked: 0, quorum: 0 })
})

test('a protocol that is made from the definition of a variant has the same base', () => {
  const renamed = wide.protocol({ ...kind.definition, name: 'renamed' })
  expect(baseOf(erased(renamed))?.definition).toBe(base.definition)
})

test('an added field survives a crash only if it is durable', () => {
  const run = new Steered(kind).take(work, nag, { type: 'crash', node: 'boss' })
  expect(fieldsAt(run, 'boss')).toMatchObject({ praises: 1, mood: 'calm' })
})

test('a list of durable fields that has only the added ones gets a warning', () => {
  const forgetful = wide.variant(base, 'forgetful', { boss: { durable: ['praises'] } })
  expect(declarationOf(forgetful)!.warnings).toMatchObject([{ code: 'replaced-durable' }])
  expect(declarationOf(kind)!.warnings).toEqual([])
})

test("a handler that builds the base's Record leaves the added fields unchanged", () => {
  const fresh = wide.variant(kind, 'fresh', { boss: { receive: { done: () => next(Boss({ asked: 9 })) } } })
  const run = new Steered(fresh).take(work, nag, deliver('boss', 'hand', 'order'), deliver('hand', 'boss', 'done'))
  expect(fieldsAt(run, 'boss')).toEqual({ role: 'boss', asked: 9, quorum: 0, praises: 1, mood: 'glad' })
})

test('additions accumulate, and the original init has them all', () => {
  const older = vocabularyOf(kind, { state: { boss: { age: 0 } } }).variant(kind, 'older', (original) => ({
    boss: { init: (context) => original.boss.init(context).state.merge({ age: 60, mood: context.self }) },
  }))
  expect(fieldsAt(new Steered(older).take(work), 'boss')).toMatchObject({ quorum: 2, age: 60, mood: 'boss' })
})

test('a state with added fields keeps the methods of its class', () => {
  class Chief extends Boss {
    get isPatient(): boolean {
      return this.asked === 0
    }
  }
  const chief = wide.variant(base, 'chief', { boss: { init: () => new Chief() } })
  const state = new Steered(chief).take(work).stateOf<Chief & { mood: string }>('boss')
  expect([state.isPatient, state.mood]).toEqual([true, 'calm'])
})

test("the base's `obsolete` does not apply to an added message", () => {
  const deaf = variant(base, 'deaf', { hand: { obsolete: () => true } })
  const { obsolete } = wide.variant(deaf, 'kind', { rules: { patience: 1 } }).definition.roles.hand.definition
  expect(['order', 'praise'].map((type) => obsolete!(Hand() as never, { type } as never))).toEqual([true, false])
})

test.each<[object, string]>([
  [{ message: {} }, 'expected a kind of addition (state, messages, timers), got message'],
  [{ state: { bos: {} } }, 'expected a role (boss, hand), got bos'],
  [{ timers: ['rest'] }, 'expected timers to be a plain object'],
  [{ state: { boss: 0 } }, 'expected state.boss to be a plain object'],
  [{ state: { boss: { asked: 1 } } }, 'expected a new state field, got asked'],
])('the additions %j are refused', (given, problem) => {
  const start = () => new Steered(vocabularyOf(base, given).variant(base, 'odd', { rules: { patience: 1 } }))
  expect(start).toThrow(problem)
})
