/** The changes of a step as a reader sees them: a list that lost or gained elements names those, and not its positions. */
import type { Json } from '../kernel/index.js'
import { entriesOf, entryName } from './entries.js'
import { type ElementEdit, editedElements, isIndex, type ValueReader } from './list-edit.js'
import { nodeStates, withChange } from './states.js'
import type { StateChange, Trace, TraceStep } from './trace.js'

/** For display only. With `edit`, it cannot be applied to a state. */
export interface ShownChange extends StateChange {
  /** Present if the path ends in the position of an element that left or entered a list. */
  readonly edit?: ElementEdit
  /** Present for an entry of a map whose value equals its key. The change alone looks like that of a set's member. */
  readonly isMapEntry?: true
}

type Replacements = Map<StateChange, readonly ShownChange[]>

const JSON_READER: ValueReader<Json> = { open: entriesOf, scalarOf: (value) => value }

/** Whether a value that came or went is its own name, as each member of a set is. */
export function isNamedByValue({ path, before, after }: Omit<StateChange, 'node'>): boolean {
  if (path.length === 0 || (before !== undefined && after !== undefined)) return false
  return entryName(before ?? after ?? null) === path.at(-1)
}

/** Returns one change for each element that left or entered the list at `path`, or `undefined` if that does not describe it. */
export function elementChanges(
  before: Json,
  after: Json,
  path: readonly string[] = [],
): Omit<ShownChange, 'node'>[] | undefined {
  return editedElements(before, after, JSON_READER)?.map(({ edit, index, value }) => ({
    path: [...path, index],
    edit,
    ...(edit === 'removed' ? { before: value } : { after: value }),
  }))
}

/** @param changes Those that lead from `before` to `after`. */
export function shownChanges(before: Json, after: Json, changes: readonly StateChange[]): ShownChange[] {
  const replacements: Replacements = new Map()
  findLists(before, after, changes, 0, replacements)
  return replaced(changes, replacements)
}

const replacementsByTrace = new WeakMap<Trace, Replacements>()

/** @param step A step of the trace, or a copy with the changes of only some fields. */
export function shownStep(trace: Trace, step: TraceStep): TraceStep {
  const { changes, observed } = step
  if (![...changes, ...observed].some((change) => change.path.some(isIndex) || isNamedByValue(change))) return step
  const replacements = replacementsByTrace.getOrInsertComputed(trace, () => replacementsIn(trace))
  return { ...step, changes: replaced(changes, replacements), observed: replaced(observed, replacements) }
}

const replaced = (changes: readonly StateChange[], replacements: Replacements): ShownChange[] =>
  changes.flatMap((change) => replacements.get(change) ?? change)

/** Changes omit what is equal at a position, so the elements are compared in the states. */
function replacementsIn(trace: Trace): Replacements {
  const replacements: Replacements = new Map()
  const states = [...nodeStates(trace)]
  const observers = new Map<string, Json>()
  for (const [i, { changes, observed }] of trace.steps.entries()) {
    for (const [node, own] of groupedBy(changes, ({ node }) => node))
      findLists(states[i]!.get(node), states[i + 1]!.get(node), own, 0, replacements)
    for (const [name, own] of groupedBy(observed, ({ node }) => node)) {
      // A change also reveals what was there before it, which may be part of the unknown initial state.
      const before = own.map(inverseOf).reduce(withChange, observers.get(name) ?? {})
      observers.set(name, own.reduce(withChange, before))
      findLists(before, observers.get(name), own, 0, replacements)
    }
  }
  return replacements
}

const inverseOf = ({ path, before, after }: StateChange): Omit<StateChange, 'node'> => ({
  path,
  ...(after !== undefined && { before: after }),
  ...(before !== undefined && { after: before }),
})

/** All `changes` are of one node, and their paths agree in the first `depth` names, which lead to `before` and `after`. */
function findLists(
  before: Json | undefined,
  after: Json | undefined,
  changes: readonly StateChange[],
  depth: number,
  replacements: Replacements,
): void {
  const [first] = changes
  if (before === undefined || after === undefined || first === undefined || first.path.length <= depth) return
  const [left, right] = [entriesOf(before)?.entries, entriesOf(after)?.entries]
  // The changes of an edited trace may contradict its states. They are then shown as they are.
  if (changes.some((change) => change.before !== undefined && !left?.has(change.path[depth] ?? ''))) return
  if (entriesOf(after)?.kind === 'map')
    for (const change of changes)
      if (change.path.length === depth + 1 && isNamedByValue(change))
        replacements.set(change, [{ ...change, isMapEntry: true }])
  const elements = elementChanges(before, after, first.path.slice(0, depth))
  if (elements?.length) {
    const shown = elements.map((element) => ({ node: first.node, ...element }))
    for (const change of changes) replacements.set(change, change === first ? shown : [])
    return
  }
  for (const [name, inner] of groupedBy(changes, ({ path }) => path[depth] ?? ''))
    findLists(left?.get(name), right?.get(name), inner, depth + 1, replacements)
}

function groupedBy(
  changes: readonly StateChange[],
  keyOf: (change: StateChange) => string,
): Map<string, StateChange[]> {
  const groups = new Map<string, StateChange[]>()
  for (const change of changes) groups.getOrInsertComputed(keyOf(change), () => []).push(change)
  return groups
}
