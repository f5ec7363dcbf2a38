/**
 * Finds the syntax error that Sucrase's parser got furthest with. After an error in the body of an arrow function, it
 * backtracks, reads the parameters as an expression, and reports an error there instead.
 */
// @ts-expect-error Sucrase has no option for this, and no types at this path.
import State from 'sucrase/dist/esm/parser/tokenizer/state.js'

export interface ParseError extends Error {
  /** The offset in the source. */
  readonly pos: number
}

let furthest: ParseError | undefined

function note(error: ParseError | null): void {
  if (error !== null && error.pos > (furthest?.pos ?? -1)) furthest = error
}

const { restoreFromSnapshot } = State.prototype
State.prototype.restoreFromSnapshot = function (this: { readonly error: ParseError | null }, snapshot: unknown): void {
  note(this.error)
  restoreFromSnapshot.call(this, snapshot)
}

/** Returns the result of `parse`. If that throws a syntax error, this throws the furthest one. */
export function withFurthestError<T>(parse: () => T): T {
  furthest = undefined
  try {
    return parse()
  } catch (error) {
    if (!(error instanceof SyntaxError && 'pos' in error)) throw error
    note(error as ParseError)
    throw furthest
  }
}
