/**
 * Paths from the initial state. A step is stored as its position among the enabled events, whose order depends only on content,
 * so a path is valid on any system of the same protocol and options.
 */
import { operandOf, Run, type System } from '../../../kernel/index.js'

export interface PathStep {
  /** Index into the enabled steps followed by the enabled faults. */
  readonly position: number
  /** Index of the handler's nondeterministic choice. */
  readonly alternative: number
  /** For a drawn step of a machine, the positions of its options. They take the place of `alternative`. */
  readonly picks?: readonly { readonly label: string; readonly index: number }[]
}

/** A linked list from the last step backwards, so that paths share their prefixes. `undefined` is the empty path. */
export type Path = (PathStep & { readonly previous: Path }) | undefined

export function positionOf(event: number, steps: readonly number[], faults: readonly number[]): number {
  const index = steps.indexOf(event)
  return index >= 0 ? index : steps.length + faults.indexOf(event)
}

export function pathToArray(path: Path): PathStep[] {
  const steps: PathStep[] = []
  for (let node = path; node !== undefined; node = node.previous)
    steps.push({ position: node.position, alternative: node.alternative, ...(node.picks && { picks: node.picks }) })
  return steps.reverse()
}

/** Throws `ModelError`, with its schedule, if a handler fails. */
export function replayPath(system: System, path: readonly PathStep[]): Run {
  const run = new Run(system)
  for (const { position, alternative, picks } of path) {
    const [steps, faults]: [number[], number[]] = [[], []]
    system.enabled(run.last, steps, faults)
    const event = steps[position] ?? faults[position - steps.length]!
    run.take({
      event,
      alternative: picks ? system.native!.withPicks(run.last[0]!, operandOf(event), picks)! : alternative,
    })
  }
  return run
}

/** The inverse of `replayPath`. */
export const pathOf: (run: Run) => PathStep[] = ({ system, states, choices }) =>
  choices.map(({ event, alternative }, i) => {
    const [steps, faults]: [number[], number[]] = [[], []]
    system.enabled(states[i]!, steps, faults)
    const [position, picks] = [positionOf(event, steps, faults), system.native?.picksOf(alternative)]
    return picks ? { position, alternative: 0, picks } : { position, alternative }
  })
