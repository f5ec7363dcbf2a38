/** Where the basic algorithm, which sends each delta once, gives up a guarantee. */
import type { ViewOf } from '../../../kernel/index.js'
import type { crdtDelta } from '../../../models/crdts/index.js'
import { crashStopBecause, hasUpdates, isSet } from '../crdts/conditions.js'

type Config = ViewOf<typeof crdtDelta>['config']

export const sendsOnce = ({ antiEntropy, replicas }: Config): boolean => antiEntropy === 'basic' && replicas > 1
/** A delta is lost if its message is dropped or the replica crashes before sending it. */
export const deltaLostBecause = (config: Config): string | null | undefined => {
  if (!sendsOnce(config) || !hasUpdates(config)) return crashStopBecause(config)
  if (config.faults.loss) return 'each delta is broadcast once, and a lost message is never retransmitted'
  return config.faults.crash ? null : undefined
}

/** Whether a set gains an element that no other operation adds or removes. */
function addsLastingElement(config: Config): boolean {
  const updates = config.clients.flat().flatMap((request) => ('value' in request ? [request] : []))
  const isSole = (value: unknown) => updates.filter((other) => String(other.value) === String(value)).length === 1
  return isSet(config) && updates.some(({ f, value }) => f === 'add' && isSole(value))
}

/** An insertion that arrives before its predecessor has no place in the list. */
export const unknownIfListIsUnordered = (config: Config): null | undefined =>
  sendsOnce(config) && config.dataType === 'list' ? null : undefined

/** A lost delta may not show in the values: another update may have the same effect, or a third replica may forward it. */
export const ifDeltasArrive = {
  remedies: [{ antiEntropy: 'causal' as const }],
  refuted: (config: Config): string | null | undefined => {
    const reason = sendsOnce(config) ? deltaLostBecause(config) : undefined
    if (reason === undefined) return unknownIfListIsUnordered(config)
    return config.replicas === 2 && addsLastingElement(config) ? reason : null
  },
}
