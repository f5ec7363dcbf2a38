/** Prints a target's counterexamples: the first as a diagram, the others as one line each. */

import { isFiniteViolation } from '../../explore/analyses/causes/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import { isQuiescenceProperty, isScript } from '../../kernel/base/property-kinds/index.js'
import { type AdvisedOutcome, counterexampleNotes } from '../../runner/check/counterexamples/index.js'
import { blameNotes, type WithBlame } from '../../runner/check/index.js'
import { expected, type Target } from '../../runner/loading/index.js'
import { faultlineCommand, isVerbose } from '../../runner/platform/index.js'
import { findTitle, renderTrace, type Trace } from '../../traces/index.js'
import { count, escapeInvisible, LINES_AFTER_DIAGRAM_MAX, noteTitle } from '../../traces/render/index.js'
import { OPEN_LEMMA_LINES } from './open-lemmas.js'
import { lineCount } from './sole-failure.js'
import type { Style } from './style.js'
import { withSystemFix } from './system-fix.js'
import { fitToWidth, linesText } from './wrap.js'

/** The result of checking or searching one target. */
export interface TargetFindings extends AdvisedOutcome {
  readonly target: Target
  readonly properties: readonly PropertyVerdict[]
  /** Keyed by property name. */
  readonly counterexamples: ReadonlyMap<string, Trace>
}

/** Paths of the written trace files, keyed by property name. */
type Files = ReadonlyMap<string, string> | undefined

/** For each target, the property whose counterexample the terminal shows as a diagram. */
export type DrawnProperties = ReadonlyMap<Target, string | undefined>

/** A run and the names of all properties that it violates. */
export interface SharedRun {
  readonly names: readonly string[]
  readonly trace: Trace
}

/** The events of a machine name only its actions, which may have several outcomes, as may its start. */
function runKeyOf({ config, verdict, nodes, steps, lasso }: Trace): string {
  const states = [nodes.map(({ initial }) => initial), steps.map(({ changes }) => changes)]
  return JSON.stringify([config, verdict, steps.map(({ event }) => event), states, lasso?.start ?? steps.length])
}

/** Groups counterexamples with the same configuration and schedule. Properties that satisfy `isFirst` come first. */
export function groupBySchedule(
  counterexamples: TargetFindings['counterexamples'],
  isFirst: (property: string) => boolean,
): SharedRun[] {
  const groups = new Map<string, { names: string[]; trace: Trace }>()
  // The run of a script violates nothing, and is drawn by itself.
  const all = [...counterexamples].filter(([, { property }]) => !isScript(property))
  for (const [name, trace] of [...all.filter(([name]) => isFirst(name)), ...all.filter(([name]) => !isFirst(name))]) {
    const run = runKeyOf(trace)
    const group = groups.get(run)
    if (group) group.names.push(name)
    else groups.set(run, { names: [name], trace })
  }
  return [...groups.values()]
}

const unknownVerdictRank = ({ trace }: SharedRun): number => Number(trace.verdict === 'unknown')

/**
 * Returns the runs that violate a property expected to hold, and then those that make no progress. Within each group,
 * those of the contract precede those of lemmas, and shorter ones come first.
 */
export function unexpectedRuns({ properties, counterexamples }: TargetFindings): SharedRun[] {
  const isSurprise = (name: string) =>
    properties.some((property) => property.name === name && property.expected === 'holds')
  const lemmaRank = (name: string): number => Number(properties.some((each) => each.name === name && each.lemma))
  const ordered = new Map([...counterexamples].sort(([a], [b]) => lemmaRank(a) - lemmaRank(b)))
  return groupBySchedule(ordered, isSurprise)
    .filter(({ names }) => isSurprise(names[0]!))
    .sort(
      (a, b) =>
        unknownVerdictRank(a) - unknownVerdictRank(b) ||
        lemmaRank(a.names[0]!) - lemmaRank(b.names[0]!) ||
        a.trace.steps.length - b.trace.steps.length,
    )
}

/**
 * Returns the unexpected violations, or else the expected ones. These start with the property that catches the planted bug,
 * or else with those about how a run ends: a lost write says more about a design than a stale read.
 */
export function runsToDraw(found: TargetFindings): SharedRun[] {
  const surprises = unexpectedRuns(found)
  if (surprises.length > 0) return surprises
  const { caughtBy } = found.target
  const isAboutEnd = (name: string): boolean => isQuiescenceProperty(found.counterexamples.get(name)!.property)
  return groupBySchedule(found.counterexamples, (name) => (caughtBy === null ? isAboutEnd(name) : name === caughtBy))
}

/**
 * Whether the property is also expected to fail without the planted bug, so that its violation says nothing about the
 * bug.
 */
export function isRefutedWithoutBug(target: Target, name: string): boolean {
  const property = target.suite.properties.find((each) => each.name === name)
  return (
    target.caughtBy !== null &&
    property !== undefined &&
    expected({ ...target, caughtBy: null }, property) === 'refuted'
  )
}

/** Draws the first run and prints one line for each of the others. */
export const counterexamplesText = (
  runs: readonly SharedRun[],
  found: TargetFindings,
  files: Files,
  style: Style,
): string => new CounterexamplePrinter(style).next(runs, found, files)

/**
 * The lines that a failure needs after its notes: one for the command that replays it, and two for the conclusion. A planted bug
 * adds one about the exit code, and a world adds the command that checks it and two ways to rule it out.
 */
const reservedLines = ({ caughtBy, isWorld }: Target): number => 3 + (isWorld ? 3 : Number(caughtBy !== null))

interface PrinterOptions {
  /** Whether a row for each violated property follows, so that only the drawn one needs naming here. */
  readonly hasTable?: boolean
  /** The printers of one report share these, so that it names a command once. */
  readonly hints?: { hasNamedExplain: boolean }
  /** The command that checks only this configuration again. */
  readonly recheck?: string | undefined
  /** Whether the command ends at its first violation, so that a violated lemma leaves the contract open. */
  readonly bails?: boolean | undefined
}

/** Prints the counterexamples of one target as they are found, each once. */
export class CounterexamplePrinter {
  /** The property whose run was drawn. */
  #drawn: string | undefined
  /** That run, until the notes below its diagram have been printed. */
  #unadvised: Trace | undefined
  /** The length of the shortest run of that property that has been reported. */
  #shortestSteps = 0
  #linesAfterDiagram = 0
  readonly #printed = new Set<string>()
  readonly #hasTable: boolean
  readonly #hints: { hasNamedExplain: boolean }
  readonly #recheck: string | undefined
  readonly #bails: boolean

  constructor(
    readonly style: Style,
    { hasTable = false, hints = { hasNamedExplain: false }, recheck, bails = false }: PrinterOptions = {},
  ) {
    this.#hasTable = hasTable && !isVerbose()
    this.#hints = hints
    this.#recheck = recheck
    this.#bails = bails
  }

  get drawn(): string | undefined {
    return this.#drawn
  }

  get hasDrawn(): boolean {
    return this.#drawn !== undefined
  }

  get linesAfterDiagram(): number {
    return this.#linesAfterDiagram
  }

  readonly hasPrinted = (property: string): boolean => this.#printed.has(property)

  /** Draws the first run, unless one has been drawn. It leaves out the notes below it, which `diagram` adds once the advice is known. */
  steps([first]: readonly SharedRun[], found: TargetFindings): string {
    if (first === undefined || this.hasDrawn) return ''
    this.#drawn = first.names[0]!
    this.#unadvised = first.trace
    this.#shortestSteps = first.trace.steps.length
    return this.#render(first.trace, found).diagram
  }

  /** Returns what is still missing of the diagram of the first run. */
  diagram(runs: readonly SharedRun[], found: TargetFindings): string {
    const steps = this.steps(runs, found)
    if (this.#unadvised === undefined) return steps
    const { notes } = this.#render(this.#unadvised, found)
    this.#unadvised = undefined
    this.#linesAfterDiagram += 1 + lineCount(notes)
    return steps + notes
  }

  /** The diagram includes the empty line below it. If the text has none, the title stands for the diagram. */
  #render(trace: Trace, found: TargetFindings): { readonly diagram: string; readonly notes: string } {
    const { render } = this.style
    const code = found.code?.get(this.#drawn!)
    const summary = render.summary && { ...render.summary, reservedLines: this.#reservedLines(found) }
    const notes = counterexampleNotes(found, trace, found.advice?.get(this.#drawn!))
    const text = renderTrace({ ...trace, code }, { ...render, summary }, withSystemFix(notes, found.target, trace))
    const end = text.includes('\n\n') ? text.lastIndexOf('\n\n') + 2 : text.indexOf('\n') + 1
    return { diagram: text.slice(0, end), notes: text.slice(end) }
  }

  /** Returns the text for what is new in `runs`. Unless `isFinal`, those that a planted bug does not cause wait for their common line. */
  next(runs: readonly SharedRun[], found: TargetFindings, files: Files, isFinal = true): string {
    const diagram = this.diagram(runs, found)
    const titles = (names: readonly string[]) =>
      escapeInvisible(names.map((name) => findTitle(found.properties, name)).join(', '))
    const unprinted = ({ names }: SharedRun) => names.filter((name) => !this.#printed.has(name))
    const first = runs.find(({ names }) => names.includes(this.#drawn!))
    if (first === undefined) return diagram
    const rest = runs.filter((run) => run !== first).map((run) => ({ ...run, names: unprinted(run) }))
    const isKnown = ({ names }: SharedRun) => names.every((name) => isRefutedWithoutBug(found.target, name))
    const others = rest.filter((run) => !isKnown(run))
    const known = isFinal && !this.#hasTable ? rest.filter(isKnown).flatMap(({ names }) => names) : []
    const also = this.#hasTable ? [] : unprinted(first).filter((name) => name !== this.#drawn)
    // A failure that turns up while a long check goes on should not wait for the table.
    const isNews = ({ names }: SharedRun): boolean =>
      !isFinal &&
      this.#printed.has(this.#drawn!) &&
      found.properties.some(({ name, expected }) => names.includes(name) && expected === 'holds')
    const listed = this.#hasTable ? others.filter(isNews) : others
    const replay = this.#printed.has(this.#drawn!) ? undefined : replayHint([this.#drawn!], files)
    const recheck = this.#printed.has(this.#drawn!) ? undefined : this.#recheck
    for (const { names } of [first, ...others]) for (const name of names) this.#printed.add(name)
    // This command is the first to give way, since `again` names the same file.
    const hasRoom = isVerbose() || this.#linesAfterDiagram + this.#reservedLines(found) < LINES_AFTER_DIAGRAM_MAX
    const lines = [
      ...(also.length === 0
        ? []
        : [`This run also ${first.trace.verdict === 'unknown' ? 'stalls' : 'violates'}: ${titles(also)}.\n`]),
      ...(replay === undefined ? [] : [`again: ${replay}\n`]),
      ...(replay === undefined || !hasRoom ? [] : this.#explainLine(first.trace, found, files)),
      ...(recheck === undefined ? [] : [`only this configuration: ${recheck}\n`]),
      ...this.#shorterRunLine(found, files),
      ...listed.map((run) => otherRunLine(run, titles(run.names), files)),
      ...(known.length === 0 ? [] : [`Expected without the bug, too: violations of ${titles(known)}.\n`]),
    ]
    const text = fitToWidth(lines.join(''), this.style)
    this.#linesAfterDiagram += lineCount(text)
    return diagram + text
  }

  /** Returns the change that is at fault for the drawn run, or the other run that fails. With `--verbose`, that is drawn too. */
  blame(found: TargetFindings & WithBlame): string {
    const notes = this.#drawn === undefined ? [] : blameNotes(found, this.#drawn)
    const lines = notes.flatMap((note) => [
      `${noteTitle(note)}: ${note.text}`,
      ...(note.command === undefined ? [] : [`to see that run: ${note.command}`]),
    ])
    const text = fitToWidth(linesText(lines.map(escapeInvisible)), this.style)
    this.#linesAfterDiagram += lineCount(text)
    const other = text !== '' && isVerbose() ? found.blame?.otherTrace : undefined
    return other === undefined ? text : `${text}\n${renderTrace(other, this.style.render)}`
  }

  /** A costly search for a shorter run follows the diagram, and its result takes the place of the drawn trace. */
  #shorterRunLine({ counterexamples }: TargetFindings, files: Files): string[] {
    const { length } = counterexamples.get(this.#drawn!)!.steps
    if (length >= this.#shortestSteps) return []
    this.#shortestSteps = length
    const replay = replayHint([this.#drawn!], files)
    return [`A shorter run has ${count(length, 'step')}${replay === undefined ? '.' : `: ${replay}`}\n`]
  }

  #reservedLines({ target, properties, counterexamples }: TargetFindings): number {
    const isOpenLemma = this.#bails && properties.every(({ name, lemma }) => lemma || !counterexamples.has(name))
    return reservedLines(target) + Number(this.#recheck !== undefined) + (isOpenLemma ? OPEN_LEMMA_LINES : 0)
  }

  #explainLine(trace: Trace, found: TargetFindings, files: Files): string[] {
    // An expected violation comes from the design, so no line is wrong.
    if (counterexampleNotes(found, trace).some(({ label }) => label === 'EXPECTED')) return []
    const hasLines = isFiniteViolation(trace) && found.code?.get(this.#drawn!)?.steps.some((step) => step !== null)
    if (!hasLines || this.#hints.hasNamedExplain) return []
    this.#hints.hasNamedExplain = true
    return [`lines to look at: ${faultlineCommand('explain', files!.get(this.#drawn!)!)}\n`]
  }
}

function otherRunLine({ names, trace }: SharedRun, titles: string, files: Files): string {
  const replay = isVerbose() ? replayHint(names, files) : undefined
  const what = trace.verdict === 'unknown' ? 'No progress either' : 'Also violated'
  return `${what}, in ${count(trace.steps.length, 'step')}: ${titles}${replay === undefined ? '' : `   (${replay})`}\n`
}

export function replayHint([name]: readonly string[], files: Files): string | undefined {
  const file = files?.get(name!)
  return file === undefined ? undefined : faultlineCommand('replay', file)
}
