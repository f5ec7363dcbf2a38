/**
 * The reduced state space of a cluster: obsolete messages are dropped, and each orbit under node symmetry has one
 * representative.
 */

import { protocolName, type System } from '../../../../kernel/index.js'
import { InapplicableReduction } from '../../../../kernel/system/index.js'
import type { NodeRenaming } from '../../../state-space/node-renaming.js'
import type { EventRestriction } from '../event-restriction.js'
import { Canonicaliser } from './canonical.js'
import { type NodeSymmetry, nodeSymmetryOf } from './node-symmetry.js'

export interface Reductions {
  /** Drop messages in flight that roles declare `obsolete`. Default: false. */
  readonly obsolete?: boolean
  /** Treat the nodes of `symmetric` roles as interchangeable. Default: false. */
  readonly symmetry?: boolean
}

/**
 * On a FIFO link, a crash loses a message only together with all later ones. If those are counted, an obsolete message can
 * protect the one before it, and a search without it would find runs that exceed the budget.
 */
const doDeadMessagesCount = ({ cluster, budget }: System): boolean => cluster.fifo && budget.unsent.slot >= 0

export class ReducedSpace {
  readonly symmetry: NodeSymmetry | undefined
  readonly dropsDead: boolean
  readonly #canonical: Canonicaliser | undefined

  constructor(
    readonly system: System,
    { obsolete = false, symmetry = false }: Reductions,
    restriction?: EventRestriction,
  ) {
    this.dropsDead = obsolete && system.obsolete.isDeclared && !doDeadMessagesCount(system)
    this.symmetry = symmetry ? nodeSymmetryOf(system, restriction) : undefined
    const renamings = this.symmetry?.renamings ?? []
    this.#canonical = renamings.length > 1 ? new Canonicaliser(system, renamings) : undefined
  }

  /** Whether any reduction applies. */
  get isActive(): boolean {
    return this.dropsDead || this.isRenamed
  }

  /** Whether symmetry reduction applies. */
  get isRenamed(): boolean {
    return this.#canonical !== undefined
  }

  /** The renaming applied by the last call of `representative`; `undefined` without symmetry. */
  get lastRenaming(): NodeRenaming | undefined {
    return this.#canonical?.lastRenaming
  }

  /** The error for a result of the reduced search that the protocol itself does not reproduce. */
  irreproducible(): InapplicableReduction {
    const [reduction, declaration] = this.isRenamed
      ? (['symmetry', 'symmetric'] as const)
      : (['obsolete', 'obsolete'] as const)
    return new InapplicableReduction(
      reduction,
      protocolName(this.system.cluster.protocol),
      `a run found by relying on \`${declaration}\` does not replay; --check-reductions locates a false declaration`,
    )
  }

  /** Returns a new array with the representative of a state in normal form. */
  representative(state: readonly number[]): number[] {
    const { at, messages, obsolete } = this.system
    const isDead = (envelope: number) => obsolete.isDead(state[messages.receiverOf(envelope)]!, envelope)
    const kept = this.dropsDead ? state.filter((word, i) => i < at.network || !isDead(word)) : [...state]
    return this.#canonical === undefined
      ? kept
      : [...this.#canonical.of(Int32Array.from(kept), kept.length)].slice(0, kept.length)
  }
}
