/**
 * The end of a report that fails by one property. Its diagram has said what failed, so the report has no table of verdicts,
 * and ends within `LINES_AFTER_DIAGRAM_MAX` lines. `check` and `exhaust` share these rules.
 */
import type { SearchReport } from '../../explore/exhaustive/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { outcomeIn, type RunSummary } from '../../runner/summary/index.js'
import { LINES_AFTER_DIAGRAM_MAX } from '../../traces/render/index.js'
import type { TargetFindings } from './counterexample-text.js'

interface Results extends Pick<TargetFindings, 'target' | 'properties' | 'counterexamples'> {
  /** Only `exhaust` has one. */
  readonly report?: Pick<SearchReport, 'end'> | undefined
}

const UNFINISHED_CAUSES: readonly PropertyVerdict['cause'][] = ['bail', 'skipped', 'limit', 'unproved']

/** Whether a property is unknown only because the search for it ended, as it does after any violation. */
const isUnfinished = ({ verdict, cause }: PropertyVerdict, { report }: Results): boolean =>
  verdict === 'unknown' && (UNFINISHED_CAUSES.includes(cause) || (cause === 'undecided' && report?.end === 'violation'))

export const hasUnfinished = (results: Results): boolean =>
  results.properties.some((each) => isUnfinished(each, results))

/**
 * Whether the violation of `drawn` is all that the reader must act on. Any other failure or doubt needs its row in the table.
 * A violated lemma does not qualify if the contract was checked too: that is a pass, which needs its scope.
 */
export function isSoleFailure(results: readonly Results[], summary: RunSummary, drawn: string | undefined): boolean {
  if (isVerbose() || drawn === undefined || summary.status !== 'failed' || summary.onlyLemmas) return false
  if (summary.brokenFiles.length > 0 || new Set(results.map(({ target }) => target.suite)).size > 1) return false
  return results.every((result, i) => {
    const { target, properties } = result
    const { status, violated, known, isCounted } = summary.targets[i]!
    if (status === 'passed') return true
    const isCaught = properties.some(({ name, verdict }) => name === target.caughtBy && verdict === 'invalid')
    const isDrawn = properties.some(({ name, verdict }) => name === drawn && verdict === 'invalid')
    const needsRow = (each: PropertyVerdict): boolean =>
      each.verdict === 'unknown'
        ? !isCaught && !isUnfinished(each, result)
        : outcomeIn(target, each) === 'missing-violation'
    if (status === 'error' || properties.some(needsRow)) return false
    return status === 'undecided' || (isCounted && isDrawn && violated.length + known.length === 1)
  })
}

/**
 * Whether the scope, the assumptions and the effort qualify none of these verdicts. A counterexample stands without them.
 * A pass does not, and neither does the verdict that a `sometimes` is unreachable.
 */
export function hasOnlyCounterexamples<Property extends PropertyVerdict>(
  { properties, counterexamples }: Pick<Results, 'counterexamples'> & { readonly properties: readonly Property[] },
  isCutShort: (property: Property) => boolean = () => false,
): boolean {
  const restsOnScope = (each: Property): boolean =>
    isReachability(each) ? each.verdict === 'invalid' : each.verdict === 'valid' && !isCutShort(each)
  return !isVerbose() && counterexamples.size > 0 && !properties.some(restsOnScope)
}

export interface Ending {
  /** The lines that have followed the diagram so far. */
  readonly linesSoFar: number
  /** The verdicts of the other properties with their scope, or empty if none has passed. */
  readonly passes: string
  /** What the report also says if it has room, such as that a saved failure still fails. */
  readonly remarks?: string
  /** What it says at any length. */
  readonly warnings: string
  /** What else was checked, such as `properties`. Undefined if nothing was. */
  readonly others: string | undefined
  readonly isCutShort: boolean
  /** Returns the conclusion, followed by these sentences. */
  conclude(notes: readonly string[]): string
}

/** Returns the fullest ending that fits. It states passes only together with their scope. */
export function soleFailureText(ending: Ending): string {
  const { linesSoFar, passes, remarks = '', warnings, others, isCutShort, conclude } = ending
  const pointer = isCutShort
    ? `The other ${others} were not all checked to the end; --verbose lists them.`
    : `--verbose lists the results of the other ${others}.`
  const notes = others === undefined ? [] : [pointer]
  const shortest = warnings + conclude([])
  const candidates = [
    ...(passes === '' ? [] : [`\n${remarks}${passes}${warnings}\n${conclude([])}`]),
    `\n${remarks}${warnings}${conclude(notes)}`,
    `\n${warnings}${conclude(notes)}`,
    `\n${shortest}`,
  ]
  return candidates.find((text) => linesSoFar + lineCount(text) <= LINES_AFTER_DIAGRAM_MAX) ?? shortest
}

/** Every line ends with a newline. */
export const lineCount = (text: string): number => text.split('\n').length - 1
