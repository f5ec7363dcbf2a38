/** The names of the built-in properties that a failed assertion and an exception violate. */
import type { StepFailureKind } from '../../../kernel/vocabulary/assertions/index.js'

export const ASSERTIONS_HOLD = 'assertions hold'
export const NO_EXCEPTIONS = 'no exceptions'

/** They are two, so that a planted bug that should fail an assertion is not taken as caught when it throws. */
export const FAILURE_PROPERTIES = { assertion: ASSERTIONS_HOLD, exception: NO_EXCEPTIONS } as const

export const isFailureProperty = (name: string): boolean => name === ASSERTIONS_HOLD || name === NO_EXCEPTIONS

/** Expects the name of one of the two. */
export const failureKindNamed = (name: string): StepFailureKind => (name === NO_EXCEPTIONS ? 'exception' : 'assertion')
