/** The property that every client gets a response, for protocols whose operations must all finish. */
import { type History, pairOperations } from '../../checkers/history/index.js'
import type { NodeId } from '../../kernel/index.js'
import { finallyHolds, sometimes } from '../kinds/property.js'
import type { Property } from '../kinds/property-types.js'

interface Cluster {
  readonly history: History
  readonly ids: Readonly<Record<string, readonly NodeId[]>>
  isUp(node: NodeId): boolean
}

const pendingOperations = ({ history }: Cluster) =>
  pairOperations(history).filter(({ completed }) => completed === undefined)

const hasResponse = ({ history }: Cluster): boolean => history.some(({ type }) => type === 'ok' || type === 'fail')

/** In a quiescent state, a node that is down has crashed permanently. */
export const isAnyDown = (view: Pick<Cluster, 'isUp'>, nodes: readonly NodeId[]): boolean =>
  nodes.some((node) => !view.isUp(node))

/**
 * No operation stays pending. One whose node crashes ends as indeterminate. `needs` lists the other nodes without which
 * an operation cannot finish.
 */
export function everyClientGetsResponse<View extends Cluster>(
  options: {
    readonly only?: (config: ConfigOf<View>) => boolean
    readonly needs?: (view: View) => readonly NodeId[]
  } = {},
): Property<View> {
  const { only, needs } = options
  return finallyHolds<View>(
    'every client gets a response',
    (view) => pendingOperations(view).length === 0 || isAnyDown(view, needs?.(view) ?? []),
    {
      ...(only && { only }),
      weaker: [sometimes<View>('some client gets a response', hasResponse, { ...(only && { only }) })],
      explain: (view, { naming }) =>
        pendingOperations(view).map(
          ({ process, f }) => `${naming.process(process)} invoked ${f}, and never gets a response.`,
        ),
    },
  )
}

type ConfigOf<View> = View extends { readonly config: infer Config } ? Config : never
