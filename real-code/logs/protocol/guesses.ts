/**
 * Guesses the operations that a node took without a line, as after its file ended, from the messages that other nodes then received.
 * A guess can only turn `unknown` into a run that the kernel confirms.
 */
import { canonicalText, type System, toJson } from '../../../kernel/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import { operationsOf } from '../../../kernel/system/workload/index.js'
import type { Line } from '../lines.js'
import { isObject } from '../values.js'

const LINES_MAX = 100
const GUESSES_MAX = 50

/** Each known kind of operation takes the values of those fields of a message that have the names of its own. */
export function guessOperations({ cluster }: System, matched: readonly Line[], unmatched: readonly Line[]): object[] {
  const declared = buildCluster(cluster.protocol, { config: cluster.configName ?? cluster.config })
  const known = [...operationsOf(declared), ...operationsOf(cluster)]
  const kinds = new Map(known.map(({ f, invocation }) => [f, invocation as Readonly<Record<string, unknown>>]))
  const ids = new Set<unknown>(operationsOf(cluster).map(({ id }) => id))
  const idField = matched
    .values()
    .flatMap(fieldsOf)
    .find(([, value]) => ids.has(value))?.[0]
  const guesses = new Map<string, object>()
  for (const fields of unmatched.slice(0, LINES_MAX).map((line) => new Map(fieldsOf(line))))
    for (const { f, id: _id, client: _client, ...example } of fields.size === 0 ? [] : kinds.values()) {
      const id = fields.get(idField ?? '')
      if (ids.has(id)) continue
      const values = Object.entries(example).map(([name, value]) => [name, fields.get(name) ?? value])
      const operation = { f, ...Object.fromEntries(values), ...(id !== undefined && { id }) }
      guesses.getOrInsert(id === undefined ? canonicalText(toJson(operation)) : String(id), operation)
    }
  return [...guesses.values()].slice(0, GUESSES_MAX)
}

/** The fields of a line's message at any depth, the outermost last. */
function fieldsOf({ fields: { message } }: Line): [string, unknown][] {
  const within = (value: unknown): [string, unknown][] =>
    isObject(value) ? [...Object.values(value).flatMap(within), ...Object.entries(value)] : []
  return within(message)
}
