/** Sentences for explanations whose predicate compares more than the values that clients see. */
import { type Collection, is, isCollection, isKeyed, isRecord, isSet } from 'immutable'

interface Difference {
  readonly path: readonly string[]
  readonly left: string
  readonly right: string
}

/** The parts of a Record, Map or List by name; `undefined` for any other value. */
function partsOf(value: unknown): Map<string, unknown> | undefined {
  if (isSet(value) || !(isRecord(value) || isCollection(value))) return undefined
  const entries = [...(value.toSeq() as Collection<unknown, unknown>).entries()]
  return new Map(entries.map(([key, part]) => [typeof key === 'string' ? key : valueText(key), part]))
}

function valueText(value: unknown): string {
  if (value === undefined) return 'nothing'
  if (isSet(value)) return `{${[...value].map(valueText).sort().join(', ')}}`
  const parts = partsOf(value)
  if (parts === undefined) return JSON.stringify(value)
  if (!isRecord(value) && !isKeyed(value)) return `[${[...parts.values()].map(valueText).join(', ')}]`
  const fields = [...parts].map(([name, part]) => `${name}: ${valueText(part)}`)
  return `{${fields.sort().join(', ')}}`
}

/** Lists the innermost parts in which two values differ, sorted by path. */
export function differencesBetween(left: unknown, right: unknown, path: readonly string[] = []): Difference[] {
  if (is(left, right)) return []
  const [a, b] = [partsOf(left), partsOf(right)]
  if (a === undefined || b === undefined) return [{ path, left: valueText(left), right: valueText(right) }]
  const names = [...new Set([...a.keys(), ...b.keys()])].sort()
  return names.flatMap((name) => differencesBetween(a.get(name), b.get(name), [...path, name]))
}

export interface ComparedNode {
  readonly id: string
  /** The value that the predicate compares. */
  readonly compared: unknown
  /** How the explanation has shown it. */
  readonly shown: string
}

/** If the nodes are all shown alike, says where the first one differs from another. `field` names the compared value. */
export function hiddenDifference(field: string, [first, ...others]: readonly ComparedNode[]): string[] {
  const other = others.find(({ compared }) => !is(compared, first!.compared))
  if (other === undefined || others.some(({ shown }) => shown !== first!.shown)) return []
  const [difference] = differencesBetween(first!.compared, other.compared, [field])
  if (difference === undefined) return []
  const { path, left, right } = difference
  return [`${first!.id} and ${other.id} differ in ${path.join('.')}: ${left} against ${right}.`]
}
