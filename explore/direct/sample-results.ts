/**
 * What a copy of a model yields in a few short runs. Unlike a log of calls, this covers all of its code, such as `init`, the
 * functions of the configuration and the properties.
 */
import { isLiveness } from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, canonicalText, type Run, System, type SystemOptions } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { Judge } from '../judging/judge.js'
import { seededSource } from '../walks/seeded-source.js'
import { walk } from '../walks/walk.js'

export interface ModelCopy {
  readonly protocol: AnyProtocol
  readonly properties: readonly AnyProperty[]
}

/** Enough to reach most handlers of a small model. */
const RUNS = { count: 4, depth: 25 }

/** Returns one text for the states of the runs, and one for each property, by what they describe. Throws `ModelError`. */
export function sampleResultsOf({ protocol, properties }: ModelCopy, options: SystemOptions): Map<string, string> {
  const system = new System(protocol, options)
  const [judge, random] = [new Judge(system), seededSource('sample results')]
  const runs = Array.from({ length: RUNS.count }, () => walk(system, random, RUNS.depth))
  const results = new Map([[protocol.name, runs.map(statesText).join()]])
  for (const property of properties.filter((each) => !isLiveness(each)))
    results.set(`'${property.name}'`, runs.map((run) => judge.failsAt(run, property)).join())
  return results
}

/** A machine gets its variables in its first step, so the second state counts too. */
function statesText({ system: { cluster, locals }, states, last }: Run): string {
  const sampled = [...states.slice(0, 2), last]
  return canonicalText(sampled.map((state) => cluster.nodes.map((_, node) => locals.jsonOf(state[node]!))))
}
