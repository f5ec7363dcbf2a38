/** What a predicate reads in the last state of a run, and when each of those values last changed. */

import { is } from 'immutable'
import { isRecord } from '../../../kernel/base/index.js'
import type { KindJudgedOn } from '../../../kernel/base/property-kinds/index.js'
import { type AnyView, canonicalText, type Json, type Run, systemKind, toJson, viewOf } from '../../../kernel/index.js'
import { MACHINE_NODE, machineOf, packedStateOf } from '../../../kernel/machine-adapter/internal.js'
import { ofMachine } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { ExplanationSentence, SentencePart } from '../../../traces/explanation/index.js'
import { comparedValueWords } from '../../../traces/render/words/index.js'
import { focusOf, isListSource, listWords } from './list-reads.js'
import { machineValuesRead } from './machine-values.js'
import { membersReadWords } from './member-reads.js'
import { answerWithRead, type ReadDepth, recordFieldsRead, type StateRead, trackReads } from './tracked-reads.js'
import { lastChange, mergeText, type ValueRead } from './value-sentences.js'

type Reader = (view: AnyView) => unknown
type PredicateProperty = Exclude<AnyProperty, { readonly kind: KindJudgedOn<'histories'> }>

const NAMED_MAX = 6

interface ReadTracker {
  values(run: Run, property: PredicateProperty): ValueRead[]
  fields(run: Run, reader: Reader): StateRead[]
}

const trackerOf = ({ system }: Run): ReadTracker =>
  system.cluster.protocol.definition.machine === undefined
    ? { values: entriesRead, fields: fieldReads }
    : { values: variablesRead, fields: variableReads }

export const valuesRead = (run: Run, property: PredicateProperty): ValueRead[] => trackerOf(run).values(run, property)

function entriesRead(run: Run, property: PredicateProperty): ValueRead[] {
  const last = viewOf(run.system, run.last)
  const reads = shownReads(run, property.holds, 'entries')
  const fields = recordFieldsRead(last, property.holds)
  const pathOf = ({ name, node = '' }: StateRead): string => name.slice(node.length)
  /** A property that reads the same part of several nodes probably compares them. Otherwise, any two values may be. */
  const comparedWith = (read: StateRead): unknown[] => {
    const others = reads.filter((each) => each !== read && each.source === read.source)
    const alike = others.filter((each) => pathOf(each) === pathOf(read))
    return (alike.length > 0 ? alike : others).map((each) => each.value(last))
  }
  const describerOf = (read: StateRead): ((width: number) => string) => {
    const { source, name } = read
    const answerWith = (value: unknown): unknown => answerWithRead(last, property.holds, read, value)
    // Between nodes, the members that differ say more.
    const isCompared = reads.some((each) => each !== read && pathOf(each) === pathOf(read))
    if (!isListSource(source))
      return (width) =>
        (isCompared ? undefined : membersReadWords(read.value(last), answerWith, width)) ??
        describeValue(read, read.value(last), comparedWith(read), hiddenFieldsOf(run, name), width, fields)
    const focus = focusOf(last, source, property.holds, fields)
    return (width) => listWords(source, last[source], width, focus)
  }
  return reads.map((read) => {
    const describe = describerOf(read)
    return {
      describe: (width) => `${read.name} ${read.source === 'isUp' ? 'is' : '='} ${describe(width)}`,
      since: lastChangeIn(run, read),
    }
  })
}

/** A value that a step property read, before and after the step. */
export interface StepValue {
  readonly name: string
  readonly isChanged: boolean
  before(width: number): string
  after(width: number): string
}

/** Returns the values that `holds` reads on either side of the last step of a protocol's run. */
export function stepValuesRead(run: Run, holds: (before: AnyView, after: AnyView) => unknown): StepValue[] {
  const [before, after] = run.states.slice(-2).map((state) => viewOf(run.system, state)) as [AnyView, AnyView]
  const reads = [
    ...shownReads(run.prefix(run.length - 1), (view) => holds(view, after), 'entries'),
    ...shownReads(run, (view) => holds(before, view), 'entries'),
  ]
  return [...new Map(reads.map((read) => [`${read.source} ${read.name}`, read])).values()].map((read) => {
    const textIn = (view: AnyView) => (width: number) =>
      describeValue(
        read,
        read.value(view) ?? null,
        [read.value(before), read.value(after)],
        hiddenFieldsOf(run, read.name),
        width,
      )
    return {
      name: read.name,
      isChanged: lastChangeIn(run, read) === run.length,
      before: textIn(before),
      after: textIn(after),
    }
  })
}

function variablesRead(run: Run, property: PredicateProperty): ValueRead[] {
  const running = machineOf(run.system)
  const start = startStepsOf(run)
  const path = run.states.slice(start).map((state) => packedStateOf(run.system, state))
  if (path.length === 0) return []
  return machineValuesRead(running.system, ofMachine(property).holds, path).map((read) => ({
    ...read,
    since: read.since === 0 ? 0 : read.since + start,
  }))
}

const startStepsOf = ({ system }: Run): number => systemKind(system).setupSteps(system)

function describeValue(
  { source }: StateRead,
  value: unknown,
  others: readonly unknown[],
  hidden: readonly string[],
  width: number,
  readFields?: ReadonlySet<string>,
): string {
  if (source === 'isUp') return value ? 'up' : 'down'
  if (isListSource(source)) return listWords(source, value as AnyView[typeof source], width)
  const shown = (each: unknown): Json => {
    const json = toJson(each ?? null)
    if (hidden.length === 0 || !isRecord(json)) return json
    return Object.fromEntries(Object.entries(json).filter(([field]) => !hidden.includes(field)))
  }
  return comparedValueWords(shown(value), others.map(shown), width, readFields)
}

/**
 * Returns a sentence that states when each field read by `reader` last changed, or nothing if none did. It supplements
 * explanations that describe the bad state but not its cause.
 */
export function lastChanges(run: Run, reader: Reader): ExplanationSentence[] {
  const latest = trackerOf(run)
    .fields(run, reader)
    .map((read) => ({ name: read.name, step: lastChangeIn(run, read) }))
    .filter(({ step }) => step > startStepsOf(run))
    .sort((a, b) => b.step - a.step)
    .slice(0, NAMED_MAX)
    .reverse()
  if (latest.length === 0) return []
  const named = latest.flatMap(({ name, step }, i): SentencePart[] => [
    `${i === 0 ? '' : i === latest.length - 1 ? ' and ' : ', '}${name} `,
    { step },
  ])
  return [{ parts: mergeText(['Last changed: ', ...named, '.']), kind: 'changes' }]
}

function lastChangeIn({ system, states, length }: Run, { source, value }: StateRead): number {
  // These two are plain arrays, which `is` compares by identity.
  const isArray = isListSource(source)
  const valueAfter = (step: number): unknown => {
    const found = value(viewOf(system, states[step]!))
    return isArray ? canonicalText(toJson(found)) : found
  }
  return lastChange(length, valueAfter, is)
}

function variableReads({ system, last: state }: Run, reader: Reader): StateRead[] {
  const [running, last] = [machineOf(system), viewOf(system, state)]
  const valueOf = (view: AnyView, name: string) =>
    canonicalText(running.jsonOf(view.stateOf(MACHINE_NODE) as never)[name]!)
  return running
    .readIn(() => reader(last))
    .map((name) => ({ name, field: name, source: 'state', value: (view) => valueOf(view, name) }))
}

function hiddenFieldsOf({ system }: Run, id: string): readonly string[] {
  const node = system.cluster.nodes.findIndex((each) => each.id === id)
  return node < 0 ? [] : system.locals.hiddenOf(node)
}

/** Omits the fields that roles hide. */
function shownReads(run: Run, reader: Reader, depth: ReadDepth): StateRead[] {
  const hidden = run.system.cluster.nodes.flatMap(({ id }) => hiddenFieldsOf(run, id).map((field) => `${id}.${field}`))
  return trackReads(viewOf(run.system, run.last), reader, depth).filter(({ field }) => !hidden.includes(field))
}

const fieldReads = (run: Run, reader: Reader): StateRead[] =>
  shownReads(run, reader, 'fields').filter(({ source }) => source === 'state')

/** The `reads` of a trace: the fields that `reader` reads in the last state. A trace of whole states shows every change anyway. */
export function traceReads(run: Run, reader: Reader): { readonly reads?: readonly string[] } {
  if (systemKind(run.system).recordsWholeStates) return {}
  const reads = fieldReads(run, reader).map(({ name }) => name)
  return reads.length === 0 ? {} : { reads }
}
