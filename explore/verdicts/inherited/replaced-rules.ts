/**
 * Finds the replaced rules that a counterexample of a variant uses, so that the report of a new anomaly can name the
 * likely cause. A *rule* is a named constant or function that handlers read from `context.rules`, such as the size of a
 * quorum, and a variant may replace it instead of a whole handler.
 *
 * The trace is replayed with a getter in place of each replaced rule, which records that a handler has read it. A rule
 * that no step reads cannot have caused the violation. One that is read is only a suspect.
 */
import { type AnyProtocol, catchModelError, replayExactly, System } from '../../../kernel/index.js'
import { replacedRules } from '../../../properties/kinds/origin/index.js'
import { systemOptionsOf, type Trace } from '../../../traces/index.js'

/** Returns the sorted names of the rules that `changed` replaces, and that its handlers read in the steps of `trace`. */
export function replacedRulesReadBy(trace: Trace, changed: AnyProtocol, base: AnyProtocol): string[] {
  const replaced = replacedRules(base, changed)
  if (replaced.length === 0) return []
  const read = new Set<string>()
  const values: Readonly<Record<string, unknown>> = { ...changed.definition.rules }
  const rules = { ...values }
  for (const name of replaced)
    Object.defineProperty(rules, name, {
      get: () => {
        read.add(name)
        return values[name]
      },
    })
  const recording = { ...changed, definition: { ...changed.definition, rules } }
  const schedule = trace.steps.map(({ event }) => event)
  catchModelError(() => replayExactly(new System(recording, systemOptionsOf(trace, changed)), schedule))
  return [...read].sort()
}
