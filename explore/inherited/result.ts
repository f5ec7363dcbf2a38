/** What became of an expectation that a suite inherits from the suite of another protocol. */
export interface InheritedExpectation {
  /** The protocol for which the expectation was written. */
  readonly from: string
  /**
   * `applies`: that protocol has the same violation. `lapsed`: it was not shown to have it, so the property must hold.
   * `not-violated`: the expected violation was not found, which is a pass.
   */
  readonly status: 'applies' | 'lapsed' | 'not-violated'
  /** Why that protocol is expected to violate the property. Absent if its suite has no expectation in this configuration. */
  readonly because?: string
  /** With `lapsed`: the replaced rules on which the counterexample depends. Absent if there are none. */
  readonly rules?: readonly string[]
}
