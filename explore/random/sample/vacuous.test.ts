/** A vacuous pass is reported as `unknown`, with the reason. */
import { expect, test } from 'vitest'
import type { AnyView } from '../../../kernel/index.js'
import { type AnyProperty, always, finallyHolds, sometimes } from '../../../properties/kinds/index.js'
import { erased, type Toy, ToyState, toy, toyWords } from '../../../test/protocols/minimal.js'
import { factsOfRuns, Ledger } from '../../verdicts/ledger/index.js'
import { PropertyFindings } from './conclude.js'
import { Sampler } from './sampler.js'

const { next, send, complete, protocol, role } = toyWords

/** The verdict of a property after two batches of 20 runs. */
function verdictFor(model: object, property: AnyProperty, faults: Readonly<Record<string, number>> = {}) {
  const sampler = new Sampler(erased(model), [property], { faults })
  const findings = new PropertyFindings(sampler.properties)
  for (const start of [0, 20])
    findings.add(sampler.batch({ seed: 1, start, count: 20, depth: 30, open: findings.open }))
  const { verdict, reason } = new Ledger().add(...factsOfRuns(findings)).verdict(property, 'holds')
  return reason === undefined ? verdict : `${verdict}: ${reason}`
}

const states = ({ nodes }: AnyView) => nodes.node as readonly ToyState[]
const calm = ({ count }: ToyState) => count < 9

const idle = toy({})
const working = toy(
  { invoke: { go: (state, { id }) => next(state.set('count', state.count + 1), complete(id)) } },
  { nodes: 2, workload: [[{ f: 'go', at: 'node1' }]] },
)

test('no property is valid if no event is ever enabled', () => {
  const nothing = /^unknown: vacuous: no run took a step, since nothing can happen at the start/
  expect(
    verdictFor(
      idle,
      always('calm', (view) => states(view).every(calm)),
    ),
  ).toMatch(nothing)
  expect(
    verdictFor(
      idle,
      finallyHolds('calm', (view) => states(view).every(calm)),
    ),
  ).toMatch(nothing)
  expect(
    verdictFor(
      idle,
      sometimes('busy', (view) => !states(view).every(calm)),
    ),
  ).toMatch(nothing)
})

test('the initial state alone can violate or reach a property', () => {
  expect(
    verdictFor(
      idle,
      always('busy', (view) => !states(view).every(calm)),
    ),
  ).toBe('invalid')
  expect(
    verdictFor(
      idle,
      sometimes('calm', (view) => states(view).every(calm)),
    ),
  ).toBe('valid')
})

test('no property is valid if only faults occur', () => {
  expect(
    verdictFor(
      idle,
      always('calm', (view) => states(view).every(calm)),
      { crash: 1, restart: 1 },
    ),
  ).toBe('unknown: vacuous: only faults occurred, and no handler ran')
})

test('a property is valid only if something that it reads changes', () => {
  const at = (index: number) => (view: AnyView) => calm(states(view)[index]!)
  // Reading a role counts as reading all of its nodes.
  expect(verdictFor(working, always('calm', at(1)))).toBe('valid')
  expect(
    verdictFor(
      working,
      always('constant', () => true),
    ),
  ).toBe('unknown: vacuous: it reads no part of the state')
  expect(
    verdictFor(
      working,
      always('up', ({ isUp }) => isUp('node2')),
    ),
  ).toBe('unknown: vacuous: nothing that it reads (node2) ever changed')
  expect(
    verdictFor(
      working,
      finallyHolds('up', ({ isUp }) => isUp('node2')),
    ),
  ).toMatch(/\(node2\) ever changed$/)
  expect(
    verdictFor(
      working,
      always('up', ({ isUp }) => isUp('node1')),
    ),
  ).toBe('valid')
  expect(
    verdictFor(
      working,
      always('silent', ({ inFlight }) => inFlight.length < 9),
    ),
  ).toBe('unknown: vacuous: nothing that it reads (messages in flight) ever changed')
  expect(
    verdictFor(
      working,
      always('short', ({ history }) => history.length < 9),
    ),
  ).toBe('valid')
})

test('conditional reads and network changes count as changes', () => {
  const talking = toy(
    {
      invoke: {
        go: (state, { id }, { nodes }) => next(state, send(nodes.node[1]!, { type: 'note', text: '' }), complete(id)),
      },
      receive: { note: (state) => next(state.set('count', 1)) },
    },
    { nodes: 2, workload: [[{ f: 'go', at: 'node1' }]] },
  )
  expect(
    verdictFor(
      talking,
      always('few', ({ inFlight }) => inFlight.length < 9),
    ),
  ).toBe('valid')
  // Reads a node only once the history is not empty.
  const later = ({ history, isUp }: AnyView) => history.length === 0 || isUp('node2')
  expect(verdictFor(talking, always('later', later))).toBe('valid')
})

test('a constant observer does not make a property vacuous', () => {
  const observed = protocol({
    name: 'observed',
    roles: {
      node: role({
        init: () => ToyState(),
        invoke: { go: (state, { id }) => next(state.set('count', 1), complete(id)) },
      }),
    },
    cluster: ({ nodes }: Toy['config']) => ({ node: nodes }),
    configs: { only: { nodes: 1 } },
    workload: () => [[{ f: 'go' }]],
    observers: { wrong: { init: () => false, observe: (wrong: boolean) => wrong } },
  })
  const fine = always('fine', ({ observers }: AnyView) => observers.wrong === false)
  expect(verdictFor(observed, fine)).toBe('valid')
})
