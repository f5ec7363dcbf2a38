/**
 * Expected violations of CRDTs, by data type and workload: stale reads across replicas and, for some types, accepted
 * updates without effect.
 */

import type { Faults } from '../../../kernel/index.js'
import type { Clients } from '../../../models/crdts/index.js'
import { permanentCrashes } from '../../../models/index.js'
import type { TypeName } from './meaning.js'

export interface CrdtConfig {
  readonly dataType: TypeName
  readonly replicas: number
  readonly clients: Clients
  readonly faults: Faults
  readonly roaming?: boolean
}

export const isCounter = ({ dataType }: CrdtConfig): boolean => dataType.endsWith('counter')
export const isSet = ({ dataType }: CrdtConfig): boolean => dataType.endsWith('set')
export const hasUpdates = ({ clients }: CrdtConfig): boolean => clients.flat().some(({ f }) => f !== 'read')
/** A workload of removals alone changes no replica, because each of them is refused. */
export const hasAdditions = ({ clients }: CrdtConfig): boolean =>
  clients.flat().some(({ f }) => f !== 'read' && f !== 'remove')
export const hasReadRequests = ({ clients }: CrdtConfig): boolean => clients.flat().some(({ f }) => f === 'read')

/** A replica may crash permanently before it propagates an accepted update. */
export const crashStopBecause = (config: CrdtConfig): string | undefined =>
  config.replicas > 1 && permanentCrashes(config.faults) > 0 && hasUpdates(config)
    ? 'a replica can crash permanently before it has sent its updates'
    : undefined

const LOCAL_READS = 'a replica serves reads from its local state, without contacting the others'

/** Each client's operations as a string: `r` for a read, `w` for an update. */
const lettersOf = ({ clients }: CrdtConfig): string[] =>
  clients.map((requests) => requests.map(({ f }) => (f === 'read' ? 'r' : 'w')).join(''))

/** Whether a client reads data that another client updates at a different replica. */
export function readsElsewhere(config: CrdtConfig): boolean {
  const { replicas, roaming } = config
  const each = lettersOf(config)
  if (replicas === 1) return false
  if (roaming)
    return each.some(
      (requests, i) => /w.*r/.test(requests) || (/r/.test(requests) && each.some((its, j) => i !== j && /w/.test(its))),
    )
  return each.some(
    (requests, i) => /r/.test(requests) && each.some((its, j) => i % replicas !== j % replicas && /w/.test(its)),
  )
}

export const staleForAll = (config: CrdtConfig): string | null | undefined =>
  readsElsewhere(config) ? LOCAL_READS : config.replicas === 1 ? undefined : null
/** No single order exists if two clients each see their own update but not the other's. */
export const staleInAnyOrder = (config: CrdtConfig): string | null | undefined => {
  const own = lettersOf(config).flatMap((requests, i) => (/w.*r/.test(requests) ? [i % config.replicas] : []))
  return new Set(own).size > 1 ? LOCAL_READS : config.replicas === 1 ? undefined : null
}

type Element = string | number | undefined
const valueOf = (request: Clients[number][number]): Element => ('value' in request ? request.value : undefined)

/** Whether one client removes an element that another one adds. */
export const removesOfOthers = ({ clients }: CrdtConfig): boolean =>
  clients.some((requests, i) =>
    requests.some(
      (removal, index) =>
        removal.f === 'remove' &&
        requests.slice(0, index).some((own) => own.f === 'add' && valueOf(own) === valueOf(removal)) &&
        clients.some(
          (its, j) => i !== j && its.some((other) => other.f === 'add' && valueOf(other) === valueOf(removal)),
        ),
    ),
  )
const removes = ({ clients }: CrdtConfig): boolean => clients.flat().some(({ f }) => f === 'remove')

/** 2P-sets and last-write-wins registers accept updates that have no effect. */
export function lostBecause(config: CrdtConfig): string | null | undefined {
  const { dataType, clients, roaming } = config
  if (dataType === '2p-set') {
    const addsAgain = clients.some((requests) =>
      requests.some(
        (removal, i) =>
          removal.f === 'remove' &&
          [requests.slice(0, i), requests.slice(i)].every((part) =>
            part.some((other) => other.f === 'add' && valueOf(other) === valueOf(removal)),
          ),
      ),
    )
    if (addsAgain) return 'a removed element cannot be added again: the addition is acknowledged but has no effect'
    return removes(config) ? null : crashStopBecause(config)
  }
  if (dataType !== 'lww-register' || config.replicas === 1) return crashStopBecause(config)
  const writers = clients.flatMap((requests, i) =>
    requests.some(({ f }) => f === 'write') ? [i % config.replicas] : [],
  )
  if (new Set(writers).size > 1)
    return 'a write that starts after another has completed can get the lower timestamp, if its replica has not yet received the first'
  return roaming ? null : crashStopBecause(config)
}

/**
 * Whether a client adds and finally removes an element that a client of another replica adds and leaves in place. If that
 * client removes it too, every addition is seen by some removal, and the element is gone in the end.
 */
function removesSurvivingAddition({ clients, replicas, roaming }: CrdtConfig): boolean {
  const elements = new Set(clients.flat().map(valueOf))
  return [...elements].some((element) => {
    const steps = clients.map((requests) => requests.filter((one) => valueOf(one) === element).map(({ f }) => f))
    return steps.some(
      (requests, i) =>
        requests.includes('add') &&
        requests.at(-1) === 'remove' &&
        steps.some((its, j) => its.at(-1) === 'add' && (roaming || i % replicas !== j % replicas)),
    )
  })
}

export const reappearsBecause = (config: CrdtConfig): string | null | undefined => {
  if (config.dataType === '2p-set' || !removes(config) || config.replicas === 1) return undefined
  return removesSurvivingAddition(config)
    ? 'a removal only affects the additions that its replica has seen, so an earlier addition at another replica survives'
    : null
}
