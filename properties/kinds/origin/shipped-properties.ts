/** Pairs the properties of an edited copy with those of the shipped suite, so that a rename changes nothing that they inherit. */
import { namesOnlyIn, pairRenamed } from '../../../kernel/protocol/changes/index.js'
import type { AnyProperty } from '../property-types.js'
import type { Suite } from '../suite-types.js'

export interface ShippedOrigin {
  /** The shipped property that this one is, or the missing ones that it may be. */
  readonly originals: readonly AnyProperty[]
  /** False if only the kind suggests a rename. The user may instead have deleted a property, and written another. */
  readonly isCertain: boolean
}

const namesOf = ({ properties }: Suite): string[] => properties.map(({ name }) => name)
const propertyIn = ({ properties }: Suite, name: string): AnyProperty => properties.find((each) => each.name === name)!

/** The reasons for which the suite expects a violation of the property in its named configurations. */
function reasonsOf(suite: Suite, name: string): string[] {
  const { refuted = {}, expectationByName } = propertyIn(suite, name)
  const explicit = Object.keys(suite.protocol.definition.configs).flatMap((config) => {
    const expected = expectationByName?.(config)
    return expected !== undefined && 'because' in expected ? expected.because : []
  })
  return [...Object.values(refuted), ...explicit]
}

/** By the name of a property of the copy. One that has no entry is the user's own. */
export function pairWithShipped(copy: Suite, shipped: Suite): Map<string, ShippedOrigin> {
  const [own, base] = [namesOf(copy), namesOf(shipped)]
  const isSameSort = (name: string, former: string): boolean =>
    propertyIn(copy, name).kind === propertyIn(shipped, former).kind &&
    reasonsOf(copy, name).length > 0 === reasonsOf(shipped, former).length > 0
  const hasSameReason = (name: string, former: string): boolean => {
    const reasons = reasonsOf(shipped, former)
    return (
      isSameSort(name, former) && (reasons.length === 0 || reasonsOf(copy, name).some((each) => reasons.includes(each)))
    )
  }
  const pairs = pairRenamed(own, base, hasSameReason, isSameSort)
  const missing = namesOnlyIn(base, [...own, ...pairs.values()])
  return new Map(
    own.flatMap((name): [string, ShippedOrigin][] => {
      const former = base.includes(name) ? name : pairs.get(name)
      const candidates = former === undefined ? missing.filter((each) => isSameSort(name, each)) : [former]
      const isCertain = former !== undefined && (former === name || hasSameReason(name, former))
      const originals = candidates.map((each) => propertyIn(shipped, each))
      return originals.length === 0 ? [] : [[name, { originals, isCertain }]]
    }),
  )
}
