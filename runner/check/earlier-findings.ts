/** Carries what earlier rounds of a check found over to the outcome of a later one. */
import { Diagnostics } from '../../kernel/guards/index.js'
import { concludeTarget, hasWitness, type TargetOutcome } from './target-outcome.js'

/** A witness stands, whichever phase found it. Liveness verdicts are added later, by `checkLiveness`. */
export function withEarlierFindings(sampled: TargetOutcome, earlier: TargetOutcome | undefined): TargetOutcome {
  if (earlier === undefined) return sampled
  const counterexamples = new Map(sampled.counterexamples)
  const properties = sampled.properties.map((property) => {
    const decided = earlier.properties.find((each) => each.name === property.name && hasWitness(each))
    if (decided === undefined) return property
    const trace = earlier.counterexamples.get(property.name)
    if (trace !== undefined) counterexamples.set(property.name, trace)
    // The runs may have a stall of a property that guided search then refuted.
    else if (!hasWitness(property)) counterexamples.delete(property.name)
    return decided
  })
  const diagnostics = new Diagnostics()
  for (const report of [earlier.diagnostics, sampled.diagnostics]) diagnostics.merge(report)
  return concludeTarget({
    ...sampled,
    properties,
    counterexamples,
    diagnostics: diagnostics.toReport(),
    seconds: earlier.seconds + sampled.seconds,
    ...(earlier.guided && { guided: earlier.guided }),
  })
}
