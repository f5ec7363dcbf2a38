/** The property of the observer in `models/shared/responses.ts`. */
import type { History } from '../../checkers/history/index.js'
import type { NodeId } from '../../kernel/index.js'
import type { ResponseCheck } from '../../models/index.js'
import { always, sometimes } from '../kinds/property.js'
import type { Property } from '../kinds/property-types.js'
import { everyClientGetsResponse } from './client-responses.js'

interface Responding {
  readonly observers: { readonly responses: Pick<ResponseCheck<unknown>, 'wrong'> }
  readonly config: { readonly clients: readonly (readonly { readonly f: string }[])[] }
  readonly history: History
  readonly ids: Readonly<Record<string, readonly NodeId[]>>
  isUp(node: NodeId): boolean
}

/** What is left of the promise in a design that asks other nodes before it responds. */
const answersEventually = <View extends Responding>(): Property<View>[] => [
  everyClientGetsResponse<View>({ needs: ({ ids }) => Object.values(ids).flat() }),
  sometimes<View>('a read succeeds', ({ history }) => history.some(({ f, type }) => f === 'read' && type === 'ok'), {
    only: (config) => (config as Responding['config']).clients.flat().some(({ f }) => f === 'read'),
  }),
]

export const answersLocally = <View extends Responding>(): Property<View> =>
  always<View>(
    'every operation is answered at once, from the local value',
    ({ observers }) => observers.responses.wrong === null,
    {
      weaker: answersEventually(),
      explain: ({ observers }) => {
        const { operation, f, node, expected, actual } = observers.responses.wrong!
        return `For the ${f} ${operation} at ${node}, expected ${expected}, got ${actual}.`
      },
    },
  )
