/** The section of the `check` report for a whole protocol: one line per configuration and per planted bug. */

import { modelKind, protocolName } from '../../kernel/index.js'
import { isLiveness, type Suite } from '../../properties/index.js'
import { levelsAmong, strongestHolding } from '../../properties/lattices/index.js'
import { type CheckContext, isSkippedByBail, isUnstarted, type TargetOutcome } from '../../runner/check/index.js'
import {
  evidenceText,
  furtherLivenessSearch,
  furtherText,
  livenessScope,
  proofRelianceText,
} from '../../runner/check/wording/index.js'
import { configName, expectedViolationReason, type Target } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { findTitle, propertyTitle } from '../../traces/index.js'
import { count } from '../../traces/render/index.js'
import { runSourceText, savedLines, thrownText } from './check-text.js'
import {
  type CounterexamplePrinter,
  replayHint,
  type SharedRun,
  type TargetFindings,
  unexpectedRuns,
} from './counterexample-text.js'
import { inheritedNote } from './expectations.js'
import { guidedLines, isGuidedNotable } from './guided-text.js'
import type { Style } from './style.js'

type Property = TargetOutcome['properties'][number]

export interface SectionPlan {
  readonly suite: Suite
  readonly targets: readonly Target[]
  /** Whether to include the reasons for expected violations, and the commands that search all states. */
  readonly isDetailed: boolean
}

/**
 * Formats outcomes one at a time. An unexpected violation is drawn before its line, and the heading is repeated after
 * the diagram.
 */
export class Section {
  readonly #outcomes: TargetOutcome[] = []
  /** Properties whose violation has already been drawn. */
  readonly #drawn = new Set<string>()
  #hasHeading = false
  #isInBugList = false

  constructor(
    readonly plan: SectionPlan,
    readonly context: CheckContext,
    readonly style: Style,
    readonly flags: Pick<OutputFlags, 'quiet'>,
  ) {}

  /** Returns the text for a target's violations so far. */
  found(violations: TargetFindings, files: ReadonlyMap<string, string>, printer: CounterexamplePrinter): string {
    const surprises = unexpectedRuns(violations)
    return this.#isKnown(surprises, printer) ? '' : this.#picture(surprises, violations, files, printer)
  }

  next(outcome: TargetOutcome, printer: CounterexamplePrinter): string {
    this.#outcomes.push(outcome)
    const surprises = this.flags.quiet ? [] : unexpectedRuns(outcome)
    const isKnown = this.#isKnown(surprises, printer)
    const files = this.context.files.get(outcome)
    const isDrawn = !isKnown && surprises.length > 0
    const picture = isDrawn ? `${this.#picture(surprises, outcome, files, printer)}\n` : ''
    if (isDrawn) for (const name of surprises.flatMap(({ names }) => names)) this.#drawn.add(name)
    const heading = this.#heading(outcome.target.caughtBy !== null)
    const lines = [
      overviewLine(outcome, this.style, this.plan.isDetailed),
      ...this.#guided(outcome),
      ...this.#further(outcome),
    ]
    const again = isKnown ? surprises.flatMap(({ names }) => replayHint(names, files) ?? []) : []
    return (
      picture + linesOf([...heading, ...lines, ...again.map((command) => `    ${command}`), ...savedLines(outcome)])
    )
  }

  /** Returns the lines that follow the last outcome. */
  end(): string {
    return linesOf([...this.#heading(false), ...this.#neverRan(), ...this.#reliance()])
  }

  #reliance(): string[] {
    const text = proofRelianceText(this.#outcomes)
    return text === undefined ? [] : [this.style.colors.dim(`  proofs: ${text}`)]
  }

  #guided(outcome: TargetOutcome): string[] {
    if (this.flags.quiet || !isGuidedNotable(outcome)) return []
    return guidedLines(outcome, this.context).map((line, i) => `    ${i === 0 ? 'guided: ' : ''}${line}`)
  }

  /** Suggests the commands that search the states which this check did not reach. */
  #further(outcome: TargetOutcome): string[] {
    if (!this.plan.isDetailed || this.flags.quiet) return []
    const liveness = furtherLivenessSearch(outcome, this.context)
    const texts = [furtherText(outcome, this.context), liveness && `liveness in all states: ${liveness}`]
    return texts.flatMap((text) => (text === undefined ? [] : [`    not tried: ${text}`]))
  }

  /** Whether an earlier target's diagram has shown one of these violations. */
  #isKnown(surprises: readonly SharedRun[], printer: CounterexamplePrinter): boolean {
    return !printer.hasDrawn && surprises.some(({ names }) => names.some((name) => this.#drawn.has(name)))
  }

  #picture(
    surprises: readonly SharedRun[],
    found: TargetFindings,
    files: ReadonlyMap<string, string> | undefined,
    printer: CounterexamplePrinter,
  ): string {
    const text = (this.#hasHeading ? '\n' : '') + printer.next(surprises, found, files)
    this.#hasHeading = false
    return text
  }

  /** Returns the headings that have not been printed since the last diagram. */
  #heading(isBug: boolean): string[] {
    const { colors } = this.style
    const { protocol } = this.plan.suite
    const { source } = protocol.definition
    const name = `${colors.bold(protocolName(protocol))}${source === undefined ? '' : colors.dim(`   ${source}`)}`
    const bugs = isBug && !(this.#hasHeading && this.#isInBugList) ? [colors.dim('  planted bugs')] : []
    const heading = [...(this.#hasHeading ? [] : [name]), ...bugs]
    this.#hasHeading = true
    this.#isInBugList = isBug
    return heading
  }

  /** Lists the handlers that ran in no configuration, and so are untested. */
  #neverRan(): string[] {
    if (this.#outcomes.some(({ properties }) => properties.some(isSkippedByBail))) return []
    const base = this.#outcomes.filter(({ target }) => target.caughtBy === null)
    const reports = base.flatMap(({ coverage }) => coverage ?? [])
    const ran = new Set(
      reports.flatMap(({ handlers }) => Object.keys(handlers).filter((name) => handlers[name]!.events > 0)),
    )
    const never = new Set(reports.flatMap(({ handlersNever }) => handlersNever).filter((name) => !ran.has(name)))
    const what = modelKind(this.plan.suite.protocol).terms.hadEffect
    return never.size === 0 ? [] : [this.style.colors.dim(`  never ${what}: ${[...never].join(', ')}`)]
  }
}

const linesOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('')

/** Summarises a target in one line. `withReasons` adds the reasons for expected violations. */
function overviewLine(outcome: TargetOutcome, style: Style, withReasons: boolean): string {
  const { target } = outcome
  const label = target.caughtBy === null ? configName(target) : target.reference.variant!
  const mark =
    outcome.asExpected === null ? style.mark('unknown') : style.mark(outcome.asExpected ? 'valid' : 'invalid')
  return `  ${mark} ${label.padEnd(26)} ${outcomeText(outcome, style, withReasons)}`
}

function outcomeText(outcome: TargetOutcome, { colors }: Style, withReasons: boolean): string {
  const { target, properties, counterexamples } = outcome
  if (isUnstarted(outcome)) return 'not checked (--bail)'
  const lengthOf = (name: string) => {
    const trace = counterexamples.get(name)
    return trace ? count(trace.steps.length, 'step') : 'a run that was not shrunk in time'
  }
  if (target.caughtBy !== null) {
    const found = properties.find(({ name }) => name === target.caughtBy)
    const by = findTitle(target.suite.properties, target.caughtBy)
    if (found === undefined) return `NOT CHECKED: '${by}' does not apply in ${configName(target)}`
    if (found.verdict !== 'invalid') return `NOT CAUGHT by '${by}'${found.reason ? `: ${found.reason}` : ''}`
    return `caught by '${by}' in ${lengthOf(target.caughtBy)} (${runSourceText(outcome, found)}, ${configName(target)})${thrownText(found)}`
  }
  const levels = levelsAmong(properties)
  const areAsExpected = levels.every(
    ({ verdict, expected }) => verdict === (expected === 'refuted' ? 'invalid' : 'valid'),
  )
  // Levels that are as expected are summarised by the strongest one.
  const listed = areAsExpected ? properties.filter((property) => !levels.includes(property)) : properties
  // Violations come last, because their reasons are free text.
  const isViolated = ({ verdict }: Property): boolean => verdict === 'invalid'
  const parts = [...listed.filter((each) => !isViolated(each)), ...listed.filter(isViolated)].flatMap((property) => {
    const { name, verdict, expected: wanted, reason } = property
    const title = propertyTitle(property)
    const because = withReasons || verdict === 'valid' ? expectedViolationReason(target, property) : undefined
    const why = `${inheritedNote(property)}${because === undefined ? '' : `: ${because}`}`
    if (isSkippedByBail(property)) return []
    if (verdict === 'unknown') return [`'${title}' undecided: ${reason}`]
    if (verdict === 'invalid')
      return [
        `'${title}' ${wanted === 'refuted' ? 'refuted, as expected,' : colors.bold('VIOLATED')} in ${lengthOf(name)} (${runSourceText(outcome, property)})${thrownText(property)}${why}`,
      ]
    if (isLiveness(property))
      return [
        `'${title}' ${wanted === 'refuted' ? 'was expected to be refuted, but ' : ''}holds ${livenessScope(property)}${why}`,
      ]
    if (wanted === 'refuted')
      return [`'${title}' was expected to be refuted, but holds up to ${count(outcome.runs, 'run')}${why}`]
    return property.inherited === undefined ? [] : [`'${title}' holds${why}`]
  })
  const sampled = properties.filter((property) => !isLiveness(property))
  const skipped = properties.filter(isSkippedByBail).length
  if (skipped > 0) return [...parts, `${count(skipped, 'property')} not checked to the end (--bail)`].join('; ')
  if (sampled.length === 0) return parts.join('; ')
  const holding = sampled.filter(({ verdict }) => verdict === 'valid').length
  const held = `${holding} of ${count(sampled.length, 'property')} ${holding === 1 || sampled.length === 1 ? 'holds' : 'hold'} up to ${count(outcome.runs, 'run')}${evidenceText(outcome, sampled)}`
  return [held, ...(areAsExpected ? levelsText(outcome, levels) : []), ...parts].join('; ')
}

/** Example: `strongest consistency causal, as expected (stronger levels are refuted in 9 steps)`. */
function levelsText({ properties, counterexamples }: TargetOutcome, levels: readonly Property[]): string[] {
  const strongest = strongestHolding(properties)
  if (strongest === undefined) return []
  const trace = levels.map(({ name }) => counterexamples.get(name)).find((found) => found !== undefined)
  const above = trace === undefined ? '' : ` (stronger levels are refuted in ${count(trace.steps.length, 'step')})`
  const inherited = [...new Set(levels.map(inheritedNote))].join('')
  return [`strongest ${strongest.lattice} ${strongest.levels.join(', ') || 'none'}, as expected${above}${inherited}`]
}
