/** Points out that a property has read a node that is down, whose state is a common cause of false alarms. */

import { is } from 'immutable'
import { isInvariant, isStepProperty } from '../../../kernel/base/property-kinds/index.js'
import { type AnyView, catchModelError, isShipped, predicateOf, type Run, viewOf } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { ExplanationSentence } from '../../../traces/explanation/index.js'
import { type StateRead, trackReads } from './tracked-reads.js'
import { lastChange, mergeText } from './value-sentences.js'

const FIELDS_MAX = 3

/**
 * Describes each node that is down in the last state, if `reader` reads its state there without testing `isUp` for it. The
 * catalogue's properties mean to read such nodes, and their readers cannot change them.
 */
export function downNodeSentences(
  run: Run,
  property: AnyProperty,
  reader: (view: AnyView) => unknown,
): ExplanationSentence[] {
  const last = viewOf(run.system, run.last)
  const down = run.system.cluster.nodes.map(({ id }) => id).filter((id) => !last.isUp(id))
  // The hint suggests changing the property, which only its author can do.
  if (down.length === 0 || isShipped(predicateOf(property))) return []
  const reads = trackReads(last, ignoringErrors(reader), 'fields')
  const cited = down.flatMap((id) => {
    const own = reads.filter(({ node }) => node === id)
    return own.length === 0 || own.some(({ source }) => source === 'isUp') ? [] : [{ id, own }]
  })
  if (cited.length === 0) return []
  const advised = cited.find(({ id, own }) => !isInvariant(property) || !outlastsRestart(run, id, own))
  const advice = advised === undefined ? [] : [{ parts: [adviceFor(property, advised.id)] }]
  return [...cited.map(({ id, own }) => describeCrash(run, id, own)), ...advice]
}

/** Whether the node can restart with the same values. A test of `isUp` would then only delay the violation by one step. */
function outlastsRestart(run: Run, node: string, reads: readonly StateRead[]): boolean {
  const outcome = catchModelError(() => {
    const restarted = run.prefix(run.length)
    const restart = restarted.resolve({ type: 'restart', node })
    if (restart === undefined) return false
    restarted.take(restart)
    const [down, up] = [viewOf(run.system, run.last), viewOf(run.system, restarted.last)]
    return reads.every(({ value }) => is(value(down), value(up)))
  })
  return outcome === true
}

/** A property may throw because of a field that the crash has reset. What it read until then still counts. */
const ignoringErrors =
  (reader: (view: AnyView) => unknown) =>
  (view: AnyView): void => {
    try {
      reader(view)
    } catch {}
  }

function describeCrash(run: Run, id: string, reads: readonly StateRead[]): ExplanationSentence {
  const viewAfter = (step: number): AnyView => viewOf(run.system, run.states[step]!)
  const step = lastChange(run.length, (at) => viewAfter(at).isUp(id), is)
  if (step === 0) return { parts: [`${id} has been down from the start.`] }
  const [initial, before, after] = [0, step - 1, step].map(viewAfter) as [AnyView, AnyView, AnyView]
  const lost = reads.filter(({ value }) => !is(value(before), value(after)))
  const names = lost.slice(0, FIELDS_MAX).map(({ name }) => (name === id ? 'its state' : name))
  const more = lost.length > FIELDS_MAX ? ` and ${lost.length - FIELDS_MAX} more` : ''
  // A buffered role falls back to what it has synced.
  const isInitial = lost.every(({ value }) => is(value(initial), value(after)))
  const target = !isInitial ? '' : lost.length === 1 ? ' to its initial value' : ' to their initial values'
  const effect = lost.length === 0 ? '' : `, which reset ${names.join(', ')}${more}${target}`
  return { parts: mergeText([`${id} is down: it crashed `, { step }, `${effect}.`]) }
}

function adviceFor(property: AnyProperty, id: string): string {
  const rule = isStepProperty(property) ? property.step : undefined
  if (rule?.form !== 'node')
    return `Properties also see nodes that are down. If this one is about running nodes only, test isUp('${id}').`
  return rule.field === undefined
    ? "A rule about one node also sees its crashes, and has no isUp. To exempt them, test event.type === 'crash'."
    : 'A rule about one node also sees its crashes, and has no isUp. Make the field durable, or exempt crashes with { volatile: true }.'
}
