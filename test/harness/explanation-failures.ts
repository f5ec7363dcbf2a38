/** The product turns a failed explanation into a warning beside the verdict. In a test, it is a failure. */
import { explanationFailureListeners } from '../../kernel/base/explanation-failure.js'

const errors: unknown[] = []
explanationFailureListeners.add((error) => errors.push(error))

/** Returns the errors of the explanations that have failed since the last call. A test that plants one must call it. */
export const takeExplanationFailures = (): unknown[] => errors.splice(0)
