/** The values that a predicate of a plain machine reads at the end of a path. */
import { isRecord } from '../../../kernel/base/index.js'
import { canonicalText, type Json, toJson } from '../../../kernel/index.js'
import type { MachineState, MachineSystem } from '../../../kernel/machine/index.js'
import { comparedValueWords, valueWords } from '../../../traces/render/words/index.js'
import { collectionAt } from './machine-members.js'
import { keysRead, membersReadWords } from './member-reads.js'
import { lastChange, type ValueRead } from './value-sentences.js'

interface MachineValueRead extends ValueRead {
  readonly name: string
  valueIn(state: MachineState): Json
}

/** A function-valued variable is reported by the entries that were read: `phase.rm1 = committed`. */
export function machineValuesRead(
  system: MachineSystem,
  predicate: (variables: never) => unknown,
  path: readonly MachineState[],
): MachineValueRead[] {
  const states = path.map((state) => system.jsonOf(state))
  const last = path.length - 1
  const reads = Object.entries(system.readBy(predicate, path[last]!)).flatMap(([variable, read]) =>
    [
      ...keyPathsOf(read),
      ...lastRemovedKeys(
        read,
        states.map((state) => state[variable]!),
      ),
    ].map((keys) => ({
      variable,
      keys,
      valueAfter: (step: number): Json => keys.reduce<Json>(entryOf, states[step]![variable]!),
    })),
  )
  /** A property that reads several entries of a variable probably compares them. Otherwise, any two values may be. */
  const comparedWith = (variable: string): Json[] => {
    const entries = reads.filter((each) => each.variable === variable)
    return (entries.length > 1 ? entries : reads).map(({ valueAfter }) => valueAfter(last))
  }
  const collectionOf = (variable: string, keys: readonly Json[]) =>
    collectionAt(system, predicate, path[last]!, { variable, keys })
  const keysByVariable = new Map<string, Json[]>()
  const keysReadOf = (variable: string): Json[] =>
    keysByVariable.getOrInsertComputed(variable, () =>
      keysRead(...collectionOf(variable, [])).map((key) => toJson(key)),
    )
  return reads.map(({ variable, keys, valueAfter }): MachineValueRead => {
    const words = (width: number): string =>
      (isSetJson(valueAfter(last)) ? membersReadWords(...collectionOf(variable, keys), width) : undefined) ??
      comparedValueWords(valueAfter(last), comparedWith(variable), width)
    const name = [variable, ...keys.map((key) => valueWords(key))].join('.')
    return {
      name,
      valueIn: (state) => keys.reduce<Json>(entryOf, system.jsonOf(state)[variable]!),
      describe: (width) => `${name} = ${words(width)}`,
      standsOut: () => keys.length > 0 && keysReadOf(variable).some((key) => isSame(key, keys[0]!)),
      since: lastChange(last, valueAfter, isSame),
    }
  })
}

const isSetJson = (value: Json): boolean => isRecord(value) && value.$set !== undefined

const isSame = (a: Json, b: Json): boolean => canonicalText(a) === canonicalText(b)

/** The key paths that the last change removed from a variable that was read whole. The entries that remain would not show that change. */
function lastRemovedKeys(read: Json, values: readonly Json[]): Json[][] {
  if (!isSame(read, values.at(-1)!)) return []
  const step = lastChange(values.length - 1, (at) => values[at]!, isSame)
  return step === 0 ? [] : removedKeys(values[step - 1]!, values[step]!)
}

function removedKeys(before: Json, after: Json): Json[][] {
  const kept = new Map(entriesOf(after).map(([key, inner]) => [canonicalText(key), inner]))
  // A value without entries is shown whole.
  if (kept.size === 0) return []
  return entriesOf(before).flatMap(([key, inner]) => {
    const now = kept.get(canonicalText(key))
    return now === undefined ? [[key]] : removedKeys(inner, now).map((keys) => [key, ...keys])
  })
}

const entriesOf = (value: Json): readonly (readonly [Json, Json])[] =>
  (value as { readonly $map?: readonly (readonly [Json, Json])[] } | null)?.$map ?? []

function keyPathsOf(value: Json): Json[][] {
  const entries = entriesOf(value)
  return entries.length === 0
    ? [[]]
    : entries.flatMap(([key, inner]) => keyPathsOf(inner).map((keys) => [key, ...keys]))
}

const entryOf = (map: Json, key: Json): Json =>
  entriesOf(map).find(([each]) => canonicalText(each) === canonicalText(key))?.[1] ?? null
