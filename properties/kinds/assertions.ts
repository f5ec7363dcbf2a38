/** The built-in properties that a failed assertion and an exception violate. */
import { type AnyView, markShipped } from '../../kernel/index.js'
import { markSimplifiable } from '../../kernel/internal.js'
import { ASSERTIONS_HOLD, isFailureProperty, NO_EXCEPTIONS } from './failures/index.js'
import type { AnyProperty } from './property-types.js'

export { ASSERTIONS_HOLD }

const partsOf = (ids: AnyView['ids']) =>
  Object.values(ids).flatMap((nodes) => nodes.map((node) => (view: AnyView) => view.stateOf(node) !== undefined))

const holds = Object.assign((view: AnyView) => partsOf(view.ids).every((part) => part(view)), {
  parts: partsOf,
  isBuiltIn: true,
})
markShipped(holds)
markSimplifiable([holds])

/**
 * Stands for the assertions where they must catch a planted bug, or where no safety property must hold, so that runs and
 * searches continue until one fails.
 * It holds in every state, because a failed assertion throws and has no successor. It reads each node, so the
 * pass is vacuous if no node ever changes.
 */
export const assertionsPlaceholder: AnyProperty = { kind: 'always', name: ASSERTIONS_HOLD, holds }

/** The same for a plain machine, which has no nodes. */
export const machineAssertionsPlaceholder = { kind: 'always', name: ASSERTIONS_HOLD, holds: () => true } as const

/** The property of a run that is shown for its own sake, and of the explorer if the suite has none. */
export const exceptionsPlaceholder: AnyProperty = { kind: 'always', name: NO_EXCEPTIONS, holds }

/** Whether `name` refers to one of the two built-in properties. A suite's own property of that name takes precedence. */
export const isAssertionsProperty = (
  { properties }: { readonly properties: readonly AnyProperty[] },
  name: string,
): boolean =>
  isFailureProperty(name) &&
  properties.every((own) => own.name !== name || ('holds' in own && 'isBuiltIn' in own.holds))
