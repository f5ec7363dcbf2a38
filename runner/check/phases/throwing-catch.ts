/** A report only counts the planted bugs that were caught, which would hide that a broken predicate caught one. */
import { warn } from '../../platform/environment.js'
import type { CheckPhase } from '../check-state.js'

export const reportThrowingCatch: CheckPhase = {
  run({ target: { name, caughtBy }, ledger }) {
    const thrown = caughtBy === null ? undefined : ledger.about(caughtBy).witness?.origin.reason
    if (thrown !== undefined) warn(`'${caughtBy}' catches the planted bug ${name} only by an exception: ${thrown}`)
  },
}
