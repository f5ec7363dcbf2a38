/** Compares the outcomes of a promise in the versions that a subject may be running. */
import type { Verdict } from '../../../checkers/index.js'
import { type AnyPromise, type Setup, type VersionedSettings, whyInapplicable } from '../index.js'
import { type AuditAnswer, undecided } from './answer.js'

type PromiseOutcome = Verdict | 'inapplicable'

export const appliesTo = (promise: AnyPromise, { setup, undecided: reasons }: VersionedSettings): boolean =>
  promise.name in reasons || whyInapplicable(promise, setup) === undefined

const PHRASES: Readonly<Record<PromiseOutcome, string>> = {
  valid: 'holds',
  invalid: 'broken',
  unknown: 'undecided',
  inapplicable: 'does not apply',
}

export function undecidedByVersion(
  one: Setup,
  outcome: PromiseOutcome,
  other: Setup,
  otherOutcome: PromiseOutcome,
): AuditAnswer {
  const contrast = `${PHRASES[outcome]} in ${one.version}, ${PHRASES[otherOutcome]} in ${other.version}`
  return undecided(
    `it depends on the version (${contrast}): name yours, as in faultline audit ${one.system.name}@<version> <files>`,
  )
}
