/**
 * Decides how the workload in a field may be generated, and whose failure counts. Whole copies of the samples are certainly legal.
 * A mix of their operations finds more bugs, but may break a rule that only the author knows, such as "acquire before release". So
 * both are tried, and a failure with a mix is *doubtful*, unless the model is known to allow any mix. With `whole: true` on the
 * field, nothing is mixed.
 */
import { isHistoryProperty, isSafety } from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, isShipped } from '../../kernel/index.js'
import { baseOf } from '../../kernel/internal.js'
import type { AnyProperty, Suite } from '../../properties/kinds/index.js'
import { baseOfProperty } from '../../properties/kinds/origin/index.js'
import { simplerDeclarationFor } from '../counterexamples/simplification.js'
import { isDeepEqual } from './json-values.js'
import { findIdPaths, type WorkloadSample } from './operation-ids.js'
import { fieldOfPath, mapTargets, valuesIn } from './operation-values.js'
import { ScenarioSpace, type VariedField } from './space.js'
import { WholeLists } from './whole-lists.js'
import type { ClientLists } from './workloads.js'

/** The fields of an operation that a history checker reads. Mixes keep its values distinct, and it expects keys to be shared. */
const HISTORY_FIELDS = ['', 'key', 'value']
const isOutsideHistory = (path: string): boolean => !HISTORY_FIELDS.includes(fieldOfPath(path))

/** Finding the ids takes some runs, and their result is the same for every job of a suite. */
const knownLists = new WeakMap<Suite, Map<VariedField['field'], WholeLists>>()

function hasShippedBase(protocol: AnyProtocol): boolean {
  const base = baseOf(protocol)
  return isShipped(protocol) || (base !== undefined && hasShippedBase(base))
}

export class WorkloadRules {
  readonly #samples: readonly ClientLists[]

  constructor(
    private readonly space: ScenarioSpace,
    private readonly varied: VariedField,
  ) {
    this.#samples = varied.samples as readonly ClientLists[]
  }

  /** Whether the author has stated that only whole lists occur. */
  get isStatedWhole(): boolean {
    return 'whole' in this.varied.field && this.varied.field.whole === true
  }

  /** `never`: every workload is whole. `doubtfully`: a failure with a mix may be doubtful. `freely`: none is. */
  get mixes(): 'never' | 'doubtfully' | 'freely' {
    if (this.isStatedWhole) return 'never'
    const hasOtherValues = this.#samples.flatMap(valuesIn).some(({ path }) => isOutsideHistory(path))
    if (this.#hasNoRules() || (this.#takesAnyOrder(undefined) && !hasOtherValues)) return 'freely'
    return this.space.pins.keepsListsWhole ? 'never' : 'doubtfully'
  }

  /** The first use runs the model. */
  get wholeLists(): WholeLists {
    const { suite, protocol } = this.space
    return knownLists
      .getOrInsertComputed(suite, () => new Map())
      .getOrInsertComputed(
        this.varied.field,
        () => new WholeLists(this.#samples, findIdPaths(protocol, this.#acceptedSamples())),
      )
  }

  isSample(lists: unknown): boolean {
    return lists === undefined || this.#samples.some((sample) => isDeepEqual(sample, lists))
  }

  /** Whether a violation of the property with this workload may be the workload's fault. `property` is absent if the model threw. */
  isDoubtful(lists: ClientLists, property: AnyProperty | undefined): boolean {
    if (this.mixes === 'freely' || this.isSample(lists) || this.wholeLists.includes(lists)) return false
    if (this.isStatedWhole || !this.#takesAnyOrder(property)) return true
    return this.wholeLists.reusedPathsIn(lists).some(isOutsideHistory)
  }

  /** A failure is compared with a shipped base, which tells whether the workload is at fault. A single operation has no other order. */
  #hasNoRules(): boolean {
    const { suite, protocol } = this.space
    const [first, ...others] = this.#samples.flatMap((sample) => mapTargets(sample, () => null).flat())
    const isSingle = valuesIn([[first]]).length === 0 && others.every((item) => isDeepEqual(item, first))
    const bases = suite.properties.flatMap((property) => baseOfProperty(suite, property)?.protocol ?? [])
    return suite.copiedFrom !== undefined || [protocol, ...bases].some(hasShippedBase) || isSingle
  }

  /** A history checker judges the operations that occur, and `simpler.operations` declares that they do not matter. */
  #takesAnyOrder(property: AnyProperty | undefined): boolean {
    const { suite, protocol } = this.space
    return (property ? [property] : suite.properties.filter(isSafety)).every(
      (each) => isHistoryProperty(each) || simplerDeclarationFor(protocol, each)?.operations !== undefined,
    )
  }

  /** Each sample in the first named configuration that has it, or else accepts it. */
  #acceptedSamples(): WorkloadSample[] {
    const { suite, protocol } = this.space
    const { name } = this.varied
    // The ids must not depend on which properties and configurations a job has selected.
    const all = new ScenarioSpace(suite, protocol, suite.properties)
    const distinct = new Map(this.#samples.map((lists) => [JSON.stringify(lists), lists]))
    return [...distinct.values()].flatMap((lists) => {
      const own = all.bases.filter((base) => isDeepEqual((base as Record<string, unknown>)[name], lists))
      const configIn = (base: object, other: ClientLists): object => all.differenceOf({ ...base, [name]: other })
      const base = [...own, ...all.bases].find(
        (each) => typeof all.build({ config: configIn(each, lists) }) !== 'string',
      )
      if (base === undefined) return []
      const configWith = (other: ClientLists): object => configIn(base, other)
      return { lists, configWith, properties: all.promisesIn(configWith(lists)) }
    })
  }
}

/**
 * The candidates that shrink a workload of whole copies without making its failure doubtful. Undefined for any other value, which
 * may shrink freely.
 */
export function smallerWholeWorkloads(
  space: ScenarioSpace,
  varied: VariedField,
  value: unknown,
): ClientLists[] | undefined {
  const rules = varied.isWorkload && value !== undefined ? new WorkloadRules(space, varied) : undefined
  if (rules === undefined || rules.mixes === 'freely') return undefined
  const lists = value as ClientLists
  return rules.mixes === 'never' || rules.wholeLists.includes(lists) ? rules.wholeLists.smallerThan(lists) : undefined
}

/** What a check must know of a workload that no named configuration has. */
export interface GeneratedWorkload {
  /** The field of the configuration that holds it. */
  readonly field: string
  /** `mixed`: a failure with it is doubtful. `excluded`: the field's option `whole` rules it out, so it was saved before that was set. */
  readonly standing: 'legal' | 'mixed' | 'excluded'
}

/** The fields of a configuration whose workloads are not among their samples, each with its value. This does not run the model. */
export function generatedWorkloadsIn(space: ScenarioSpace, config: string | object) {
  const given = (typeof config === 'string' ? {} : config) as Readonly<Record<string, ClientLists>>
  return space.fields
    .filter(({ isWorkload }) => isWorkload)
    .map((varied) => ({ field: varied.name, rules: new WorkloadRules(space, varied), lists: given[varied.name]! }))
    .filter(({ rules, lists }) => !rules.isSample(lists))
}

/** `violated` is the property that has failed in the configuration, and is absent if the model threw. */
export function judgeWorkload(
  space: ScenarioSpace,
  config: string | object,
  violated: AnyProperty | undefined,
): GeneratedWorkload | undefined {
  const generated = generatedWorkloadsIn(space, config)
  const doubtful = generated.find(({ rules, lists }) => rules.isDoubtful(lists, violated))
  if (doubtful === undefined) return generated[0] && { field: generated[0].field, standing: 'legal' }
  return { field: doubtful.field, standing: doubtful.rules.isStatedWhole ? 'excluded' : 'mixed' }
}
