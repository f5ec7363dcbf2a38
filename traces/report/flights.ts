/** Builds the messages and operations of a report, with their end points, times and outcomes. */
import type { Json } from '../../kernel/index.js'
import { clientKey, nodeKey } from '../render/lanes.js'
import { actorOf, type Flight, isForged } from '../render/scene.js'
import { operationWords, resultWords } from '../render/words/operation.js'
import { shapeOf } from '../render/words/shape.js'
import { briefMessage, messageType, valueWords } from '../render/words/value.js'
import { WidthLimit } from '../render/words/width-limit.js'
import type { ReportContext } from './build.js'
import type { ReportMessage, ReportOperation } from './report.js'

const BODY_WIDTH_MAX = 160
const LABEL = new WidthLimit(32)

/** Returns all messages in sending order. Both ends of each have a lane, unless the trace does not list the node. */
export function messagesOf({ scene, laneIndices }: ReportContext): ReportMessage[] {
  return [...scene.flights.values()].flatMap(({ message, sentAt, end, late }): ReportMessage[] => {
    const [from, to] = [laneIndices.get(nodeKey(message.from)), laneIndices.get(nodeKey(message.to))]
    if (from === undefined || to === undefined) return []
    return [
      {
        id: message.id,
        from,
        to,
        body: valueWords(message.body, new WidthLimit(BODY_WIDTH_MAX)),
        brief: briefMessage(message.body, LABEL),
        type: messageType(message.body, LABEL),
        ...formOf(message.body),
        sentAt,
        ...(end === undefined ? {} : { end: { step: end.step, how: endKindOf(end, scene.trace.steps[end.step - 1]) } }),
        ...(late ? { isLate: true } : {}),
        ...(message.copyOf === undefined ? {} : { copyOf: message.copyOf }),
        ...(isForged(scene, message.id) ? { isForged: true } : {}),
      },
    ]
  })
}

function formOf(body: Json): Pick<ReportMessage, 'form'> {
  const shape = shapeOf(body)
  if (shape.kind === 'reply') return { form: 'reply' }
  return shape.kind === 'message' && shape.isPositional ? { form: 'request' } : {}
}

function endKindOf(
  { how }: NonNullable<Flight['end']>,
  step: { readonly swallowed?: true | 'down' } | undefined,
): NonNullable<ReportMessage['end']>['how'] {
  return how === 'delivered' && step?.swallowed ? 'swallowed' : how
}

/** Returns the operations in invocation order. */
export function reportOperations({ scene, laneIndices }: ReportContext): ReportOperation[] {
  const ends = completionSteps(scene.trace.steps)
  return [...scene.operations].flatMap(([id, operation]): ReportOperation[] => {
    const { call, node, beganAt, result } = operation
    const lane = laneIndices.get(clientKey(call.client))
    if (lane === undefined) return []
    const asked = node === undefined ? undefined : laneIndices.get(nodeKey(node))
    const at = ends.get(id)
    const by = at === undefined ? undefined : actorOf(scene.trace.steps[at - 1]!.event)
    const answering = by === undefined || result?.type === 'info' ? undefined : laneIndices.get(nodeKey(by))
    return [
      {
        id,
        lane,
        call: operationWords(call, new WidthLimit(BODY_WIDTH_MAX)),
        brief: operationWords(call, LABEL),
        beganAt,
        ...(asked === undefined ? {} : { asked }),
        ...(result === undefined || at === undefined || result.type === 'invoke'
          ? {}
          : {
              end: {
                step: at,
                type: result.type,
                result: resultWords(scene, result, new WidthLimit(BODY_WIDTH_MAX)),
                ...(answering === undefined ? {} : { by: answering }),
              },
            }),
      },
    ]
  })
}

function completionSteps(steps: ReportContext['scene']['trace']['steps']): Map<string, number> {
  const ends = new Map<string, number>()
  for (const [i, { client }] of steps.entries()) {
    for (const { operation, type } of client) if (type !== 'invoke') ends.set(operation, i + 1)
  }
  return ends
}
