/** The fault `unsent` on every kind of network, with equal messages, with the reductions, and under fairness. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { exhaust, replay } from '../../api/index.js'
import { searchOf } from '../../explore/exhaustive/index.js'
import { EVENT, KINDS } from '../../kernel/base/events/index.js'
import { type AnyProtocol, type AnyView, type Faults, type Network, vocabulary } from '../../kernel/index.js'
import { withDurableSends } from '../../kernel/protocol/assumed/index.js'
import { always, eventually, everyStep, finallyHolds, suite } from '../../properties/kinds/index.js'
import { exportNames, exportTrace } from '../../traces/export/index.js'
import { erased } from '../protocols/minimal.js'
import { written } from '../reference/state.js'
import { testAgreement } from './agreement.js'

interface Burst {
  role: 'server' | 'sender'
  message: { type: 'a' } | { type: 'b' } | { type: 'noise' }
  operation: { f: 'go' }
}

const { role, next, send, complete, protocol } = vocabulary<Burst>()
const Server = Record({ got: '' })
const Sender = Record({ hasSent: false })
type ServerState = ReturnType<typeof Server>

interface BurstOptions {
  readonly types: readonly Burst['message']['type'][]
  readonly network?: Network
  readonly faults?: Faults
  readonly senders?: number
  /** Whether a sender sends everything again after a restart. */
  readonly resends?: boolean
}

/** Each sender sends these messages in one step. The server notes the first three letters, and `noise` is obsolete. */
function burst({ types, network = {}, faults = {}, senders = 1, resends = false }: BurstOptions): AnyProtocol {
  const sends = () => types.map((type) => send('server', { type }))
  const note = (letter: string) => (state: ServerState) => next(state.set('got', (state.got + letter).slice(0, 3)))
  const server = role({
    init: () => Server(),
    reliable: true,
    receive: { a: note('a'), b: note('b'), noise: (state) => next(state) },
    ...(types.includes('noise') && { obsolete: (_: ServerState, { type }: Burst['message']) => type === 'noise' }),
  })
  const sender = role({
    init: () => Sender(),
    durable: ['hasSent'],
    symmetric: true,
    invoke: { go: (state, { id }) => next(state.set('hasSent', true), ...sends(), complete(id)) },
    recover: (state) => next(state, ...(resends && state.hasSent ? sends() : [])),
  })
  return erased(
    protocol({
      name: 'burst',
      roles: { server, sender },
      cluster: () => ({ server: 1, sender: senders }),
      configs: { only: {} },
      workload: () => [[{ f: 'go' }]],
      network,
      faults,
    }),
  )
}

const gotIn = ({ nodes }: AnyView): string => (nodes.server![0] as ServerState).got
const hasSent = ({ nodes }: AnyView): boolean => nodes.sender!.some((each) => (each as { hasSent: boolean }).hasSent)
const suiteOf = (subject: AnyProtocol, ...properties: object[]) => suite(subject as never, properties as never)

const NETWORKS: readonly Network[] = [
  {},
  { order: 'fifo' },
  { ignored: 'kept' },
  { delivery: 'repeated' },
  { delivery: 'repeated', ignored: 'kept' },
]
const BUDGETS = [
  { crash: 1, restart: 1, unsent: 1 },
  { crash: 1, restart: 1, unsent: Infinity },
  { crash: 1, restart: 0, unsent: Infinity },
  { crash: 1, restart: 0, unsent: 2, loss: 1, duplication: 1 },
]

describe.each(
  NETWORKS.flatMap((network) => BUDGETS.map((faults) => [written([network, faults]), network, faults] as const)),
)('%s', (_, network, faults) =>
  testAgreement(burst({ types: ['a', 'b', 'a'], network, resends: true }), KINDS[EVENT.drop]!, faults),
)

describe.each([{}, { order: 'fifo' }] as const)('with durable sends of the only sender, on %j', (network) =>
  testAgreement(withDurableSends(burst({ types: ['a', 'b'], network, resends: true }), 'sender'), KINDS[EVENT.crash]!, {
    crash: 1,
    restart: 1,
    unsent: Infinity,
  }),
)

test.each([
  [{}, ['', 'a', 'ab', 'b', 'ba']],
  [{ order: 'fifo' }, ['', 'a', 'ab']],
] as const)('a crash loses any messages, or a suffix of a FIFO link: %j', (network, expected) => {
  const ends = new Set<string>()
  const subject = burst({ types: ['a', 'b'], network, faults: { crash: 1, restart: 1, unsent: Infinity } })
  const search = searchOf(subject, [
    finallyHolds<AnyView>('collects', (view) => ends.add(gotIn(view)).size > 0),
  ] as never)
  search.run()
  search.release()
  expect([...ends].sort()).toEqual(expected)
})

const arrives = finallyHolds<AnyView>('arrives', (view) => !hasSent(view) || gotIn(view) !== '')

describe.each(['breadth-first', 'depth-first', 'symbolic'] as const)('%s search', (search) => {
  test.each([
    ['sender', 'valid'],
    ['server', 'invalid'],
  ])('durable sends protect only the messages of their role: with those of %s, %s', async (name, verdict) => {
    const subject = withDurableSends(burst({ types: ['a'], faults: { crash: 1, restart: 1 } }), name)
    const { properties, assumptions } = await exhaust(suiteOf(subject, arrives), { search, workers: 1 })
    expect(properties[0]!.verdict).toBe(verdict)
    expect(assumptions).toContainEqual({ kind: 'durable-senders', of: [name] })
  })

  test.each([
    [1, 'valid'],
    [2, 'invalid'],
    [Infinity, 'invalid'],
  ])('counts an obsolete message at the end of a FIFO link: with a budget of %d, %s', async (unsent, verdict) => {
    const faults = { crash: 1, restart: 1, unsent }
    const subject = suiteOf(burst({ types: ['a', 'noise'], network: { order: 'fifo' }, faults }), arrives)
    const { properties, traces, reductions } = await exhaust(subject, { search, workers: 1 })
    expect(properties[0]!.verdict).toBe(verdict)
    expect(reductions!.obsolete !== null).toBe(unsent === Infinity)
    for (const trace of traces) {
      expect(trace.steps.map(({ event }) => event.type)).toEqual(['invoke', 'crash', 'drop', 'drop', 'restart'])
      expect((await replay(JSON.parse(JSON.stringify(trace)), { suite: subject })).verdict).toBe('invalid')
    }
  })
})

test.each([
  [false, 'invalid'],
  [true, 'valid'],
])('symmetry and fairness keep the verdict: with resends %s, %s', async (resends, verdict) => {
  const subject = burst({ types: ['a'], senders: 2, resends, faults: { crash: 1, restart: 1, unsent: Infinity } })
  const settles = eventually<AnyView>('arrives eventually', (view) => gotIn(view) !== '', {
    fairness: { weak: ['deliver', 'invoke', 'restart'] },
  })
  for (const property of [arrives, settles]) {
    const { properties } = await exhaust(suiteOf(subject, property), { workers: 1 })
    expect(properties[0]!.verdict, property.name).toBe(verdict)
  }
  const count = (symmetry: boolean): number => {
    const search = searchOf(subject, [always('true', () => true)] as never, { reductions: { symmetry } })
    const { distinct } = search.run()
    search.release()
    return distinct
  }
  expect(count(true)).toBeLessThan(count(false))
})

test.each([
  ['b', 'invalid'],
  ['noise', 'valid'],
])('a step property sees which message is dropped: %s is %s', async (type, verdict) => {
  const subject = burst({ types: ['a', 'b'], faults: { crash: 1, unsent: Infinity } })
  const keeps = everyStep<AnyView>('keeps it', (_, __, event) => event.type !== 'drop' || event.message.type !== type)
  const { properties } = await exhaust(suiteOf(subject, keeps), { workers: 1 })
  expect(properties[0]!.verdict).toBe(verdict)
})

test('every export shows the dropped message as lost', async () => {
  const subject = burst({ types: ['a'], faults: { crash: 1, unsent: 1 } })
  const { traces } = await exhaust(suiteOf(subject, arrives), { workers: 1 })
  const texts = Object.fromEntries(exportNames.map((name) => [name, exportTrace(traces[0]!, name).text]))
  expect(texts.mermaid).toContain('p2-xp3: @3 m1 a LOST')
  for (const name of ['markdown', 'svg']) expect(texts[name], name).toMatch(/lost in the crash/i)
  expect(texts.shiviz).toMatch(/^network .*\n@3 .*LOST/m)
  expect(texts['jepsen-edn']).toContain(':f :drop')
  const { states } = JSON.parse(texts.itf!) as { states: { messages: unknown }[] }
  expect(states.map(({ messages }) => JSON.stringify(messages).includes('m1'))).toEqual([false, true, true, false])
})
