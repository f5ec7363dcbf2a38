/** The wording of one audit verdict, shared by the text, JSON, HTML and Markdown reports. */

import { relianceText } from '../../../explore/exhaustive/explicit/reduction/index.js'
import { budgetsText } from '../../../runner/check/wording/index.js'
import { partsToText, sentencesOf } from '../../../traces/explanation/index.js'
import type { Trace } from '../../../traces/index.js'
import { count, type Note } from '../../../traces/render/index.js'
import { type AdviceStep, formatAssignment, summarizeChange } from '../advice/index.js'
import type { AuditAnswer } from './answer.js'
import type { Repair } from './repair.js'
import type { AuditedPromise } from './run.js'

export interface FindingRow {
  /** Empty for a continuation of the previous row. */
  readonly label: string
  readonly text: string
  /** Commands or file content, which must not be wrapped. */
  readonly lines?: readonly string[]
}

export const isBoundedPass = ({ verdict, isComplete }: AuditAnswer): boolean => verdict === 'valid' && !isComplete

/** Returns the rows below a promise. The first states the verdict. */
export function describeFinding(audited: AuditedPromise, atMost = '≤'): FindingRow[] {
  const { answer, applies } = audited
  if (answer.verdict === 'unknown') return [{ label: applies ? 'undecided' : 'not asked', text: answer.reason! }]
  const { given, defaults } = listDependencies(audited)
  const verdict =
    answer.trace !== undefined
      ? { label: 'broken', text: describeViolation(answer.trace) }
      : answer.isComplete
        ? { label: 'holds', text: describeProof(answer) }
        : { label: 'bounded', text: `holds ${describeProof(answer)}; longer runs are not proved` }
  return [
    verdict,
    ...describeRepair(audited),
    { label: 'also', text: listHazards(audited).join('; ') },
    { label: 'allowed', text: budgetsText(answer.budgets, { atMost }) },
    { label: 'given', text: given.join(', ') },
    { label: 'defaults', text: defaults.join(', ') },
    { label: 'assumes', text: listAssumptions(audited).join('; ') },
  ].filter(({ text }) => text !== '')
}

function describeRepair(audited: AuditedPromise): FindingRow[] {
  const { subject, promise, repair } = audited
  if (repair === undefined) return []
  if (typeof repair === 'string')
    return [
      { label: 'change', text: repair },
      { label: '', text: promise.mitigation ?? '' },
    ]
  const { change, answer, advice } = repair
  const condition = listHazards(audited).length > 0 ? ', once the problem under ALSO is fixed too' : ''
  return [
    {
      label: 'change',
      text: `${summarizeChange(subject, change)}; then it holds ${describeProof(answer)}${condition}`,
    },
    { label: 'cost', text: describeRepairCost(repair) },
    ...describeSteps(advice.steps),
  ]
}

/** Returns the short form of a repair. Unless `hasAllSteps`, its steps are only those that edit an operator's resource. */
export function describeRemedy(audited: AuditedPromise, hasAllSteps: boolean): FindingRow[] {
  const { subject, repair } = audited
  const also = listHazards(audited).map((text) => ({ label: 'also', text }))
  if (typeof repair !== 'object')
    return repair ? [...describeRepair(audited), ...also].filter(({ text }) => text !== '') : []
  const breaks = repair.breaks.map(({ name }) => ` (breaks ${name})`).join('')
  const steps = repair.advice.steps.filter(({ resource }) => hasAllSteps || resource)
  return [{ label: 'change', text: summarizeChange(subject, repair.change) + breaks }, ...describeSteps(steps), ...also]
}

const describeSteps = (steps: readonly AdviceStep[]): FindingRow[] =>
  steps.map((step, i) => ({
    label: i === 0 ? 'apply' : '',
    text: `${i + 1}. ${describeStep(step)}`,
    lines: step.lines,
  }))

function describeStep({ text, lines, until }: AdviceStep): string {
  if (until !== undefined) return `${text}. Continue only when this shows ${until.join(', ')}:`
  return lines.length === 0 ? text : `${text}:`
}

/** Formats the settings of a promise, split into explicit values and defaults. */
export function listDependencies({ promise, subject: { setup } }: AuditedPromise): {
  given: string[]
  defaults: string[]
} {
  const format = (name: string): string => formatAssignment(name, setup.values[name]!)
  const isDefault = (name: string): boolean => setup.origins[name] === 'default'
  return {
    given: promise.settings.filter((name) => !isDefault(name)).map(format),
    defaults: promise.settings
      .filter(isDefault)
      .map((name) => (name in setup.defaultSources ? `${format(name)} (${setup.defaultSources[name]})` : format(name))),
  }
}

export function listAssumptions({ promise, subject }: AuditedPromise): string[] {
  const caveat = promise.caveat?.(subject.setup.values)
  return [...(subject.assumptions[promise.name] ?? []), ...(caveat === undefined ? [] : [caveat]), ...promise.assumes]
}

/** Returns the causes of loss that remain after a change of settings, unless some plausible version has none. */
export const listHazards = ({
  promise: { name },
  subject: { hazards, alternatives },
}: AuditedPromise): readonly string[] =>
  alternatives.every((other) => name in other.hazards) ? (hazards[name] ?? []) : []

/** Omits the model's last changed fields, which mean nothing to an operator. */
function describeViolation(trace: Trace): string {
  const sentences = sentencesOf(trace).filter(({ kind }) => kind !== 'changes')
  return `in ${count(trace.steps.length, 'step')}: ${sentences.map(({ parts }) => partsToText(parts)).join(' ')}`
}

export const describeAuditBounds = ({ isComplete, steps, randomRuns }: AuditAnswer): string =>
  isComplete
    ? 'in every reachable state of the model'
    : `in every run of up to ${count(steps, 'step')} and in ${count(randomRuns, 'random run')}`

const describeProof = (answer: AuditAnswer): string =>
  describeAuditBounds(answer) + relianceText(answer.declarations ?? [])

export function describeRepairCost({ breaks, unsettles, undoes, latency, advice }: Repair): string {
  const lost = [
    ...breaks.map(({ text }) => `breaks '${text}'`),
    ...unsettles.map(({ text }) => `leaves '${text}' undecided`),
    ...undoes.map(({ name }) => `defeats the change proposed for ${name}`),
  ]
  const waits = latency
    .filter(({ before, after }) => before !== after)
    .map(
      ({ operation, before, after }) =>
        `${operation} waits for ${count(after, 'message')} in a row instead of ${before}`,
    )
  return [...lost, ...waits, ...advice.costs, ...(lost.length === 0 ? ['no other promise is lost'] : [])].join('; ')
}

/** Returns the notes for the drawing of a counterexample. */
export const annotateViolation = ({ subject, promise, repair }: AuditedPromise): Note[] => [
  ...(typeof repair === 'object'
    ? [
        {
          label: 'CHANGE',
          text: `${summarizeChange(subject, repair.change)} (follow the audit's APPLY steps, in order)`,
        },
      ]
    : []),
  {
    label: 'SETTINGS',
    text: promise.settings.map((name) => formatAssignment(name, subject.setup.values[name]!)).join(', ') || 'any',
  },
]
