/** Finds a `goto` that leads nowhere before any step runs, since a search may never take it. The compiler misses those in a block. */
import { parseFunction } from '../../user-code/source/parse.js'
import { keyName, nodesWithin, type SyntaxNode, stringOf } from '../../user-code/source/tree.js'
import type { FlatProcess, Instruction } from './process.js'

const instructionsOf = ({ steps, faults }: FlatProcess): Instruction[] => [...steps, ...faults]

/**
 * Throws `ModelError` for a label that is written out after `goto`, and leads nowhere wherever that code is used. A shared block
 * may name a label that only some processes or configurations have, so `everywhere` lists the processes of all configurations.
 */
export function checkWrittenGotos(processes: readonly FlatProcess[], everywhere: () => readonly FlatProcess[]): void {
  for (const process of processes)
    for (const instruction of instructionsOf(process)) {
      const text = String(instruction.code)
      for (const goto of writtenGotosOf(text)) {
        const leadsSomewhereIn = (user: FlatProcess): boolean =>
          instructionsOf(user).some((each) => user.targetOf(each, goto) !== undefined && String(each.code) === text)
        if (!processes.some(leadsSomewhereIn) && !everywhere().some(leadsSomewhereIn))
          throw process.unknownTargetError(instruction, goto)
      }
    }
}

function writtenGotosOf(text: string): string[] {
  const code = text.includes('goto') ? parseFunction(text) : undefined
  // An object that is passed on or stored may be data, whose `goto` means something else.
  const isInOutcome = ({ parent }: SyntaxNode): boolean =>
    parent.type === 'ObjectExpression' && !/\.(arguments|value)$/.test(parent.role)
  return (code === undefined ? [] : nodesWithin(code))
    .filter(({ role, parent }) => role === 'Property.value' && keyName(parent) === 'goto' && isInOutcome(parent))
    .flatMap(stringsOf)
}

const stringsOf = (node: SyntaxNode): string[] =>
  node.type === 'ConditionalExpression'
    ? ([node.consequent, node.alternate] as SyntaxNode[]).flatMap(stringsOf)
    : [stringOf(node) ?? []].flat()
