import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { becomeLeader, raft } from '../../models/raft/index.js'
import { catalogue, propertiesOf } from '../../properties/index.js'
import { suite } from '../../properties/kinds/index.js'
import { type AnyProtocol, replayEnabled, System, viewOf, vocabulary, vocabularyOf } from '../index.js'

interface Bell {
  role: 'bell'
  message: { type: 'ring'; volume: number } | { type: 'mute' }
  timer: 'press'
}
const { role, next, choose, send, setTimer, protocol, variant, handlersOf, filterEffects } = vocabulary<Bell>()
const State = Record({ presses: 0 })
const ring = (volume: number) => send('bell', { type: 'ring', volume })
const bell = role({
  init: () => next(State(), setTimer('press')),
  receive: { ring: (state) => next(state) },
  timeout: { press: (state) => choose({ both: next(state.set('presses', 1), ring(1), ring(9)), none: next(state) }) },
})
const door = protocol({
  name: 'door',
  roles: { bell },
  cluster: () => ({ bell: 1 }),
  configs: { one: {} },
  workload: () => [],
})

function press(model: AnyProtocol) {
  const system = new System(model)
  const run = replayEnabled(system, [{ type: 'timeout', node: 'bell', timer: 'press', choice: 'both' }])
  return { view: viewOf(system, run.last), report: system.cluster.guards.diagnostics.toReport() }
}

test('a variant filters the effects of each choice of the original, without a warning', () => {
  const quiet = variant(door, 'quiet', (original) => ({
    bell: {
      timeout: {
        press: (state, context) =>
          filterEffects(
            original.bell.timeout.press(state, context),
            (each) => each.effect === 'send' && each.message.type === 'ring' && each.message.volume < 5,
          ),
      },
    },
  }))
  const { view, report } = press(quiet)
  expect(view.inFlight.map(({ message }) => message)).toEqual([{ type: 'ring', volume: 1 }])
  expect(view.nodes.bell).toEqual([State({ presses: 1 })])
  expect(report.suspicions).toEqual([])
})

test('misusing an original handler names the fix', () => {
  const silent = variant(door, 'silent', (original) => ({
    bell: { timeout: { press: (state, context) => next(original.bell.timeout.press(state, context).state) } },
  }))
  expect(() => press(silent)).toThrow('returned a choice (both, none); read it with mapTransitions')
  expect(() => handlersOf(bell).receive.mute).toThrow('the original role has no handler receive.mute')
})

test('shipped helpers work in a variant', () => {
  const usurper = vocabularyOf(raft).variant(raft, 'usurper', (original) => ({
    server: { init: (context) => becomeLeader(original.server.init(context).state, context) },
  }))
  const system = new System(usurper)
  expect(system.locals.jsonOf(system.initial[0]!)).toMatchObject({ role: 'leader' })
})

test('shipped properties fit a protocol whose configurations have other names', () => {
  for (const { protocol: shipped, properties } of catalogue) {
    const configs = { mine: Object.values(shipped.definition.configs)[0]! }
    const derived = { ...shipped, definition: { ...shipped.definition, configs } } as unknown as typeof raft
    expect(suite(derived, propertiesOf(derived)).properties).toHaveLength(properties.length)
  }
  expect(() => propertiesOf(raft, 'election safty')).toThrow('election safety')
})

test('an update that the original handler reverts is not reported as dropped', () => {
  const sameTerm = vocabularyOf(raft).variant(raft, 'same-term', (original) => ({
    server: {
      timeout: {
        election: (state, context) =>
          original.server.timeout.election(state.set('currentTerm', state.currentTerm - 1), context),
      },
    },
  }))
  const system = new System(sameTerm)
  expect(replayEnabled(system, [{ type: 'timeout', node: 'server1', timer: 'election' }]).length).toBe(1)
  expect(system.cluster.guards.diagnostics.toReport().suspicions).toEqual([])
})
