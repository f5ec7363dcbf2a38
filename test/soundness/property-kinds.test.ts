/** Every engine decides a holding and a violated property of each kind correctly, or refuses the kind. */
import { readFileSync } from 'node:fs'
import { Record as ImmutableRecord } from 'immutable'
import { describe, expect, expectTypeOf, test } from 'vitest'
import { linearizable, register, type Verdict } from '../../checkers/index.js'
import { exhaustVerdictOf, searchOf } from '../../explore/exhaustive/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { buildCounterexample, findLassoRuns, PropertyFindings, Sampler } from '../../explore/index.js'
import { guidedSearch } from '../../explore/random/guided/index.js'
import { factsOfGuidedSearch, factsOfRuns, Ledger } from '../../explore/verdicts/ledger/index.js'
import {
  isLiveness,
  isReachability,
  type KindJudgedOn,
  PROPERTY_KINDS,
} from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, type AnyView, catchModelError, vocabulary } from '../../kernel/index.js'
import { oneOf, range, variables } from '../../kernel/machine/index.js'
import * as kinds from '../../properties/index.js'
import { suiteOf } from '../../properties/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { MachineProperty } from '../../properties/kinds/machine-suite.js'
import { runSymbolic } from '../searches/symbolic.js'

/** A script has a search of its own, which `test/scripts/` tests. */
type PropertyKind = Exclude<keyof typeof PROPERTY_KINDS, KindJudgedOn<'scripts'>>

/** Makes a predicate on either model from one on its value. */
type Lift = (holds: (value: number) => boolean) => (view: AnyView) => boolean

const NAME = 'the property'

/**
 * In both models a value goes through 0, 1, 2 and 3, and stays there. Choose a pair that a similar kind would decide
 * differently, so that a wrong row of the table fails too.
 */
const EXAMPLES: Record<PropertyKind, (where: Lift) => Record<'valid' | 'invalid', AnyProperty>> = {
  always: (where) => ({
    valid: kinds.always(NAME, where(isNot(4))),
    invalid: kinds.always(NAME, where(isNot(2))),
  }),
  sometimes: (where) => ({
    valid: kinds.sometimes(NAME, where(is(2))),
    invalid: kinds.sometimes(NAME, where(is(4))),
  }),
  finally: (where) => ({
    valid: kinds.finallyHolds(NAME, where(is(3))),
    invalid: kinds.finallyHolds(NAME, where(is(2))),
  }),
  history: () => ({
    valid: kinds.history(NAME, linearizable(register({ initial: 0 }))),
    invalid: kinds.history(NAME, linearizable(register({ initial: 4 }))),
  }),
  step: (where) => ({
    valid: kinds.everyStep<AnyView>(NAME, (before, after) => where(isNot(1))(before) || where(isNot(3))(after)),
    invalid: kinds.everyStep<AnyView>(NAME, (before, after) => where(isNot(1))(before) || where(isNot(2))(after)),
  }),
  eventually: (where) => ({
    valid: kinds.eventually(NAME, where(is(2))),
    invalid: kinds.eventually(NAME, where(is(4))),
  }),
  eventuallyAlways: (where) => ({
    valid: kinds.eventuallyAlways(NAME, where(is(3))),
    invalid: kinds.eventuallyAlways(NAME, where(is(2))),
  }),
  leadsTo: (where) => ({
    valid: kinds.leadsTo(NAME, where(is(1)), where(is(2))),
    invalid: kinds.leadsTo(NAME, where(is(2)), where(is(1))),
  }),
}

const is = (wanted: number) => (value: number) => value === wanted
const isNot = (unwanted: number) => (value: number) => value !== unwanted

const { role, next, complete, protocol } = vocabulary<{
  role: 'server'
  operation: { f: 'read' } | { f: 'write'; value: number }
}>()
const Server = ImmutableRecord({ value: 0 })
const store = protocol({
  name: 'store',
  roles: {
    server: role({
      init: () => Server(),
      invoke: {
        read: (state, { id }) => next(state, complete(id, state.value)),
        write: (state, { id, value }) => next(state.set('value', value), complete(id)),
      },
    }),
  },
  cluster: () => ({ server: 1 }),
  configs: { default: {} },
  workload: () => [[{ f: 'read' }, ...[1, 2, 3].map((value) => ({ f: 'write' as const, value }))]],
}) as unknown as AnyProtocol

const { machine } = variables(() => ({ value: oneOf(...range(0, 3)) }))
const counter = machine({
  name: 'counter',
  configs: { default: {} },
  init: () => ({ value: 0 }),
  actions: () => ({ Increment: ({ value }) => value < 3 && { value: value + 1 } }),
})

const valueIn = (state: unknown): number => (state as { readonly value: number }).value
const inStore: Lift = (holds) => (view) => holds(valueIn(view.nodes.server![0]))
const inCounter: Lift = (holds) => (view) => holds(valueIn(view))

type Subject = readonly [model: AnyProtocol, property: AnyProperty]

const SUBJECTS = {
  protocol: (kind: PropertyKind, truth: 'valid' | 'invalid'): Subject => [store, EXAMPLES[kind](inStore)[truth]],
  machine(kind: PropertyKind, truth: 'valid' | 'invalid'): Subject {
    const suite = suiteOf(kinds.machineSuite(counter, [EXAMPLES[kind](inCounter)[truth] as never]))
    return [suite.protocol, suite.properties[0]!]
  },
}

const RUNS = { seed: 1, start: 0, count: 3, depth: 20, open: [NAME] }

function verdictOfRuns(...[model, property]: Subject): Verdict {
  if (isLiveness(property)) {
    const request = { ...RUNS, continuations: RUNS.count, walkSteps: 20, unjudgedFrom: 0, untested: [NAME] }
    const { violatedIn, isTested } = findLassoRuns(new Sampler(model, []), [property], request, () => false)
      .findings[0]!
    return violatedIn !== undefined ? 'invalid' : isTested ? 'valid' : 'unknown'
  }
  const findings = new PropertyFindings([property])
  findings.add(new Sampler(model, [property]).batch(RUNS))
  return new Ledger().add(...factsOfRuns(findings)).verdict(property, null).verdict
}

function verdictOfGuidedSearch(...[model, property]: Subject): Verdict {
  const request = { ...RUNS, strategy: 'phases', steps: 50, until: [] } as const
  const result = guidedSearch(new Sampler(model, [property]), request)
  return new Ledger().add(...factsOfGuidedSearch([property], request, result)).verdict(property, null).verdict
}

function searchExplicitly(...[model, property]: Subject) {
  const search = searchOf(model, [property], {})
  try {
    const { verdict, length } = exhaustVerdictOf(property, search.run(), null, undefined)
    return { verdict, trace: length === undefined ? undefined : search.counterexample(NAME, { modelFile: null }) }
  } finally {
    search.release()
  }
}

const machineTraceSchema = JSON.parse(
  readFileSync(new URL('../../traces/machine-trace.schema.json', import.meta.url), 'utf8'),
)

describe.each(Object.keys(EXAMPLES) as PropertyKind[])('%s', (kind) => {
  const { judgedOn, witnessVerdict, declaredBy } = PROPERTY_KINDS[kind]
  const fitsMachines = judgedOn !== 'quiescent-states' && judgedOn !== 'histories'

  test('has examples, and exported constructors', () => {
    expect(EXAMPLES[kind](inStore)).toMatchObject({ valid: { kind }, invalid: { kind } })
    expect(Object.keys(kinds)).toEqual(expect.arrayContaining([...declaredBy]))
  })

  test('is either refused by machines or accepted in their traces', () => {
    expectTypeOf<MachineProperty<never>['kind']>().toEqualTypeOf<
      KindJudgedOn<'states' | 'steps' | 'behaviours' | 'scripts'>
    >()
    if (fitsMachines) expect(machineTraceSchema.properties.property.properties.kind.enum).toContain(kind)
    else expect(() => SUBJECTS.machine(kind, 'valid')).toThrow(`of a machine, got ${kind}`)
  })

  if (judgedOn !== 'histories')
    test('does not pass if its predicate returns nothing', () => {
      const { valid } = EXAMPLES[kind](() => inStore((value) => void value as never))
      expect(catchModelError(() => searchExplicitly(store, valid).verdict)).not.toBe('valid')
    })

  describe.each(fitsMachines ? (['protocol', 'machine'] as const) : (['protocol'] as const))('of a %s', (form) => {
    describe.each(['valid', 'invalid'] as const)('that is %s', (truth) => {
      const subject = () => SUBJECTS[form](kind, truth)

      test('random runs decide it, unless it is unreachable', () => {
        expect(verdictOfRuns(...subject())).toBe(isReachability({ kind }) && truth === 'invalid' ? 'unknown' : truth)
      })

      test('guided search decides it if it has a witness', () => {
        expect(verdictOfGuidedSearch(...subject())).toBe(truth === witnessVerdict ? truth : 'unknown')
      })

      test('explicit search decides it', () => {
        expect(searchExplicitly(...subject()).verdict).toBe(truth)
      })

      test('symbolic search decides it, or says that it cannot', () => {
        const [model, property] = subject()
        const isRefused = form === 'machine' || judgedOn === 'behaviours' || judgedOn === 'steps'
        expect(runSymbolic(model, [property]).verdicts[0]).toMatchObject(
          isRefused ? { verdict: 'unknown', reason: expect.stringContaining('symbolic') } : { verdict: truth },
        )
      })

      test('the replay of a witness fails only a property that it violates', () => {
        const [model, witnessed] = SUBJECTS[form](kind, witnessVerdict)
        const traces = [searchExplicitly(model, witnessed).trace!]
        if (witnessVerdict === 'invalid') {
          const sampler = new Sampler(model, [])
          const run = sampler.runAt(RUNS.seed, 0, RUNS.depth)
          traces.push(buildCounterexample(run, witnessed, sampler.judge, { seed: RUNS.seed, run: 0, modelFile: null }))
        }
        for (const trace of traces) {
          const { failsAt } = toModel(model).replay(trace, subject()[1])!
          expect(failsAt !== undefined).toBe(witnessVerdict === 'invalid' && truth === 'invalid')
        }
      })
    })
  })
})

test.each([
  ['valid', kinds.neverDecreases],
  ['invalid', kinds.writtenOnce],
] as const)('symbolic search decides a step property about one node that is %s', (verdict, rule) => {
  const property = kinds.everyStep<AnyView>(NAME, rule('server' as never, 'value' as never) as never)
  expect(runSymbolic(store, [property]).verdicts[0]).toMatchObject({ verdict })
})
