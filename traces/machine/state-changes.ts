/** Describes the difference between two states of a machine. */

import { isRecord } from '../../kernel/base/index.js'
import { canonicalText, type Json } from '../../kernel/index.js'
import { markerWords } from '../../kernel/vocabulary/assertions/index.js'
import { changesBetween } from '../changes.js'
import { changeWords, memberChangeWords } from '../render/words/change.js'
import { valueWords } from '../render/words/value.js'
import { WidthLimit } from '../render/words/width-limit.js'
import { shownChanges } from '../shown-changes.js'
import { actionWords } from './action-words.js'
import type { MachineTraceStep } from './machine-trace.js'
import { movesBetween, withoutPositions } from './positions.js'

/** Returns one row per state, with its changes: `  2  Add    n 0→1`. */
export function stepRows(steps: readonly MachineTraceStep[]): string[] {
  const actions = steps.map(({ action }) => actionWords(action ?? 'start'))
  const width = Math.max(...actions.map(({ length }) => length))
  return steps.map(({ state, details = [] }, i) => {
    const words = [stepWords(steps[i - 1]?.state, state), ...details].join(' · ')
    return `${String(i).padStart(3)}  ${actions[i]!.padEnd(width)}  ${words}`
  })
}

/** Describes the difference between two states, or the whole state if it has no predecessor. */
export const stateChanges = (before: MachineTraceStep['state'] | undefined, now: MachineTraceStep['state']): string =>
  variableChanges(before, now).join(', ') || 'nothing changes'

/** Like `stateChanges`, with one string per change. */
export const variableChanges = (
  before: MachineTraceStep['state'] | undefined,
  now: MachineTraceStep['state'],
): string[] => [...dataChanges(before, now), ...movesBetween(before, now)]

/** Like `variableChanges`, beside the name of the action. That shows where its process was, so a move is told only if it is all that happens. */
export function stepChanges(before: MachineTraceStep['state'] | undefined, now: MachineTraceStep['state']): string[] {
  const changes = dataChanges(before, now)
  return changes.length > 0 || before === undefined ? changes : movesBetween(before, now)
}

/** Like `stepChanges`, as one string. */
export const stepWords = (before: MachineTraceStep['state'] | undefined, now: MachineTraceStep['state']): string =>
  stepChanges(before, now).join(', ') || 'nothing changes'

const dataChanges = (before: MachineTraceStep['state'] | undefined, now: MachineTraceStep['state']): string[] =>
  Object.entries(withoutPositions(now)).flatMap(([variable, value]) => {
    const failure = markerWords(variable)
    if (failure !== undefined) return value === null ? [] : [failure]
    return change(variable, before?.[variable], value)
  })

/** Formats `big 5→2`. For a function, record or set, lists only the entries that differ, and for a list those that left or entered. */
function change(name: string, before: Json | undefined, now: Json | undefined): string[] {
  if (now === undefined) return [`${name} removed`]
  if (before === undefined) return [`${name} ${valueWords(now)}`]
  if (canonicalText(before) === canonicalText(now)) return []
  const [had, has] = [membersOf(before), membersOf(now)]
  if (had !== undefined && has !== undefined)
    return [
      ...without(has, had).map((value) => `${name} ${memberChangeWords(true, value)}`),
      ...without(had, has).map((value) => `${name} ${memberChangeWords(false, value)}`),
    ]
  if (Array.isArray(before) && Array.isArray(now) && hasEditedInnerList(before, now))
    return now.flatMap((element, i) => change(`${name}[${i}]`, before[i], element))
  const [earlier, later] = [entriesOf(before), entriesOf(now)]
  if (earlier === undefined || later === undefined)
    return [changeWords(name, { path: [], before, after: now }, new WidthLimit(Number.POSITIVE_INFINITY))]
  return [...new Map([...earlier, ...later])].flatMap(([text, { key }]) =>
    change(`${name}.${key}`, earlier.get(text)?.value, later.get(text)?.value),
  )
}

/** Whether a list keeps its elements in place, and a list inside one of them lost or gained elements. */
function hasEditedInnerList(before: readonly Json[], now: readonly Json[]): boolean {
  if (before.length !== now.length) return false
  const changes = changesBetween(before, now).map((each) => ({ node: '', ...each }))
  return shownChanges(before, now, changes).some(({ edit, path }) => edit !== undefined && path.length > 1)
}

function membersOf(value: Json): readonly Json[] | undefined {
  const elements = isRecord(value) ? value.$set : undefined
  return Array.isArray(elements) ? elements : undefined
}

function without(some: readonly Json[], others: readonly Json[]): Json[] {
  const known = new Set(others.map(canonicalText))
  return some.filter((value) => !known.has(canonicalText(value)))
}

interface Entry {
  /** The formatted key. */
  readonly key: string
  readonly value: Json
}

/** Returns the entries of a function or record, indexed by the canonical text of the key. */
function entriesOf(value: Json): ReadonlyMap<string, Entry> | undefined {
  if (!isRecord(value) || value.$set !== undefined) return undefined
  const pairs = (Array.isArray(value.$map) ? value.$map : Object.entries(value)) as readonly [Json, Json][]
  return new Map(pairs.map(([key, to]) => [canonicalText(key), { key: valueWords(key), value: to }]))
}
