/** Gives a Set or a Map in a machine's state the form in which `member-reads.ts` can try a predicate on parts of it. */
import { Set as ImmutableSet, isMap } from 'immutable'
import { canonicalText, type Json, toJson } from '../../../kernel/index.js'
import type { MachineState, MachineSystem } from '../../../kernel/machine/index.js'
import { readFieldCode, type Variable } from '../../../kernel/machine-adapter/internal.js'
import type { AnswerWith } from './member-reads.js'

/** What a Map and the view of an `each` have in common. */
interface Keyed {
  get(key: unknown): unknown
}

const hasText =
  (json: Json) =>
  (value: unknown): boolean =>
    canonicalText(toJson(value)) === canonicalText(json)

/** `keys` lead from the variable to the collection. */
export function collectionAt(
  system: MachineSystem,
  predicate: (variables: never) => unknown,
  state: MachineState,
  { variable: name, keys }: { readonly variable: string; readonly keys: readonly Json[] },
): [collection: unknown, answerWith: AnswerWith] {
  const variable = system.layout.variables.find((each) => each.name === name)!
  const { sets } = variable
  const subset = sets !== undefined && keys.length > 0 ? sets.all[sets.keys.findIndex(hasText(keys[0]!))] : variable
  const answerIn = (changed: MachineState): unknown => predicate(system.variablesOf(changed) as never)
  if (subset?.kind === 'subset-of') {
    const members = subset.keys.filter((_, i) => subset.fields[i]!.valueOf(readFieldCode(state, subset.fields[i]!)))
    return [ImmutableSet(members), (kept) => answerIn(keeping(state, subset, kept as ImmutableSet<unknown>))]
  }
  const variables = system.variablesOf(state)
  const path: { readonly owner: Keyed; readonly key: unknown }[] = []
  let collection: unknown = Reflect.get(variables, name)
  for (const json of keys) {
    const candidates = isMap(collection) ? [...collection.keys()] : path.length === 0 ? variable.keys : []
    const at = candidates.findIndex(hasText(json))
    // The last step may have removed the entry.
    if (at < 0) return [undefined, () => undefined]
    path.push({ owner: collection as Keyed, key: candidates[at] })
    collection = (collection as Keyed).get(candidates[at])
  }
  const answerWith: AnswerWith = (part) => {
    const value = path.reduceRight((inner, { owner, key }) => withEntry(owner, key, inner), part)
    return predicate(Object.create(variables, { [name]: { value } }) as never)
  }
  return [collection, answerWith]
}

/** The view of an `each` has no `set` that returns a view. */
function withEntry(owner: Keyed, key: unknown, value: unknown): unknown {
  if (isMap(owner)) return owner.set(key, value)
  const isKey = hasText(toJson(key))
  return { get: (asked: unknown) => (isKey(asked) ? value : owner.get(asked)) }
}

/** A `subsetOf` has one bit for each possible member. */
function keeping(state: MachineState, { keys, fields }: Variable, kept: ImmutableSet<unknown>): MachineState {
  const words = [...state]
  for (const [i, { word, shift, mask }] of fields.entries()) if (!kept.has(keys[i])) words[word]! &= ~(mask << shift)
  return words
}
