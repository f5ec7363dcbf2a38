/** Naive polynomial reference for the weak levels, with explicit visibility sets and all forced edges. */
import type { LevelRule } from '../../levels/levels.js'
import { INITIAL, type Observations } from '../../observations/observations.js'

export function holdsNaively(observations: Observations, { base, order, definition }: LevelRule): boolean {
  const { count, sessionBefore, readStart, readKey, readWriter, writeStart, writeKey } = observations
  const nodes = [...Array(count).keys()]
  const writersOfReads = nodes.flatMap((node) => writersRead(observations, node))
  const readFrom = nodes.map((node) => writersOfReads.slice(readStart[node], readStart[node + 1]).flat())
  const direct = nodes.map((node) => {
    const isFirst = order !== 'session' || sessionBefore[node]! < 0
    return new Set(isFirst ? readFrom[node]! : [sessionBefore[node]!, ...readFrom[node]!])
  })
  const sorted = sortedBy(direct)
  if (sorted === undefined) return false
  const past: Set<number>[] = []
  for (const node of sorted) past[node] = new Set([...direct[node]!].flatMap((other) => [other, ...past[other]!]))
  const session = (node: number): number[] => {
    const before = order === 'session' ? sessionBefore[node]! : -1
    return before < 0 ? [] : [before, ...session(before)]
  }
  const writes = nodes.map((node) => new Set(writeKey.subarray(writeStart[node], writeStart[node + 1])))
  const all = direct.map((set) => new Set(set))
  const { keys, chainStart, chain, unseenStart, unseen } = observations
  for (const key of keys.keys()) {
    const shown = [...chain.subarray(chainStart[key], chainStart[key + 1])]
    for (const [i, later] of [...shown, ...unseen.subarray(unseenStart[key], unseenStart[key + 1])].entries())
      for (const earlier of shown.slice(0, i)) if (earlier !== later) all[later]!.add(earlier)
  }
  for (const node of nodes) {
    const seen = base === 'causal' ? past[node]! : base === 'read-atomic' ? [...session(node), ...readFrom[node]!] : []
    for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1) {
      const earlier = writersOfReads.slice(readStart[node], read).flat()
      const isMonotonic = base === 'read-committed' && definition === 'biswas-enea'
      for (const other of isMonotonic ? earlier : seen) {
        if (other === readWriter[read] || !writes[other]!.has(readKey[read]!)) continue
        if (readWriter[read] === INITIAL) return false
        all[readWriter[read]!]!.add(other)
      }
    }
  }
  return sortedBy(all) !== undefined
}

/** Returns the writers of each read of a node. Those of a list are looked up element by element. */
function writersRead({ history, readStart, readWriter, readAccess }: Observations, node: number): number[][] {
  const { transactions } = history
  return Array.from(readWriter.subarray(readStart[node], readStart[node + 1]), (writer, i) => {
    const { key, value } = transactions[node]!.accesses[readAccess[readStart[node]! + i]!]!
    if (!Array.isArray(value)) return writer < 0 ? [] : [writer]
    const isWriter = ({ accesses }: (typeof transactions)[number]) =>
      accesses.some((step) => step.type === 'append' && step.key === key && value.includes(step.value))
    return transactions.flatMap((other, index) => (index !== node && isWriter(other) ? [index] : []))
  })
}

/** Sorts topologically, or returns `undefined` on a cycle. */
function sortedBy(before: readonly ReadonlySet<number>[]): number[] | undefined {
  const left = before.map((set) => set.size)
  const after = before.map((): number[] => [])
  for (const [node, set] of before.entries()) for (const other of set) after[other]!.push(node)
  const sorted = [...before.keys()].filter((node) => left[node] === 0)
  for (const node of sorted) {
    for (const next of after[node]!) {
      left[next]! -= 1
      if (left[next] === 0) sorted.push(next)
    }
  }
  return sorted.length === before.length ? sorted : undefined
}
