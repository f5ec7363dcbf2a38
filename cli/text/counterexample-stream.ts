/** The counterexamples of a check as text, in the order in which they are found. A target gets at most one diagram. */

import type { CheckContext, TargetOutcome, ViolationsSoFar } from '../../runner/check/index.js'
import { configName, type Target } from '../../runner/loading/index.js'
import {
  CounterexamplePrinter,
  type DrawnProperties,
  runsToDraw,
  type SharedRun,
  unexpectedRuns,
} from './counterexample-text.js'
import { scriptRuns, scriptsText } from './script-text.js'
import type { Style } from './style.js'

type Files = ReadonlyMap<string, string> | undefined

interface StreamOptions {
  readonly style: Style
  /** The targets that get one line each in the results. Those of one suite share their diagrams. */
  readonly listed: ReadonlySet<Target>
  readonly isByExpectation: boolean
  readonly isQuiet: boolean
  /** The text before the first counterexample of a target. */
  readonly headingOf: (target: Target) => string
  /** The command that checks only this target again, if the check has others. */
  readonly recheckOf: (target: Target) => string | undefined
  /** Whether the check ends at its first violation. */
  readonly bails: boolean
}

const moreHeading = (target: Target): string => `More in ${target.name} (${configName(target)}):\n`

export class CounterexampleStream {
  /** The property for which each target's diagram is reserved. */
  readonly #reserved = new Map<Target, string | undefined>()
  readonly #printers = new Map<Target, CounterexamplePrinter>()
  readonly #hints = { hasNamedExplain: false }
  /** The target that the last counterexample belongs to. */
  #current: Target | undefined

  constructor(private readonly options: StreamOptions) {}

  /**
   * Reserves the target's diagram for the first of these violations, unless an earlier call has reserved it. Returns the
   * property to be drawn, if any. Its advice and code are computed before `next`, which may wait for other targets.
   */
  reserveDiagram(violations: ViolationsSoFar): string | undefined {
    if (this.options.isQuiet) return undefined
    const property = this.#reserved.get(violations.target) ?? this.#runsToDraw(violations)[0]?.names[0]
    this.#reserved.set(violations.target, property)
    return this.#isDrawnElsewhere(violations) ? undefined : property
  }

  /** Returns the text for what is new in a target's violations so far. */
  next(violations: ViolationsSoFar, files: Files, isFinal = false): string {
    if (this.options.isQuiet) return ''
    const { target } = violations
    const runs = this.#runsToDraw(violations)
    const { style, listed, recheckOf, bails } = this.options
    const printer = this.#printers.getOrInsertComputed(target, () => {
      const options = { hasTable: !listed.has(target), hints: this.#hints, recheck: recheckOf(target), bails }
      return new CounterexamplePrinter(style, options)
    })
    const hadDrawn = printer.hasDrawn
    if (this.#isDrawnElsewhere(violations)) return ''
    const text = violations.awaitsAdvice
      ? printer.steps(runs, violations)
      : violations.isPartial
        ? printer.diagram(runs, violations)
        : printer.next(runs, violations, files, isFinal)
    if (text === '' || target === this.#current) return text
    const gap = this.#current === undefined ? '' : '\n'
    this.#current = target
    const heading = hadDrawn ? moreHeading(target) : this.options.headingOf(target)
    return gap + heading + text
  }

  /** Returns the remaining counterexamples. */
  end(outcomes: readonly TargetOutcome[], files: CheckContext['files']): string {
    return outcomes.map((outcome) => this.next(outcome, files.get(outcome), true)).join('')
  }

  /** Returns what the searches after the check have found out about the drawn counterexamples. */
  blameText(outcomes: readonly TargetOutcome[]): string {
    return outcomes
      .map((outcome) => {
        const { target } = outcome
        const text = this.#printers.get(target)?.blame(outcome) ?? ''
        if (text === '' || target === this.#current) return text
        this.#current = target
        return `\n${moreHeading(target)}${text}`
      })
      .join('')
  }

  /** The printers that have drawn a diagram. */
  get diagrams(): CounterexamplePrinter[] {
    return [...this.#printers.values()].filter(({ hasDrawn }) => hasDrawn)
  }

  /** A script that fails in several configurations of its suite is drawn for the first. */
  scriptsText(outcomes: readonly TargetOutcome[]): string {
    const all = outcomes.flatMap((outcome) =>
      scriptRuns(outcome).map((trace) => ({ suite: outcome.target.suite, trace })),
    )
    const runs = all.flatMap(({ suite, trace }, i) =>
      all.findIndex((other) => other.suite === suite && other.trace.property.name === trace.property.name) === i
        ? trace
        : [],
    )
    return this.options.isQuiet || runs.length === 0 ? '' : `${scriptsText(runs, this.options.style)}\n`
  }

  hasDrawn(target: Target): boolean {
    return this.#printers.get(target)?.hasDrawn === true
  }

  drawnProperties(): DrawnProperties {
    return new Map([...this.#printers].map(([target, { drawn }]) => [target, drawn]))
  }

  /** Whether the diagram of another configuration of the suite has shown one of these violations. */
  #isDrawnElsewhere(found: ViolationsSoFar): boolean {
    const { target, properties } = found
    if (!this.options.listed.has(target) || this.hasDrawn(target)) return false
    const violated = properties.filter(({ verdict, expected }) => verdict === 'invalid' && expected === 'holds')
    const names = [...violated.map(({ name }) => name), ...this.#runsToDraw(found).flatMap((run) => run.names)]
    return [...this.#printers].some(
      ([other, printer]) => other.suite === target.suite && names.some(printer.hasPrinted),
    )
  }

  #runsToDraw(found: ViolationsSoFar): SharedRun[] {
    const onlySurprises = this.options.isByExpectation || this.options.listed.has(found.target)
    return onlySurprises ? unexpectedRuns(found) : runsToDraw(found)
  }
}
