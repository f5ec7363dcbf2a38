/** Writes an event, or a part of one, in the terms that a line uses for it. */

import { listText } from '../../kernel/base/index.js'
import { type Json, toJson } from '../../kernel/index.js'
import { shortValueWords } from '../../traces/render/index.js'
import type { EventPattern } from './dialect.js'

const VALUE_WIDTH_MAX = 60

/** Example: `deliver vote {term 2} from server1 to server2`. `choice` may list several labels. */
export function partialEventText(event: EventPattern, isDetailed: boolean): string {
  const { type, message, operation, timer, client, from, to, node, groups, by, choice } = event
  const tagged = (value: unknown, tag: string): string[] => {
    if (typeof value !== 'object') return value === undefined ? [] : [String(value)]
    const { [tag]: name, ...fields } = toJson(value) as Readonly<Record<string, Json>>
    const hasFields = isDetailed && Object.keys(fields).length > 0
    return [
      ...(name === undefined ? [] : [String(name)]),
      ...(hasFields ? [shortValueWords(fields, VALUE_WIDTH_MAX)] : []),
    ]
  }
  const choices = [choice ?? []].flat().map((label) => `'${label}'`)
  const after = (word: string, value: unknown): string[] => (value === undefined ? [] : [`${word} ${value}`])
  return [
    String(type),
    ...tagged(message, 'type'),
    ...tagged(operation, 'f'),
    ...tagged(timer, 'type'),
    ...after('of', client),
    ...after('from', from),
    ...after('to', to),
    ...after('at', node),
    ...after('by', by),
    ...(groups === undefined ? [] : [(groups as string[][]).map((group) => group.join(' ')).join(' | ')]),
    ...['unsynced', 'oneWay'].filter((flag) => event[flag] === true),
    ...after('with the bridge', event.bridge),
    ...(choices.length === 0 ? [] : [`with the choice ${listText(choices, 'or')}`]),
  ].join(' ')
}

/** Steps that differ only in their node share a text: `timeout election at server1, server2`. */
export function briefStepTexts(steps: readonly EventPattern[]): string[] {
  const alike = new Map<string, EventPattern[]>()
  for (const step of steps)
    alike.getOrInsertComputed(partialEventText({ ...step, to: undefined, node: undefined }, false), () => []).push(step)
  return [...alike.values()].map((group) => {
    const joined = (field: string): string | undefined =>
      [...new Set(group.map((step) => step[field]))].join(', ') || undefined
    return partialEventText({ ...group[0], to: joined('to'), node: joined('node') }, false)
  })
}

/** Faults are many and alike, so only their types are named. */
export function briefFaultTexts(types: readonly string[]): string[] {
  const distinct = [...new Set(types)]
  return distinct.length === 0 ? [] : [`the ${distinct.length === 1 ? 'fault' : 'faults'} ${listText(distinct)}`]
}
