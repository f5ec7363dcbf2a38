/**
 * Leaves out the properties that cannot be checked on an implementation.
 *
 * When real code runs in place of a role, a mapping translates its state and messages into the model's. A property may
 * read something that the mapping does not supply. Unless the user selected it by name, it is *optional*: the check
 * goes on without it, and reports what the mapping would have to add.
 *
 * What a property reads depends on the state, so only the check itself can tell. That error ends the searches, so the
 * check starts again without the property. The other verdicts would otherwise rest on only a part of the states.
 */
import type { PropertyVerdict } from '../../explore/index.js'
import type { UnsupportedProperty } from '../../explore/verdicts/unexercised/index.js'
import { implementationOf, ModelError } from '../../kernel/index.js'
import type { Target } from '../loading/targets.js'
import { allProperties } from './target-outcome.js'

/**
 * Returns the property to leave out, if the error says that an optional one has read something unmapped. The error
 * stands if it is the target's only property, as with `--property`, or the one that must catch a planted bug.
 */
export function unsupportedBy(error: unknown, target: Target): UnsupportedProperty | undefined {
  if (!(error instanceof ModelError) || error.unmapped === undefined) return undefined
  const { property: name, needs } = error.unmapped
  const all = allProperties(target)
  const property = all.find((each) => each.name === name)
  return property?.isOptional && all.length > 1 && name !== target.caughtBy ? { property, needs } : undefined
}

/** The optional properties that passed only because the mapping never produced the message that they are about. */
export function untranslatedProperties(
  target: Target,
  verdicts: readonly PropertyVerdict[],
  facts: readonly string[],
): UnsupportedProperty[] {
  const implementation = implementationOf(target.protocol.definition)
  if (implementation === undefined) return []
  return allProperties(target).flatMap((property) => {
    const { name, isOptional, messageType } = property
    if (!isOptional || messageType === undefined || implementation.isTranslated(messageType, facts)) return []
    const isUnviolated = verdicts.some((each) => each.name === name && each.verdict !== 'invalid')
    return isUnviolated ? [{ property, needs: `${messageType} from messages.toModel` }] : []
  })
}
