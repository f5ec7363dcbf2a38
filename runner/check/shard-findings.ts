/** Adds to a merged outcome what the shards know beyond the answers to its jobs. */
import { ASSERTIONS_HOLD, isAssertionsProperty } from '../../properties/internal.js'
import { withAssertionVerdict } from '../counterexamples/assertions.js'
import { configName } from '../loading/targets.js'
import { warn } from '../platform/environment.js'
import type { ShardFindings } from './options.js'
import { concludeTarget, type TargetOutcome } from './target-outcome.js'

/**
 * A shard may find a violation that the unsharded check misses: its searches start from fewer runs and may take other
 * paths, and it may have had other saved failures. Such a violation is real, so it takes precedence over equal reports.
 */
export function withShardFindings(outcome: TargetOutcome, findings: ShardFindings | undefined): TargetOutcome {
  if (findings === undefined) return outcome
  const seconds = outcome.seconds + findings.seconds
  if (outcome.error !== undefined) return { ...outcome, seconds }
  const name = `${outcome.target.name} ${configName(outcome.target)}`
  if (findings.error !== undefined)
    warn(`a shard met an error in ${name} that the unsharded check does not reach: ${findings.error}`)
  const counterexamples = new Map(outcome.counterexamples)
  const properties = outcome.properties.map((property) => {
    const found = findings.violations.find((violation) => violation.property.name === property.name)
    if (found === undefined || property.verdict === 'invalid') return property
    warn(`only a shard found that ${name} violates '${property.name}'; the report includes it`)
    counterexamples.set(property.name, found.trace)
    return found.property
  })
  // A failed assertion has no verdict to replace.
  const assertion = findings.violations.find(({ property }) =>
    isAssertionsProperty(outcome.target.suite, property.name),
  )
  if (assertion === undefined || counterexamples.has(ASSERTIONS_HOLD))
    return concludeTarget({ ...outcome, seconds, properties, counterexamples })
  warn(`only a shard found that ${name} fails an assertion; the report includes it`)
  counterexamples.set(ASSERTIONS_HOLD, assertion.trace)
  const stopped = withAssertionVerdict(outcome.target, properties, assertion.property)
  return concludeTarget({ ...outcome, seconds, properties: stopped, counterexamples })
}
