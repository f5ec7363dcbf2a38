/** Moves a target into the trial of some statements, and brings back a failure that survives them. */
import type { AnyProperty, Suite } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { type Statements, suiteAssuming } from '../../loading/statements.js'
import type { Target } from '../../loading/targets.js'

/** Returns the target with the protocol and the properties of another form of its suite. */
export function inSuite(target: Target, suite: Suite, reference: Target['reference']): Target {
  const rebound = (properties: readonly AnyProperty[] = []): AnyProperty[] =>
    properties.map((each) => suite.properties.find(({ name }) => name === each.name) ?? each)
  const [properties, notSampled] = [rebound(target.properties), rebound(target.notSampled)]
  return { ...target, reference, suite, protocol: suite.protocol, properties, notSampled }
}

export const targetAssuming = (target: Target, assuming: Statements): Target =>
  inSuite(target, suiteAssuming(target.suite, assuming), { ...target.reference, assuming })

/** Whether the statements remove steps from a configuration, so that its random runs and its shortest runs are different ones. */
export const changesRuns = ({ durableSends, maxDelay, allowsProgrammingErrors }: Statements): boolean =>
  (durableSends ?? maxDelay ?? allowsProgrammingErrors) !== undefined

/**
 * A statement only removes runs, so a trace of the trial is one of the model too. But the model has other random runs, and may have a
 * shorter counterexample.
 */
export function asTraceOfModel({ searched: _, minimality, origin, ...trace }: Trace): Trace {
  return {
    ...trace,
    minimality: minimality === 'shortest' ? '1-minimal' : minimality,
    origin: { ...origin, run: null },
  }
}
