/** Words the constants of a design that its check did not reach. */
import { listText } from '../../kernel/base/index.js'
import { locationSuffix } from '../../kernel/guards/index.js'
import type { SizeConstant } from '../../kernel/user-code/source/index.js'

/** Any further constants are only counted. */
const NAMED_MAX = 3

/** Example: `BATCH_SIZE = 1000 (outbox.ts:24)`. */
export function constantText({ code, value, location }: SizeConstant): string {
  const isLiteral = Math.abs(Number(code.replaceAll('_', ''))) === value
  return `${isLiteral ? value : `${code} = ${value}`}${locationSuffix(location)}`
}

/** The part of the outcome of a configuration that says how far its runs went. */
interface Reach {
  readonly worlds?: { readonly unreached: readonly SizeConstant[] } | undefined
  readonly unreachedConstants?: readonly SizeConstant[] | undefined
  readonly raisedBounds?: { readonly bounds: Readonly<Record<string, number>> } | undefined
}

/** A phrase for `Not checked`, if one is due. `outcomes` belong to one suite. */
export function unreachedConstantsTexts(outcomes: readonly Reach[]): string[] {
  const inWorlds = outcomes.flatMap(({ worlds }) => worlds?.unreached ?? [])
  const unreached = [...inWorlds, ...outcomes.flatMap(({ unreachedConstants = [] }) => unreachedConstants)]
  // A raised bound takes a counter as far as a world would.
  const timeouts = Math.max(0, ...outcomes.map(({ raisedBounds }) => raisedBounds?.bounds.timeout ?? 0))
  const left = unreached.filter(({ limits, value }) => limits !== 'counter' || value > timeouts)
  if (left.length === 0) return []
  const more = left.length > NAMED_MAX ? [`${left.length - NAMED_MAX} more`] : []
  const names = listText([...left.slice(0, NAMED_MAX).map(constantText), ...more])
  const [noun, smaller] = left.length === 1 ? ['limit', 'a smaller one'] : ['limits', 'smaller ones']
  const finding = inWorlds.length > 0 ? 'no generated world reached' : 'a sample of runs did not reach'
  return [`the ${noun} ${names}, which ${finding} (check the design with ${smaller} too)`]
}
