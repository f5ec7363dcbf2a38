/** Shortens cycles using the transitivity of list order and session order. */
import { RW, SO, WR, WW, WW_DISPUTED } from './graph.js'
import type { CycleShape, Hop } from './shortest-cycle.js'

const WRITES = WW | WW_DISPUTED

/**
 * Merges consecutive hops of one session or one list, provided that the cycle keeps its class.
 * @param isOrdered whether the reads of a key show one transitive order of its writers
 */
export function contract(
  hops: readonly Hop[],
  { rw }: Pick<CycleShape, 'rw'>,
  isOrdered: (key: number) => boolean,
): readonly Hop[] {
  const rest = [...hops]
  for (let i = 0; i < rest.length && rest.length > 2;) {
    const [here, next, after] = [0, 1, 2].map((offset) => rest[(i + offset) % rest.length]!) as [Hop, Hop, Hop]
    const kind = mergedKind(here, next, isOrdered)
    const joinsAntiDependencies = rw === 'apart' && kind === RW && after.kind === RW
    if (kind === undefined || joinsAntiDependencies) i += 1
    else {
      rest[i] = { ...here, to: next.to, kind }
      rest.splice((i + 1) % rest.length, 1)
      i = Math.max(0, i - 1)
    }
  }
  return rest
}

/** Returns the kind of the single hop that two consecutive ones imply, if there is one. */
function mergedKind(here: Hop, next: Hop, isOrdered: (key: number) => boolean): number | undefined {
  if (here.kind === SO && next.kind === SO) return SO
  if (here.key !== next.key) return undefined
  // Whoever precedes an append, or misses it, also precedes or misses the later ones.
  if ((here.kind & (WRITES | RW)) !== 0 && (next.kind & WRITES) !== 0)
    return isOrdered(here.key) ? here.kind : undefined
  // Whoever reads an append also reads the earlier ones, unless the lists disagree on which those are.
  if (here.kind === WW && next.kind === WR) return isOrdered(here.key) ? WR : undefined
  return undefined
}
