/**
 * Can all clauses of a formula be true at once, and with them what a theory says?
 *
 * A solver that learns from conflicts. Source: Eén & Sörensson, "An extensible SAT-solver" (2003), with a theory as in
 * Bayless et al., "SAT modulo monotonic theories" (2015); more in `solver.ts`. Knows nothing of transactions.
 * Exponential at worst. Read next: `theory.ts`, then `solver.ts`.
 */
export { ALWAYS, negate } from './literals.js'
export { Solver } from './solver.js'
export { NO_VARIABLE, type Theory, type VariableSource } from './theory.js'
