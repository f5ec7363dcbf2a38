/** The steps that a line allows in a state, and the removal of needless ones from a run that follows a script. */

import { type ChosenEvent, catchModelError, type State, type System } from '../../kernel/index.js'
import { listAlternatives } from '../../kernel/system/draws/index.js'
import type { ScriptDialect, StepFilter } from './dialect.js'

export interface SearchLine extends StepFilter {
  /** Absent for a line that is one event. */
  readonly isOver?: (state: State) => boolean
}

/** A script, bound to a system. */
export interface BoundScript {
  readonly system: System
  readonly dialect: ScriptDialect
  readonly lines: readonly SearchLine[]
}

export interface ScriptStep extends ChosenEvent {
  /** Set for an event that changes nothing, and so is no step of a run. */
  readonly isIdle?: true
}

/** The steps, and then the faults. */
export function enabledIn(system: System, state: State): number[] {
  const [steps, faults]: [number[], number[]] = [[], []]
  system.enabled(state, steps, faults)
  return [...steps, ...faults]
}

/**
 * With every alternative, unless an action has too many, which `onSampled` then hears of. `onEvent` hears of each event before its
 * handler is called.
 */
export function allowedSteps(
  { system, dialect }: BoundScript,
  line: SearchLine,
  state: State,
  onEvent?: (event: number) => void,
  onSampled?: (event: number) => void,
): ScriptStep[] {
  const enabled = enabledIn(system, state)
  // A flow gains nothing from them.
  const idle = line.isOver === undefined ? dialect.idleEvents(state).filter((event) => !enabled.includes(event)) : []
  const steps: ScriptStep[] = []
  for (const event of [...enabled, ...idle]) {
    if (!line.allowsEvent(state, event)) continue
    onEvent?.(event)
    const { alternatives, isComplete } = listAlternatives(system, state, event)
    if (!isComplete) onSampled?.(event)
    for (const alternative of alternatives) {
      const step: ScriptStep = idle.includes(event) ? { event, alternative, isIdle: true } : { event, alternative }
      if (line.allowsAlternative?.(state, step) !== false) steps.push(step)
    }
  }
  return steps
}

export const takeScriptStep = (system: System, state: State, { event, alternative, isIdle }: ScriptStep): State =>
  isIdle ? state : system.successor(state, event, alternative)

/** A step, and the number of lines that have been followed after it. */
export interface PlacedStep extends ScriptStep {
  readonly line: number
}

/** The state before some steps, and the number of lines that have been followed in it. */
interface Start {
  readonly state: State
  readonly line: number
}

/** Each attempt replays the run, so a longer one is left as it is. */
const SHORTENED_MAX = 400

/**
 * Drops each step without which the others still follow as many lines. Such a step uses up a message that the search from the end
 * of the script may need, and it lengthens the diagram.
 */
export function withoutNeedlessSteps(
  script: BoundScript,
  start: Start,
  found: readonly PlacedStep[],
): readonly PlacedStep[] {
  const goal = found.at(-1)?.line
  if (goal === undefined || found.length > SHORTENED_MAX) return found
  let steps = found
  for (let i = steps.length - 1; i >= 0; i = Math.min(i, steps.length) - 1) {
    const shorter = catchModelError(() => replay(script, start, steps.toSpliced(i, 1), goal))
    if (Array.isArray(shorter)) steps = shorter
  }
  return steps
}

/** Returns the steps up to the first that ends line `goal`, or `undefined` if they do not get there. */
function replay(
  script: BoundScript,
  start: Start,
  steps: readonly ScriptStep[],
  goal: number,
): PlacedStep[] | undefined {
  const { system, lines } = script
  const placed: PlacedStep[] = []
  let { state, line } = start
  for (const { event, alternative } of steps) {
    const allowed = allowedSteps(script, lines[line]!, state)
    const step = allowed.find((each) => each.event === event && each.alternative === alternative)
    if (step === undefined) return undefined
    state = takeScriptStep(system, state, step)
    if (lines[line]!.isOver === undefined) line++
    while (lines[line]?.isOver?.(state)) line++
    placed.push({ ...step, line })
    // A search that was cut short may have missed a run that gets further. It would no longer explain the verdict.
    if (line >= goal) return line === goal ? placed : undefined
  }
  return undefined
}
