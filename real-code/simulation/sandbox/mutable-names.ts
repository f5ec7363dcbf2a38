/**
 * Finds the variables of a bundle whose value may change after the call that declared them has returned or suspended.
 * The analysis goes by name, not by scope, so it errs towards "mutable".
 */
import type { AnyNode } from 'acorn'
import { boundNames, forEachChild } from '../../../runner/compiler/index.js'

type Target = AnyNode | null | undefined

export function mutableNamesOf(program: AnyNode): Set<string> {
  const names = new Set<string>()

  function addTargets(target: Target): void {
    for (const name of boundNames(target)) names.add(name)
  }

  /** A function that can suspend may run its declarations later, or again. */
  function visit(node: AnyNode, canSuspend: boolean): void {
    if (node.type === 'AssignmentExpression' || node.type === 'ForInStatement' || node.type === 'ForOfStatement')
      addTargets(node.left)
    else if (node.type === 'UpdateExpression') addTargets(node.argument)
    else if (canSuspend && (node.type === 'VariableDeclarator' || node.type.startsWith('Class')))
      addTargets((node as { id?: Target }).id)
    const inner = 'params' in node ? node.async || node.generator : canSuspend
    forEachChild(node, (child) => visit(child, inner))
  }

  visit(program, false)
  return names
}
