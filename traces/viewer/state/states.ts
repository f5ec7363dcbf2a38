/** Lazily reconstructs the node and observer states after any step. */
import type { Report } from '../../report/index.js'
import { changedTree, EMPTY_TREE, type Tree, treeOf } from './tree.js'

export interface ClusterTrees {
  readonly nodes: ReadonlyMap<string, Tree>
  readonly observers: ReadonlyMap<string, Tree>
}

const CHECKPOINT_STEPS = 50

export class StateTrees {
  readonly #checkpoints = new Map<number, ClusterTrees>()
  #last: { readonly step: number; readonly whole: ClusterTrees }

  constructor(private readonly report: Report) {
    const whole: ClusterTrees = {
      nodes: new Map(report.nodes.map(({ id, initial }) => [id, treeOf(initial)])),
      observers: initialValuesOf(report),
    }
    this.#checkpoints.set(0, whole)
    this.#last = { step: 0, whole }
  }

  /** Returns the state after `step` steps. O(steps) the first time, then O(CHECKPOINT_STEPS). */
  after(step: number): ClusterTrees {
    if (this.#last.step === step) return this.#last.whole
    let at = Math.floor(step / CHECKPOINT_STEPS) * CHECKPOINT_STEPS
    while (!this.#checkpoints.has(at)) at -= CHECKPOINT_STEPS
    let whole = this.#checkpoints.get(at)!
    while (at < step) {
      whole = this.#next(whole, at)
      at += 1
      if (at % CHECKPOINT_STEPS === 0) this.#checkpoints.set(at, whole)
    }
    this.#last = { step, whole }
    return whole
  }

  #next({ nodes, observers }: ClusterTrees, index: number): ClusterTrees {
    const { changes = [], observed = [] } = this.report.steps[index] ?? {}
    return { nodes: applyChanges(nodes, changes), observers: applyChanges(observers, observed) }
  }
}

/** A trace omits the initial states of observers. But the first change of a single value says what it was. */
function initialValuesOf({ steps }: Report): Map<string, Tree> {
  const values = new Map<string, Tree>()
  const seen = new Set<string>()
  for (const { node, path, before } of steps.flatMap(({ observed = [] }) => observed)) {
    if (!seen.has(node) && path.length === 0 && before !== undefined) values.set(node, treeOf(before))
    seen.add(node)
  }
  return values
}

type Changes = NonNullable<Report['steps'][number]['changes']>

function applyChanges(trees: ReadonlyMap<string, Tree>, changes: Changes): ReadonlyMap<string, Tree> {
  if (changes.length === 0) return trees
  const next = new Map(trees)
  for (const change of changes) next.set(change.node, changedTree(next.get(change.node) ?? EMPTY_TREE, [change]))
  return next
}
