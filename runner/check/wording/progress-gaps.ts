/** Words the configurations in which no property judges progress. */
import { count } from '../../../traces/render/index.js'
import type { Target } from '../../loading/targets.js'
import { progressGapOf } from '../../summary/progress-gap.js'

/** A phrase for `Not checked`, if one is due. `configs` are of one suite. */
export function progressGapTexts(configs: readonly { readonly target: Target }[]): string[] {
  const gaps = configs.flatMap(({ target }) => progressGapOf(target) ?? [])
  if (gaps.length === 0) return []
  const where = gaps.length === configs.length ? '' : ` in ${count(gaps.length, 'configuration')}`
  return [`progress${where}${gaps.includes('no-property') ? ' (no property judges it)' : ', apart from deadlocks'}`]
}
