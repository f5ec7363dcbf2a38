/**
 * Scenarios as a fast-check arbitrary. A scenario is a mutation of a named configuration: drawing every field
 * independently would mostly give combinations that the protocol rejects, or in which nothing happens.
 */
import * as fc from 'fast-check'
import type { WorkloadJson } from '../../kernel/system/index.js'
import { expectationIn } from '../../properties/internal.js'
import { propertiesFor } from '../../properties/kinds/index.js'
import { listRemedies } from './config-patches.js'
import { type CustomPart, validateCustomValue } from './custom-values.js'
import { fieldArbitrary, smallerIntegers, smallerValues } from './fields.js'
import type { GeneratedScenario, ScenarioSpace, VariedField } from './space.js'
import { smallerWholeWorkloads, WorkloadRules } from './workload-rules.js'
import { type ClientLists, partialWorkloads, recombinedWorkloads, smallerWorkloads } from './workloads.js'

export interface DrawnScenario {
  readonly scenario: GeneratedScenario
  /** Whether the last step of generation applied a remedy of the suite. */
  readonly isRemedied: boolean
}

interface Draft {
  readonly config: Readonly<Record<string, unknown>>
  /** Upper limits on the protocol's budgets. As limits, they stay within its fault assumption when `config` shrinks. */
  readonly limits: Readonly<Record<string, number>>
  readonly workload?: ClientLists | undefined
  /** Values of the suite's own arbitraries, with the contexts that shrink them. */
  readonly custom: Readonly<Partial<Record<CustomPart, fc.Value<unknown>>>>
  readonly isRemedied: boolean
}

/** Fields that one scenario redraws, apart from workloads and budgets. */
const CHANGES_MAX = 4
/** One scenario in this many gets a remedy, if it has an expected violation. */
const REMEDY_ODDS = 3
/** Stands in for an unlimited budget when a lower one is drawn. */
const BUDGET_MAX = 3
/** The most copies of a sample in a workload of whole lists. */
const COPIES_MAX = 3

export class Scenarios extends fc.Arbitrary<DrawnScenario> {
  constructor(private readonly space: ScenarioSpace) {
    super()
  }

  generate(random: fc.Random): fc.Value<DrawnScenario> {
    const { bases, suite, protocol } = this.space
    const custom = Object.entries(suite.scenarios ?? {}).flatMap(([part, arbitrary]) => {
      if (arbitrary === undefined) return []
      const generated = (arbitrary as fc.Arbitrary<unknown>).generate(random, undefined)
      validateCustomValue(protocol, part as CustomPart, generated.value)
      return [[part, generated]]
    })
    const config = { ...draw(fc.constantFrom(...bases), random) }
    const start: Draft = { config, limits: {}, custom: Object.fromEntries(custom), isRemedied: false }
    const mutated = this.#withRemedy(this.#withFields(start, random), random)
    return this.#valueOf(this.#withFaultsAndWorkload(mutated, random))
  }

  canShrinkWithoutContext(_: unknown): _ is DrawnScenario {
    return false
  }

  shrink(_: DrawnScenario, context: unknown): IteratorObject<fc.Value<DrawnScenario>> {
    return Iterator.from(this.#smaller(context as Draft)).map((draft) => this.#valueOf(draft))
  }

  #withFields(start: Draft, random: fc.Random): Draft {
    const { fields } = this.space
    const isCommon = ({ field, isWorkload }: VariedField): boolean => isWorkload || 'budgets' in field
    const others = fields.filter((each) => !isCommon(each))
    const chosen = [
      ...draw(fc.subarray(others, { maxLength: Math.min(CHANGES_MAX, others.length) }), random),
      ...fields.filter((each) => isCommon(each) && !each.isWorkload && toss(random)),
    ]
    let draft = start
    for (const { name, field, samples } of chosen) {
      const arbitrary = fieldArbitrary(field, samples)
      if (arbitrary !== undefined) draft = withField(draft, name, draw(arbitrary, random))
    }
    // Workloads come last, because the other fields decide which operations and nodes exist.
    for (const varied of fields.filter(({ isWorkload }) => isWorkload)) {
      const { name, samples } = varied
      if (toss(random) && this.#isAccepted(draft)) continue
      const fitting = samples.filter((sample) => this.#isAccepted(withField(draft, name, sample)))
      if (fitting.length > 0)
        draft = withField(draft, name, this.#drawWorkload(varied, fitting as ClientLists[], random))
    }
    return draft
  }

  #drawWorkload(varied: VariedField, samples: readonly ClientLists[], random: fc.Random): ClientLists {
    const rules = new WorkloadRules(this.space, varied)
    if (rules.mixes !== 'never') return draw(recombinedWorkloads(samples), random)
    const copies = random.nextInt(1, COPIES_MAX)
    const repetition = { copies, teams: random.nextInt(1, copies), sharesIds: toss(random) }
    return rules.wholeLists.repeat(draw(fc.constantFrom(...samples), random), repetition)
  }

  /** Random mutations rarely hit the combination of settings that a remedy recommends, so it is applied on purpose. */
  #withRemedy(draft: Draft, random: fc.Random): Draft {
    const { suite, properties } = this.space
    const config = this.#configOf(draft)
    const cluster = this.space.build({ config })
    if (random.nextInt(1, REMEDY_ODDS) > 1 || typeof cluster === 'string') return draft
    const patches = propertiesFor(suite, config)
      .filter((each) => properties.includes(each) && expectationIn(suite, each, config).type === 'violated')
      .flatMap((each) => listRemedies(each, cluster.config))
    if (patches.length === 0) return draft
    return { ...draft, config: { ...draft.config, ...draw(fc.constantFrom(...patches), random) }, isRemedied: true }
  }

  /** Varies the budgets and operations that the protocol declares outside its configuration. */
  #withFaultsAndWorkload(draft: Draft, random: fc.Random): Draft {
    const { operations } = this.space
    const cluster = this.space.build({ config: this.#configOf(draft) })
    if (typeof cluster === 'string') return draft
    const limits = this.#faultsOf(draft)
      .filter(() => random.nextInt(1, 3) === 1)
      .map(([name, max]) => [name, random.nextInt(0, Number.isFinite(max) ? max : BUDGET_MAX)])
    const own = operations === undefined || toss(random) ? null : cluster.workload
    const workloads = own && (operations === 'independent' ? recombinedWorkloads([own]) : partialWorkloads(own))
    return {
      ...draft,
      limits: Object.fromEntries(limits),
      workload: workloads === null ? undefined : draw(workloads, random),
    }
  }

  *#smaller(draft: Draft): Generator<Draft> {
    const { fields, first, bases, suite } = this.space
    const { config, limits, workload, custom } = draft
    for (const [part, { value, context }] of Object.entries(custom)) {
      const arbitrary = suite.scenarios![part as CustomPart] as fc.Arbitrary<unknown>
      for (const smaller of arbitrary.shrink(value, context)) yield { ...draft, custom: { ...custom, [part]: smaller } }
    }
    if (workload !== undefined) for (const smaller of smallerWorkloads(workload)) yield { ...draft, workload: smaller }
    const workloadsFirst = fields.toSorted((a, b) => Number(b.isWorkload) - Number(a.isWorkload))
    for (const varied of workloadsFirst) {
      const { name, field } = varied
      const values =
        smallerWholeWorkloads(this.space, varied, config[name]) ?? smallerValues(field, config[name], first[name])
      for (const smaller of values) yield withField(draft, name, smaller)
    }
    if (fields.length === 0) {
      const position = bases.findIndex((base) => this.space.abbreviate(base) === this.space.abbreviate(config))
      for (const base of bases.slice(0, Math.max(0, position))) yield { ...draft, config: { ...base } }
    }
    for (const [name, max] of this.#faultsOf(draft))
      for (const limit of smallerIntegers(Math.min(max, limits[name] ?? max), 0))
        yield { ...draft, limits: { ...limits, [name]: limit } }
  }

  /** The protocol's own budgets, for the faults that may be lowered and can occur. */
  #faultsOf(draft: Draft): (readonly [string, number])[] {
    const { faults, pins } = this.space
    const cluster = faults.length === 0 ? '' : this.space.build({ config: this.#configOf(draft) })
    if (typeof cluster === 'string') return []
    return Object.entries(cluster.budgets).filter(
      ([name, max]) => max > 0 && faults.includes(name) && pins.faults?.[name] === undefined,
    )
  }

  #configOf({ config, custom }: Draft): string | object {
    return this.space.abbreviate({ ...config, ...(custom.config?.value as object), ...this.space.pins.fields })
  }

  #resolve(draft: Draft): GeneratedScenario {
    const { limits, custom } = draft
    const lowered = this.#faultsOf(draft).flatMap(([name, max]) => (limits[name]! < max ? [[name, limits[name]]] : []))
    const faults = { ...Object.fromEntries(lowered), ...(custom.faults?.value as object), ...this.space.pins.faults }
    const workload = (custom.workload?.value ?? draft.workload) as WorkloadJson | undefined
    return {
      config: this.#configOf(draft),
      ...(Object.keys(faults).length === 0 ? {} : { faults }),
      ...(workload === undefined ? {} : { workload }),
    }
  }

  #isAccepted(draft: Draft): boolean {
    return typeof this.space.build({ config: this.#configOf(draft) }) !== 'string'
  }

  #valueOf(draft: Draft): fc.Value<DrawnScenario> {
    return new fc.Value({ scenario: this.#resolve(draft), isRemedied: draft.isRemedied }, draft)
  }
}

/** Draws without fast-check's bias towards extreme values: the declared ranges are already small. */
const toss = (random: fc.Random): boolean => random.nextInt(0, 1) === 1

const draw = <T>(arbitrary: fc.Arbitrary<T>, random: fc.Random): T => arbitrary.generate(random, undefined).value

const withField = (draft: Draft, name: string, value: unknown): Draft => ({
  ...draft,
  config: { ...draft.config, [name]: value },
})
