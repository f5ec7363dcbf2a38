/**
 * How the verdict of one property counts. The exit code, text, JSON, JUnit, the pages and Vitest all read it from
 * `propertyOutcome`, in `check` and in `exhaust`.
 */
import type { Verdict } from '../../checkers/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import { isReachability, type PropertyKind } from '../../kernel/base/property-kinds/index.js'
import type { Expected } from '../../properties/internal.js'
import { originalOfCopy } from '../../properties/kinds/origin/index.js'
import { isAcceptedAt } from '../loading/accepted.js'
import { expectedViolationReason, type Target } from '../loading/targets.js'

/** What decides whether a result passes: its verdict, or whether the suite expects that verdict. */
export type Basis = 'verdict' | 'expectation'

/** A `skipped` property neither passes nor keeps its target from passing. */
type PropertyStatus = 'passed' | 'failed' | 'undecided' | 'skipped'

const STATUSES = {
  held: { verdict: 'passed', expectation: 'passed' },
  reached: { verdict: 'passed', expectation: 'passed' },
  'missing-violation': { verdict: 'passed', expectation: 'failed' },
  'unexpected-violation': { verdict: 'failed', expectation: 'failed' },
  'expected-violation': { verdict: 'failed', expectation: 'passed' },
  'undeclared-violation': { verdict: 'failed', expectation: 'skipped' },
  // It is unknown whether the base has it too.
  'unattributed-violation': { verdict: 'failed', expectation: 'undecided' },
  unknown: { verdict: 'undecided', expectation: 'undecided' },
  'undeclared-unknown': { verdict: 'undecided', expectation: 'skipped' },
} as const satisfies Record<string, Record<Basis, PropertyStatus>>

export type PropertyOutcome = keyof typeof STATUSES

const OUTCOMES: Readonly<Record<Expected['type'], Readonly<Record<Verdict, PropertyOutcome>>>> = {
  holds: { valid: 'held', invalid: 'unexpected-violation', unknown: 'unknown' },
  violated: { valid: 'missing-violation', invalid: 'expected-violation', unknown: 'unknown' },
  // It permits either answer, but not the lack of one.
  'may-be-violated': { valid: 'held', invalid: 'expected-violation', unknown: 'unknown' },
  undeclared: { valid: 'held', invalid: 'undeclared-violation', unknown: 'undeclared-unknown' },
}

export function propertyOutcome(kind: PropertyKind, expectation: Expected['type'], verdict: Verdict): PropertyOutcome {
  const outcome = OUTCOMES[expectation][verdict]
  return outcome === 'held' && isReachability({ kind }) ? 'reached' : outcome
}

export const outcomeIn = (target: Target, property: PropertyVerdict): PropertyOutcome =>
  property.inherited?.status === 'unknown'
    ? 'unattributed-violation'
    : propertyOutcome(property.kind, settledExpectation(target, property), property.verdict)

export const propertyStatus = (target: Target, property: PropertyVerdict, basis: Basis): PropertyStatus =>
  STATUSES[outcomeIn(target, property)][basis]

/** Whether every verdict matches its expectation; `null` if none contradicts it but some are undecided. */
export function areAsExpected(target: Target, properties: readonly PropertyVerdict[]): boolean | null {
  const statuses = properties.map((property) => propertyStatus(target, property, 'expectation'))
  if (statuses.includes('failed')) return false
  return statuses.includes('undecided') ? null : true
}

/**
 * The field `expected` already accounts for planted bugs and inherited expectations. Its `null` only says that no
 * verdict is required, so the suite must tell whether it permits a violation or says nothing.
 */
function settledExpectation(target: Target, property: PropertyVerdict): Expected['type'] {
  if (property.name === target.caughtBy && isInheritedBug(target)) return 'may-be-violated'
  // A guarantee that was given up needs no verdict. Only the lack of time keeps a check from passing.
  const isOpen = property.verdict === 'unknown' && property.cause !== 'interrupted'
  if (isOpen && isAcceptedAt(target, property.name)) return 'undeclared'
  if (property.expected !== null) return property.expected === 'holds' ? 'holds' : 'violated'
  return expectedViolationReason(target, property) === undefined ? 'undeclared' : 'may-be-violated'
}

/** A bug that was planted in the original need not harm an edited copy. One that the copy's author planted must. */
const isInheritedBug = ({ suite, protocol }: Target): boolean =>
  originalOfCopy(suite)?.variants.some((bug) => bug.protocol.variant === protocol.variant) === true

/** Whether an inherited planted bug has not violated the property that caught it in the original. */
export const isHarmlessBug = ({
  target,
  properties,
}: {
  readonly target: Target
  readonly properties: readonly PropertyVerdict[]
}): boolean =>
  properties.some(({ name, verdict }) => name === target.caughtBy && verdict === 'valid') && isInheritedBug(target)
