/** Builds the report that a page displays from a trace. */

import { conditionBegunBy, conditionsEndedBy } from '../conditions.js'
import { explanationFields, mapLiteralText } from '../explanation/index.js'
import { barriersOf, firstCalledNodes } from '../render/barriers.js'
import { reasonsOf } from '../render/explanation.js'
import { aboutPhrases, budgetPhrases, startPhrases, variantName } from '../render/header.js'
import { type Lane, lanesOf, nodeKey } from '../render/lanes.js'
import { endText, isWitness } from '../render/lasso.js'
import { needsPhrases } from '../render/needs.js'
import { type Scene, sceneOf } from '../render/scene.js'
import { escapeInvisible } from '../render/text.js'
import { WidthLimit } from '../render/words/width-limit.js'
import type { Phrase } from '../render/wrap.js'
import type { Trace } from '../trace.js'
import { traceKind } from '../trace-kind.js'
import { messagesOf, reportOperations } from './flights.js'
import type { ReportBarrier, ReportNodeFault } from './report.js'
import { REPORT_VERSION, type Report, type ReportLane, type ReportNode } from './report.js'
import { withSegmentLabels } from './segment-labels.js'
import { type StepTextCache, stepsOf } from './steps.js'

const PHRASE_WIDTH_MAX = 90

/**
 * The result depends only on the trace and `order`, not on the cache. O(steps), apart from ordering the lanes.
 * @param order Lane keys. The lanes of a manual run keep this order.
 */
export function reportOf(trace: Trace, memory?: StepTextCache, order: readonly string[] = []): Report {
  const scene = sceneOf(withSegmentLabels(trace))
  const { lanes, folded } = lanesOf(trace, { isGrowing: trace.origin.by === 'hand', order })
  const context: ReportContext = { scene, lanes, laneIndices: new Map(lanes.map(({ key }, i) => [key, i])) }
  const limit = new WidthLimit(PHRASE_WIDTH_MAX)
  const messages = messagesOf(context)
  const { name, title, kind } = trace.property
  const needed = needsPhrases(scene)
  const report: Report = {
    version: REPORT_VERSION,
    property: {
      name: escapeInvisible(name),
      ...(title === undefined ? {} : { title: escapeInvisible(title) }),
      kind: escapeInvisible(kind),
    },
    ...(isWitness(trace) ? { isWitness: true } : {}),
    ...(trace.origin.script && { script: trace.origin.script }),
    ...(trace.origin.by === 'log' && { isFromLog: true }),
    ...(trace.verdict === undefined ? {} : { verdict: trace.verdict }),
    target: escapeInvisible(variantName(trace)),
    about: texts(aboutPhrases(trace, limit)),
    budgets: texts(budgetPhrases(trace)),
    start: texts(startPhrases(trace, limit)),
    lanes: lanes.map((lane) => reportLane(trace, lane)),
    folded: folded.map(escapeInvisible),
    nodes: trace.nodes.map(({ id, role, initial }): ReportNode => {
      const lane = context.laneIndices.get(nodeKey(id))
      return { id, role, initial, ...(lane === undefined ? {} : { lane }) }
    }),
    steps: stepsOf(context, new Map(messages.map(({ id }, i) => [id, i])), memory),
    messages,
    operations: reportOperations(context),
    barriers: reportBarriers(context),
    nodeFaults: nodeFaultsOf(context),
    ...explanationFields(
      reasonsOf(trace).map((each) => ({ ...each, parts: mapLiteralText(each.parts, escapeInvisible) })),
    ),
    needs: texts(needed),
    needParts: needed.map(({ text, parts = [text] }) => parts),
    ending: endText(trace),
    ...(trace.lasso === undefined ? {} : { lasso: trace.lasso }),
    missing: [],
  }
  return traceKind(trace).adaptReport(report, trace)
}

export interface ReportContext {
  readonly scene: Scene
  readonly lanes: readonly Lane[]
  readonly laneIndices: ReadonlyMap<string, number>
}

const texts = (phrases: readonly Phrase[]): string[] => phrases.map(({ text }) => text)

function reportLane(trace: Trace, { key, kind, name, rank }: Lane): ReportLane {
  const role = trace.nodes.find(({ id }) => nodeKey(id) === key)?.role
  return { kind, name: escapeInvisible(name), rank, ...(role === undefined ? {} : { role: escapeInvisible(role) }) }
}

function reportBarriers({ scene: { trace }, lanes }: ReportContext): ReportBarrier[] {
  const homes = firstCalledNodes(trace)
  const changes = trace.steps.flatMap(({ event }, i) =>
    event.type === 'partition' || event.type === 'heal' ? [{ event, at: i + 1 }] : [],
  )
  return changes.flatMap(({ event, at }, i) => {
    if (event.type !== 'partition') return []
    const end = changes[i + 1]?.at
    return barriersOf(event, lanes, homes).map((barrier) => ({
      ...barrier,
      from: at,
      ...(end === undefined ? {} : { to: end }),
    }))
  })
}

/** Returns the intervals in which a node is down, paused or gray, ordered by start. */
function nodeFaultsOf({ scene, laneIndices }: ReportContext): ReportNodeFault[] {
  const found: { lane: number; kind: ReportNodeFault['kind']; from: number; to?: number }[] = []
  for (const [i, { event }] of scene.trace.steps.entries()) {
    const lane = 'node' in event ? laneIndices.get(nodeKey(event.node)) : undefined
    if (lane === undefined) continue
    for (const each of found) {
      if (each.lane === lane && each.to === undefined && conditionsEndedBy(event).includes(each.kind)) each.to = i + 1
    }
    const kind = conditionBegunBy(event)
    if (kind !== undefined && kind !== 'slow') found.push({ lane, kind, from: i + 1 })
  }
  return found
}
