/** Runs symbolic searches in tests, and compares them with explicit ones. */

import { expect } from 'vitest'
import { exhaustVerdictOf, type SearchReport, searchOf, symbolicSearchOf } from '../../explore/exhaustive/index.js'
import type { SymbolicOptions } from '../../explore/exhaustive/symbolic/index.js'
import { Judge } from '../../explore/judging/judge.js'
import { NodeStepJudge } from '../../explore/judging/steps/index.js'
import { isLiveness, isQuiescenceProperty, isStepProperty } from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, System } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/property-types.js'

/** A deterministic limit for `run`: it stops the search at the given poll. */
export function stopAfter(polls: number): () => string | undefined {
  let left = polls
  return () => (left-- > 0 ? undefined : 'out of polls')
}

export function runSymbolic(
  protocol: object,
  given: readonly object[],
  options: SymbolicOptions = {},
  polls = Infinity,
) {
  const properties = given as readonly AnyProperty[]
  const search = symbolicSearchOf(protocol as AnyProtocol, properties, options)
  const report = search.run(stopAfter(polls))
  const verdicts = properties.map((property) => exhaustVerdictOf(property, report, null, undefined))
  return { search, report, verdicts }
}

/** The results that do not depend on the order of a complete search. */
function comparable(report: SearchReport, properties: readonly AnyProperty[], unjudged: readonly AnyProperty[]) {
  const { distinct, quiescentStates, budgetsSpent, never, findings } = report
  const safety = properties.filter((property) => !isLiveness(property) && !unjudged.includes(property))
  const isRestCounted = properties.some(
    ({ kind }, i) => isQuiescenceProperty({ kind }) && findings[i]!.length === undefined,
  )
  return {
    ...{ distinct, budgetsSpent, never, quiescentStates: isRestCounted ? quiescentStates : undefined },
    verdicts: safety.map((property) => [property.name, exhaustVerdictOf(property, report, null, undefined).verdict]),
  }
}

/** A property that is never decided, so that a search with `untilDecided` visits every state. */
const UNDECIDED = { name: 'keeps the search going', kind: 'always', holds: () => true } as unknown as AnyProperty

const isDroppedForReader = ({ reason }: SearchReport['declarations'][number]): boolean =>
  reason?.includes('reads inFlight') === true

/**
 * Searches all states both ways, and expects the same counts and verdicts. Returns the symbolic search, or undefined if
 * there are more than `statesMax` states.
 */
export function expectSameAsExplicit(
  protocol: AnyProtocol,
  given: readonly AnyProperty[],
  options: SymbolicOptions,
  statesMax: number,
): ReturnType<typeof runSymbolic> | undefined {
  const properties = [...given.filter((property) => !isLiveness(property)), UNDECIDED]
  const searchExplicitly = (obsolete: boolean): SearchReport => {
    const limits = { states: statesMax }
    const search = searchOf(protocol, properties, { ...options, reductions: { obsolete }, untilDecided: true, limits })
    const report = search.run()
    search.release()
    return report
  }
  let explicit = searchExplicitly(options.reductions?.obsolete ?? false)
  if (explicit.end !== 'complete') return undefined
  const symbolic = runSymbolic(protocol, properties, { ...options, untilDecided: true })
  expect(symbolic.report.end).toBe('complete')
  expect(symbolic.report.declarations.filter(({ status }) => status === 'assumed')).toEqual([])
  // The explicit search trusts the catalogue, and so may keep a reduction that the symbolic one has to drop.
  const isTrusted = explicit.declarations.some(({ status }) => status === 'assumed')
  if (isTrusted && symbolic.report.reductions.obsolete === null) explicit = searchExplicitly(false)
  if (explicit.end !== 'complete') return undefined
  // Of the step properties, symbolic search must judge the per-node ones. It may leave the others `unknown`.
  const judge = new Judge(new System(protocol, options.system))
  const unjudged = properties.filter(
    (property, i) =>
      isStepProperty(property) &&
      !(judge.stepsOf(property).judge instanceof NodeStepJudge) &&
      symbolic.report.findings[i]!.undecided !== undefined &&
      symbolic.verdicts[i]!.verdict === 'unknown',
  )
  const [found, expected] = [symbolic.report, explicit].map((report) => comparable(report, properties, unjudged))
  expect(found!.verdicts).toEqual(expected!.verdicts)
  // Once a concrete run has confirmed the witnesses of all properties that read `inFlight`, only the symbolic search keeps the reduction.
  const hasWitness = symbolic.report.findings.some(({ length }) => length !== undefined)
  if (hasWitness && symbolic.report.reductions.obsolete !== null && explicit.declarations.some(isDroppedForReader))
    return expectSameAsExplicit(protocol, given, { ...options, reductions: { obsolete: false } }, statesMax)
  expect(found).toEqual(expected)
  return symbolic
}
