/** Computes the causal past of a violation: the steps that happen before the last step or a cited one. */

import { citedSteps, sentencesOf } from '../../explanation/index.js'
import { markedSteps } from '../../notes.js'
import type { Report } from '../../report/index.js'

/**
 * Returns the numbers of the relevant steps. A step depends on the previous step of its node, on the send of its
 * message and, for an invocation, on the client's previous response. Steps without a node (partitions, ticks) and
 * losses of relevant messages can matter without being observed, so they are included. O(steps + messages +
 * operations).
 */
export function causesOf(report: Report): ReadonlySet<number> {
  const before = predecessors(report)
  const relevant = new Set<number>()
  const open = citedStepsOf(report)
  for (let step = open.pop(); step !== undefined; step = open.pop()) {
    if (step < 1 || relevant.has(step)) continue
    relevant.add(step)
    open.push(...(before[step] ?? []))
  }
  for (const { sentAt, end } of report.messages)
    if (end !== undefined && end.how !== 'delivered' && relevant.has(sentAt)) relevant.add(end.step)
  return relevant
}

export function lanesInvolved(
  { lanes, steps, messages, operations }: Report,
  relevant: ReadonlySet<number>,
): boolean[] {
  const hasPart = lanes.map(() => false)
  for (const number of relevant) {
    const { lane, message } = steps[number - 1] ?? {}
    if (lane !== undefined) hasPart[lane] = true
    const sent = message === undefined ? undefined : messages[message]
    if (sent !== undefined) hasPart[sent.from] = hasPart[sent.to] = true
  }
  for (const { lane, beganAt, end } of operations)
    if (relevant.has(beganAt) || (end !== undefined && relevant.has(end.step))) hasPart[lane] = true
  return hasPart
}

function citedStepsOf(report: Report): number[] {
  const { steps, lasso, evidence, operations } = report
  const last = steps.length
  const repeating = lasso === undefined ? [] : Array.from({ length: last - lasso.start }, (_, i) => lasso.start + 1 + i)
  const cited = [...citedSteps(sentencesOf(report)), ...markedSteps(report)]
  const involved = [
    ...(evidence?.cycle?.nodes.flatMap(({ operation }) => operation ?? []) ?? []),
    ...(evidence?.stuck?.map(({ operation }) => operation) ?? []),
    ...(evidence?.marked ?? []),
  ].flatMap((index) => operations[index] ?? [])
  const withoutLane = steps.flatMap(({ lane }, i) => (lane === undefined ? [i + 1] : []))
  return [
    last,
    ...repeating,
    ...cited.filter((number) => number <= last),
    ...involved.flatMap(({ beganAt, end }) => [beganAt, end?.step ?? 0]),
    ...withoutLane,
  ]
}

/** Returns the direct causal predecessors of each step. */
function predecessors({ steps, lanes, messages, operations }: Report): number[][] {
  const before: number[][] = [[], ...steps.map(() => [])]
  const latest = lanes.map(() => 0)
  for (const [i, { lane, message }] of steps.entries()) {
    const sent = message === undefined ? undefined : messages[message]
    if (sent !== undefined) before[i + 1]!.push(sent.sentAt)
    if (lane === undefined) continue
    before[i + 1]!.push(latest[lane]!)
    latest[lane] = i + 1
  }
  const lastResponse = lanes.map(() => 0)
  for (const { lane, beganAt, end } of operations) {
    before[beganAt]?.push(lastResponse[lane]!)
    lastResponse[lane] = Math.max(lastResponse[lane]!, end?.step ?? beganAt)
  }
  return before
}
