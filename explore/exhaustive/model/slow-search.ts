/** Names the line of a machine that keeps its search from reusing results, and says what to write instead. */

import { isMap, isRecord, isSet } from 'immutable'
import {
  type DiagnosticReport,
  declarationOf,
  findKeyInCall,
  type ModelWarning,
  makeWarning,
  type SourceLocation,
} from '../../../kernel/guards/index.js'
import type { MachineSystem } from '../../../kernel/machine/index.js'
import { spreadListsOf, spreadValuesOf } from '../../../kernel/machine/members/index.js'
import type { Variable } from '../../../kernel/machine-adapter/internal.js'
import type { MachineRowModel } from '../../engine/machine-rows.js'
import type { Misses, MissTally } from '../../engine/miss-tally.js'

/** Fewer calls take less than a second, and fewer for each state do not decide the time of a search. */
const CALLS_MIN = {
  ofOne: { total: 40_000, perState: 0.25 },
  /** Such a call takes longer, and often goes on to try each member. */
  ofOneThatLists: { total: 20_000, perState: 0.1 },
  ofAll: { total: 100_000, perState: 1 },
}
/** A variable with fewer values than this cannot be the main reason for the calls. */
const VALUES_MIN = 1_000

interface Culprit {
  readonly subject: string
  readonly misses: Misses
  readonly locate: () => SourceLocation | undefined
}

export function withSlowSearchNote(
  report: DiagnosticReport,
  { system, misses }: MachineRowModel,
  properties: readonly { readonly name: string }[],
  states: number,
): DiagnosticReport {
  const warning = slowSearchNote(system, properties, misses, states)
  return warning === undefined ? report : { ...report, suspicions: [...report.suspicions, { warning, unless: [] }] }
}

function slowSearchNote(
  system: MachineSystem,
  properties: readonly { readonly name: string }[],
  { actions, predicates, count }: MissTally,
  states: number,
): ModelWarning | undefined {
  const declared = (part: object | undefined) => part && declarationOf(part)?.location
  const inMachine = (...keys: string[]) => findKeyInCall(declared(system.machine), ...keys)
  const locateAction = (name: string) =>
    system.actions.find(({ action }) => action === name)?.origin?.locate() ?? inMachine('actions', name)
  const locatePredicate = (subject: string) =>
    declared(properties.find(({ name }) => subject === `property '${name}'`)) ?? inMachine(subject)
  const culprits: Culprit[] = [
    ...[...actions].map(([subject, misses]) => ({ subject, misses, locate: () => locateAction(subject) })),
    ...[...predicates].map(([subject, misses]) => ({ subject, misses, locate: () => locatePredicate(subject) })),
  ]
  const [culprit] = culprits.toSorted((a, b) => b.misses.count - a.misses.count)
  if (culprit === undefined) return undefined
  const read = system.layout.variables.filter(({ fields }) => fields.some((field) => culprit.misses.read.has(field)))
  const listing = findListing(read, culprit)
  const areMany = (calls: number, { total, perState }: typeof CALLS_MIN.ofAll) =>
    calls >= Math.max(total, perState * states)
  const ownMin = listing === undefined ? CALLS_MIN.ofOne : CALLS_MIN.ofOneThatLists
  if (!areMany(culprit.misses.count, ownMin) && !areMany(count, CALLS_MIN.ofAll)) return undefined
  const { cause, location = culprit.locate() ?? declared(system.machine) } = listing ?? explainReads(read, culprit)
  return location && makeWarning('slow-search', `the search is slow, because ${cause}`, location)
}

interface Explanation {
  readonly cause: string
  readonly location?: SourceLocation
}

function findListing(read: readonly Variable[], { misses }: Culprit): Explanation | undefined {
  const sites = read.flatMap((variable) =>
    [...spreadValuesOf(variable), ...spreadListsOf(variable)].flatMap(({ listings: { commonest }, plan }) =>
      commonest ? [{ ...commonest, variable, plan }] : [],
    ),
  )
  const [site] = sites.toSorted((a, b) => b.listings - a.listings)
  if (site === undefined || 2 * site.listings * site.variable.fields.length < misses.count) return undefined
  const { variable, plan, location, hasDoubt } = site
  if (plan.kind === 'list') {
    const effect = `this line reads all elements of ${variable.name}, so its results can seldom be reused`
    const advice =
      'use only size, get, first, last, push, shift, pop and slice, and check an element when it is at one end'
    return { cause: `${effect}; ${advice}`, location }
  }
  const [parts, lookup, options] =
    plan.kind === 'set' ? ['members', 'has', 'it'] : ['entries', 'get', `${variable.name}.keys()`]
  const effect = `this line reads many ${parts} of ${variable.name} at once, so its results can seldom be reused`
  const advice = hasDoubt
    ? 'write its callback, and the functions that it calls, without assignments, loops or exceptions'
    : plan.scans
      ? `call ${lookup}, size, some, every or a narrow filter on ${variable.name} itself, or pass ${options} to choose without a spread`
      : `look ${parts} up with ${lookup}, or split ${variable.name} with each(keys, anyValue())`
  return { cause: `${effect}; ${advice}`, location }
}

function explainReads(read: readonly Variable[], { subject }: Culprit): Explanation {
  const nested = read.find((variable) => spreadValuesOf(variable).some(({ slots }) => slots.values.size >= VALUES_MIN))
  if (nested?.kind === 'any-value')
    return {
      cause: `${subject} reads whole values of the Map ${nested.name}, which are so many that its results can seldom be reused; declare ${nested.name} as each(keys, anyValue())`,
    }
  const fields = read.flatMap((variable) => variable.fields.map((field) => ({ variable, field })))
  const [largest] = fields.toSorted((a, b) => b.field.known() - a.field.known())
  const names = read.map(({ name }) => name).join(', ')
  if (largest === undefined || largest.field.known() < VALUES_MIN)
    return {
      cause: `${subject} reads so much of ${names} that its results can seldom be reused; test its cheapest condition first, or split it into parts that read less`,
    }
  const { variable, field } = largest
  const effect = `${subject} reads all of ${variable.name}, which has so many values that its results can seldom be reused`
  return { cause: `${effect}; ${adviceFor(field.valueOf(field.known() - 1))}` }
}

function adviceFor(value: unknown): string {
  if (isRecord(value)) return 'make each of its fields a variable'
  if (isSet(value) || isMap(value)) return 'split it with each(keys, anyValue()), or leave fields out of its members'
  return 'bound it more tightly, or keep its independent parts in variables of their own'
}
