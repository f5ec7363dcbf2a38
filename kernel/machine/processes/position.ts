/** The two variables that say where each process is. */
import { ModelError } from '../../base/errors.js'

/** The label of the step or block that a process takes next, or `done`. */
export const LABEL_VARIABLE = 'at'

/**
 * The index of that step within its block. Only a process with blocks has an entry, but every machine with processes has the
 * variable, so the states of a trace show whether `at` is a position or a variable of the user's.
 */
export const BLOCK_VARIABLE = '(block)'

/** Throws `ModelError` if the result of a plain action assigns `at`. That could leave a process at a position that has no step. */
export function refuseMoves(result: unknown, place: string): void {
  if ([result].flat().some((outcome) => Object.hasOwn(outcome ?? {}, LABEL_VARIABLE)))
    throw new ModelError(place, 'expected no new value of at: only its own steps and faults move a process, with goto')
}
