/** Renders a machine trace as text: the initial state in full, then the changes made by each action. */

import { ASSERTION_MARKER } from '../../kernel/assertions/index.js'
import { isRecord } from '../../kernel/base/index.js'
import { canonicalText, type Json } from '../../kernel/index.js'
import { codeLineText, type TraceCode } from '../code.js'
import type { Note } from '../headline.js'
import { explanationLines } from '../render/explanation.js'
import { lengthWords, minimalityWords, originWords } from '../render/header.js'
import { penFor } from '../render/pen.js'
import { joinedLines, type RenderOptions, WIDTH_MIN } from '../render/render.js'
import { section } from '../render/section.js'
import { escapeInvisible } from '../render/text.js'
import { changeWords, memberChangeWords } from '../render/words/change.js'
import { valueWords } from '../render/words/value.js'
import { WidthLimit } from '../render/words/width-limit.js'
import { phrase } from '../render/wrap.js'
import { actionWords } from './action-words.js'
import type { MachineTraceFile, MachineTraceStep } from './machine-trace.js'

/** Describes a lasso: `after which nothing changes`, or `of which the last 2 repeat forever`. */
export const describeMachineLasso = (start: number, steps: number): string =>
  start === steps ? 'after which nothing changes' : `of which the last ${steps - start} repeat forever`

export function originPhrases(
  { origin, steps: states, minimality, searched, lasso, verdict }: MachineTraceFile,
  hasFoundLabel = false,
): string[] {
  const steps = { length: states.length - 1 }
  if (origin !== undefined) {
    const small = minimalityWords({ minimality, searched: { ...searched, among: 'all' } })
    return [
      originWords({ origin }, hasFoundLabel),
      lengthWords({ steps, origin }),
      ...(verdict === undefined ? [small] : []),
    ]
  }
  const minimal = minimality === 'unshrunk' ? 'not shortest (found depth first)' : minimalityWords({ minimality })
  const exhaustive = { seed: null, run: null, steps: steps.length }
  return [
    originWords({ origin: exhaustive }, hasFoundLabel),
    lengthWords({ steps, origin: exhaustive }),
    lasso === undefined ? minimal : describeMachineLasso(lasso.start, steps.length),
  ]
}

/** Renders a machine's trace for the terminal, one unwrapped line per state. The text ends with a newline. */
export function renderMachineTrace(
  trace: MachineTraceFile,
  options: RenderOptions,
  notes: readonly Note[] = [],
  code?: TraceCode,
): string {
  const { steps: states, lasso, machine: target } = trace
  const pen = penFor(options)
  const width = Math.max(WIDTH_MIN, options.width)
  const steps = states.length - 1
  const start = lasso?.start
  const rows = stepRows(states).map((row, i) => {
    const mark = i === steps && trace.verdict === undefined ? '✗' : code?.cited?.includes(i) ? pen.glyphs.cited : ' '
    const location = code?.steps[i - 1]?.location
    return `${mark} ${row}${location === undefined ? '' : ` · ${escapeInvisible(codeLineText(location))}`}`
  })
  const found = originPhrases(trace, true).map((text) => phrase(text))
  return joinedLines([
    ...explanationLines({ ...trace, target }, notes, width, pen),
    ...(start === undefined || start === steps
      ? rows
      : [...rows.slice(0, start + 1), `      steps ${start + 1} to ${steps} repeat forever`, ...rows.slice(start + 1)]
    ).map((row) => pen.clean(row)),
    ...section('FOUND', [found], width, pen),
  ])
}

/** Returns one row per state, with its changes: `  2  Add    n 0→1`. */
export function stepRows(steps: readonly MachineTraceStep[]): string[] {
  const actions = steps.map(({ action }) => actionWords(action ?? 'start'))
  const width = Math.max(...actions.map(({ length }) => length))
  return steps.map(({ state, details = [] }, i) => {
    const words = [stateChanges(steps[i - 1]?.state, state), ...details].join(' · ')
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
): string[] =>
  Object.entries(now).flatMap(([variable, value]) => {
    if (variable === ASSERTION_MARKER) return value === null ? [] : ['assertion failed']
    return change(variable, before?.[variable], value)
  })

/** Formats `big 5→2`. For a function, record or set, lists only the entries that differ. */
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
  const [earlier, later] = [entriesOf(before), entriesOf(now)]
  if (earlier === undefined || later === undefined)
    return [changeWords(name, { path: [], before, after: now }, new WidthLimit(Number.POSITIVE_INFINITY))]
  return [...new Map([...earlier, ...later])].flatMap(([text, { key }]) =>
    change(`${name}.${key}`, earlier.get(text)?.value, later.get(text)?.value),
  )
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
