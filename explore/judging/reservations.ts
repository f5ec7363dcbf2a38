/** The effect on a verdict of what the property has reported about its own answers. */
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { Activity } from './coverage/activity.js'
import { type UnknownVerdict, unknownVerdict } from './unknown-cause.js'

/** Returns `unknown` if the property reported an undecided state or a vacuous pass. */
export function withheldVerdictOf({ name }: AnyProperty, activity: Activity | undefined): UnknownVerdict | undefined {
  const { undecided, vacuous } = activity?.reservations?.find(({ property }) => property === name) ?? {}
  if (undecided !== undefined) return unknownVerdict('undecided', undecided)
  return vacuous && unknownVerdict('vacuous', vacuous.reason)
}
