/**
 * Compares how a mutant and its original can end. An outcome is what remains in a quiescent state: the responses to the
 * clients, and the fields that survive the crashes of the configuration.
 */
import { canStopNodes } from '../../../kernel/base/events/index.js'
import {
  type AnyProtocol,
  type AnyView,
  canonicalText,
  type Json,
  System,
  type SystemOptions,
  toJson,
  viewOf,
} from '../../../kernel/index.js'
import { fieldsOf } from '../../../kernel/value/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { replayTrace, type Trace } from '../../../traces/index.js'
import { valueWords } from '../../../traces/render/index.js'
import { searchOf } from '../../exhaustive/sound-search.js'
import { CallRecorder } from './call-recorder.js'
import type { RoleState } from './handler-mutant.js'

/** Canonical JSON text by part: `responses`, or `role.field` with one value per node of the role. */
export type QuiescentOutcome = Readonly<Record<string, string>>

export interface OutcomeLimits {
  readonly states: number
  /** Handler calls, which dominate the time of a search with many distinct node states. */
  readonly calls: number
}

export interface FieldDifference {
  readonly field: string
  readonly mutant: string
  readonly original: string
}

export type OutcomeComparison =
  /** `incomplete`: the mutant's search hit a limit before it found a new outcome. */
  | { readonly kind: 'same' | 'incomplete' }
  /** `trace` is a shortest run of the original to an outcome that the mutant lacks. */
  | { readonly kind: 'fewer'; readonly trace: Trace }
  /** `trace` is a shortest run of the mutant to a new outcome. `fields` covers all its new outcomes. */
  | {
      readonly kind: 'new'
      readonly trace: Trace
      readonly differences: readonly FieldDifference[]
      readonly fields: readonly string[]
    }

/** Bounds the comparisons of new outcomes with the original's, of which there is one per pair. */
const PAIRS_MAX = 200_000
const DIFFERENCES_SHOWN = 3
/** The difference between any outcome and a protocol that has none. */
const TERMINATION: FieldDifference = {
  field: 'termination',
  mutant: 'a quiescent state',
  original: 'no quiescent state',
}

type OutcomeReader = (view: AnyView) => QuiescentOutcome

/** Returns all outcomes of the protocol, or undefined if its search hits a limit. */
export function findOutcomes(
  protocol: AnyProtocol,
  options: SystemOptions,
  limits: OutcomeLimits,
): { readonly outcomes: QuiescentOutcome[]; readonly states: number } | undefined {
  const { outcomes, states, isComplete } = searchOutcomes(protocol, options, limits, outcomeReader(protocol, options))
  return isComplete ? { outcomes, states } : undefined
}

/** `known` is the result of `findOutcomes` for the original. */
export function compareOutcomes(
  { original, mutant }: { readonly original: AnyProtocol; readonly mutant: AnyProtocol },
  known: readonly QuiescentOutcome[],
  options: SystemOptions,
  limits: OutcomeLimits,
): OutcomeComparison {
  const read = outcomeReader(original, options)
  const explainNew = (view: AnyView): string[] =>
    known.length === 0
      ? ['It comes to an end. No run of the original does.']
      : differencesFromNearest(read(view), known)
          .slice(0, DIFFERENCES_SHOWN)
          .map(
            ({ field, mutant, original }) =>
              `It ends with ${field} = ${readable(field, mutant)}. No run of the original ends like this; the most similar has ${readable(field, original)}.`,
          )
  const isKnown = amongProperty('the run ends as the original can', known, read, explainNew)
  const { outcomes, isComplete, trace } = searchOutcomes(mutant, options, limits, read, isKnown)
  if (trace !== undefined) {
    const system = new System(mutant, { ...options, ...(trace.workload && { workload: trace.workload.operations }) })
    const differences = differencesFromNearest(read(viewOf(system, replayTrace(trace, system).last)), known)
    const keys = new Set(known.map(keyOf))
    const novel = outcomes.filter((each) => !keys.has(keyOf(each))).slice(0, Math.ceil(PAIRS_MAX / (known.length + 1)))
    const all = [...differences, ...novel.flatMap((each) => differencesFromNearest(each, known))]
    return { kind: 'new', trace, differences, fields: [...new Set(all.map(({ field }) => field))].sort() }
  }
  if (!isComplete) return { kind: 'incomplete' }
  if (outcomes.length === known.length) return { kind: 'same' }
  const explainLost = (view: AnyView): string[] => [
    'This is a run of the original. No run of the mutant ends like it.',
    ...differencesFromNearest(read(view), outcomes)
      .slice(0, outcomes.length > 0 ? DIFFERENCES_SHOWN : 0)
      .map(
        ({ field, mutant: own, original: nearest }) =>
          `It ends with ${field} = ${readable(field, own)}; the most similar run of the mutant has ${readable(field, nearest)}.`,
      ),
  ]
  const isKept = amongProperty('the run ends as the mutant can', outcomes, read, explainLost)
  return { kind: 'fewer', trace: searchOutcomes(original, options, limits, read, isKept).trace! }
}

/** Writes a part of an outcome as traces write values. */
function readable(field: string, part: string): string {
  const value: Json = JSON.parse(part)
  return field === 'responses' ? `[${(value as Json[][]).map(responseText).join(', ')}]` : valueWords(value)
}

const RESPONSE_WORDS: Readonly<Record<string, string>> = { ok: 'ok', fail: 'failed', info: 'outcome unknown' }

/** Example: `write(1) failed`. */
function responseText([f, ...rest]: readonly Json[]): string {
  const values = rest.slice(0, -1).map((value) => valueWords(value))
  return `${f}(${values.join(', ')}) ${RESPONSE_WORDS[String(rest.at(-1))]}`
}

const keyOf = (outcome: QuiescentOutcome): string => Object.values(outcome).join('\n')

function amongProperty(
  name: string,
  outcomes: readonly QuiescentOutcome[],
  read: OutcomeReader,
  explain: (view: AnyView) => string[],
): AnyProperty {
  const keys = new Set(outcomes.map(keyOf))
  return { kind: 'finally', name, holds: (view: AnyView) => keys.has(keyOf(read(view))), explain }
}

/** A `finally` property collects the outcomes, so the engine calls back only for distinct quiescent states. */
function searchOutcomes(
  protocol: AnyProtocol,
  options: SystemOptions,
  { states, calls }: OutcomeLimits,
  read: OutcomeReader,
  wanted?: AnyProperty,
): { outcomes: QuiescentOutcome[]; states: number; isComplete: boolean; trace: Trace | undefined } {
  // A search also evaluates every property on the initial state, quiescent or not. So a second property tells whether that
  // outcome is real.
  const system = new System(protocol, options)
  const initial = read(viewOf(system, system.initial))
  const initialKey = keyOf(initial)
  const found = new Map<string, QuiescentOutcome>()
  const collect = (view: AnyView): boolean => {
    const outcome = read(view)
    const key = keyOf(outcome)
    if (key !== initialKey) found.set(key, outcome)
    return true
  }
  const collectors: AnyProperty[] = [
    { kind: 'finally', name: 'changed', holds: (view: AnyView) => keyOf(read(view)) !== initialKey },
    { kind: 'finally', name: 'outcomes', holds: collect },
  ]
  const recorder = new CallRecorder(protocol)
  const search = searchOf(recorder.protocol, [...collectors, ...(wanted ? [wanted] : [])], {
    system: { ...options, checkPurity: false },
    reductions: { obsolete: true },
    limits: { states },
    untilDecided: true,
    skipsProgress: true,
  })
  try {
    const { end, findings, distinct } = search.run(() => (recorder.calls > calls ? 'call limit' : undefined))
    const outcomes = [...(findings[0]!.length === undefined ? [] : [initial]), ...found.values()]
    const trace =
      findings[2]?.length === undefined ? undefined : search.counterexample(wanted!.name, { modelFile: null })
    return { outcomes, states: distinct, isComplete: end === 'complete', trace }
  } finally {
    search.release()
  }
}

/** The original decides which fields count, because a mutant may have fewer durable ones. */
function outcomeReader(original: AnyProtocol, options: SystemOptions): OutcomeReader {
  const { cluster, locals, initial } = new System(original, options)
  const roles = [...new Set(cluster.nodes.map(({ role }) => role))].map((role) => {
    const node = cluster.nodes.findIndex((each) => each.role === role)
    const { durable, reliable } = cluster.nodes[node]!.definition
    const all = fieldsOf(locals.stateOf(initial[node]!) as object)
    return { role, fields: reliable ? all : (durable ?? (canStopNodes(cluster.budgets) ? [] : all)) }
  })
  const clients = cluster.clients.length
  return ({ nodes, history }) => {
    const responses = history
      .filter(({ type }) => type !== 'invoke')
      // By client, and then in that client's order: after an `info`, it continues under a higher process number.
      .sort((a, b) => (a.process % clients) - (b.process % clients) || a.process - b.process)
      .map(({ f, type, key, value }) => [f, ...[key, value].filter((each) => each != null), type])
    const outcome: Record<string, string> = { responses: canonicalText(responses as Json) }
    for (const { role, fields } of roles)
      for (const field of fields) {
        const values = (nodes[role] as readonly RoleState[]).map((state) => toJson(state.get(field)) ?? null)
        outcome[`${role}.${field}`] = canonicalText(values.length === 1 ? values[0]! : values)
      }
    return outcome
  }
}

const differencesBetween = (mutant: QuiescentOutcome, original: QuiescentOutcome): FieldDifference[] =>
  Object.keys(mutant)
    .filter((field) => mutant[field] !== original[field])
    .map((field) => ({ field, mutant: mutant[field]!, original: original[field]! }))

/** The nearest outcome differs in the fewest fields. Among those, one with the same responses is preferred. */
function differencesFromNearest(outcome: QuiescentOutcome, known: readonly QuiescentOutcome[]): FieldDifference[] {
  if (known.length === 0) return [TERMINATION]
  const fields = Object.keys(outcome)
  let [nearest, least] = [known[0]!, Infinity]
  for (const other of known) {
    let distance = outcome.responses === other.responses ? 0 : 0.5
    for (const field of fields) if (outcome[field] !== other[field]) distance++
    if (distance < least || (distance === least && keyOf(other) < keyOf(nearest))) [nearest, least] = [other, distance]
  }
  return differencesBetween(outcome, nearest)
}
