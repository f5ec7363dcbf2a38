/** Formats advice as the line `Fix` of a counterexample. */
import { isRecord } from '../../../kernel/base/index.js'
import { formatSettings, type Json, toJson } from '../../../kernel/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { findTitle } from '../../../traces/index.js'
import { count } from '../../../traces/render/index.js'
import { diffConfig } from '../../vary/config-patches.js'
import type { ConfigPatch, RecheckBound, RejectedRemedy, VerifiedRemedy } from './result.js'

export function formatFix(
  suite: Suite,
  failing: object,
  { patch, config, bound, breaks, mayBreak }: VerifiedRemedy,
  violationSteps: number,
): string {
  const changes = listChanges(suite, failing, patch).map(({ to, from }) =>
    from === undefined ? to : `${to} (now ${from})`,
  )
  const named = typeof config === 'string' ? `, as in --config ${config}` : ''
  const list = (lead: string, names: readonly string[]): string =>
    names.length === 0 ? '' : ` ${lead} ${names.map((name) => `'${findTitle(suite.properties, name)}'`).join(', ')}.`
  const cost = list('This gives up', breaks) + list('The suite expects it to break', mayBreak)
  return `Set ${changes.join(', ')}${named}. Rechecked with nothing else changed: ${formatBound(bound, violationSteps)}.${cost}`
}

/** The text of a fix without the number of the run that failed before, which only a verbose report gives. */
export const withoutRunNumber = (text: string): string => text.replace(/ \(run \d+ failed before\)/, '')

export function formatRejections(suite: Suite, failing: object, rejected: readonly RejectedRemedy[]): string[] {
  return rejected.map(({ patch, reason }) => {
    const changes = listChanges(suite, failing, patch).map(({ to }) => to)
    return `Tried ${changes.join(', ')}: ${reason}.`
  })
}

function formatBound(
  { complete, states, steps, sampled, counterexampleSteps, upTo }: RecheckBound,
  violationSteps: number,
): string {
  const control = sampled?.unpatchedFailsAt === undefined ? '' : ` (run ${sampled.unpatchedFailsAt} failed before)`
  const parts = [
    ...(sampled === undefined
      ? []
      : [`in ${count(sampled.runs, 'run')} of up to ${count(sampled.depth, 'step')}${control}`]),
    ...(complete ? [`in any reachable state (${count(states, 'state')})`] : []),
    // A search that ends before the length of the counterexample may pass without the remedy too.
    ...(complete || (sampled !== undefined && steps < violationSteps)
      ? []
      : [`in any state within ${count(steps, 'step')}`]),
    ...(counterexampleSteps === undefined
      ? []
      : [`within ${count(counterexampleSteps, 'step')} in this counterexample's scenario`]),
  ]
  return `no violation ${parts.join(', nor ')}${upTo === undefined ? '' : `, up to ${upTo}`}`
}

const NESTED_CHANGES_MAX = 3

interface FieldChange {
  /** `name=value`. */
  readonly to: string
  /** The current value, if the field is set. */
  readonly from: string | undefined
}

/** Uses the real system's name and spelling where the field stands for one of its settings. */
function listChanges({ protocol }: Suite, failing: object, patch: ConfigPatch): FieldChange[] {
  const before = toJson(failing) as ConfigPatch
  return Object.entries(patch).flatMap(([field, value]) => {
    const [to, from] = [value, before[field]].map(
      (each) => formatSettings(protocol.definition.fields, { [field]: each })[0],
    )
    // An object value appears as JSON if the setting has no spelling for it.
    if (to !== undefined && !to.includes('={')) return [{ to, from: from?.slice(from.indexOf('=') + 1) || undefined }]
    const nested = listNestedChanges(field, before[field], value)
    if (nested.length <= NESTED_CHANGES_MAX) return nested
    return [{ to: `${nested.length} entries of ${field} (--json lists them)`, from: undefined }]
  })
}

function listNestedChanges(path: string, before: Json | undefined, after: Json): FieldChange[] {
  if (isRecord(before) && isRecord(after) && Object.keys(before).every((key) => key in after))
    return Object.entries(diffConfig(before, after)).flatMap(([key, value]) =>
      listNestedChanges(`${path}.${key}`, before[key], value),
    )
  return [{ to: `${path}=${formatValue(after)}`, from: before === undefined ? undefined : formatValue(before) }]
}

const formatValue = (value: Json): string =>
  typeof value === 'string' && /^[\w.-]+$/.test(value) ? value : JSON.stringify(value)
