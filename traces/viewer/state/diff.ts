/** Structural diff of two state trees. */
import { type ElementEdit, editedElements, type ValueReader } from '../../list-edit.js'
import type { Tree } from './tree.js'

interface Entry {
  readonly path: readonly string[]
  /** Present if the path ends in the position of an element that left or entered a list. */
  readonly edit?: ElementEdit
  /** Present if it ends in the key of a map whose value equals that key, so that it looks like the member of a set. */
  readonly isOfMap?: true
}

export type Difference =
  | (Entry & { readonly type: 'added'; readonly after: Tree })
  | (Entry & { readonly type: 'removed'; readonly before: Tree })
  | { readonly type: 'changed'; readonly path: readonly string[]; readonly before: Tree; readonly after: Tree }

const TREE_READER: ValueReader<Tree> = {
  open: (tree) => (tree.kind === 'leaf' ? undefined : tree),
  scalarOf: (tree) => (tree.kind === 'leaf' ? tree.value : undefined),
}

export const isOwnName = (tree: Tree, name: string | undefined): boolean =>
  tree.kind === 'leaf' && String(tree.value) === name

/** Lists the differences in the order of `before`'s entries, followed by the new ones. */
export function differences(before: Tree, after: Tree, path: readonly string[] = []): Difference[] {
  if (before === after) return []
  if (before.kind === 'leaf' || after.kind === 'leaf' || before.kind !== after.kind) {
    const isSame = before.kind === 'leaf' && after.kind === 'leaf' && before.value === after.value
    return isSame ? [] : [{ type: 'changed', path, before, after }]
  }
  const elements = editedElements<Tree>(before, after, TREE_READER)?.map(({ edit, index, value }): Difference => {
    const at = { path: [...path, index], edit }
    return edit === 'removed' ? { ...at, type: 'removed', before: value } : { ...at, type: 'added', after: value }
  })
  if (elements !== undefined) return elements
  const names = new Set([...before.entries.keys(), ...after.entries.keys()])
  return [...names].flatMap((name): Difference[] => {
    const [left, right] = [before.entries.get(name), after.entries.get(name)]
    const isOfMap = after.kind === 'map' && isOwnName(left ?? right!, name)
    const at: Entry = { path: [...path, name], ...(isOfMap && { isOfMap }) }
    if (left === undefined) return [{ ...at, type: 'added', after: right! }]
    if (right === undefined) return [{ ...at, type: 'removed', before: left }]
    return differences(left, right, at.path)
  })
}
