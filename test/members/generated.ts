/** Generates machines that use Sets and Maps in every way that their stand-ins treat specially, and in some that they do not. */
import * as fc from 'fast-check'
import { List, Map, Record, Set } from 'immutable'
import { anyValue, choose, each, range, variables } from '../../kernel/machine/index.js'
import type { Encoding } from '../../kernel/machine/members/index.js'
import { always, everyStep, leadsTo, machineSuite, sometimes } from '../../properties/kinds/index.js'

const NODES = ['a', 'b', 'c']
/** `Aa` and `BB` have the same hash, so the order of such messages depends on the others. */
const TAGS = ['Aa', 'BB']
const Message = Record({ to: 'a', tag: 'Aa', n: 0 })
type Message = ReturnType<typeof Message>

const { machine, forSome } = variables(() => ({
  msgs: anyValue<Set<Message>>(),
  bag: anyValue<Map<Message, number>>(),
  logs: anyValue<Map<string, List<number>>>(),
  seen: each(NODES, anyValue<Set<number>>()),
  x: anyValue<number>(),
  kept: anyValue<unknown>(),
}))

interface State {
  readonly msgs: Set<Message>
  readonly bag: Map<Message, number>
  readonly logs: Map<string, List<number>>
  readonly seen: { get(node: string): Set<number>; set(node: string, value: Set<number>): State['seen'] }
  readonly x: number
}

/** `k` is a parameter of the generated machine. */
type Guard = (state: State, node: string, k: number) => boolean
type Effect = (state: State, node: string, k: number) => object | false

const messageFor = (to: string, n: number): Message => Message({ to, tag: TAGS[n % 2]!, n: n >> 1 })
const isFor = (m: Message, node: string): boolean => m.to === node
const fold = (numbers: Iterable<number>): number => [...numbers].reduce((sum, n) => (2 * sum + n + 1) % 5, 0)
const codeOf = (m: Message | undefined): number =>
  m === undefined ? 4 : (m.n + TAGS.indexOf(m.tag) + 2 * NODES.indexOf(m.to)) % 4
const without = (bag: State['bag'], m: Message) => (bag.get(m)! > 1 ? bag.update(m, (n) => n! - 1) : bag.delete(m))

const GUARDS: readonly Guard[] = [
  () => true,
  ({ msgs }, node, k) => !msgs.has(messageFor(node, k)),
  ({ msgs }, _, k) => msgs.size % 4 !== k,
  ({ msgs }, node, k) => !msgs.some((m) => isFor(m, node) && m.n === k),
  ({ msgs, x }, node) => msgs.every((m) => m.to !== node || m.n !== x),
  ({ msgs }, node, k) => msgs.count((m) => m.to === node) !== k,
  ({ msgs }, node) => msgs.filterNot((m) => m.to === node).filter((m) => m.n > 0) !== Set<Message>(),
  ({ msgs }, node) => !msgs.some((m) => m.to === node && msgs.some((other) => other.to !== node && other.n > m.n)),
  ({ msgs, seen }, node) => msgs.filter((m) => m.to === node && seen.get(m.to).has(m.n)).size < 2,
  ({ msgs }, node, k) =>
    msgs
      .add(messageFor(node, k))
      .delete(messageFor(node, 0))
      .count((m) => m.n === 0) !== 2,
  ({ msgs, x }, node, k) => !msgs.map((m) => (m.to === node ? m.n + x : -1)).has(k),
  ({ msgs }, node, k) => msgs.filter((m) => m.to !== node).map((m) => m.n).size !== k,
  ({ seen }, node, k) => seen.get(node).map((n) => n % (k + 1)) === seen.get(node),
  ({ msgs }, _, k) => {
    let calls = 0
    return !msgs.map(() => ++calls).has(3 * k + 1)
  },
  ({ seen }, node, k) => seen.get(node).add(k) !== seen.get(node),
  ({ seen }, node, k) => seen.get(node).delete(k) === seen.get(node),
  ({ seen }, node, k) => !seen.get(node).equals(Set([k])) && !seen.get(node).isSuperset([0, 1, 2]),
  ({ bag }, node) => !bag.some((copies, m) => copies > 1 && m.to === node),
  ({ bag }, node, k) => bag.keySeq().every((m) => m.to !== node || m.n !== k) && bag.size < 11,
  ({ bag }, node, k) => bag.set(messageFor(node, k), 1) !== bag,
  ({ logs }, node) => logs.every((log) => log.size <= logs.get(node, List()).size + 1),
  ({ msgs }, _, k) => {
    let calls = 0
    return msgs.every((m) => ++calls > m.n - 9) && calls % 4 !== k
  },
  // It would throw for some messages that are not there.
  ({ msgs, logs }, node) =>
    msgs.some((m) => !logs.has(m.to)) || !msgs.some((m) => m.to === node && logs.get(m.to)!.size > m.n + 1),
]

const SYMMETRIC_EFFECTS: readonly Effect[] = [
  ({ msgs, x }, node, k) => ({ msgs: msgs.add(messageFor(node, k + x)) }),
  ({ msgs }, _, k) => ({ msgs: msgs.union(NODES.map((to) => messageFor(to, k))) }),
  ({ msgs }) => ({ msgs: msgs.delete(choose('m', msgs)) }),
  ({ msgs, seen }, node) => {
    const m = choose(
      'm',
      msgs.filter((each) => each.to === node),
    )
    return { msgs: msgs.delete(m), seen: seen.set(node, seen.get(node).add(m.n)), x: choose('x', [m.n % 3, 0]) }
  },
  ({ msgs }, node, k) => ({ msgs: msgs.filter((m) => m.to !== node || m.n > k) }),
  ({ msgs }, node, k) => ({ msgs: msgs.subtract([messageFor(node, k), messageFor(node, 0)]) }),
  ({ msgs, seen }, node) => ({
    seen: seen.set(
      node,
      msgs.filter((m) => m.to === node).map((m) => m.n),
    ),
  }),
  ({ seen }, node, k) => {
    const once = seen.set(node, seen.get(node).add(k))
    return { seen: once.set(node, once.get(node).delete(k + 1)), x: Number(once.get(node) === seen.get(node)) }
  },
  ({ seen }, node, k) => ({ seen: seen.set(node, seen.get(node).add(k)).set(node, seen.get(node).add(k + 1)) }),
  ({ seen }, node) => ({ seen: () => seen.get(node) }),
  ({ bag }, node, k) =>
    bag.get(messageFor(node, k), 0) < 4 && { bag: bag.update(messageFor(node, k), 0, (n) => n + 1) },
  ({ bag, msgs }) => {
    const m = choose('m', bag.keys())
    return { bag: without(bag, m), msgs: msgs.add(m) }
  },
  ({ bag }, node) => ({
    bag: without(
      bag,
      choose(
        'm',
        bag.keySeq().filter((m) => m.to === node),
      ),
    ),
  }),
  ({ bag }) => ({
    x: choose(
      'entry',
      bag.filter((copies) => copies > 1),
    )[1],
  }),
  ({ logs, x }, node) => logs.get(node, List()).size < 2 && { logs: logs.update(node, List(), (log) => log.push(x)) },
  ({ logs }, node) => ({ logs: logs.delete(node) }),
  ({ logs }) => ({ logs: logs.map((log) => log.shift()) }),
  ({ msgs, seen }, node) => ({ kept: List([seen.get(node), msgs.filter((m) => m.to === node)]) }),
  ({ seen }, node) => ({ kept: seen.get(node), msgs: Set() }),
]

/** Their results depend on the order of the members. */
const ORDERED_EFFECTS: readonly Effect[] = [
  ({ msgs }) => ({ x: codeOf(msgs.first()) + codeOf(msgs.last()) }),
  ({ msgs }) => ({ x: fold([...msgs].map(codeOf)) }),
  ({ msgs }, node) => ({
    x: fold(
      msgs
        .filter((m) => m.to !== node)
        .toArray()
        .map(codeOf),
    ),
  }),
  ({ msgs }, node) => ({ x: codeOf(msgs.find((m) => m.to === node)) }),
  ({ msgs }, node) => ({ x: codeOf(msgs.filter((m) => m.to === node).maxBy((m) => m.n)) }),
  ({ msgs }, node, k) => ({
    x: fold(msgs.delete(messageFor(node, 0)).add(messageFor(node, k)).valueSeq().map(codeOf)),
  }),
  ({ msgs }, node, k) => ({ x: fold(msgs.subtract([messageFor(node, k), messageFor('a', 1)]).map(codeOf)) }),
  ({ msgs }, _, k) => {
    let shift = k
    const image = msgs.map((m) => m.n + shift + 3 * NODES.indexOf(m.to))
    shift++
    return { x: fold(image.add(shift)), kept: List([image]) }
  },
  ({ bag }) => ({ x: fold(bag.reverse().keySeq().map(codeOf)) }),
  ({ bag }, node) => ({
    x: fold(
      bag
        .filter((_, m) => m.to !== node)
        .set(messageFor(node, 0), 3)
        .values(),
    ),
  }),
  ({ bag }, node) => ({
    x: fold(
      bag
        .keySeq()
        .filter((m) => m.to !== node)
        .map((m, i) => codeOf(m) + i),
    ),
  }),
  ({ bag }, node) => ({
    x: codeOf(
      bag
        .keySeq()
        .filter((m) => m.to === node)
        .maxBy((m) => m.n),
    ),
  }),
  ({ logs }) => ({ x: fold(logs.toList().map((log) => log.size)) }),
]

export interface CollectionDesign {
  readonly rules: readonly { readonly guard: number; readonly effect: number; readonly k: number }[]
  /** The messages that each node starts with. From three on, they are ordered by hash, and from eleven, they overflow one word. */
  readonly messages: number
  readonly isSymmetric: boolean
  readonly encoding: Encoding
}

const plans = (kind: 'set' | 'map', ...widths: number[]) =>
  fc.record({
    kind: fc.constant(kind),
    words: fc.integer({ min: 1, max: 4 }),
    width: fc.constantFrom(...widths),
    scans: fc.constant(true),
  })

export const designs = (isSymmetric: boolean, rulesMax: number): fc.Arbitrary<CollectionDesign> =>
  fc.record({
    rules: fc.array(
      fc.noBias(
        fc.record({
          guard: fc.nat(GUARDS.length - 1),
          effect: fc.nat(SYMMETRIC_EFFECTS.length + (isSymmetric ? 0 : ORDERED_EFFECTS.length) - 1),
          k: fc.nat(3),
        }),
      ),
      { minLength: rulesMax - 1, maxLength: rulesMax },
    ),
    messages: fc.constantFrom(0, 1, 2, 3, ...(isSymmetric ? [] : [4, 10])),
    isSymmetric: fc.constant(isSymmetric),
    encoding: fc.record({
      msgs: plans('set', 1),
      bag: plans('map', 3, 6, 30),
      logs: plans('map', 3, 30),
      seen: plans('set', 1),
    }),
  })

/** Every guard and every effect once. */
export const EVERY_RULE: CollectionDesign['rules'] = range(
  0,
  SYMMETRIC_EFFECTS.length + ORDERED_EFFECTS.length - 1,
).map((effect) => ({
  guard: effect % GUARDS.length,
  effect,
  k: effect % 4,
}))

export function suiteFor({ rules, messages, isSymmetric }: CollectionDesign, hasLiveness: boolean) {
  const effects = [...SYMMETRIC_EFFECTS, ...ORDERED_EFFECTS]
  const initial = NODES.flatMap((to) => range(0, messages - 1).map((n) => messageFor(to, n)))
  const actions = rules.map(({ guard, effect, k }, i) => [
    `Rule${i}`,
    forSome(NODES, (node) => (state) => GUARDS[guard]!(state, node, k) && effects[effect]!(state, node, k)),
  ])
  const generated = machine({
    name: 'generated',
    configs: { only: {} },
    init: () => ({
      msgs: Set(initial),
      bag: Map(initial.slice(0, isSymmetric ? Infinity : 9).map((m) => [m, 1 + (m.n % 2)])),
      logs: Map(NODES.map((node) => [node, List()])),
      seen: Set([0]),
      x: 0,
      kept: null,
    }),
    constraint:
      () =>
      ({ msgs }) =>
        msgs.size <= initial.length + 4,
    actions: () => Object.fromEntries(actions),
    ...(isSymmetric && { symmetric: () => [NODES] }),
  })
  const fairness = { weak: rules.map((_, i) => `Rule${i}`) }
  return machineSuite(generated, [
    always('few are the same', ({ msgs }) => NODES.every((node) => msgs.count((m) => m.to === node && m.n === 1) < 2)),
    always('no backlog', ({ bag, x }) => bag.every((copies) => copies < 3) || x !== 1),
    sometimes('a node has seen much', ({ seen }) => NODES.some((node) => seen.get(node).size > 2)),
    ...(isSymmetric
      ? []
      : [
          everyStep<State>(
            'the same object if the same Set',
            (before, after) => (before.msgs === after.msgs) === before.msgs.equals(after.msgs),
          ),
          everyStep<State>(
            'one change at a time',
            (before, after) => before.msgs === after.msgs || before.x === after.x,
          ),
        ]),
    ...(hasLiveness
      ? [
          leadsTo<State>(
            'messages leave',
            ({ msgs }) => msgs.some((m) => m.n === 0),
            ({ msgs, x }) => msgs.size < initial.length || x === 0,
            { fairness },
          ),
        ]
      : []),
  ])
}
