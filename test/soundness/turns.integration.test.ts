/** Compares a search whose limit grows in turns with one that has no limit. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { exhaustVerdictOf, SearchSlot, searchOf } from '../../explore/exhaustive/index.js'
import { always, eventually, everyStep, finallyHolds, leadsTo, neverDecreases, sometimes } from '../../index.js'
import { type AnyProtocol, catchModelError, ModelError } from '../../kernel/index.js'
import { oneOf, range, variables } from '../../kernel/machine/index.js'
import { type AnyProperty, machineSuite } from '../../properties/index.js'
import { suiteOf } from '../../properties/kinds/machine-protocol.js'
import { tries } from '../thorough.js'
import { mutate, mutations } from './mutations.js'
import { buildGenerated, generatedShapes } from './protocols.js'

type View = { nodes: { peer: { round: number; value: number; hasHeard: boolean }[] }; inFlight: unknown[] }
const sum = ({ nodes }: View) => nodes.peer.reduce((total, { round, value }) => total + round + value, 0)

const safety = (bound: number) =>
  [
    always<View>('below', (view) => sum(view) < bound),
    always<View>('rounds', ({ nodes }) => nodes.peer.every(({ round }) => round <= 2)),
    sometimes<View>('reached', (view) => sum(view) === bound - 1),
    sometimes<View>('busy', ({ inFlight }) => inFlight.length > 2),
    finallyHolds<View>('ends', (view) => sum(view) !== bound),
    everyStep<View>('step', (before, after) => sum(before) < bound - 1 || sum(after) >= sum(before)),
    everyStep<View>('grows', neverDecreases('peer', 'value')),
  ] as unknown as AnyProperty[]

const liveness = (bound: number) =>
  [
    eventually<View>('heard', ({ nodes }) => nodes.peer.some(({ hasHeard }) => hasHeard)),
    leadsTo<View>(
      'leaves',
      (view) => sum(view) === bound,
      (view) => sum(view) !== bound,
    ),
  ] as unknown as AnyProperty[]

/** As in a check, a property is left out once it is decided, and `leftOut` after the first turn. */
function searchInTurns(
  protocol: AnyProtocol,
  all: readonly AnyProperty[],
  options: object,
  limits: number[],
  leftOut?: string,
) {
  const slot = new SearchSlot()
  slot.keepsSearch = true
  const verdicts = new Map<string, ReturnType<typeof exhaustVerdictOf>>()
  const searches = []
  let open = all
  for (const states of limits) {
    const search = slot.open(protocol, open, { ...options, limits: { states } })
    const report = search.run()
    searches.push({ search, report })
    for (const property of open) {
      const verdict = exhaustVerdictOf(property, report, null, undefined)
      verdicts.set(property.name, verdict)
      if (verdict.length !== undefined) search.counterexample(property.name, { modelFile: null })
    }
    search.release()
    open = open.filter(({ name }) => name !== leftOut && verdicts.get(name)!.length === undefined)
    if (report.end === 'complete' || open.length === 0) break
  }
  const extensions = searches.length - new Set(searches.map(({ search }) => search)).size
  return { verdicts, extensions, last: searches.at(-1)!.report }
}

const STATES_MAX = 1_500

test.each([
  ['safety', safety],
  ['liveness', liveness],
])('turns give the verdicts of one search, for %s', (kind, propertiesOf) => {
  const cases = fc.record({
    shape: generatedShapes,
    changes: fc.array(mutations, { maxLength: 1 }),
    bound: fc.integer({ min: 2, max: 7 }),
    reductions: kind === 'safety' ? fc.constantFrom({}, { obsolete: true }, { symmetry: true }) : fc.constant({}),
    shares: fc.array(fc.integer({ min: 1, max: 99 }), { minLength: 1, maxLength: 3 }),
    leftOut: fc.nat(9),
  })
  let extensions = 0
  const law = fc.property(fc.noBias(cases), ({ shape, changes, bound, reductions, shares, leftOut }) => {
    const protocol = changes.reduce(mutate, buildGenerated(shape))
    const properties = propertiesOf(bound)
    const options = { reductions, untilDecided: true }
    const search = searchOf(protocol, properties, { ...options, limits: { states: STATES_MAX } })
    const whole = catchModelError(() => search.run())
    search.release()
    if (whole instanceof ModelError || whole.end !== 'complete') return
    const limits = shares.map((share) => Math.ceil((share * whole.distinct) / 100)).sort((a, b) => a - b)
    const turns = searchInTurns(protocol, properties, options, [...limits, STATES_MAX], properties[leftOut]?.name)
    extensions += turns.extensions
    for (const property of properties.filter((_, i) => i !== leftOut)) {
      const [got, wanted] = [turns.verdicts.get(property.name)!, exhaustVerdictOf(property, whole, null, undefined)]
      // The probes after a turn may find a violation beyond the bounds of the complete search.
      if (kind === 'liveness' && got.verdict === 'invalid' && wanted.upTo !== undefined) continue
      expect([property.name, got.verdict]).toEqual([property.name, wanted.verdict])
      if (kind === 'safety' && property.name !== 'ends' && !('obsolete' in reductions))
        expect(got.length).toBe(wanted.length)
    }
    if (turns.last.end !== 'complete' || whole.declarations.some(({ status }) => status === 'dropped')) return
    expect([turns.last.statesPerDepth, turns.last.generated]).toEqual([whole.statesPerDepth, whole.generated])
  })
  fc.assert(law, { numRuns: tries(60, 600), seed: 1, endOnFailure: true })
  expect(extensions).toBeGreaterThan(20)
})

test('no turn of a machine expands a state again, or misses the step at its limit', () => {
  type At = { x: number; y: number }
  const grid = variables(() => ({ x: oneOf(...range(0, 4)), y: oneOf(...range(0, 4)) })).machine({
    name: 'grid',
    configs: { only: {} },
    init: () => ({ x: 0, y: 0 }),
    actions: () => ({
      Right: ({ x }: At) => (x < 4 ? [{ x: x + 1 }] : []),
      Up: ({ y }: At) => (y < 4 ? [{ y: y + 1 }] : []),
    }),
  })
  const { protocol, properties } = suiteOf(
    machineSuite(grid, [
      always<At>('inside', ({ x, y }) => x + y <= 8),
      always<At>('state', ({ x, y }) => x !== 1 || y !== 3),
      everyStep<At>('step', (before, after) => before.x !== 2 || before.y !== 3 || after.x === 2),
    ] as never),
  )
  const { verdicts, extensions, last } = searchInTurns(protocol, properties, { untilDecided: true }, [...range(1, 26)])
  expect([...verdicts.values()].map(({ verdict, length }) => [verdict, length])).toEqual([
    ['valid', undefined],
    ['invalid', 4],
    ['invalid', 6],
  ])
  expect([extensions, last.end, last.distinct, last.generated]).toEqual([25, 'complete', 25, 41])
})
