/**
 * A write or a removal follows everything that its replica shows, so no tie-break lets it lose there. The rest of the
 * contract cannot tell, because it does not know which updates a replica had received.
 * Source: Shapiro et al., INRIA RR-7506 (2011), sections 3.2 and 3.3.
 */
import { showValue } from '../../../checkers/history/index.js'
import type { Json } from '../../../kernel/index.js'
import { forEachNodeStep } from '../../kinds/node-steps.js'
import type { Property } from '../../kinds/property-types.js'
import { everyStep } from '../../kinds/step.js'
import type { CrdtConfig } from './conditions.js'
import type { Replicated } from './promises.js'

interface Replica {
  readonly content: unknown
}

/** Only an `invoke` event has an operation, and only an operation on a map has a key. */
interface ReplicaEvent {
  readonly node?: string
  readonly operation?: { readonly f: string; readonly key?: string; readonly value?: Json }
}

/** The types in which a value can have several sources. In the others, `possible-values.ts` knows what an update has seen. */
const TYPES: readonly string[] = ['lww-register', 'mv-register', 'or-set', 'add-wins-set', 'lww-map', 'or-map']

const isReplacing = (f: string): boolean => f === 'write' || f === 'remove'

function hasTakenEffect(shown: Json, { operation }: ReplicaEvent): boolean {
  if (operation === undefined || !isReplacing(operation.f)) return true
  const { f, key, value } = operation
  const part = key === undefined ? shown : (shown as Readonly<Record<string, Json>>)[key]
  const items = [part ?? []].flat().map(String)
  if (f === 'write') return items.length === 1 && items[0] === String(value)
  return key === undefined ? !items.includes(String(value)) : items.length === 0
}

/** One property for each of these data types, since a rule about a node's step cannot read the configuration. */
export const localEffects = <View extends Replicated<Replica, CrdtConfig>>(
  dataTypes: Readonly<Record<string, { value(content: unknown): Json }>>,
): Property<View>[] =>
  TYPES.filter((name) => name in dataTypes).map((name) => {
    const shownBy = ({ content }: Replica): Json => dataTypes[name]!.value(content)
    return everyStep<View>(
      `an update of the ${name} replaces what its replica showed`,
      forEachNodeStep<View, 'replica'>('replica', (_, after, event) =>
        hasTakenEffect(shownBy(after), event as ReplicaEvent),
      ),
      {
        only: ({ dataType, clients }) => dataType === name && clients.flat().some(({ f }) => isReplacing(f)),
        explain: (_, after, event) => {
          const { node, operation } = event as ReplicaEvent
          return `${node} has accepted the ${operation!.f === 'write' ? 'write' : 'removal'}, and shows ${showValue(shownBy(after.stateOf(node!)))}.`
        },
      },
    )
  })
