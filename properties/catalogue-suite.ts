/** Builds a suite of the catalogue, with its search results taken from the generated `records.json` (`npm run records`). */

import { isSafety } from '../kernel/base/property-kinds/index.js'
import {
  type AnyProtocol,
  type ConfigOf,
  markShipped,
  type Protocol,
  predicateOf,
  protocolName,
  type Request,
  type Roles,
  type ViewOf,
  type VocabularyShape,
} from '../kernel/index.js'
import { fileCalling } from './kinds/caller.js'
import type { Exhaustive, SearchCounts } from './kinds/exhaustive.js'
import { isLiveness } from './kinds/liveness.js'
import type { Property } from './kinds/property-types.js'
import { suite } from './kinds/suite.js'
import type { Suite, SuiteOptions } from './kinds/suite-types.js'
import { withAllWeaker } from './kinds/weaker.js'
// biome-ignore lint/correctness/useImportExtensions: the rule would rewrite .json to .js
import recorded from './records.json' with { type: 'json' }

interface TargetRecord {
  /** Steps of the shortest counterexample of a planted bug. */
  readonly shortest?: number
  /** Search counts, by name of the exhaustive configuration. */
  readonly found: Readonly<Record<string, SearchCounts>>
  /** Numbers of states, by name of a configuration that this search proves and no declared one does. */
  readonly explicit?: Readonly<Record<string, number>>
  readonly symbolic?: Readonly<Record<string, number>>
}

/** Defined when a model is bundled for a page, which needs no records and should stay small. */
declare const FAULTLINE_PAGE: true | undefined

/** Keyed by `protocol` or `protocol/variant`. */
const records: Readonly<Record<string, TargetRecord>> = typeof FAULTLINE_PAGE === 'undefined' ? recorded : {}

/** Calls `suite`, and fills in `found` and `shortest`. `summary` is the protocol's line in the generated list of models. */
export function catalogueSuite<V extends VocabularyShape, R extends Roles<V>, O>(
  protocol: Protocol<V, R, O>,
  properties: readonly Property<ViewOf<Protocol<V, R, O>>>[],
  options: SuiteOptions<Protocol<V, R, O>, ConfigOf<V>, Request<V>> & { readonly summary: string },
): Suite {
  const made = suite(protocol, properties, { ...options, simplifiable: properties.map(({ name }) => name) })
  const all = withAllWeaker(made.properties)
  const observers = Object.values(made.protocol.definition.observers ?? {}) as { readonly observe: object }[]
  // A variant inherits these functions in containers of its own, so each function is marked.
  markShipped(
    made.protocol,
    ...made.variants.map((bug) => bug.protocol),
    ...all.map(predicateOf),
    ...all.flatMap((each) => (isLiveness(each) && each.from) || []),
    ...observers.map(({ observe }) => observe),
  )
  return { ...addRecords(made), variants: made.variants.map(addRecords), file: fileCalling(catalogueSuite) }
}

/** Whether the declared search of this name found no violation, and left out no safety property. */
export function isProvedByDeclaredSearch({ exhaustive, properties }: Suite, name: string): boolean {
  const { found, without = [] } = exhaustive.find((each) => each.name === name) ?? {}
  const skipsSafety = properties.some((each) => without.includes(each.name) && isSafety(each))
  return found !== undefined && found.length === undefined && !skipsSafety
}

/** The recorded proof of a configuration of the catalogue that no declared search proves. */
export function recordedProofOf(
  { protocol }: Suite,
  config: string,
): { readonly search: 'explicit' | 'symbolic'; readonly states: number } | undefined {
  const record = records[protocolName(protocol)]
  const search = (['explicit', 'symbolic'] as const).find((each) => record?.[each]?.[config] !== undefined)
  return search && { search, states: record![search]![config]! }
}

/** A missing record is not an error: a new suite must load before its records can be generated. */
function addRecords<T extends { readonly protocol: AnyProtocol; readonly exhaustive: readonly Exhaustive[] }>(
  target: T,
): T {
  const record = records[protocolName(target.protocol)]
  if (record === undefined) return target
  const exhaustive = target.exhaustive.map((search) => {
    const found = record.found[search.name]
    return found === undefined ? search : { ...search, found }
  })
  return { ...target, exhaustive, ...(record.shortest === undefined ? {} : { shortest: record.shortest }) }
}
