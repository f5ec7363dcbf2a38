/** Obsolete messages: which are dropped, which must be kept, and false declarations. */
import { expect, test } from 'vitest'
import { isQuiescent, ModelError, System } from '../../../../kernel/index.js'
import type { RoleDefinition } from '../../../../kernel/vocabulary/vocabulary.js'
import { type AnyProperty, always } from '../../../../properties/kinds/index.js'
import { erased, type Toy, type ToyOptions, type ToyState, toy, toyWords } from '../../../../test/protocols/minimal.js'
import { releaseAfterTest } from '../../../../test/searches/release.js'
import { replayTrace } from '../../../../traces/index.js'
import { type ProtocolSearchOptions, protocolChecker } from '../../model/protocol-instance.js'

const { next, send, complete } = toyWords
type Definition = Partial<RoleDefinition<Toy, ToyState>>

/** The first node sends pings and a note to the second. Each test supplies its own `obsolete`. */
const listening = (definition: Definition, options: ToyOptions = {}) =>
  erased(
    toy(
      {
        invoke: {
          go: (state, { value = 0 }, { nodes }) =>
            next(
              state,
              ...[...Array(value).keys()].map((n) => send(nodes.node[1]!, { type: 'ping', n })),
              send(nodes.node[1]!, { type: 'note', text: 'hello' }),
            ),
          stop: (state) => next(state.set('count', 1)),
        },
        receive: {
          ping: (state) => next(state),
          note: (state, { text }) => (state.count > 0 ? next(state.set('kept', text)) : next(state)),
        },
        ...definition,
      },
      {
        nodes: 2,
        workload: [[{ f: 'go', value: 2, at: 'node1' }], [{ f: 'stop', at: 'node2' }]],
        ...options,
      },
    ),
  )

const pingsAreDead: Definition = { obsolete: (_, { type }) => type === 'ping' }
const neverKept = always<{ nodes: { node: readonly ToyState[] } }>('nothing is kept', ({ nodes }) =>
  nodes.node.every(({ kept }) => kept === ''),
) as unknown as AnyProperty

const search = (protocol: ReturnType<typeof listening>, options: ProtocolSearchOptions = {}) =>
  releaseAfterTest(protocolChecker(protocol, [neverKept], { untilDecided: true, ...options }))
const dropping = { reductions: { obsolete: true } }

function errorOf(protocol: ReturnType<typeof listening>, options: ProtocolSearchOptions): ModelError {
  try {
    search(protocol, options).run()
  } catch (error) {
    if (error instanceof ModelError) return error
  }
  throw new Error('expected a ModelError')
}

test('dropping dead messages gives fewer states, the same verdict and an equally short counterexample', () => {
  const [all, fewer] = [{}, dropping].map((options) => search(listening(pingsAreDead), options).run())
  expect(fewer!.distinct).toBeLessThan(all!.distinct)
  expect(all!.reductions.obsolete).toBeNull()
  expect(fewer!.reductions.obsolete!.dropped).toBeGreaterThan(0)
  expect([all!.findings[0]!.length, fewer!.findings[0]!.length]).toEqual([3, 3])
})

test('an obsolete message with an immediate effect is an error with a schedule', () => {
  const notesAreDead: Definition = { obsolete: (state, { type }) => type === 'note' && state.count > 0 }
  const error = errorOf(listening(notesAreDead), dropping)
  expect(error.place).toBe('toy: node.obsolete')
  expect(error.message).toContain('its delivery changes the state: {"type":"note","text":"hello"} from node1 to node2')
  expect(error.schedule.map(({ type }) => type)).toEqual(['invoke', 'invoke'])
})

/** The note is ignored until the second node handles `stop`, which is invoked after the note is sent. */
const untilStop = listening(
  {
    invoke: {
      go: (state, { id }, { nodes }) =>
        next(state, send(nodes.node[1]!, { type: 'note', text: 'hello' }), complete(id, null)),
      stop: (state) => next(state.set('count', 1)),
    },
    obsolete: (state, { type }) => type === 'note' && state.count === 0,
  },
  {
    workload: [
      [
        { f: 'go', at: 'node1' },
        { f: 'stop', at: 'node2' },
      ],
    ],
  },
)

test('a dropped message that would have an effect later is an error, and the debug mode names the step', () => {
  expect(search(untilStop).run().findings[0]!.length).toBe(3)
  expect(errorOf(untilStop, dropping).message).toContain('its later delivery changes the state')
  const error = errorOf(untilStop, { checkReductions: true })
  expect(error.place).toBe('toy: node.obsolete')
  expect(error.message).toContain('it is no longer obsolete after {"type":"invoke","client":"client1"')
  expect(error.message).toContain('{"type":"note","text":"hello"} from node1 to node2, which is in state')
  expect(error.schedule).toMatchObject([{ node: 'node1' }, { node: 'node2' }])
})

test('a declaration that still holds when the message has an effect again is refuted with its steps', () => {
  const { roles } = untilStop.definition
  const definition = { ...roles.node!.definition, obsolete: () => true }
  const forever = {
    ...untilStop,
    definition: { ...untilStop.definition, roles: { node: { ...roles.node!, definition } } },
  }
  expect(errorOf(forever, dropping).schedule).toMatchObject([{ node: 'node1' }, { node: 'node2' }])
})

test('a true declaration passes the debug mode, which reduces nothing', () => {
  const plain = search(listening(pingsAreDead)).run()
  const checked = search(listening(pingsAreDead), { checkReductions: true, ...dropping }).run()
  expect(checked.distinct).toBe(plain.distinct)
  expect(checked.reductions).toMatchObject({ obsolete: null, symmetry: null })
  expect(checked.reductions.checked!.deadMessages).toBeGreaterThan(0)
})

test('an observer that reacts to a dead message refutes the declaration', () => {
  const counting = listening(pingsAreDead)
  const observers = {
    arrivals: {
      init: () => 0,
      observe: (n: number, { event }: { event: { type: string } }) => (event.type === 'receive' ? n + 1 : n),
    },
  }
  const watched = { ...counting, definition: { ...counting.definition, observers } }
  expect(errorOf(watched, { checkReductions: true }).message).toContain('an observer reacts to it')
})

test('a message stays in flight if a crash could make it live again', () => {
  const remembered: Definition = {
    receive: {
      ping: (state) => next(state.set('count', 1)),
      note: (state) => (state.count > 0 ? next(state) : next(state.set('count', 1))),
    },
    obsolete: ({ count }) => count > 0,
  }
  const dropped = (definition: Definition, crash: number) =>
    search(listening(definition, { faults: { crash, restart: crash } }), dropping).run().reductions.obsolete!.dropped
  expect(dropped(remembered, 0)).toBeGreaterThan(0)
  expect(dropped(remembered, 1)).toBe(0)
  expect(dropped({ ...remembered, durable: ['count'] }, 1)).toBeGreaterThan(0)
})

test('a dead message that blocks a FIFO link is delivered, and the run is not labelled shortest', () => {
  const inOrder = listening(pingsAreDead, { network: { order: 'fifo' } })
  const checker = search(inOrder, dropping)
  expect(checker.run().findings[0]!.length).toBe(3)
  const trace = checker.counterexample(neverKept.name, { modelFile: null })
  expect(trace.steps).toHaveLength(5)
  expect(trace.minimality).not.toBe('shortest')
  expect(checker.model.judge.failsAt(replayTrace(trace, checker.model.space.system), neverKept)).toBe(5)
  expect(search(inOrder).run().findings[0]!.length).toBe(5)
})

test('no message is dead under a synchronous clock', () => {
  const clocked = listening(pingsAreDead, { clock: { horizon: 1, skew: 0, synchronous: true } })
  expect(search(clocked, dropping).run().reductions.obsolete?.dropped ?? 0).toBe(0)
  const patient = listening(pingsAreDead, { clock: { horizon: 1, skew: 0 } })
  expect(search(patient, dropping).run().reductions.obsolete!.dropped).toBeGreaterThan(0)
})

test('a cluster is quiescent if all in-flight messages are dead', () => {
  const endOf = (definition: Definition) => {
    const system = new System(listening(definition, { workload: [[{ f: 'go', value: 1, at: 'node1' }]] }))
    const events: number[] = []
    system.enabled(system.initial, events, events)
    return isQuiescent(system, system.successor(system.initial, events[0]!, 0))
  }
  expect(endOf({ obsolete: () => true })).toBe(true)
  expect(endOf(pingsAreDead)).toBe(false)
  expect(endOf({})).toBe(false)
})

test('a declaration that is not boolean, or reads the clock, is an error', () => {
  const odd = listening({ obsolete: () => 'yes' as never })
  expect(errorOf(odd, dropping).message).toBe('toy: node.obsolete: expected true or false, got yes')
  const timed = listening({ obsolete: (_, __, { now }) => now > 1 })
  const clocked = { ...timed, definition: { ...timed.definition, clock: { horizon: 1 } } }
  expect(errorOf(clocked, dropping).message).toContain('but it read the clock')
})
