/**
 * Keeps traces of earlier releases replayable after a shipped model is corrected. Such a model has the rule
 * `formerBehaviour: false`, and its handlers act as they did before the correction if the rule is true. A corrected
 * observer has its earlier version as the member `former`.
 */
import type { AnyProtocol } from './protocol.js'

interface FormerBehaviourRule {
  /** True only while a trace of an earlier release is replayed. No search sets it. */
  formerBehaviour?: boolean
}

/** The protocol before its correction, or `undefined` if it has had none. */
export function formerProtocol(protocol: AnyProtocol): AnyProtocol | undefined {
  const rules: FormerBehaviourRule = protocol.definition.rules ?? {}
  const observers = Object.entries(protocol.definition.observers ?? {}) as [string, { readonly former?: object }][]
  const changes = {
    ...(rules.formerBehaviour === false && { rules: { ...rules, formerBehaviour: true } }),
    ...(observers.some(([, { former }]) => former !== undefined) && {
      observers: Object.fromEntries(observers.map(([name, observer]) => [name, observer.former ?? observer])),
    }),
  }
  if (Object.keys(changes).length === 0) return undefined
  return { ...protocol, definition: { ...protocol.definition, ...changes } as AnyProtocol['definition'] }
}

export const isFormerProtocol = ({ definition }: AnyProtocol): boolean =>
  (definition.rules as FormerBehaviourRule | undefined)?.formerBehaviour === true
