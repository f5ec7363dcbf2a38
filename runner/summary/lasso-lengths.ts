/** How results describe the shape of an endless run. */

export interface LassoLengths {
  /** Steps before the cycle. */
  readonly stem: number
  /** Steps that repeat forever; 0 if the run stays in its last state. */
  readonly cycle: number
}
