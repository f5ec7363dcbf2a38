/**
 * Proves smaller scopes of a configuration that is too large for a proof: the same cluster with lower budgets of faults
 * and timeouts.
 *
 * It reads whether the bounded search was complete (`evidence.searched`), and which safety properties have passed. It
 * adds the violations that it finds to the ledger. The scopes that it proves are only noted for the report, since they
 * prove nothing about the configuration.
 *
 * It is the last search of the last round. Only then is it known that the configuration will not be proved and has not
 * failed, and in either of those cases the work would be wasted.
 */
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { modelKind } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { answerTo, SHRINK_GRACE } from '../../workers/deadline.js'
import type { CheckPhase } from '../check-state.js'
import { breaksContract } from '../goal.js'
import { promisedProperties } from './runs.js'

export const proveSmallerScopes: CheckPhase = {
  async run(state) {
    const { target, round, evidence, wire, ledger, inputs } = state
    const { scopeStates: states = 0 } = round
    const isTooLarge = evidence.searched?.requested.isComplete === false
    if (!round.isLast || states === 0 || !isTooLarge || inputs.stop.reason() !== undefined) return
    if (target.caughtBy !== null || !modelKind(target.protocol).hasFaults || breaksContract(state.verdicts())) return
    const passedAmong = (properties: readonly AnyProperty[]): string[] =>
      state.verdicts(properties).flatMap(({ name, verdict }) => (verdict === 'valid' ? name : []))
    const passed = passedAmong(promisedProperties(state))
    if (passed.length === 0) return
    const properties = [...passed, ...passedAmong(target.properties.filter(isReachability))]
    state.announce('proofs of smaller scopes')
    const answer = await answerTo(inputs, { type: 'scopes', target: { ...wire, properties }, states }, SHRINK_GRACE)
    if (answer === undefined) return
    const { facts, ...scopes } = answer
    state.note({ scopes })
    ledger.add(...facts)
  },
}
