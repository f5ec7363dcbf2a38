/** Phrases that the explanations of several suites share. */
import type { LossCause } from '../../models/index.js'
import type { Past } from '../kinds/past.js'

/** The member of a `Past` that marks a phrase as naming a cause. It is not part of the public interface. */
export const NAME_CAUSE = Symbol.for('faultline.nameCause')

/** Returns `text`, and records it as the phrase for `cause`, for which an audit may substitute its own. */
export function causePhrase<View>(past: Past<View>, cause: LossCause, text: string): string {
  return (past as { [NAME_CAUSE]?: (cause: string, text: string) => string })[NAME_CAUSE]?.(cause, text) ?? text
}

/** `@4, @7 and @9`. */
export function stepReferences<View>(past: Past<View>, numbers: readonly number[]): string {
  const named = [...new Set(numbers)].sort((a, b) => a - b).map((step) => past.at(step))
  return named.length < 2 ? named.join('') : `${named.slice(0, -1).join(', ')} and ${named.at(-1)}`
}
