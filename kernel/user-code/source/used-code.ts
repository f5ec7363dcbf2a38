/** The code on which the answer of a property, or the behaviour of a model, depends. It includes helpers in imported files. */
import type { SourceLocation } from '../../base/errors.js'
import { CallChain, type CallSite } from './call-chain.js'
import { declaresKey } from './file.js'
import { predicatesOf } from './property-lint.js'
import { calleeNameOf, closest, nodesWithin, type SyntaxNode, stringOf } from './tree.js'

export interface UsedCode {
  readonly chain: CallChain
  readonly nodes: readonly SyntaxNode[]
}

/** If the source does not show which functions are the property's predicates, any code of its file may be. */
export function usedByProperty(name: string, site: CallSite | undefined): UsedCode {
  const chain = new CallChain(site, name, true)
  // The machine of a refinement is an argument too, but has variables of its own.
  const predicates = predicatesOf(chain).filter((each) => calleeNameOf(each) !== 'machine')
  const file = chain.call === undefined ? [] : [closest(chain.call, () => false)]
  return { chain, nodes: chain.codeFrom(predicates.length > 0 ? predicates : file) }
}

/** Everything that the declaration of a machine, a protocol or a role mentions, such as a table of actions. */
export function usedByModel(site: CallSite | undefined): UsedCode {
  const chain = new CallChain(site, '', true)
  const nodes = new Set(chain.call?.arguments?.flatMap((root) => nodesWithin(root)))
  for (const node of nodes)
    for (const value of chain.definitionsOf(node))
      if (!nodes.has(value) && value.type !== 'Program') for (const inner of nodesWithin(value)) nodes.add(inner)
  return { chain, nodes: [...nodes] }
}

/**
 * Finds a path of nested keys, and then a string, in the arguments of a call or in anything that they mention. The result is from
 * the first of the calls in which most of the path is found.
 */
export function findMentioned(
  sites: readonly (CallSite | undefined)[],
  keys: readonly string[],
  text?: string,
): SourceLocation | undefined {
  const tests = keys.map((key) => (node: SyntaxNode) => declaresKey(node, key))
  if (text !== undefined) tests.push((node) => stringOf(node) === text)
  let best = { location: sites[0]?.location, count: 0 }
  for (const site of sites) {
    const chain = new CallChain(site, '', true)
    let [node, count] = [chain.call, 0]
    for (const test of tests) {
      node = node && nearestMentioned(chain, node, test)
      if (node !== undefined && ++count > best.count) best = { location: chain.locate(node), count }
    }
  }
  return best.location
}

function nearestMentioned(
  chain: CallChain,
  root: SyntaxNode,
  test: (node: SyntaxNode) => boolean,
): SyntaxNode | undefined {
  const nodes = new Set(root.childNodes)
  for (const node of nodes) {
    if (test(node)) return node
    for (const next of [...node.childNodes, ...chain.definitionsOf(node)]) if (next.type !== 'Program') nodes.add(next)
  }
  return undefined
}

/** The calls of a function within some code. */
export const callsOf = ({ chain, nodes }: UsedCode, callee: SyntaxNode): SyntaxNode[] =>
  nodes.filter((node) => node.callee !== undefined && chain.definitionsOf(node.callee).includes(callee))
