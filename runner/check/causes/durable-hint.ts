/** Finds the fields that should be durable, and tells the recheck what the suite promises. */
import { findDurableFields } from '../../../explore/analyses/causes/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { expectationIn, expectedReason } from '../../../properties/internal.js'
import { type AnyProperty, propertiesFor } from '../../../properties/kinds/index.js'
import type { DurableFields, Trace } from '../../../traces/index.js'
import type { LoadedModel } from '../../loading/instrumented-model.js'
import { restoreSetting } from '../counterexamples/advice-worker.js'

/** There is no hint if the model no longer accepts the setting that was checked, since none could be rechecked. */
export function findDurableHint(
  { suite, protocol }: Pick<LoadedModel, 'suite' | 'protocol'>,
  trace: Trace,
  property: AnyProperty,
): DurableFields | undefined {
  return findDurableFields(trace, protocol, property, () => {
    const setting = restoreSetting({ ...suite, protocol }, trace)
    if (setting === undefined) return undefined
    const { config, faults } = setting
    const isPromised = (other: AnyProperty): boolean =>
      !isReachability(other) && expectedReason(expectationIn(suite, other, config, faults)) === undefined
    return { setting, properties: propertiesFor(suite, config).filter(isPromised) }
  })
}
