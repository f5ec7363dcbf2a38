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
