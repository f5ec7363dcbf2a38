/** Liveness for each node or process. A property with `forEach` is checked as one instance for each of its values, the subjects. */

import { stringifyThrown } from '../../kernel/base/index.js'
import { canonicalText, isShipped, ModelError, markShipped, toJson } from '../../kernel/index.js'
import { describeValue } from '../../kernel/value/index.js'
import type { ForEachScope, LivenessProperty, Predicate, SubjectBinding } from './property-types.js'

/** With the option `forEach`, `subject` is one of its values. */
export interface SubjectPredicate<View> {
  // biome-ignore lint/suspicious/noExplicitAny: the compiler types the predicates before it reads the options that follow them.
  (view: View, subject?: any): boolean
  /** As in `Predicate`. */
  readonly parts?: NonNullable<Predicate<View>['parts']>
}

/** A property without `forEach` is its own only instance. */
export const instancesOf = <View>(property: LivenessProperty<View>, scope: ForEachScope): LivenessProperty<View>[] =>
  property.bindings?.(scope).map((binding) => {
    if (isShipped(property.holds)) markShipped(binding.holds, binding.from ?? binding.holds)
    return { ...property, ...binding, bindings: undefined }
  }) ?? [property]

/** The returned `from` and `holds` describe a state for all subjects at once, as on a page. They decide no verdict. */
export function quantified<View>(
  name: string,
  forEach: (scope: never) => Iterable<unknown>,
  from: SubjectPredicate<View> | null,
  holds: SubjectPredicate<View>,
): Omit<SubjectBinding<View>, 'subject'> & { bindings(scope: ForEachScope): SubjectBinding<View>[] } {
  const bindings = (scope: ForEachScope): SubjectBinding<View>[] =>
    listSubjects(`property '${name}'`, forEach, scope).map((subject) => ({
      subject: typeof subject === 'string' ? subject : canonicalText(toJson(subject)),
      from: from && ((view) => from(view, subject)),
      holds: (view) => holds(view, subject),
    }))
  return {
    bindings,
    from: from && ((view) => [...forEach(view as never)].some((subject) => from(view, subject))),
    holds: (view) => [...forEach(view as never)].every((subject) => holds(view, subject)),
  }
}

function listSubjects(place: string, forEach: (scope: never) => unknown, scope: ForEachScope): unknown[] {
  const example = scope.ids ? '({ ids }) => ids.server' : '({ config }) => range(1, config.processes)'
  const refusal = (problem: string): ModelError =>
    new ModelError(place, `${problem}; write it like forEach: ${example}`)
  if (typeof forEach !== 'function') throw refusal(`expected forEach to be a function, got ${describeValue(forEach)}`)
  // A list that followed the state would be fixed in the initial one, and the later subjects would go unchecked.
  const get = (target: ForEachScope, field: string | symbol): unknown => {
    if (field in target) return Reflect.get(target, field)
    throw refusal(`expected forEach to read only ${Object.keys(scope).join(' and ')}, got ${String(field)}`)
  }
  let listed: unknown
  try {
    listed = forEach(new Proxy(scope, { get }) as never)
  } catch (error) {
    throw error instanceof ModelError ? error : refusal(`its function forEach threw: ${stringifyThrown(error)}`)
  }
  if (typeof listed !== 'object' || listed === null || !(Symbol.iterator in listed))
    throw refusal(`expected forEach to return a list, got ${describeValue(listed)}`)
  const subjects = [...(listed as Iterable<unknown>)]
  if (subjects.length > 0) return subjects
  throw new ModelError(place, 'expected forEach to list a value, got none; exclude this configuration with `only`')
}
