/** Words the constants of a design that its generated worlds did not reach. */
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

/** A phrase for `Not checked`, if one is due. `timeouts` is the highest raised bound, which takes a counter as far as a world would. */
export function unreachedConstantsTexts(unreached: readonly SizeConstant[], timeouts: number): string[] {
  const left = unreached.filter(({ limits, value }) => limits !== 'counter' || value > timeouts)
  if (left.length === 0) return []
  const more = left.length > NAMED_MAX ? [`${left.length - NAMED_MAX} more`] : []
  const names = listText([...left.slice(0, NAMED_MAX).map(constantText), ...more])
  const [noun, smaller] = left.length === 1 ? ['limit', 'a smaller one'] : ['limits', 'smaller ones']
  return [`the ${noun} ${names}, which no generated world reached (check the design with ${smaller} too)`]
}
