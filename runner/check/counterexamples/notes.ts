/** The notes above a counterexample: its cause, the change that fixes it, and the real system's settings. */

import { type RemedyAdvice, withoutRunNumber } from '../../../explore/analyses/advice/index.js'
import type { PropertyVerdict } from '../../../explore/index.js'
import { assumptionAdviceText } from '../../../kernel/base/assumption-advice/index.js'
import { isBound } from '../../../kernel/base/events/index.js'
import { explainOrElse } from '../../../kernel/base/index.js'
import { formatSettings, protocolName } from '../../../kernel/index.js'
import { isFailureProperty } from '../../../properties/kinds/failures/index.js'
import { isRepaired } from '../../../properties/kinds/origin/index.js'
import { lastTickOf, type Trace, traceProperty } from '../../../traces/index.js'
import type { Note } from '../../../traces/render/index.js'
import { declaredHorizonOf } from '../../loading/declared-horizon.js'
import type { TracedModel } from '../../loading/model-of-trace.js'
import { expectedViolationReason, type Target } from '../../loading/targets.js'
import { isVerbose } from '../../platform/verbose.js'
import type { WithBlame } from '../blame/result.js'
import { blameNotes } from '../blame/wording.js'
import type { AdvisedOutcome } from './advice.js'
import { adviseAll, restoreSetting } from './advice-worker.js'
import { neededDropsOf, resendAfter } from './dropped-sends.js'
import { withFixCommand } from './fix-command.js'
import { excusingBase, inheritedText, needsComparison, unexcusedText } from './inherited.js'

type Model = Pick<Target, 'suite' | 'protocol'>

interface NotedTarget extends Pick<AdvisedOutcome, 'assumptionAdvice'>, WithBlame {
  readonly target: Target
  /** The results of its check, which say what became of inherited expectations. */
  readonly properties?: readonly Pick<PropertyVerdict, 'name' | 'inherited'>[]
  /** What is known about the causes of each property's counterexample. */
  readonly code?: ReadonlyMap<string, Trace['code']> | undefined
}

/** Builds the notes for a counterexample. `advice` is the runner's result for the violated property. */
export const counterexampleNotes = (
  found: NotedTarget,
  trace: Trace,
  advice?: RemedyAdvice,
  verbose = isVerbose(),
): Note[] => guardedNotes(() => notesOnTarget(found, trace, advice, verbose))

const guardedNotes = (build: () => Note[]): Note[] =>
  explainOrElse('the notes', build, (text) => [{ label: 'NOTE', text }])

function notesOnTarget(found: NotedTarget, trace: Trace, advice: RemedyAdvice | undefined, verbose: boolean): Note[] {
  const { target } = found
  if (target.protocol !== target.suite.protocol) return [...streamNote(trace), ...notesOnBug(target, trace)]
  const withCode = { code: found.code?.get(trace.property.name), ...trace }
  return [
    ...expectationNote(found, trace),
    ...lateNote(target, trace),
    ...unsentNote(withCode),
    ...assumptionNotes(found, withCode),
    ...streamNote(trace),
    ...blameNotes(found, trace.property.name),
    ...(advice === undefined ? [] : [fixNote(advice, verbose)]),
    ...settingsNote(target, trace),
  ]
}

/** Says that the run lies beyond the declared horizon, which its reader may take for the end of time. */
function lateNote(target: Target, trace: Trace): Note[] {
  const [time, horizon] = [lastTickOf(trace) ?? 0, declaredHorizonOf(target) ?? Infinity]
  const isExpected = expectedViolationReason(target, trace.property) !== undefined
  if (time <= horizon || isExpected || trace.verdict !== undefined || isFailureProperty(trace.property.name)) return []
  return [{ label: 'NOTE', text: `This run lasts until tick ${time}, past the clock's horizon at tick ${horizon}.` }]
}

/** Explains a message that a crash has lost, and how a design avoids that. */
function unsentNote(trace: Trace): Note[] {
  const { steps, verdict, code } = trace
  if (verdict === 'holds' || !steps.some(({ event }) => event.type === 'drop')) return []
  const [needed] = neededDropsOf(trace)
  if (needed === undefined)
    return [
      {
        label: 'NOTE',
        text: 'The property is also violated if a crash loses no message. The loss only keeps this run short.',
      },
    ]
  const cause = `The message lost in step ${needed.step} had not left ${needed.sender} when that crashed: a write and its sends are not atomic.`
  // The hint on a forgotten field has been rechecked with the loss, whereas an outbox would be a guess.
  if (code?.durable !== undefined) return [{ label: 'NOTE', text: cause }]
  const resent = resendAfter(steps, needed.step)
  const repair =
    resent === undefined
      ? 'Store the message with the write, and send it again in recover, as an outbox does.'
      : `In step ${resent}, ${needed.sender} sends messages of that type again, but they do not make up for the loss.`
  return [{ label: 'NOTE', text: `${cause} ${repair}` }]
}

/** A field that a restart forgets is a bug, which the hint on it repairs, and which an assumption would hide. */
function assumptionNotes({ assumptionAdvice }: NotedTarget, { property, code }: Trace): Note[] {
  const advice = code?.durable === undefined ? assumptionAdvice?.get(property.name) : undefined
  return (advice ?? []).map((each) => ({ label: 'NOTE', text: assumptionAdviceText(each) }))
}

function streamNote({ stream }: Trace): Note[] {
  if (stream === undefined) return []
  const text = `This run depends on the random values that the code draws. The trace records their stream, number ${stream}, and replays on it.`
  return [{ label: 'NOTE', text }]
}

const fixNote = ({ text, command }: RemedyAdvice, verbose: boolean): Note => ({
  label: 'CHANGE',
  text: verbose ? text : withoutRunNumber(text),
  ...(command && { command }),
})

function expectationNote({ target, properties }: NotedTarget, trace: Trace): Note[] {
  const { name } = trace.property
  const inherited = properties?.find((each) => each.name === name)?.inherited
  if (inherited?.status === 'lapsed' || inherited?.status === 'unknown')
    return [
      {
        label: inherited.status === 'lapsed' ? 'NEW' : 'NOTE',
        text: unexcusedText(inherited),
      },
    ]
  const because = expectedViolationReason(target, { name })
  if (trace.verdict !== 'holds' && target.caughtBy === null && isRepaired(target.suite, name))
    return [
      {
        label: 'NOTE',
        text: 'The option `repaired` promises this property, so no violation of the base excuses this one.',
      },
    ]
  // No expectation excuses an unproved stall.
  if (because === undefined || trace.verdict !== undefined) return []
  const base = excusingBase(target, name)
  if (base === undefined) return [{ label: 'EXPECTED', text: because }]
  const from = protocolName(base.protocol)
  if (inherited === undefined && needsComparison(target, name))
    return [
      {
        label: 'NOTE',
        text: `The original ${from} violates this property too: ${because}. \`check\` tells whether this model has a new anomaly.`,
      },
    ]
  return [{ label: 'EXPECTED', text: `${because} (${inheritedText({ from, status: 'applies' })})` }]
}

/** Builds the notes for a trace file. Files store no advice, so the remedies are rechecked against the current model. */
export const notesOnTrace = (model: TracedModel, trace: Trace): Note[] =>
  guardedNotes(() => recheckedNotes(model, trace))

function recheckedNotes(model: TracedModel, trace: Trace): Note[] {
  if (trace.verdict !== undefined) return []
  const { file, key, suite, protocol, property } = model
  const setting = protocol === suite.protocol ? restoreSetting(suite, trace) : undefined
  if (setting === undefined) return notesOnBug(model, trace)
  const advice = adviseAll(suite, setting, [{ ...trace, property: traceProperty(property) }]).get(property.name)
  const named = trace.config.name
  const config = named !== null && Object.hasOwn(protocol.definition.configs, named) ? named : setting.config
  const reference = { file, suite: key, variant: null }
  const name = protocolName(protocol)
  // A trace may be recorded without the bound on timeouts under which it was found, so only its faults are compared.
  const replacedBudgets = Object.fromEntries(Object.entries(setting.faults ?? {}).filter(([each]) => !isBound(each)))
  const target = { reference, name, suite, protocol, config, properties: [property], caughtBy: null, replacedBudgets }
  return counterexampleNotes({ target }, trace, advice && withFixCommand(advice, target, property.name, setting.faults))
}

/** Spells the configuration as the real system's files do. */
function settingsNote({ protocol }: Pick<Model, 'protocol'>, { config }: Trace, caveat = ''): Note[] {
  const settings = formatSettings(protocol.definition.fields, Object(config.value))
  return settings.length === 0 ? [] : [{ label: 'SETTINGS', text: settings.join(', ') + caveat }]
}

/** Describes a planted bug and its fix. */
function notesOnBug(model: Model, trace: Trace): Note[] {
  const { about, fix } = model.suite.variants.find(({ protocol }) => protocol === model.protocol) ?? {}
  return [
    ...(about === undefined ? [] : [{ label: 'BUG', text: about }]),
    ...(fix === undefined ? [] : [{ label: 'CHANGE', text: fix }]),
    ...unsentNote(trace),
    ...settingsNote(model, trace, about === undefined ? '' : ' (the planted bug may override these)'),
  ]
}
