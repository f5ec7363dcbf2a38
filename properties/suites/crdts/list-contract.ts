/**
 * What clients can rely on in a list, under any tie-break. Convergence alone would accept a list that ignores
 * positions, and sorts its elements by age.
 */
import { showValue } from '../../../checkers/history/index.js'
import type { Json } from '../../../kernel/index.js'
import { forEachNodeStep } from '../../kinds/node-steps.js'
import type { Property } from '../../kinds/property-types.js'
import { everyStep } from '../../kinds/step.js'
import type { CrdtConfig } from './conditions.js'
import type { Replicated } from './promises.js'

type Elements = readonly unknown[]

/** Only an `invoke` event has an operation. The key of an insertion is the element that it follows. */
interface ListEvent {
  readonly operation?: { readonly f: string; readonly key?: unknown; readonly value?: unknown }
}

/** Describes what is wrong with a change of one replica's list. */
type FindFlaw = (before: Elements, after: Elements, event: ListEvent) => string | undefined

/** No tie-break applies at the source, where nothing is concurrent with the insertion. */
const findMisplacedInsertion: FindFlaw = (before, after, { operation }) => {
  if (operation?.f !== 'insert') return undefined
  const { key = null, value } = operation
  // Other properties judge an insertion that is refused or lost.
  if (before.includes(value) || !after.includes(value)) return undefined
  if ((after[after.indexOf(value) - 1] ?? null) === key) return undefined
  return `${value} belongs ${key === null ? 'at the head' : `directly after ${key}`}`
}

/** Without this rule, a merge could move an insertion that first appeared in the right place. */
const findMovedElement: FindFlaw = (before, after) => {
  const kept = (list: Elements) => [...new Set(list)].filter((each) => before.includes(each) && after.includes(each))
  const [was, is] = [kept(before), kept(after)]
  const position = was.findIndex((each, i) => each !== is[i])
  return position < 0 ? undefined : `${is[position]} has moved in front of ${was[position]}`
}

const insertsElements = ({ clients }: CrdtConfig): boolean => clients.flat().some(({ f }) => f === 'insert')

/** `list` is the data type, which gives the elements that a replica's content shows. */
export function listContract<View extends Replicated<{ readonly content: unknown }, CrdtConfig>>(list: {
  value(content: unknown): Json
}): Property<View>[] {
  const elementsOf = ({ content }: { readonly content: unknown }) => list.value(content) as Elements
  const ofEachChange = (name: string, findFlaw: FindFlaw): Property<View> =>
    everyStep<View>(
      name,
      forEachNodeStep<View, 'replica'>(
        'replica',
        (before, after, event) => findFlaw(elementsOf(before), elementsOf(after), event as ListEvent) === undefined,
      ),
      {
        only: insertsElements,
        explain: (before, after, event) =>
          after.ids.replica.flatMap((id) => {
            const [was, is] = [elementsOf(before.stateOf(id)), elementsOf(after.stateOf(id))]
            const flaw = findFlaw(was, is, event as ListEvent)
            return flaw
              ? `${id} showed ${showValue(was as Json)}, and now shows ${showValue(is as Json)}: ${flaw}.`
              : []
          }),
      },
    )
  return [
    ofEachChange('an insertion appears where its client put it', findMisplacedInsertion),
    ofEachChange('the elements of a list keep their order', findMovedElement),
  ]
}
