/**
 * Collects the faults, operations, roles and refined actions that one configuration declares and its check did not
 * exercise. The caller reports the list, and passes it to `withoutVacuousPasses`. Properties that were left out are
 * listed separately, by `properties.ts` and `lemmas.ts`.
 */

import type { AnyProtocol } from '../../../kernel/index.js'
import { modelKind } from '../../../kernel/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import { rolesWithoutFault, unexercisedFaults } from './faults.js'
import { unexercisedOperations } from './operations.js'
import { namesText, type ObservedActivity, observedStatus, scopeText, type Unexercised } from './unexercised.js'

/**
 * Without `observations`, it finds only what the declarations rule out. It calls no handler.
 *
 * @throws ModelError if the protocol cannot be set up
 */
export function findUnexercised(
  protocol: AnyProtocol,
  options: NonNullable<Parameters<typeof buildCluster>[1]>,
  observations: ObservedActivity | undefined,
): Unexercised[] {
  // A plain machine has only actions, which the coverage reports.
  const actions = observations === undefined ? [] : unexercisedAbstractActions(observations)
  if (!modelKind(protocol).hasFaults) return actions
  const cluster = buildCluster(protocol, options)
  const overrides = options.faults ?? {}
  return [
    ...unexercisedFaults(cluster, overrides, observations),
    ...(observations === undefined ? [] : unexercisedOperations(cluster, observations)),
    ...rolesWithoutFault(cluster, overrides),
    ...actions,
    ...(observations === undefined ? [] : undecidedProperties(observations)),
  ]
}

/**
 * Lists the properties that reported a state which they could not judge. A pass may rest on the random runs, while only
 * a search met such a state. This entry lets `withoutVacuousPasses` withdraw that pass. Its severity is `info`, because
 * the verdict then shows the same message.
 */
const undecidedProperties = ({ activity }: ObservedActivity): Unexercised[] =>
  (activity.reservations ?? []).flatMap(({ property, undecided: message }) =>
    message === undefined
      ? []
      : { kind: 'property', names: [property], status: 'unobserved', severity: 'info', message },
  )

const unexercisedAbstractActions = (observations: ObservedActivity): Unexercised[] =>
  (observations.activity.refinements ?? [])
    .filter(({ actionsNever }) => actionsNever.length > 0)
    .map(({ machine, actionsNever, isShipped }) => ({
      kind: 'action',
      names: actionsNever,
      status: observedStatus(observations),
      // An action that never occurs may mean a wrong mapping, which only its author can correct.
      severity: isShipped ? 'info' : 'warning',
      message: `no step maps to the ${namesText('action', 'actions', actionsNever)} of ${machine} ${scopeText(observations)}`,
    }))
