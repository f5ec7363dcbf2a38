/** Programs over plain machines that must not type-check, and some that must. Checked by tsc; never run. */
import type { List } from 'immutable'
import {
  ANY,
  anyValue,
  each,
  type Func,
  type MachineView,
  oneOf,
  type Subset,
  subsetOf,
  type Variables,
  variables,
} from './index.js'

type Message = { type: 'ping'; n: number } | { type: 'stop' }

const { machine, forSome } = variables(({ n }: { n: number }) => ({
  state: oneOf('idle', 'busy'),
  of: each(['p', 'q'], oneOf(0, 1, 2)),
  msgs: subsetOf<Message>([{ type: 'stop' }, { type: 'ping', n }]),
  log: anyValue<List<string>>(),
}))

declare const log: List<string>
const start = { state: 'idle', of: 0, msgs: [], log } as const
const base = { name: 'typed', configs: { one: { n: 1 } }, init: () => start }

export const right = machine({
  ...base,
  init: () => ({ state: ANY, of: (key) => (key === 'p' ? 1 : 2), msgs: [{ type: 'stop' }], log }),
  actions: ({ n }) => ({
    one: ({ state, of, log }) =>
      state === 'idle' && { state: 'busy', of: of.set('p', 1).set('q', 2), log: log.push('x') },
    several: ({ msgs }) => [{ msgs: msgs.add({ type: 'ping', n }) }, { msgs: msgs.delete({ type: 'stop' }) }, {}],
    quantified: forSome(['p', 'q'], (key) =>
      forSome(
        [0, 1],
        (i) =>
          ({ of }) =>
            of.get(key) === i && { of: of.set(key, 2) },
      ),
    ),
    folded: ({ of }) => ({ of: of.keys.reduce((next, key) => next.set(key, 2), of) }),
    reread: ({ msgs }) => msgs.add({ type: 'stop' }).delete({ type: 'ping', n }).size > 1 && {},
    restart: () => [start, { state: ANY, msgs: [{ type: 'stop' }], of: (key) => (key === 'p' ? 1 : 2) }],
    narrowed: ({ msgs }) => msgs.filter((m) => m.type === 'ping').every((ping) => ping.n > 0) && {},
  }),
})

// @ts-expect-error a configuration lacks what the variables need
machine({ ...base, configs: { one: {} }, actions: () => ({}) })
// @ts-expect-error a value outside the domain at the start
machine({ ...base, init: () => ({ ...start, state: 'lazy' }), actions: () => ({}) })
// @ts-expect-error a variable has no initial value
machine({ ...base, init: () => ({ state: 'idle', of: 0, msgs: [] }), actions: () => ({}) })
// @ts-expect-error a variable without a domain cannot start with any value
machine({ ...base, init: () => ({ ...start, log: ANY }), actions: () => ({}) })
// @ts-expect-error a value outside the domain
machine({ ...base, actions: () => ({ act: () => ({ state: 'lazy' }) }) })
// @ts-expect-error no such variable
machine({ ...base, actions: () => ({ act: ({ stat }) => stat === 'idle' && {} }) })
// @ts-expect-error no such key
machine({ ...base, actions: () => ({ act: ({ of }) => of.get('r') === 0 && {} }) })
// @ts-expect-error no such value at a key
machine({ ...base, actions: () => ({ act: ({ of }) => ({ of: of.set('p', 7) }) }) })
// @ts-expect-error no such message
machine({ ...base, actions: () => ({ act: ({ msgs }) => msgs.has({ type: 'pong' }) && {} }) })
// @ts-expect-error no such message in a list
machine({ ...base, actions: () => ({ act: () => ({ msgs: [{ type: 'pong' }] }) }) })
// @ts-expect-error no such value for all keys
machine({ ...base, actions: () => ({ act: () => ({ of: 7 }) }) })
// @ts-expect-error a variable without a domain cannot take any value
machine({ ...base, actions: () => ({ act: () => ({ log: ANY }) }) })
// @ts-expect-error the name is reserved
variables(() => ({ config: oneOf(0, 1) }))
// @ts-expect-error true is not an outcome
machine({ ...base, actions: () => ({ act: () => true }) })
machine({
  ...base,
  actions: () => ({
    // @ts-expect-error a key of the wrong type
    act: forSome([1, 2], (key) => (state) => state.of.get(key) === 0 && {}),
  }),
})

const sets = variables(() => ({ seen: each(['p', 'q'], subsetOf([1, 2])), n: oneOf(0, 1, 2) }))
sets.machine({
  name: 'sets',
  configs: { one: {} },
  init: () => [
    { seen: [], n: 0 },
    { seen: (key) => (key === 'p' ? [1] : []), n: 1 },
  ],
  actions: () => ({
    see: ({ seen, n }) => seen.get('p').size > n && { seen: seen.set('q', seen.get('q').add(...seen.get('p'))) },
    // @ts-expect-error no such element
    odd: ({ seen }) => ({ seen: seen.set('p', seen.get('p').add(3)) }),
    // @ts-expect-error no such element in a list
    oddList: ({ seen }) => ({ seen: seen.set('p', [3]) }),
    list: ({ seen }) => ({ seen: seen.set('p', [1]) }),
    copy: ({ seen }) => seen.set('p', seen.get('q').add(1)).get('p').size > 1 && { seen: (key) => seen.get(key) },
    clear: () => ({ seen: [] }),
  }),
})

const letters = variables(() => ({ chosen: subsetOf<string>(['a', 'b']) }))
letters.machine({
  name: 'letters',
  configs: { one: {} },
  init: () => ({ chosen: new Set(['a']) }),
  // @ts-expect-error a string is not a collection of letters
  actions: () => ({ act: () => ({ chosen: 'a' }) }),
})

/** Programs may name the types of current values, and be generic in their variables. */
export const sizeAt = (seen: Func<'p' | 'q', Subset<1 | 2>>): number => seen.get('p').size
sets.forSome(
  [0],
  () =>
    ({ seen }) =>
      sizeAt(seen) > 0 && {},
)
export const declared = <V extends Variables>(declare: () => V) => variables(declare)

type View = MachineView<typeof right>
export const holds = ({ state, config }: View): boolean => state === 'busy' && config.n > 0
// @ts-expect-error no such variable
export const odd = ({ stat }: View): boolean => stat
