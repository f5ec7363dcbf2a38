/** Turns the remedies that a property declares into advice on one of its counterexamples. */
import { stringifyThrown } from '../../../kernel/base/index.js'
import { modelKind } from '../../../kernel/index.js'
import { expectationIn, requiredOutcome } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { isInheritedByChangedCode, originalOfCopy } from '../../../properties/kinds/origin/index.js'
import type { Trace } from '../../../traces/index.js'
import { listRemedies } from '../../vary/config-patches.js'
import type { Rechecker } from './recheck.js'
import type { RejectedRemedy, RemedyAdvice, VerifiedRemedy } from './result.js'
import { formatFix, formatRejections } from './text.js'

export const uncheckedAdvice = (reason: string): RemedyAdvice => ({
  status: 'unknown',
  text: `Remedies were not rechecked: ${reason}.`,
  rejected: [],
})

/**
 * Returns `undefined` if there is no advice. Never throws, because a faulty remedy must not cost the counterexample.
 */
export function advise(rechecker: Rechecker, property: AnyProperty, trace: Trace): RemedyAdvice | undefined {
  try {
    return tryRemedies(rechecker, property, trace)
  } catch (error) {
    return uncheckedAdvice(error instanceof Error ? error.message : stringifyThrown(error))
  }
}

const NONE_VERIFIED = 'No remedy could be verified.'

function tryRemedies(rechecker: Rechecker, property: AnyProperty, trace: Trace): RemedyAdvice | undefined {
  const { suite, config, scenario, budget } = rechecker
  // Remedies that the suite expects to fail come last, which usually saves their recheck.
  const rank = (remedy: object): number => Number(rechecker.isDeclaredRefuted(property, remedy))
  const rejected: RejectedRemedy[] = []
  const isPredicted = (remedy: object): boolean => rechecker.expectationWith(property, remedy) === 'holds'
  let fix: VerifiedRemedy | undefined
  for (const remedy of listRemedies(property, config).sort((a, b) => rank(a) - rank(b))) {
    if (fix !== undefined && !isPredicted(remedy)) continue
    const result = rechecker.recheck(property, trace, remedy)
    if (!('bound' in result)) {
      rejected.push(result)
      continue
    }
    fix = result
    if (!budget.prefersPredicted || result.bound.complete || isPredicted(remedy)) break
  }
  if (fix !== undefined)
    return { status: 'fix', text: formatFix(suite, config, fix, trace.steps.length), remedy: fix, rejected }
  const tried = formatRejections(suite, config, rejected)
  const isInconclusive = rejected.some(({ outcome }) => outcome === 'inconclusive')
  if (isInconclusive || rejected.some(({ outcome }) => outcome === 'invalid')) {
    const hints = isInconclusive && budget.hint !== undefined ? [budget.hint] : []
    return { status: 'unknown', text: [NONE_VERIFIED, ...tried, ...hints].join(' '), rejected }
  }

  const expected = requiredOutcome(expectationIn(suite, property, scenario.config, scenario.faults))
  // A limitation explains the violations that the suite foresees. It would misattribute any other one.
  const isUnexpected =
    (expected === 'holds' && (property.refuted ?? property.expectation) !== undefined) ||
    isInheritedByChangedCode(suite, property) ||
    originalOfCopy(suite) !== undefined
  const { limitation } = property
  const why = isUnexpected ? undefined : typeof limitation === 'function' ? limitation(config as never) : limitation
  if (why === undefined && tried.length === 0)
    return expected === 'refuted' && !isUnexpected && modelKind(suite.protocol).hasVariants
      ? { status: 'none', text: 'The suite declares no remedy for this configuration.', rejected }
      : undefined
  const isUntested = why === undefined && rejected.some(({ outcome }) => outcome === 'vacuous')
  const lead = isUntested
    ? NONE_VERIFIED
    : `No known setting fixes this${why === undefined ? '' : `: ${why.replace(/\.$/, '')}`}.`
  return { status: 'none', text: [lead, ...tried].join(' '), rejected }
}
