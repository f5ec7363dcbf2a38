/** Where the state does not matter: something replaces it before anything looks at it. */
import type { CallList } from './call-list.js'
import type { Problem } from './problem.js'

/** Of calls and returns, how many are looked at: one configuration must not take as long as the history is. */
const lookedAtMax = 64

const [LOOKS, BLIND, REPLACES] = [0, 1, 2]

export class Overwrites {
  readonly #n: number
  /** What each operation does with the state; absent where none replaces it. */
  readonly #roles: Uint8Array | undefined

  constructor({ calls, transitions }: Problem<unknown>) {
    this.#n = calls.length
    if (!transitions.knowsReplacing) return
    this.#roles = Uint8Array.from(calls, (call) => {
      const { kind, replaces } = transitions.rulesOf(call)
      return replaces ? REPLACES : kind === 'write' ? BLIND : LOOKS
    })
  }

  /** Whether an operation replaces the state. */
  isBy(operation: number): boolean {
    return this.#roles?.[operation] === REPLACES
  }

  /**
   * Whether all that looks at the state begins only after something that replaces it has returned: then what comes before
   * that leads to the same, whatever the state is now.
   */
  isForgotten(list: CallList): boolean {
    const roles = this.#roles
    if (roles === undefined) return false
    let node = list.first
    for (let looked = 0; looked < lookedAtMax && node < 2 * this.#n; looked += 1) {
      if (node >= this.#n) {
        if (roles[node - this.#n] === REPLACES) return true
      } else if (roles[node] === LOOKS) return false
      node = list.after[node]!
    }
    return false
  }
}
