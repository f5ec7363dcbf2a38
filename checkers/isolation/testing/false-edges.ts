/** Tests what the edges of an explanation say about lists against the steps that they cite. */
import type { Value } from '../../history/index.js'
import type { Contradiction, Edge } from '../levels/index.js'
import type { AccessAt, TransactionHistory } from '../observations/index.js'

/** Returns the edges of a proof that do not join their cycle, or that the lists of the history do not bear out. */
export function falseEdges(history: TransactionHistory, proof: Contradiction): Edge[] {
  if (proof.type === 'cases') return [proof.ifBefore, proof.ifAfter].flatMap((each) => falseEdges(history, each))
  if (proof.type === 'sources') return proof.cases.flatMap(({ contradiction }) => falseEdges(history, contradiction))
  return proof.edges.flatMap((edge, i, edges) => {
    const isJoined = edge.from !== edge.to && edge.to === edges[(i + 1) % edges.length]!.from
    if (!isJoined || (history.type === 'list-append' && !isTrueOfLists(history, edge))) return [edge]
    return 'proof' in edge && edge.proof.type === 'forced' ? falseEdges(history, edge.proof.contradiction) : []
  })
}

function isTrueOfLists({ transactions }: TransactionHistory, edge: Edge): boolean {
  if (!('key' in edge)) return true
  const stepAt = ({ transaction, access }: AccessAt) => transactions[transaction]!.accesses[access]!
  const positionIn = (list: Value | undefined, append: AccessAt): number =>
    ((list ?? []) as readonly Value[]).indexOf(stepAt(append).value!)
  const shows = (read: AccessAt, append: AccessAt): boolean => positionIn(stepAt(read).value, append) >= 0
  if (edge.type === 'wr') return shows(edge.read, edge.write)
  if (edge.type === 'rw') return !shows(edge.read, edge.overwrite)
  const { write, overwrite, proof } = edge
  if (proof.type === 'list') {
    const list = stepAt(proof.read).value
    return shows(proof.read, write) && positionIn(list, write) < positionIn(list, overwrite)
  }
  if (proof.type !== 'unseen') return true
  const reads = transactions.flatMap(({ accesses }) => accesses.filter(({ type }) => type === 'read'))
  return reads.every(({ key, value }) => key !== stepAt(overwrite).key || positionIn(value, overwrite) < 0)
}
