/** False declarations and model errors must neither produce a proof nor discard a counterexample. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { type AnyProtocol, type ViewOf, vocabulary } from '../../kernel/index.js'
import { each, oneOf, variables } from '../../kernel/machine/index.js'
import { twoPhaseCommit } from '../../models/two-phase-commit/index.js'
import { eventually, eventuallyAlways, leadsTo } from '../../properties/kinds/liveness.js'
import { suiteOf } from '../../properties/kinds/machine-protocol.js'
import { machineSuite } from '../../properties/kinds/machine-suite.js'
import { always } from '../../properties/kinds/property.js'
import type { AnyProperty } from '../../properties/kinds/property-types.js'
import { twoPhaseCommitSuite } from '../../properties/suites/two-phase-commit/suite.js'
import { type Checkpoint, exhaustVerdictOf, searchOf } from './index.js'
import type { ProtocolSearchOptions } from './model/protocol-instance.js'

const { role, extend, next, send, setTimer, protocol, variant } = vocabulary<{
  role: 'gate'
  message: { type: 'knock' }
  timer: 'close' | 'inspect'
}>()
const Gate = Record({ isClosed: false, visits: 0, isInspected: false })

/** A gate that knocks at itself once it is closed. It never reopens, so the knock is obsolete. */
const gate = role({
  init: () => next(Gate(), setTimer('close')),
  symmetric: true,
  obsolete: ({ isClosed }) => isClosed,
  receive: { knock: (state) => next(state.isClosed ? state : state.set('visits', 1)) },
  timeout: {
    close: (state, { self }) => next(state.set('isClosed', true), send(self, { type: 'knock' }), setTimer('inspect')),
    inspect: (state) => next(state.set('isInspected', true)),
  },
})
const gates = protocol({
  name: 'gates',
  roles: { gate },
  cluster: () => ({ gate: 2 }),
  configs: { only: {} },
  workload: () => [],
})
type View = ViewOf<typeof gates>

const reopen = { timeout: { inspect: () => next(Gate({ isInspected: true })) } }
const reopening = variant(gates, 'reopening', { gate: reopen })
const noEntry = always<View>('no entry', ({ nodes }) => nodes.gate.every(({ visits }) => visits === 0))
const uninspected = always<View>('uninspected', ({ nodes }) => nodes.gate.every(({ isInspected }) => !isInspected))
const OBSOLETE = { reductions: { obsolete: true } }
const BOTH = { reductions: { obsolete: true, symmetry: true } }

function run(model: object, properties: readonly object[], options: ProtocolSearchOptions = {}) {
  const search = searchOf(model as AnyProtocol, properties as AnyProperty[], options)
  const report = search.run()
  const lengths = report.findings.map(
    ({ property, length }) => length && search.counterexample(property, { modelFile: null }).steps.length,
  )
  search.release()
  return { report, lengths, declarations: report.declarations.map(({ name, status }) => `${name} ${status}`) }
}

describe('obsolete', () => {
  test('true declarations are verified and used', () => {
    const harmless = variant(gates, 'harmless', { gate: { timeout: { inspect: (state) => next(state) } } })
    const { report, declarations } = run(harmless, [noEntry], BOTH)
    expect(declarations).toEqual(['gate.obsolete verified', 'gate.symmetric verified'])
    expect(report).toMatchObject({ end: 'complete', distinct: 6 })
  })

  const late = extend(gate, {
    receive: { knock: (state, _, { now }) => next(now > 1 ? state.set('visits', 1) : state) },
  })
  test.each([
    ['a variant', reopening, 3],
    ['an extension', protocol({ ...gates.definition, roles: { gate: extend(gate, reopen) } }), 3],
    [
      'a network that keeps ignored messages',
      protocol({ ...reopening.definition, roles: { gate: extend(gate, reopen) }, network: { ignored: 'kept' } }),
      3,
    ],
    [
      'a handler that reads the clock',
      protocol({ ...gates.definition, roles: { gate: late }, clock: { horizon: 2 } }),
      4,
    ],
  ])('is dropped if false: %s', (_, model, length) => {
    expect(run(model, [noEntry], BOTH)).toMatchObject({
      lengths: [length],
      declarations: ['gate.symmetric verified', 'gate.obsolete dropped'],
    })
  })

  test('is dropped if a new observer counts obsolete messages', () => {
    const counted = protocol({
      ...gates.definition,
      observers: {
        knocks: {
          init: () => 0,
          observe: (n: number, { event }: { event: { type: string } }) => n + Number(event.type === 'receive'),
        },
      },
    })
    const silent = always<{ observers: { knocks: number } }>('silent', ({ observers }) => observers.knocks === 0)
    expect(run(counted, [silent], OBSOLETE)).toMatchObject({ lengths: [2], declarations: ['gate.obsolete dropped'] })
  })

  test('is dropped if a property reads the network', () => {
    const light = always<View>('light traffic', ({ inFlight }) => inFlight.length < 2)
    expect(run(gates, [light], OBSOLETE)).toMatchObject({ lengths: [2], declarations: ['gate.obsolete dropped'] })
  })

  test('is kept if the message has an effect only on a path that the budgets exclude', () => {
    // Dropping a knock takes two timeouts, and reopening a third.
    const mutual = variant(reopening, 'mutual', {
      gate: {
        timeout: {
          close: (state, { self, nodes }) =>
            next(
              state.set('isClosed', true),
              send(nodes.gate.find((id) => id !== self)!, { type: 'knock' }),
              setTimer('inspect'),
            ),
        },
      },
    })
    const statusWith = (timeout: number) => run(mutual, [], { ...BOTH, system: { faults: { timeout } } }).declarations
    expect(statusWith(2)).toContain('gate.obsolete verified')
    expect(statusWith(3)).toContain('gate.obsolete dropped')
  })

  test('checkpoints from before and after dropping it resume to the same result', () => {
    const taken: Checkpoint[] = []
    const offer = (take: () => Checkpoint): void => {
      const { image, ...rest } = take()
      taken.push({
        ...structuredClone(rest),
        image: { ...image, tables: image.tables.slice(), states: image.states.slice() },
      })
    }
    const { lengths, declarations } = run(reopening, [noEntry], { ...OBSOLETE, checkpoints: { offer } })
    for (const last of [taken[4], taken.at(-1)])
      expect(run(reopening, [noEntry], { ...OBSOLETE, checkpoints: { last, offer: () => {} } })).toMatchObject({
        lengths,
        declarations,
      })
  })
})

describe.each([0, 1])('symmetric, with node %i treated specially', (special) => {
  test('is dropped for a handler', () => {
    const unequal = variant(gates, 'unequal', {
      gate: {
        timeout: {
          inspect: (state, { self, nodes }) => next(state.set('visits', Number(self === nodes.gate[special]))),
        },
      },
    })
    expect(run(unequal, [noEntry], BOTH)).toMatchObject({
      lengths: [2],
      declarations: ['gate.obsolete verified', 'gate.symmetric dropped'],
    })
  })

  test("is dropped for a user's property on a shipped protocol", () => {
    const notFirst = always<ViewOf<typeof twoPhaseCommit>>(
      'does not decide first',
      ({ nodes }) => nodes.participant[special]!.decision === null || nodes.participant[1 - special]!.decision !== null,
    )
    const { lengths, declarations } = run(twoPhaseCommitSuite.protocol, [notFirst], BOTH)
    expect(lengths).toEqual(run(twoPhaseCommit, [notFirst]).lengths)
    expect(declarations).toEqual(['participant.obsolete assumed', 'participant.symmetric dropped'])
  })

  test('is dropped for an action of a machine', () => {
    const names = ['a', 'b'] as const
    const { machine } = variables(() => ({ lamp: each(names, oneOf('off', 'on')), fuse: oneOf('whole', 'blown') }))
    const lamps = machine({
      name: 'lamps',
      configs: { only: {} },
      init: () => ({ lamp: 'off', fuse: 'whole' }),
      symmetric: () => [names],
      actions: () => ({
        Light: ({ lamp }) => names.map((name) => ({ lamp: lamp.set(name, 'on') })),
        Blow: ({ lamp }) =>
          names.every((name, i) => (lamp.get(name) === 'on') === (i === special)) && { fuse: 'blown' },
      }),
    })
    const made = suiteOf(machineSuite(lamps, [always('fuse holds', ({ fuse }) => fuse === 'whole')]))
    expect(run(made.protocol, made.properties, BOTH)).toMatchObject({
      lengths: [2],
      declarations: ['lamps.symmetric dropped'],
    })
  })
})

test.each(['012', '021', '102', '120', '201', '210'])(
  'a property that singles out the arrangement %s is violated',
  (stages) => {
    const three = protocol({ ...gates.definition, cluster: () => ({ gate: 3 }) })
    const avoided = always<View>(
      'avoided',
      ({ nodes }) =>
        nodes.gate.map(({ isClosed, isInspected }) => Number(isClosed) + Number(isInspected)).join('') !== stages,
    )
    expect(run(three, [avoided], BOTH).lengths).toEqual([3])
  },
)

describe('errors', () => {
  const jam = (): never => {
    throw new Error('jammed')
  }

  test('a handler that throws after a violation keeps the counterexample, and the rest is unknown', () => {
    const jamming = variant(gates, 'jamming', {
      gate: { receive: { knock: (state) => (state.isInspected ? jam() : next(state)) } },
    })
    for (const options of [{}, BOTH]) {
      const { report, lengths } = run(jamming, [uninspected, noEntry], { ...options, untilDecided: true })
      expect(lengths).toEqual([2, undefined])
      expect(report.error).toContain('jammed')
      expect(exhaustVerdictOf(noEntry as unknown as AnyProperty, report, null, undefined).verdict).toBe('unknown')
    }
  })

  test('a counterexample survives if the repeated search runs out of states before it', () => {
    const someLeft = always<View>('some left', ({ nodes }) => nodes.gate.some(({ isInspected }) => !isInspected))
    const { report, lengths } = run(reopening, [someLeft], { ...OBSOLETE, limits: { states: 9 } })
    expect([report.end, report.reductions.obsolete, lengths]).toEqual(['states', null, [4]])
  })

  const isClosed = ({ nodes }: View): boolean => nodes.gate[0]!.isClosed
  const jamsLate = (view: View): boolean => (view.nodes.gate[0]!.isInspected ? jam() : isClosed(view))
  test.each([
    eventually<View>('goal', jamsLate),
    eventuallyAlways<View>('stable goal', jamsLate),
    leadsTo<View>('premise', jamsLate, isClosed),
    leadsTo<View>('consequence', () => false, jamsLate),
  ])('a liveness predicate that throws is an error: $name', (property) => {
    expect(() => run(gates, [property])).toThrow(new RegExp(`property '${property.name}'.*jammed`))
  })

  test('a liveness predicate that throws does not hide the violation of another', () => {
    const { report, lengths } = run(gates, [eventually<View>('jams', jamsLate), eventually<View>('never', () => false)])
    expect(lengths).toEqual([undefined, 6])
    expect(report.error).toContain('jammed')
  })
})
