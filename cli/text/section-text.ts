/** The section of the `check` report for a whole suite: one line per configuration, and one for its planted bugs. */

import { isLiveness, isReachability, isScript } from '../../kernel/base/property-kinds/index.js'
import { protocolName } from '../../kernel/index.js'
import { levelsAmong } from '../../properties/oracles/lattices/index.js'
import { hasThrown } from '../../runner/check/counterexamples/index.js'
import {
  type CheckContext,
  type CheckedProperty,
  isCaught,
  isPassCutShort,
  isPassProved,
  isSkipped,
  isSkippedByBail,
  isTargetSkipped,
  isUnstarted,
  strongestPassed,
  type TargetOutcome,
} from '../../runner/check/index.js'
import { passText } from '../../runner/check/wording/index.js'
import { configName, expectedViolationReason } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { contractFirst, isHarmlessBug, type Status, statusVerdict } from '../../runner/summary/index.js'
import { findTitle, propertyTitle } from '../../traces/index.js'
import { count, escapeInvisible, widthOf } from '../../traces/render/index.js'
import { runSourceText, savedLines, thrownText } from './check-text.js'
import { replayHint, unexpectedRuns } from './counterexample-text.js'
import { inheritedNote, missingViolationText, passedLevelsText } from './expectations.js'
import { guidedLines, isGuidedNotable } from './guided-text.js'
import { isUndeclared } from './next-commands.js'
import type { Style } from './style.js'

interface Row {
  readonly outcome: TargetOutcome
  readonly status: Status
  /** Whether the report has a diagram of this target. */
  readonly isDrawn: boolean
}

/** The targets of one suite. */
export type Section = readonly Row[]

const LABEL_WIDTH_MAX = 34
/** Violated properties that one configuration lists without `--verbose`. */
const VIOLATIONS_MAX = 3
/** Above this number of rows, the configurations with equal passes share one line. */
const ROWS_MAX = 12
/** The configurations that one line names without `--verbose`. */
const LABELS_MAX = 4

export const isPlanted = ({ outcome }: Row): boolean => outcome.target.caughtBy !== null

export const isCut = ({ outcome }: Row): boolean => isTargetSkipped(outcome)

/** Whether a planted bug is not caught, and not merely because the whole check was stopped. */
const isMissed = ({ outcome }: Row): boolean =>
  !isCaught(outcome) && (outcome.interrupted === undefined || outcome.lacksTool === true || outcome.error !== undefined)

const CUT_SHORT = 'cut short'

const hasCutPass = (outcome: TargetOutcome): boolean => outcome.properties.some((each) => isPassCutShort(outcome, each))

/** Marks a proof that says nothing about the change to a model. */
const asBaseText = (outcome: TargetOutcome): string =>
  outcome.changeEffect?.difference === 'none' && passesOf(outcome).some((each) => isPassProved(outcome, each))
    ? ', where no step differs from the base'
    : ''

/** The words that a configuration shares with others, if it needs no line of its own. */
function foldedText(row: Row): string | undefined {
  const { outcome } = row
  if (
    row.status !== 'passed' ||
    isPlanted(row) ||
    outcome.properties.some((each) => each.verdict !== 'valid' || isKnown(each))
  )
    return undefined
  if (areAllPassesProved(outcome)) return `proved${asBaseText(outcome)}`
  if (hasCutPass(outcome)) return CUT_SHORT
  return passesOf(outcome).some((each) => isPassProved(outcome, each))
    ? `passed, with some properties proved${asBaseText(outcome)}`
    : 'passed'
}

const STATUS_ORDER: readonly Status[] = ['failed', 'error', 'undecided', 'passed']

export function sectionLines(
  section: Section,
  context: CheckContext,
  style: Style,
  { quiet }: Pick<OutputFlags, 'quiet'>,
): string[] {
  const { protocol } = section[0]!.outcome.target.suite
  const { source } = protocol.definition
  const repeating = isVerbose() ? [] : repeatingRows(section)
  const shown = section.filter(
    (row) =>
      !isCut(row) &&
      !repeating.includes(row) &&
      (isVerbose() || !isPlanted(row) || isMissed(row) || hasThrown(row.outcome)),
  )
  const width = Math.min(LABEL_WIDTH_MAX, Math.max(0, ...shown.map(({ outcome }) => widthOf(labelOf(outcome)))))
  const linesOf = (row: Row): string[] => [
    ...configLines(row, width, style),
    ...(quiet ? [] : adviceLines(row, context).map((line) => `      ${line}`)),
    ...savedLines(row.outcome),
  ]
  const isLong = shown.length > ROWS_MAX && !isVerbose()
  const hasNotes = (row: Row): boolean => linesOf(row).length > configLines(row, width, style).length
  const folded = isLong ? shown.filter((row) => foldedText(row) !== undefined && !hasNotes(row)) : []
  const foldedLines = [...new Set(folded.map(foldedText))].map((text) => {
    const alike = count(folded.filter((row) => foldedText(row) === text).length, 'configuration')
    return `  ${text === CUT_SHORT ? style.neutralMark : style.mark('valid')} ${alike} ${text} (--verbose lists them)`
  })
  const listed = STATUS_ORDER.flatMap((status) => shown.filter((row) => row.status === status && !folded.includes(row)))
  const bugs = section.filter(isPlanted)
  const caught = bugs.filter(({ outcome }) => isCaught(outcome)).length
  const hasOpen = bugs.some((row) => !isCut(row) && !isCaught(row.outcome))
  const unfinished = bugs.filter((row) => !isCut(row) && !isCaught(row.outcome) && !isMissed(row)).length
  const cut = section.filter(isCut)
  return [
    style.colors.bold(escapeInvisible(protocolName(protocol))) +
      (isVerbose() && source ? style.colors.dim(`   ${source}`) : ''),
    ...listed.filter(({ status }) => status === 'failed').flatMap(linesOf),
    ...(repeating.length === 0
      ? []
      : [
          `  ${style.mark('invalid')} also violated in ${labelsText(section.filter((row) => repeating.includes(row)))}`,
        ]),
    ...listed.filter(({ status }) => status !== 'failed').flatMap(linesOf),
    ...foldedLines,
    ...(caught === 0 && !hasOpen
      ? []
      : [
          `  ${caught === bugs.length ? style.mark('valid') : style.dot} ${caught} of ${count(bugs.length, 'planted bug')} caught${unfinished === 0 ? '' : `, ${unfinished} unfinished`}`,
        ]),
    ...(cut.length === 0 ? [] : [`  ${style.mark('unknown')} ${cutText(cut)}`]),
  ]
}

export function cutText(cut: Section): string {
  const bugs = cut.filter(isPlanted).length
  const parts = [
    ...(cut.length === bugs ? [] : [count(cut.length - bugs, 'configuration')]),
    ...(bugs === 0 ? [] : [count(bugs, 'planted bug')]),
  ]
  const extent = cut.every(({ outcome }) => isUnstarted(outcome)) ? '' : ' to the end'
  if (cut.some(({ outcome }) => outcome.properties.some(isSkippedByBail))) {
    return `${parts.join(' and ')} not checked${extent} (--bail)`
  }
  const configs = cut.filter((row) => !isPlanted(row))
  // The count of configurations comes last, next to the list of their names.
  const unchecked = `${parts.toReversed().join(' and ')} ${cut.length === 1 ? 'was' : 'were'} not checked${extent}`
  return `the contract is violated, so ${unchecked}${configs.length === 0 ? '' : `: ${labelsText(configs)}`}`
}

function labelsText(rows: Section): string {
  const labels = rows.map(({ outcome }) => labelOf(outcome))
  if (isVerbose() || labels.length <= LABELS_MAX + 1) return labels.join(', ')
  return `${labels.slice(0, LABELS_MAX).join(', ')} and ${labels.length - LABELS_MAX} more (--verbose)`
}

/**
 * The configurations that have nothing to report but violations which another row names. The drawn configuration keeps
 * its row, and so does one with a saved failure.
 */
function repeatingRows(rows: Section): Row[] {
  const named = new Set<string>()
  const failed = rows.filter((row) => row.status === 'failed' && !isPlanted(row))
  return [...failed.filter(({ isDrawn }) => isDrawn), ...failed.filter(({ isDrawn }) => !isDrawn)].filter((row) => {
    const { properties, error } = row.outcome
    const violated = properties.filter((each) => each.verdict === 'invalid' && each.expected === 'holds')
    const isRepeated = violated.length > 0 && violated.every(({ name }) => named.has(name))
    for (const { name } of violated) named.add(name)
    const hasMore = error !== undefined || savedLines(row.outcome).length > 0 || unknownTexts(row.outcome).length > 0
    return isRepeated && !row.isDrawn && !hasMore
  })
}

const labelOf = ({ target }: TargetOutcome): string =>
  escapeInvisible(target.caughtBy === null ? configName(target) : target.reference.variant!)

/** The first result shares the line of the label. */
export function configLines({ outcome, status }: Row, width: number, style: Style): string[] {
  const room = style.render.width - 6
  const texts = outcome.target.caughtBy === null ? resultTexts(outcome, room) : [plantedText(outcome)]
  const [first = '', ...others] = texts.map(escapeInvisible)
  const isNeutral =
    status === 'passed' &&
    (isHarmlessBug(outcome) ||
      (outcome.target.caughtBy === null && hasCutPass(outcome)) ||
      outcome.properties.some((each) => isUndeclared(outcome, each)))
  const head = `  ${isNeutral ? style.neutralMark : style.mark(statusVerdict(status))} ${labelOf(outcome).padEnd(width)}`
  const fits = (text: string): boolean =>
    4 + Math.max(width, widthOf(labelOf(outcome))) + 2 + widthOf(text) <= style.render.width
  const rest = others.map((text) => `      ${text}`)
  return fits(first) || !fits('') ? [`${head}  ${first}`, ...rest] : [head.trimEnd(), `      ${first}`, ...rest]
}

function adviceLines({ outcome, isDrawn }: Row, context: CheckContext): string[] {
  const [run] = isDrawn ? [] : unexpectedRuns(outcome)
  const replay = run && replayHint(run.names, context.files.get(outcome))
  const guided =
    isGuidedNotable(outcome, context) &&
    outcome.guided!.steps > 0 &&
    (isVerbose() || outcome.guided?.growth !== undefined || isDrawn)
  return [
    ...(replay === undefined ? [] : [`to see it: ${replay}`]),
    ...(guided ? guidedLines(outcome, context).map((line, i) => (i === 0 ? `guided: ${line}` : line)) : []),
  ]
}

function plantedText(outcome: TargetOutcome): string {
  const { target, properties } = outcome
  const found = properties.find(({ name }) => name === target.caughtBy)
  const by = findTitle(target.suite.properties, target.caughtBy!)
  if (hasThrown(outcome)) return 'planted bug throws an exception, which no property excuses'
  if (found === undefined) return `planted bug not checked: '${by}' does not apply in ${configName(target)}`
  if (found.verdict !== 'invalid') return `planted bug not caught by '${by}'${found.reason ? `: ${found.reason}` : ''}`
  if (isScript(found)) return `planted bug caught by '${by}': ${found.reason}`
  return `planted bug caught by '${by}' (${[...originPhrases(outcome, found), configName(target)].join(', ')})${thrownText(found)}`
}

/** Example: `['5 steps', 'run 6']`. */
function originPhrases(outcome: TargetOutcome, property: CheckedProperty): string[] {
  const trace = outcome.counterexamples.get(property.name)
  return [trace && count(trace.steps.length, 'step'), runSourceText(outcome, property)].flatMap((text) => text ?? [])
}

const mayBeInherited = ({ inherited }: CheckedProperty): boolean => inherited?.status === 'unknown'

/** Only a few violations are listed, so one that the base may share must not displace one that fails the check. */
const certainFirst = (a: CheckedProperty, b: CheckedProperty): number =>
  Number(mayBeInherited(a)) - Number(mayBeInherited(b)) || contractFirst(a, b)

/** What needs attention comes first, each on a line of its own, and then what passed. */
function resultTexts(outcome: TargetOutcome, width: number): string[] {
  const { properties } = outcome
  const violated = properties.filter(({ verdict }) => verdict === 'invalid').sort(certainFirst)
  const [known, unexpected] = [violated.filter(isKnown), violated.filter((each) => !isKnown(each))]
  const listed =
    isVerbose() || unexpected.length <= VIOLATIONS_MAX + 1 ? unexpected : unexpected.slice(0, VIOLATIONS_MAX)
  const missing = properties.filter((each) => each.verdict === 'valid' && isKnown(each))
  const problems = [
    ...listed.map((each) => violationText(outcome, each)),
    ...(listed.length < unexpected.length
      ? [`and ${unexpected.length - listed.length} more (--verbose lists them)`]
      : []),
    ...missing.map(
      (each) => `'${propertyTitle(each)}' ${passText(outcome, each)}${missingViolationText(each, outcome)}`,
    ),
    ...known
      .filter((each) => !isVerbose() && (isScript(each) ? each.pendingTimers !== undefined : thrownText(each) !== ''))
      .map((each) => violationText(outcome, each)),
    ...unknownTexts(outcome),
  ]
  const summary = joinWithin([...passedTexts(outcome), ...knownTexts(outcome, known)], width)
  const details = [
    ...known.map((each) => violationText(outcome, each)),
    ...properties
      .filter((each) => each.verdict === 'valid' && !isKnown(each) && (isLiveness(each) || each.inherited))
      .map((each) => {
        const cut = isPassCutShort(outcome, each) ? `${CUT_SHORT}; until then it ` : ''
        return `'${propertyTitle(each)}' ${cut}${passText(outcome, each)}${inheritedNote(each)}`
      }),
  ]
  const showsSummary = isVerbose() || unexpected.every((each) => each.lemma || isScript(each))
  return [...problems, ...(showsSummary ? summary : []), ...(isVerbose() ? details : [])]
}

/** Puts as many whole parts on each line as fit. */
function joinWithin(parts: readonly string[], width: number): string[] {
  const lines: string[] = []
  for (const part of parts) {
    const joined = `${lines.at(-1)}; ${part}`
    if (lines.length > 0 && widthOf(joined) <= width) lines[lines.length - 1] = joined
    else lines.push(part)
  }
  return lines
}

const isKnown = ({ expected }: CheckedProperty): boolean => expected === 'refuted'

function violationText(outcome: TargetOutcome, property: CheckedProperty): string {
  const because = expectedViolationReason(outcome.target, property)
  const label = isKnown(property)
    ? 'violated, expected'
    : isUndeclared(outcome, property)
      ? 'violated, with no expectation'
      : property.lemma
        ? 'violated lemma'
        : 'violated'
  if (isScript(property)) return `${label}: '${propertyTitle(property)}': ${property.reason}${inheritedNote(property)}`
  const why = `${thrownText(property)}${inheritedNote(property)}${because === undefined ? '' : `: ${because}`}`
  const origin = originPhrases(outcome, property).join(', ')
  return `${label}: '${propertyTitle(property)}'${origin && ` (${origin})`}${why}`
}

/** One text for each reason. */
function unknownTexts({ properties, runs }: TargetOutcome): string[] {
  const unknown = properties.filter((each) => each.verdict === 'unknown' && !isSkipped(each))
  return [...new Set(unknown.map(({ reason }) => reason))].map((reason) => {
    const [first, ...others] = unknown.filter((each) => each.reason === reason)
    const effort = first!.cause === 'interrupted' && runs > 0 ? `, after ${count(runs, 'run')}` : ''
    return `unknown: '${propertyTitle(first!)}'${others.length === 0 ? '' : ` and ${others.length} more`}: ${reason}${effort}`
  })
}

const passesOf = ({ properties }: TargetOutcome): CheckedProperty[] =>
  properties.filter((each) => each.verdict === 'valid' && !isReachability(each) && !isKnown(each))

/** Whether there are passes, and a search has proved each of them. */
export const areAllPassesProved = (outcome: TargetOutcome): boolean =>
  passesOf(outcome).length > 0 && passesOf(outcome).every((each) => isPassProved(outcome, each))

/** Example: `['12 properties proved', '1 passed']`. */
function passedTexts(outcome: TargetOutcome): string[] {
  const passes = passesOf(outcome)
  const unproved = passes.filter((each) => !isPassProved(outcome, each))
  const witnessed = outcome.properties.filter((each) => isReachability(each) && each.verdict === 'valid')
  const followed = witnessed.filter(isScript).length
  const word = hasCutPass(outcome) ? CUT_SHORT : 'passed'
  const counts: [number, string][] = [
    [passes.length - unproved.length, 'proved'],
    [unproved.length, unproved.every(isLiveness) ? word : `${word} (${count(outcome.runs, 'run')})`],
    [passes.length === 0 ? witnessed.length - followed : 0, 'reached'],
  ]
  const parts = counts.filter(([n]) => n > 0).map(([n, text], i) => `${i === 0 ? count(n, 'property') : n} ${text}`)
  const scripts = followed === 0 ? [] : [`${count(followed, 'script')} followed`]
  return [...(parts.length === 0 ? [] : [parts.join(', ') + asBaseText(outcome)]), ...scripts]
}

/** Levels are summarised by the strongest that holds. */
function knownTexts(outcome: TargetOutcome, known: readonly CheckedProperty[]): string[] {
  const levels = levelsAmong(outcome.properties)
  const areLevelsAsExpected = levels.every((each) => each.verdict === (isKnown(each) ? 'invalid' : 'valid'))
  const strongest = areLevelsAsExpected ? strongestPassed(outcome) : undefined
  return [
    ...(known.length === 0 ? [] : [`${known.length} violated, expected`]),
    ...(strongest === undefined ? [] : [`${strongest.lattice}: ${passedLevelsText(strongest)}`]),
  ]
}
