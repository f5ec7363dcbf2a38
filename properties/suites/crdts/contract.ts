/**
 * What clients can rely on, whatever a replica stores and sends. These properties read only the accepted operations
 * and the values that replicas show, and never the marks of `models/crdts/marks.ts` or a vector clock.
 */
import { sameValue, showValue } from '../../../checkers/history/index.js'
import type { Json, NodeId } from '../../../kernel/index.js'
import type { Accepted } from '../../../models/crdts/index.js'
import { always, finallyHolds, forEachNode, none } from '../../kinds/property.js'
import type { Property, PropertyOptions } from '../../kinds/property-types.js'
import { derived } from '../../oracles/derived.js'
import { type CrdtConfig, hasAdditions } from './conditions.js'
import { type Deliveries, findImpossibility } from './possible-values.js'
import type { Replicated, Replication } from './promises.js'

const listOf = derived((updates: Replicated<unknown, CrdtConfig>['observers']['accepted']['updates']) => [
  ...updates.values(),
])

/** The id `client2#3` names the third operation of the second client. Both results count from 0. */
const sessionOf = derived(({ id }: Accepted) => {
  const [client, position] = id.slice('client'.length).split('#')
  return { client: Number(client) - 1, position: Number(position) - 1 }
})

const isEarlierInSession = (a: Accepted, b: Accepted): boolean =>
  sessionOf(a).client === sessionOf(b).client && sessionOf(a).position < sessionOf(b).position

/** Builds the properties. Each takes options that specify where it is refuted. */
export function crdtContract<R, C extends CrdtConfig>({ shown }: Pick<Replication<R, C>, 'shown'>) {
  type View = Replicated<R, C>
  type Options = PropertyOptions<View>

  const liveReplicas = ({ ids, isUp }: View): NodeId[] => ids.replica.filter((id) => isUp(id))
  const shownAt = (view: View, id: NodeId): Json => shown(view.stateOf(id), view)

  /** The first live replica that shows each value. */
  function liveRepresentatives(view: View): NodeId[] {
    const live = liveReplicas(view)
    const values = live.map((id) => shownAt(view, id))
    return live.filter((_, i) => values.findIndex((value) => sameValue(value, values[i]!)) === i)
  }

  function flawsAt(view: View, id: NodeId, known: Omit<Deliveries, 'updates'>): string[] {
    const value = shownAt(view, id)
    const flaw = findImpossibility(view.config.dataType, value, {
      updates: listOf(view.observers.accepted.updates),
      ...known,
    })
    return flaw === undefined ? [] : [`${id} shows ${showValue(value)}, but ${flaw}.`]
  }

  const localFlaws = (view: View, id: NodeId): string[] =>
    flawsAt(view, id, { isDue: ({ at }) => at === id, isBefore: isEarlierInSession })

  /** What remains of linearizability for a read from the local state. */
  const showsOwnUpdates = (options: Options = {}): Property<View> =>
    always<View>(
      "a replica's value reflects its own updates, and some of the others",
      forEachNode<View, 'replica'>('replica', (_, view, id) => localFlaws(view, id).length === 0),
      { only: hasAdditions, explain: (view) => view.ids.replica.flatMap((id) => localFlaws(view, id)), ...options },
    )

  function finalFlaws(view: View): string[] {
    const eventsOf = derived((update: Accepted) => {
      const { client, position } = sessionOf(update)
      const own = view.history.flatMap(({ process }, index) => (process === client ? index : []))
      return { begin: own[2 * position] ?? -1, end: own[2 * position + 1] ?? Infinity }
    })
    const isBefore = (a: Accepted, b: Accepted): boolean =>
      isEarlierInSession(a, b) || eventsOf(a).end < eventsOf(b).begin
    return liveRepresentatives(view).flatMap((id) => flawsAt(view, id, { isDue: ({ at }) => view.isUp(at), isBefore }))
  }

  /** It also holds for the types that drop acknowledged updates, and spares those of a replica that crashes for good. */
  const showsAllUpdates = (options: Options = {}): Property<View> =>
    finallyHolds<View>('the final value reflects the updates of every live replica', none(finalFlaws), {
      only: hasAdditions,
      explain: finalFlaws,
      ...options,
    })

  const valuesConverge = (options: Options = {}): Property<View> =>
    finallyHolds<View>(
      'all live replicas eventually show the same value',
      (view) => liveRepresentatives(view).length <= 1,
      {
        only: (config) => config.replicas > 1 && hasAdditions(config),
        explain: (view) =>
          `${liveReplicas(view)
            .map((id) => `${id} shows ${showValue(shownAt(view, id))}`)
            .join(', ')}.`,
        ...options,
      },
    )

  return { showsOwnUpdates, showsAllUpdates, valuesConverge }
}
