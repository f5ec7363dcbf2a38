/** Words the configurations whose deadlines a quick check has left to another one. */
import { listText } from '../../kernel/base/index.js'
import { configName, type Target } from '../loading/targets.js'

/** Any further configurations are only counted. */
const NAMED_MAX = 3

/** A phrase for `Not checked`, if one is due. `configs` are of one suite. */
export function skippedDeadlinesTexts(configs: readonly { target: Target; skipsDeadlines?: true }[]): string[] {
  const names = configs.flatMap(({ target, skipsDeadlines }) => (skipsDeadlines ? configName(target) : []))
  const more = names.length > NAMED_MAX ? [`${names.length - NAMED_MAX} more`] : []
  const which = listText([...names.slice(0, NAMED_MAX), ...more])
  return names.length === 0 ? [] : [`deadlines in ${which}, which a quick check leaves out`]
}
