/** Explains the violation of a step property by the values before and after the step. */
import { type AnyView, canonicalText, type Run, toJson, viewOf } from '../../../kernel/index.js'
import type { MachineSystem } from '../../../kernel/machine/index.js'
import { mappedState } from '../../../kernel/machine-adapter/internal.js'
import type { Past } from '../../../properties/kinds/index.js'
import { citeStep, type ExplanationSentence, type SentencePart } from '../../../traces/explanation/index.js'
import { propertyTitle } from '../../../traces/index.js'
import { comparedValueWords } from '../../../traces/render/words/index.js'
import { lastChange, machineValuesRead, mergeText, type StepValue, stepValuesRead } from '../explanation/index.js'
import { buildPast, citingSentences, guardedExplanation, pastOf } from '../past.js'
import { explainRefinement } from './explain-refinement.js'
import { RefinementJudge } from './refinement-judge.js'
import { GeneralStepJudge, NodeStepJudge, type StepJudge } from './step-judge.js'
import type { StepPath, SystemSteps } from './system-steps.js'

type Cite = Parameters<Parameters<typeof citingSentences>[0]>[0]

/** The parts of an explanation that depend on the kind of model. */
export interface StepValues {
  /** Steps of the run before the path starts. */
  readonly offset: number
  pastOf(cite: Cite): Past<unknown>
  /** The values that the property reads in the last step. */
  read(): readonly StepValue[]
}

const VALUES_MAX = 8
const VALUE_WIDTH_MAX = 72

const sentence = (...parts: SentencePart[]): ExplanationSentence => ({ parts: mergeText(parts) })
const words = (value: unknown, other?: unknown): string =>
  comparedValueWords(toJson(value ?? null), [toJson(other ?? null)], VALUE_WIDTH_MAX)

/** Expects a path whose last step, or only state, violates the property. */
export function explainStep(judge: StepJudge, path: StepPath, values: StepValues): ExplanationSentence[] {
  if (judge instanceof RefinementJudge) return explainRefinement(judge, path, values.offset)
  const { states, events } = path
  const { length } = events
  const answer = judge.answer(states[length - 1]!, states[length]!, events[length - 1]!)
  if (typeof answer === 'string') return [sentence(answer)]
  const byDefault = (): ExplanationSentence[] =>
    (judge instanceof NodeStepJudge && describeField(judge, path)) ||
    describeValues(judge, values.read(), length + values.offset)
  const advice = judge instanceof NodeStepJudge ? adviseUnset(judge, path) : []
  const { explainStep: explain, name } = judge.property
  if (explain === undefined) return [...byDefault(), ...advice]
  const event = judge.source.eventOf(path.events.at(-1)!)
  const custom = (): ExplanationSentence[] =>
    citingSentences((cite) => {
      const past = values.pastOf(cite)
      return explain(past.view(length - 1) as never, past.view(length) as never, event as never, past as never)
    })
  return [...guardedExplanation(name, custom, byDefault), ...advice]
}

function describeValues({ property }: StepJudge, values: readonly StepValue[], step: number): ExplanationSentence[] {
  const changed = values.filter(({ isChanged }) => isChanged)
  const shown = [...changed, ...values.filter(({ isChanged }) => !isChanged)].slice(0, VALUES_MAX)
  const lines = shown.map(({ name, isChanged, before, after }) =>
    isChanged
      ? sentence(`${name} changed from ${before(VALUE_WIDTH_MAX)} to ${after(VALUE_WIDTH_MAX)} `, citeStep(step), '.')
      : sentence(`${name} stayed ${after(VALUE_WIDTH_MAX)}.`),
  )
  const omitted = values.length - shown.length
  return [
    ...(changed.length > 0
      ? []
      : [sentence(`'${propertyTitle(property)}' does not allow the step `, citeStep(step), '.')]),
    ...lines,
    ...(omitted === 0 ? [] : [sentence(`The property read ${omitted} more.`)]),
  ]
}

const changedNode = ({ nodes }: NodeStepJudge, { states }: StepPath): number =>
  nodes.find((node) => states.at(-2)![node] !== states.at(-1)![node])!

function describeField(judge: NodeStepJudge, path: StepPath): ExplanationSentence[] | undefined {
  const { rule, system } = judge
  if (rule.field === undefined) return undefined
  const { name, demand, findChange } = rule.field
  const node = changedNode(judge, path)
  const states = path.states.map((state) => system.locals.stateOf(state[node]!) as never)
  const step = states.length - 1
  const { path: keys, from, to } = findChange(states[step - 1]!, states[step]!)!
  const { id } = system.cluster.nodes[node]!
  const entry = keys.map((key) => `[${words(key)}]`).join('')
  const subject = name === undefined ? `The selected value${entry} of ${id}` : `${id}.${name}${entry}`
  // The step after which the value could no longer become what it is now.
  const since = lastChange(step - 1, (at) => findChange(states[at]!, states[step]!), isSameChange)
  return [
    sentence(
      `${subject} changed from ${words(from, to)} to ${words(to, from)} `,
      citeStep(step),
      `, but it ${demand}.`,
    ),
    since === 0
      ? sentence(`It was ${words(from, to)} from the start.`)
      : sentence(`It became ${words(from, to)} `, citeStep(since), '.'),
  ]
}

/** A value that is replaced without ever having been written may be a placeholder, such as `'pending'` or 0. */
function adviseUnset(judge: NodeStepJudge, path: StepPath): ExplanationSentence[] {
  const { field } = judge.rule
  if (field?.unset === undefined) return []
  const node = changedNode(judge, path)
  const states = path.states.map((state) => judge.system.locals.stateOf(state[node]!) as never)
  const changes = states.slice(0, -1).map((state) => field.findChange(state, states.at(-1)!))
  const change = changes.at(-1)!
  if (!changes.every((each) => isSameChange(each, change))) return []
  const given = field.unset.value
  const option =
    typeof change.from === 'object' ? 'pass it as the option `unset`' : `pass { unset: ${literal(change.from)} }`
  const notWritten = given === undefined ? 'null and undefined' : `null, undefined and ${literal(given)}`
  return [
    sentence(
      `To writtenOnce, only ${notWritten} mean not yet written. If ${literal(change.from)} means that too, ${option}.`,
    ),
  ]
}

const literal = (value: unknown): string => (typeof value === 'string' ? quoted(value) : words(value))
const quoted = (text: string): string => (/^[\w -]*$/.test(text) ? `'${text}'` : JSON.stringify(text))

const isSameChange = (a: object | undefined, b: object | undefined): boolean =>
  canonicalText(toJson(Object.values(a ?? {}).slice(0, 2))) ===
  canonicalText(toJson(Object.values(b ?? {}).slice(0, 2)))

/** Returns the property as a function of the views around the last step of a path. */
function viewPredicateOf(judge: StepJudge, path: StepPath): (before: never, after: never) => unknown {
  if (judge instanceof RefinementJudge)
    return (_, after) => void mappedState(judge.specification, judge.rule.map(after), judge.property.name)
  const event = judge.source.eventOf(path.events.at(-1)!) as never
  if (judge instanceof GeneralStepJudge) return (before, after) => judge.rule.holds(before, after, event)
  const { rule, system } = judge as NodeStepJudge
  const { id } = system.cluster.nodes[changedNode(judge as NodeStepJudge, path)]!
  return (before: AnyView, after: AnyView) => rule.holds(before.stateOf(id) as never, after.stateOf(id) as never, event)
}

/** Returns a function that reads, in the last state of a violating run, all that the property reads in its last step. */
export function stepReaderOf(steps: SystemSteps, run: Run): (view: AnyView) => unknown {
  const holds = viewPredicateOf(steps.judge, steps.pathOf(steps.withViolatingLoop(run))) as (
    before: AnyView,
    after: AnyView,
  ) => unknown
  const [before, after] = [run.states.at(-2) ?? run.last, run.last].map((state) => viewOf(run.system, state))
  return (view) => [holds(before!, view), holds(view, after!)]
}

export function explainRunStep(steps: SystemSteps, given: Run): ExplanationSentence[] {
  const run = steps.withViolatingLoop(given)
  const { judge, plain } = steps
  const path = steps.pathOf(run)
  const offset = run.states.length - path.states.length
  const values: StepValues = plain
    ? machineStepValues(plain, judge, path, offset)
    : {
        offset,
        pastOf: (cite) => pastOf(run, cite) as Past<unknown>,
        read: () => stepValuesRead(run, viewPredicateOf(judge, path) as never),
      }
  return explainStep(judge, path, values)
}

/** Placeholder naming: a machine has no clients or history positions. */
const naming = { position: String, process: String }

export function machineStepValues(system: MachineSystem, judge: StepJudge, path: StepPath, offset = 0): StepValues {
  const { states } = path
  const variablesAt = (step: number): never => system.variablesOf(states[step]!) as never
  const last = states.length - 1
  const shifted =
    (cite: Cite): Cite =>
    (citation) =>
      cite('step' in citation ? { step: citation.step + offset } : citation)
  const read = (): StepValue[] => {
    const holds = viewPredicateOf(judge, path)
    const [before, after] = [states[last - 1]!, states[last]!]
    const values = [
      ...machineValuesRead(system, (view) => holds(view, variablesAt(last)), [before]),
      ...machineValuesRead(system, (view) => holds(variablesAt(last - 1), view), [after]),
    ]
    return [...new Map(values.map((value) => [value.name, value])).values()].map(({ name, valueIn }) => ({
      name,
      isChanged: canonicalText(valueIn(before)) !== canonicalText(valueIn(after)),
      before: (width) => comparedValueWords(valueIn(before), [valueIn(after)], width),
      after: (width) => comparedValueWords(valueIn(after), [valueIn(before)], width),
    }))
  }
  return { offset, pastOf: (cite) => buildPast<unknown>(last, variablesAt, naming, shifted(cite)), read }
}
