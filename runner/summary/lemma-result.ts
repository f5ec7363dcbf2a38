/** The result of a check in which lemmas are violated, and no property of the contract is. */
export interface OnlyLemmas {
  /** The guarantees of the contract, counted once for each configuration. `passed` are those without a proof. */
  readonly contract: { readonly proved: number; readonly passed: number; readonly unknown: number }
  /** One for each suite that can take one. */
  readonly waivers: readonly LemmaWaiver[]
}

export interface LemmaWaiver {
  readonly target: string
  /** The file that defines the suite, if it is known. */
  readonly file: string | null
  /** The names of the lemmas that the suite has yet to waive. */
  readonly lemmas: readonly string[]
  /** The option `waived` as source code, including the entries that the suite has already. */
  readonly code: string
  /** The number of configurations that the waiver would cover too, and that were not checked. Absent if there are none. */
  readonly uncheckedConfigs?: number
}
