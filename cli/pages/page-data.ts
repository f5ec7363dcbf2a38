/** The data of a counterexample's page, as far as it needs no files. The playground uses it too. */

import { evidenceOf } from '../../explore/index.js'
import { isHistoryProperty } from '../../kernel/base/property-kinds/index.js'
import { assertionsPlaceholder, exceptionsPlaceholder } from '../../properties/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { TargetOutcome } from '../../runner/check/index.js'
import { failedWorldText, worldCommand, worldLimitLines } from '../../runner/check/wording/index.js'
import type { ExhaustOutcome } from '../../runner/exhaust/index.js'
import type { Target } from '../../runner/loading/index.js'
import { partsToProse, sentencesOf } from '../../traces/explanation/index.js'
import { maskTrace, type Trace } from '../../traces/index.js'
import { describeMachineLasso, type MachineTraceFile, originPhrases } from '../../traces/machine/index.js'
import { count, isWitness, type Note } from '../../traces/render/index.js'
import { type MachinePage, type Report, reportOf, SPACE_PAGE_VERSION } from '../../traces/report/index.js'

/** Finds the property that a counterexample of `target` violates. */
export const violatedProperty = (target: Target, name: string): AnyProperty | undefined =>
  [
    ...target.properties,
    ...(target.notSampled ?? []),
    ...(target.scripts ?? []),
    assertionsPlaceholder,
    exceptionsPlaceholder,
  ].find((each) => each.name === name)

/** What the terminal says about a failure in a generated world, or with raised bounds. Empty for any other outcome. */
export function scopeNotes(outcome: TargetOutcome | ExhaustOutcome): Note[] {
  if (!('world' in outcome) || outcome.world === undefined) return []
  return [
    { label: 'SCOPE', text: failedWorldText(outcome), command: worldCommand(outcome) },
    ...worldLimitLines(outcome).map((text) => ({ label: 'SCOPE', text })),
  ]
}

/** Matches the line of a simulated program that a step quotes after its location. */
const QUOTED_LINE = /(?<=\bat .+?:\d+): .*/

/** The trace as a page shows it. It may no longer replay. */
export function shownTrace(trace: Trace, hasSource: boolean): Trace {
  const masked = maskTrace(trace)
  if (hasSource) return masked
  const unquoted = (line: string): string => line.replace(QUOTED_LINE, '')
  const steps = masked.steps.map((step) => (step.details ? { ...step, details: step.details.map(unquoted) } : step))
  if (!masked.why.some((line) => QUOTED_LINE.test(line))) return { ...masked, steps }
  const { explanation: _, why, ...rest } = masked
  return { ...rest, steps, why: why.map(unquoted) }
}

export function fullReport(trace: Trace, property: AnyProperty, hasSource = true): Report {
  const report = reportOf(shownTrace(trace, hasSource))
  const evidence = isHistoryProperty(property) ? evidenceOf(trace, report, property.checker) : undefined
  return evidence === undefined ? report : { ...report, evidence }
}

export function machinePageOf(file: MachineTraceFile): MachinePage {
  const { machine, property, config, steps, lasso, minimality, searched, origin } = file
  const last = steps.length - 1
  return {
    kind: 'machine',
    version: SPACE_PAGE_VERSION,
    machine,
    ...(origin?.by !== 'run' && { property }),
    ...(isWitness(file) && { isWitness: true }),
    ...(origin?.script && { script: origin.script }),
    facts: [
      ...(config.name === null ? [] : [`config ${config.name}`]),
      ...(origin === undefined
        ? [
            count(last, 'step'),
            ...(minimality === 'shortest' ? ['shortest possible'] : []),
            ...(lasso === undefined ? [] : [describeMachineLasso(lasso.start, last)]),
            `found among ${count(searched.states, 'state')}`,
          ]
        : originPhrases(file)),
    ],
    why: sentencesOf(file).map(({ parts }) => partsToProse(parts)),
    steps,
    ...(lasso === undefined ? {} : { lasso }),
  }
}
