/** Describes a trace's origin, fault budgets and initial state. */

import { BUDGETS, comesWithCrash, eventDefinitionOf, eventOfBudget } from '../../kernel/base/events/index.js'
import { errorsFieldOf } from '../../kernel/base/index.js'
import { canonicalText, type Json } from '../../kernel/index.js'
import { freeTimerFiredBy } from '../free-timers.js'
import type { Trace, TraceNode } from '../trace.js'
import { entryLines, type FrameEntry } from './frame.js'
import { lassoWords } from './lasso.js'
import { withCommas, workloadsText } from './numbers.js'
import type { Pen } from './pen.js'
import { nodesMentionedIn } from './scene.js'
import { escapeInvisible, widthOf } from './text.js'
import { isComposite, shapeOf } from './words/shape.js'
import { valueWords } from './words/value.js'
import { WidthLimit } from './words/width-limit.js'
import { type Phrase, phrase, wrapPhrases } from './wrap.js'

export function headerLines(
  trace: Trace,
  width: number,
  limit: WidthLimit,
  pen: Pen,
  title: readonly Phrase[],
): string[] {
  const about = [phrase(variantName(trace), 'strong'), ...aboutPhrases(trace, limit.within(width - 4))]
  return [
    ...wrapPhrases(title, width, pen, { separator: '', indent: 2 }).map(({ printed }) => printed),
    ...indentedLines(about, width, pen),
    ...indentedLines(budgetPhrases(trace), width, pen),
    ...entryLines(startEntry(trace, limit, true), width, pen),
  ]
}

/** Lines that the initial state may take in a summary before it is reduced to the deciding fields. */
const START_LINES = 2

/** Describes the initial state. Maps of records are omitted as bookkeeping unless the explanation names them. */
export function startEntry(trace: Trace, limit: WidthLimit, isSummary = false): FrameEntry {
  const label = 'At the start'
  const mentioned = nodesMentionedIn(trace)
  const isBookkeeping = (field: string, value: Json | undefined): boolean => {
    const shape = shapeOf(value)
    return !mentioned.has(field) && shape.kind === 'map' && shape.entries.some(([, entry]) => isComposite(entry))
  }
  const items = startPhrases(trace, limit, isSummary ? isBookkeeping : undefined)
  const width = items.reduce((sum, { text }) => sum + widthOf(text), 0)
  if (!isSummary || width <= START_LINES * limit.width) return { label, items }
  const isDeciding = (field: string): boolean =>
    mentioned.has(field) || trace.reads?.some((name) => name.endsWith(`.${field}`)) === true
  return {
    label,
    items: startPhrases(trace, limit, (field, value) => isBookkeeping(field, value) || !isDeciding(field)),
  }
}

const indentedLines = (phrases: readonly Phrase[], width: number, pen: Pen): string[] =>
  wrapPhrases(phrases, width - 2, pen, { separator: ' ·', apart: 1, indent: 2 }).map(({ printed }) => `  ${printed}`)

/** Describes the trace's configuration, origin, length and minimality. */
export function aboutPhrases(trace: Trace, limit: WidthLimit, hasFoundLabel = false): Phrase[] {
  return [
    phrase(configWords(trace, limit)),
    ...shrunkScenarioPhrases(trace, limit),
    phrase(originWords(trace, hasFoundLabel)),
    phrase(lengthWords(trace)),
    // Minimality is meaningless without a violation.
    ...(trace.verdict === undefined && !trace.origin.isFromTest
      ? [phrase(lassoWords(trace) ?? minimalityWords(trace))]
      : []),
    ...(trace.lasso !== undefined && trace.minimality === 'shortest' ? [phrase(minimalityWords(trace))] : []),
  ]
}

export function variantName({ protocol, variant }: Trace): string {
  return variant === null ? protocol : `${protocol}/${variant}`
}

/** Fits the configuration on one line by dropping empty fields, then nested ones. `…` marks the latter. */
export function configWords({ config }: Trace, given: WidthLimit): string {
  const name = config.name === null ? 'config ' : `config ${escapeInvisible(config.name)} `
  const limit = new WidthLimit(given.width - widthOf(name) - 2)
  const whole = valueWords(config.value, limit)
  if (!whole.includes('…')) return name + whole
  const flat = valueWords(withoutRecordFields(config.value), limit.within(limit.width - 3))
  const value = flat === '{}' || !flat.endsWith('}') ? whole : flat.replace(/(, …)?\}$/, ', …}')
  if (value.includes('…')) given.noteCut()
  return name + value
}

/** Describes how shrinking changed the scenario: `reduced to participants 2 (from 3), 2 of 4 operations`. */
function shrunkScenarioPhrases(trace: Trace, limit: WidthLimit): Phrase[] {
  const { workload, clients } = trace
  const parts = [
    ...shrunkFieldWords(trace, limit),
    ...(workload === undefined ? [] : workloadWords(workload, clients.length)),
  ]
  return parts.length === 0 ? [] : [phrase(`reduced to ${parts.join(', ')}`)]
}

export function shrunkFieldWords({ config: { value, instead = {} } }: Trace, limit: WidthLimit): string[] {
  const now = (value ?? {}) as { readonly [field: string]: Json }
  return Object.entries(instead).map(([field, before]) => {
    const [is, was] = [now[field] ?? null, before].map((json) => valueWords(json, limit))
    return `${escapeInvisible(field)} ${is} (from ${was})`
  })
}

function workloadWords({ operations, of }: NonNullable<Trace['workload']>, clients: number): string[] {
  const left = operations.flat().length
  const ofClients = clients < of.clients ? [`${clients} of ${of.clients} clients`] : []
  const ofOperations = left < of.operations ? [`${left} of ${of.operations} operations`] : []
  const words = [
    ...(of.workloads === undefined ? [] : [`1 of ${workloadsText(of.workloads)}`]),
    ...ofClients,
    ...ofOperations,
  ]
  return words.length > 0 ? words : ['simpler operations']
}

function withoutRecordFields(config: Json): Json {
  const shape = shapeOf(config)
  if (shape.kind !== 'record') return config
  const isFlat = (value: Json) => !isComposite(value) || (Array.isArray(value) && !value.some(isComposite))
  return Object.fromEntries(shape.fields.filter(([, value]) => isFlat(value)))
}

/** @param hasFoundLabel whether the text follows the label `Found`, which it then does not repeat */
export function originWords({ origin }: Pick<Trace, 'origin'>, hasFoundLabel = false): string {
  if (origin.by === 'hand') return 'taken by hand'
  if (origin.by === 'log') return `${hasFoundLabel ? '' : 'found '}in a log`
  if (origin.script !== undefined) return `${hasFoundLabel ? '' : 'found '}by following the script`
  if (origin.isFromTest) return `${hasFoundLabel ? '' : 'found '}by the test`
  if (origin.seed === null) return `${hasFoundLabel ? '' : 'found '}by exhaustive search`
  return `seed ${origin.seed}, ${origin.run === null ? 'guided search' : `run ${origin.run}`}`
}

export function lengthWords({
  steps,
  origin,
}: { readonly steps: { readonly length: number } } & Pick<Trace, 'origin'>): string {
  const count = `${steps.length} ${steps.length === 1 ? 'step' : 'steps'}`
  return origin.steps > steps.length ? `${count} (shrunk from ${origin.steps})` : count
}

const AMONG_WORDS: Readonly<Record<NonNullable<Trace['searched']>['among'], string>> = {
  all: '',
  'as many faults': ' with as many faults and timeouts',
  'like events': ' with similar events',
}

export function minimalityWords(
  trace: Pick<Trace, 'minimality' | 'searched'> & Partial<Pick<Trace, 'origin' | 'steps'>>,
): string {
  const { minimality, searched, origin, steps } = trace
  const states = searched === undefined ? '' : `${withCommas(searched.states)} states`
  const among = searched === undefined ? '' : AMONG_WORDS[searched.among]
  switch (minimality) {
    case 'shortest':
      return states === ''
        ? 'shortest possible'
        : `shortest ${among === '' ? 'possible' : among.trim()} (${states} searched)`
    case '1-minimal':
      return states === ''
        ? '1-minimal (no step can be removed)'
        : `1-minimal (no step can be removed; no shorter one${among} found in ${states})`
    case 'unshrunk':
      return origin && steps && origin.steps > steps.length ? 'may not be minimal' : 'not shrunk'
  }
}

/**
 * Lists the fields whose initial values differ between nodes of one role: `server1 log [no-op(term 1)] ·
 * server2 log []`. Empty if all such nodes start alike.
 */
export function startPhrases(
  { nodes }: Trace,
  limit: WidthLimit,
  isLeftOut: (field: string, value: Json | undefined) => boolean = () => false,
): Phrase[] {
  const fieldsOf = ({ initial }: TraceNode) => (initial ?? {}) as { readonly [field: string]: Json }
  const differing = (role: string): string[] => {
    const own = nodes.filter((node) => node.role === role).map(fieldsOf)
    return Object.keys(own[0] ?? {})
      .filter((field) => new Set(own.map((fields) => canonicalText(fields[field] ?? null))).size > 1)
      .filter((field) => {
        const isCut = own.some((fields) => isLeftOut(field, fields[field]))
        if (isCut) limit.noteCut()
        return !isCut
      })
  }
  return nodes.flatMap((node) => {
    const words = differing(node.role).map(
      (field) => `${escapeInvisible(field)} ${valueWords(fieldsOf(node)[field], limit)}`,
    )
    return words.length === 0 ? [] : [phrase(`${escapeInvisible(node.id)} ${words.join(', ')}`)]
  })
}

/** Lists the fault budgets and their use: `budget used: crash 1 of 1 · loss 0 of 2`. */
export function budgetPhrases({ budgets, steps, machine, ...trace }: Trace): Phrase[] {
  // A machine has no budgets: its faults are ordinary actions.
  if (machine) return []
  const used = new Map<string, number>()
  const fired = new Set<string>()
  for (const { event } of steps) {
    const timer = freeTimerFiredBy(trace, event)
    if (timer) fired.add(escapeInvisible(timer))
    else for (const name of eventDefinitionOf(event)?.spends ?? []) used.set(name, (used.get(name) ?? 0) + 1)
  }
  const allowed = Object.entries(budgets).filter(
    ([name, budget]) => used.has(name) || (budget !== 0 && !comesWithCrash(name, budget ?? Infinity)),
  )
  const items = allowed.map(([name, budget]) => {
    const spent = used.get(name) ?? 0
    const limit = budget === null ? '(no limit)' : `of ${budget}`
    return phrase(`${BUDGET_WORDS.get(name) ?? escapeInvisible(name)} ${spent} ${limit}`, spent > 0 ? 'fault' : 'dim')
  })
  const [first, ...rest] = items
  const free = [...fired].map((timer) => phrase(`added timer ${timer} not counted`, 'dim'))
  // A trace lacks the protocol, which would tell what `errors` means. An error, however, is always a choice.
  const hasChoice = steps.some(({ event }) => 'choice' in event && event.choice !== undefined)
  const onlyErrors = hasChoice && errorsFieldOf(trace.config.value) > 0 ? ' other than errors' : ''
  if (first === undefined) return [phrase(`no faults${onlyErrors} allowed`, 'dim'), ...free]
  return [{ ...first, text: `budget used: ${first.text}` }, ...rest, ...free]
}

/** Display names for the budgets whose keys are not self-explanatory. */
const BUDGET_WORDS: ReadonlyMap<string, string | undefined> = new Map(
  BUDGETS.map((name) => [name, eventOfBudget(name).budget.label]),
)
