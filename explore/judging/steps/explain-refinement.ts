/** Explains a violated refinement: the run of the abstract machine, and what it allowed at the failing step. */
import type { MachineState } from '../../../kernel/machine/index.js'
import { exampleInitialStates } from '../../../kernel/machine-adapter/internal.js'
import { citeStep, type ExplanationSentence, type SentencePart } from '../../../traces/explanation/index.js'
import { actionWords, stateChanges } from '../../../traces/machine/index.js'
import { mergeText } from '../explanation/index.js'
import { explainLookAlike } from './look-alikes.js'
import { type AbstractStep, RefinementJudge } from './refinement-judge.js'
import type { StepJudge } from './step-judge.js'
import type { StepPath } from './system-steps.js'

const ALLOWED_MAX = 6
const INITIAL_MAX = 3

const sentence = (...parts: SentencePart[]): ExplanationSentence => ({ parts: mergeText(parts) })

function changesOf({ specification }: RefinementJudge, from: MachineState | undefined, to: MachineState): string {
  return stateChanges(from && specification.jsonOf(from), specification.jsonOf(to))
}

const labelOf = ({ specification }: RefinementJudge, action: number): string =>
  actionWords(specification.actions[action]!.label)

function describeChange(judge: RefinementJudge, { from, to }: Omit<AbstractStep, 'actions'>): string {
  const [before, after] = [judge.states[from]!, judge.states[to]!]
  return typeof after === 'string' ? after : changesOf(judge, before as MachineState, after)
}

/** The machine's steps for one step of the path, up to the first one that it does not allow. */
function abstractStepsAt(judge: RefinementJudge, { states }: StepPath, index: number): readonly AbstractStep[] {
  const [from, to] = [judge.idOf(states[index]!), judge.idOf(states[index + 1]!)]
  const steps = from === to ? [] : judge.stepsBetween(from, to)
  const failing = steps.findIndex(({ actions }) => actions.length === 0)
  return failing < 0 ? steps : steps.slice(0, failing + 1)
}

/**
 * Adds to the last steps of a trace what the refined machine does meanwhile. Other properties leave them as they are. `failing` is the
 * path with the violating tick in the place of a last leap.
 */
export function withAbstractRun<Step extends { readonly details?: readonly string[] }>(
  steps: readonly Step[],
  judge: StepJudge,
  path: StepPath,
  failing = path,
): readonly Step[] {
  if (!(judge instanceof RefinementJudge)) return steps
  const textOf = (step: AbstractStep): string =>
    step.actions.length === 0
      ? 'abstract: no action allows this'
      : `abstract ${labelOf(judge, step.actions[0]!)}: ${describeChange(judge, step)}`
  const run = path.events.map((_, i): string[] => {
    const isLast = i === path.events.length - 1
    if (isLast || !path.leaps?.includes(i)) return abstractStepsAt(judge, isLast ? failing : path, i).map(textOf)
    const [from, to] = [judge.idOf(path.states[i]!), judge.idOf(path.states[i + 1]!)]
    return from === to ? [] : [`abstract, tick by tick: ${describeChange(judge, { from, to })}`]
  })
  return steps.map((step, i) => {
    const own = run[i - (steps.length - run.length)] ?? []
    return own.length === 0 ? step : { ...step, details: [...(step.details ?? []), ...own] }
  })
}

export function explainRefinement(judge: RefinementJudge, path: StepPath, offset: number): ExplanationSentence[] {
  const name = judge.rule.machine.name
  if (path.events.length === 0) return explainInitial(judge, judge.states[judge.idOf(path.states[0]!)]!)
  const failing = abstractStepsAt(judge, path, path.events.length - 1).at(-1)!
  const at = citeStep(path.events.length + offset)
  const mapped = judge.states[failing.to]!
  const before = sentence(
    `Before it, ${name} had ${changesOf(judge, undefined, judge.states[failing.from] as MachineState)}.`,
  )
  if (typeof mapped === 'string') return [sentence('After step ', at, `, ${mapped}.`), before]
  const allowed = [...judge.successorsOf(failing.from)].filter(([to]) => to !== failing.from)
  const shown = allowed.slice(0, allowed.length > ALLOWED_MAX + 1 ? ALLOWED_MAX : undefined)
  const rest = allowed.length - shown.length
  const lookAlike = explainLookAlike(judge.specification, mapped, [
    ...allowed.map(([to, actions]) => ({
      state: judge.states[to] as MachineState,
      name: `the result of ${labelOf(judge, actions[0]!)}`,
    })),
    { state: judge.states[failing.from] as MachineState, name: 'the one before the step' },
  ])
  const change = describeChange(judge, failing) || 'the same values'
  const claim = sentence('Step ', at, ` maps to ${change}, which no action of ${name} does.`)
  if (lookAlike.length > 0) return [claim, ...lookAlike]
  return [
    claim,
    before,
    ...(allowed.length === 0 ? [sentence('It allowed no change there.')] : []),
    ...shown.map(([to, actions]) =>
      sentence(`It allowed ${labelOf(judge, actions[0]!)}: ${describeChange(judge, { from: failing.from, to })}.`),
    ),
    ...(rest === 0 ? [] : [sentence(`It allowed ${rest} more.`)]),
  ]
}

function explainInitial(judge: RefinementJudge, mapped: MachineState | string): ExplanationSentence[] {
  if (typeof mapped === 'string') return [sentence(`At the start, ${mapped}.`)]
  const { states: initial, hasMore } = exampleInitialStates(judge.specification)
  return [
    sentence(
      `The initial state maps to ${changesOf(judge, undefined, mapped)}, in which ${judge.rule.machine.name} cannot start.`,
    ),
    ...explainLookAlike(
      judge.specification,
      mapped,
      initial.map((state) => ({ state, name: 'an initial state' })),
    ),
    ...initial
      .slice(0, INITIAL_MAX)
      .map((state) => sentence(`It may start with ${changesOf(judge, undefined, state)}.`)),
    ...(hasMore || initial.length > INITIAL_MAX ? [sentence('It has further initial states.')] : []),
  ]
}
