/** The step that all walks of Acorn's syntax trees share. */
import type { AnyNode } from 'acorn'

const isNode = (value: unknown): value is AnyNode => typeof (value as AnyNode | null)?.type === 'string'

/** Visits the direct children of `node` in the order of its fields. `key` is the field that holds the child. */
export function forEachChild(node: AnyNode, visit: (child: AnyNode, key: string) => void): void {
  for (const key of Object.keys(node)) {
    const value: unknown = node[key as keyof AnyNode]
    if (Array.isArray(value)) {
      for (const child of value) if (isNode(child)) visit(child, key)
    } else if (isNode(value)) visit(value, key)
  }
}
