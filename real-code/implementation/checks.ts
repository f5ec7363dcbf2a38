/** The properties that every suite of an implementation checks. */
import type { AnyView, NodeId } from '../../kernel/index.js'
import { always, type Property, sometimes } from '../../properties/kinds/index.js'
import type { HostedState } from './roles/node-state.js'

const hostedStateOf = (view: unknown, id: NodeId): HostedState => (view as AnyView).stateOf(id) as HostedState
const nodesOf = (ids: AnyView['ids'], roles: readonly string[]): NodeId[] => roles.flatMap((role) => ids[role] ?? [])

/** An invariant that `field` is empty at every node. One conjunct per node lets results be cached by node state. */
function neverSet(
  name: string,
  field: '$exception' | '$mismatch',
  verb: string,
  roles: readonly string[],
): Property<unknown> {
  const isSet = (id: NodeId) => (view: unknown) => hostedStateOf(view, id)[field] !== ''
  const parts = (ids: AnyView['ids']) => nodesOf(ids, roles).map((id) => (view: unknown) => !isSet(id)(view))
  const holds = Object.assign((view: unknown) => parts((view as AnyView).ids).every((part) => part(view)), { parts })
  return always<unknown>(name, holds, {
    explain: (view, past) =>
      nodesOf((view as AnyView).ids, roles)
        .filter((id) => isSet(id)(view))
        .flatMap((id) =>
          `${past.at(past.since(isSet(id)))}, ${id} ${verb}${hostedStateOf(view, id)[field].trimEnd()}`.split('\n'),
        ),
  })
}

export const raisesNoException = (roles: readonly string[]): Property<unknown> =>
  neverSet('the implementation raises no exception', '$exception', 'raised ', roles)

export const agreesWithModel = (roles: readonly string[]): Property<unknown> =>
  neverSet('the implementation agrees with the model', '$mismatch', '', roles)

/** An implementation that does nothing satisfies every invariant. A role without nodes is exempt. */
export const takesPart = (role: string): Property<unknown> =>
  sometimes<unknown>(`the implementation of ${role} makes a visible step`, (view) => {
    const nodes = nodesOf((view as AnyView).ids, [role])
    return nodes.length === 0 || nodes.some((id) => hostedStateOf(view, id).$hasActed)
  })
