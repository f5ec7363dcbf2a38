/**
 * Finds the first step of a run at which the model's base behaves differently. Unlike `ProtocolPair`, it ignores observers and
 * the fields that only the changed model has: these matter only once they change something else. A run that fails because nothing
 * more happens may lack the step that differs, so the steps that could follow it are compared too.
 */
import { isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import {
  type AnyProtocol,
  type ChosenEvent,
  canonicalText,
  describe,
  type Json,
  localJson,
  Run,
  type ScheduledEvent,
  System,
} from '../../kernel/index.js'
import { keptDeliveries } from '../../kernel/internal.js'
import { sendsNewMessage } from '../../kernel/system/index.js'
import { recordStart, StepRecorder } from '../record.js'
import { replayTrace, systemOf, systemOptionsOf } from '../replay.js'
import type { SentMessage, StateChange, Trace, TraceStep } from '../trace.js'
import { differingParts, withoutEffects } from './effects.js'

export type FirstDifference =
  | { readonly type: 'start'; readonly step: 0; readonly node: string }
  /** The base cannot take the step. */
  | { readonly type: 'enabled'; readonly step: number }
  /** Both versions of the step have only the changes of the fields that differ. */
  | { readonly type: 'effects'; readonly step: number; readonly base: TraceStep; readonly changed: TraceStep }
  /** The same for a step that could follow `step`, the last one. If the changed model cannot take it, it has no effects there. */
  | ({ readonly type: 'next'; readonly step: number } & NextStepSides)

type Fields = { readonly [name: string]: Json }

const isObject = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Whether `changed` equals `base`, apart from additional fields. */
function extendsValue(changed: Json | undefined, base: Json): boolean {
  if (Array.isArray(base))
    return (
      Array.isArray(changed) &&
      changed.length === base.length &&
      base.every((item, i) => extendsValue(changed[i], item))
    )
  if (!isObject(base) || !isObject(changed)) return changed === base
  // An additional field can change the order in which the members are listed.
  const [own, members] = [changed, base].map(({ $set, $map }) => ($set ?? $map) as readonly Json[] | undefined)
  if (members !== undefined)
    return own?.length === members.length && members.every((member) => own.some((each) => extendsValue(each, member)))
  return Object.entries(base).every(([name, value]) => extendsValue(changed[name], value))
}

/** Pairs of a node and a field that both runs have, with different values at the end of `base`. */
function differingFields(changed: Run, base: Run): (readonly [node: string, field: string])[] {
  return changed.system.cluster.nodes.flatMap(({ id }, i) => {
    const [own, other] = [changed, base].map(
      ({ system, states }) => localJson(system, states[Math.min(base.length, states.length - 1)]![i]!) as Fields,
    )
    const fields = Object.keys(other!).filter((name) => name in own! && !extendsValue(own![name], other![name]!))
    return fields.map((field) => [id, field] as const)
  })
}

const keyOf = (event: ScheduledEvent): string => canonicalText({ ...event, choice: null } as Json)

/** A change may remove or rename the choices of a handler. That is no difference if one of the base's has the same result. */
function equivalentChoice(wanted: ScheduledEvent, changed: Run, base: Run): ChosenEvent | undefined {
  const { system, last } = base
  const enabled: number[] = []
  system.enabled(last, enabled, enabled)
  const event = enabled.find(
    (each) => keyOf(describe(system, last, { event: each, alternative: 0 }, false)) === keyOf(wanted),
  )
  if (event === undefined) return undefined
  const choices = Array.from({ length: system.alternativeCount(last, event) }, (_, alternative) => ({
    event,
    alternative,
  }))
  if (choices.length === 1) return choices[0]
  const matching = choices.filter((choice) => {
    const trial = base.prefix(base.length)
    trial.take(choice)
    return differingFields(changed, trial).length === 0
  })
  return matching.length === 1 ? matching[0] : undefined
}

/** Translates the messages of the changed model into those that the base sent in their place. */
class MessageTranslation {
  readonly #bodies = new Map<string, Json>()
  readonly #inFlight: SentMessage[] = []

  /** A network that `repeats` keeps every message in flight, and records no second send of one. */
  constructor(private readonly repeats: boolean) {}

  match(changed: readonly SentMessage[], base: readonly SentMessage[]): SentMessage[] {
    if (this.repeats) this.#inFlight.unshift(...base)
    return changed.flatMap((message) => {
      const candidates = (this.repeats ? this.#inFlight : base).filter(
        ({ from, to, body }) => from === message.from && to === message.to && extendsValue(message.body, body),
      )
      const counterpart = candidates.find(({ body }) => extendsValue(body, message.body)) ?? candidates[0]
      if (counterpart === undefined) return message
      this.#bodies.set(canonicalText(message.body), counterpart.body)
      return base.includes(counterpart) ? { ...message, body: counterpart.body } : []
    })
  }

  translate(event: ScheduledEvent): ScheduledEvent {
    return 'message' in event
      ? { ...event, message: this.#bodies.get(canonicalText(event.message)) ?? event.message }
      : event
  }
}

/**
 * Runs the handlers and rules of `base` in the cluster, configuration and workload of the trace. Returns `undefined` if they take
 * the same steps, or the roles differ. Throws `ModelError` if they cannot run there.
 */
export function findFirstDifference(
  trace: Trace,
  protocol: AnyProtocol,
  base: AnyProtocol,
): FirstDifference | undefined {
  const { roles, rules = {} } = base.definition
  if (trace.nodes.some(({ role }) => !Object.hasOwn(roles, role))) return undefined
  const ownRoles = Object.entries(protocol.definition.roles).map(([name, role]) => [name, roles[name] ?? role])
  // A step that the base ignores must stay enabled, so that its effects can be compared.
  const network = { ...protocol.definition.network, ignored: 'consumed' } as const
  const definition = { ...protocol.definition, network, roles: Object.fromEntries(ownRoles), rules, observers: {} }
  const run = replayTrace(trace, systemOf(trace, protocol))
  const other = new Run(new System({ ...base, definition }, systemOptionsOf(trace, protocol)))
  const [recorder, messages] = [new StepRecorder(other.system), new MessageTranslation(other.system.cluster.repeats)]
  messages.match(trace.initially?.sent ?? [], recordStart(other.system).initially?.sent ?? [])
  const [initial] = differingFields(run, other)
  if (initial !== undefined) return { type: 'start', step: 0, node: initial[0] }
  for (const [i, own] of trace.steps.entries()) {
    const event = messages.translate(own.event)
    const choice = other.resolve(event) ?? equivalentChoice(event, run, other)
    if (!choice) return { type: 'enabled', step: i + 1 }
    other.take(choice)
    const theirs = recorder.next(other, i)
    const sides = contrastSteps({ base: theirs, changed: own }, differingFields(run, other), messages)
    if (sides !== undefined) return { type: 'effects', step: i + 1, ...sides }
  }
  const lacksProgress = isQuiescenceProperty(trace.property) || trace.lasso !== undefined
  // Real programs are not run beyond their trace.
  if (!lacksProgress || protocol.definition.runtime !== undefined) return undefined
  const sides = findNextDifference(run, other, messages)
  return sides && { type: 'next', step: trace.steps.length, ...sides }
}

interface StepSides {
  readonly base: TraceStep
  readonly changed: TraceStep
}

interface NextStepSides extends StepSides {
  /** Whether the changed model lacks the event, as opposed to handling it differently. */
  readonly isMissing: boolean
}

/** A network that repeats puts a copy of a delivered message back in flight. No handler sent that. */
const ownSends = ({ event, sent }: TraceStep): readonly SentMessage[] =>
  event.type === 'deliver' ? sent.filter(({ copyOf }) => copyOf === undefined) : sent

/** Keeps only the changes of the differing `fields`. Returns `undefined` if the two steps then have the same effects. */
function contrastSteps(
  { base, changed }: StepSides,
  fields: ReturnType<typeof differingFields>,
  messages: MessageTranslation,
): StepSides | undefined {
  const differs = ({ node, path }: StateChange): boolean =>
    fields.some(([id, field]) => id === node && field === path[0])
  const sides = {
    base: { ...base, changes: base.changes.filter(differs), sent: ownSends(base) },
    changed: {
      ...changed,
      changes: changed.changes.filter(differs),
      sent: messages.match(ownSends(changed), ownSends(base)),
      observed: [],
    },
  }
  return differingParts(sides.base, sides.changed).length > 0 ? sides : undefined
}

/** Each step that can follow the run, other than a fault, with the run that it leads to. */
function nextSteps(run: Run): { readonly step: TraceStep; readonly run: Run }[] {
  const { system, last, length } = run
  const recorder = new StepRecorder(system)
  for (let i = 0; i < length; i++) recorder.next(run, i)
  const events: number[] = []
  system.enabled(last, events, [])
  return events.flatMap((event) =>
    Array.from({ length: system.alternativeCount(last, event) }, (_, alternative) => {
      const longer = run.prefix(length)
      longer.take({ event, alternative })
      return { step: new StepRecorder(system, recorder).next(longer, length), run: longer }
    }),
  )
}

function endsWithEffect({ system, states, reactions }: Run): boolean {
  const id = reactions.at(-1)!
  if (id < 0) return false
  const reaction = system.reactions.reaction(id)
  const { before, after, completions } = reaction
  return after !== before || completions.length > 0 || sendsNewMessage(system, states.at(-2)!, reaction)
}

/** Finds a next step of the base that no next step of the changed model matches. */
function findNextDifference(changed: Run, base: Run, messages: MessageTranslation): NextStepSides | undefined {
  const own = nextSteps(changed)
  const kept = [...keptDeliveries(changed.system, changed.last)].map((event) =>
    keyOf(messages.translate(describe(changed.system, changed.last, { event, alternative: 0 }, false))),
  )
  for (const theirs of nextSteps(base)) {
    const alike = own.filter(({ step }) => keyOf(messages.translate(step.event)) === keyOf(theirs.step.event))
    // The changed model's network may hide a step that does nothing, which the base's here does not.
    if (alike.length === 0 && !endsWithEffect(theirs.run)) continue
    const candidates = alike.length > 0 ? alike : [{ step: withoutEffects(theirs.step), run: changed }]
    const contrasts = candidates.map(({ step, run }) =>
      contrastSteps({ base: theirs.step, changed: step }, differingFields(run, theirs.run), messages),
    )
    if (contrasts.includes(undefined)) continue
    return { ...contrasts[0]!, isMissing: alike.length === 0 && !kept.includes(keyOf(theirs.step.event)) }
  }
  return undefined
}
