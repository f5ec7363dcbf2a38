/** The fairness labels of the steps of protocols and machines, and their default fairness. */

import { EVENT, KINDS, RECOVERIES, recoveriesNeeded } from '../../../kernel/base/events/index.js'
import { kindOf, nodeOf, operandOf, type System, timerOf } from '../../../kernel/index.js'
import type { MachineSystem } from '../../../kernel/machine/index.js'
import { type ActionInstance, type ActionMessage, machineOf, START } from '../../../kernel/machine-adapter/internal.js'
import { hasTimer, timerLabels, timersOf, timersUnknownTo } from '../../../kernel/protocol/changes/index.js'
import type { Fairness } from '../../../properties/internal.js'
import { actionWords } from '../../../traces/machine/index.js'
import { type FairnessLabel, STRENGTH, strengthOf } from './fairness.js'

/** Kinds of step for which fairness may be assumed. */
const STEPS = ['deliver', 'timeout', 'invoke', 'tick'] as const
/** Weak fairness for the steps of the protocol and of time. */
const PROTOCOL_FAIRNESS: Fairness = { weak: STEPS }

const machineDefaults = new WeakMap<MachineSystem, Fairness>()

/** Names every process and every plain action. The faults of processes are left out. */
export const defaultFairNames = (actions: readonly ActionInstance[]): string[] => [
  ...new Set(actions.flatMap(({ label, origin }) => origin?.groups.slice(0, 1) ?? actionNameOf(label))),
]

/** With plain actions, this serves to find violations, and gives no pass (see `unstated-fairness.ts`). */
export const machineFairness = (system: MachineSystem): Fairness =>
  machineDefaults.getOrInsertComputed(system, () => ({ weak: defaultFairNames(system.actions) }))

/** The fairness that a property declares, or else the default for its kind of model. An inherited one gains the added timers. */
export function fairnessOf(
  { fairness }: { readonly fairness?: Fairness },
  { protocol, config }: Pick<System['cluster'], 'protocol' | 'config'>,
): Fairness {
  const { machineIn } = protocol.definition
  if (fairness === undefined) return machineIn ? machineFairness(machineIn(config).system) : PROTOCOL_FAIRNESS
  const { definition } = protocol
  const { weak = [], strong = [] } = fairness
  const added = timersUnknownTo(fairness, definition)
  if (added.length === 0) return fairness
  const kindsOf = (timers: typeof added): string[] => timerLabels(definition, timers).map((label) => `timeout ${label}`)
  // The declaration meant the base's timer, and not an added one that has the same name.
  const withoutAdded = (kind: string): string[] => {
    const named = timersOf(definition).filter(({ name }) => kind === `timeout ${name}`)
    return named.length === 0 ? [kind] : kindsOf(named.filter(({ role, name }) => !hasTimer(added, role, name)))
  }
  const gained = [...weak, ...strong].includes('timeout') ? [] : kindsOf(added)
  return { ...fairness, weak: [...weak.flatMap(withoutAdded), ...gained], strong: strong.flatMap(withoutAdded) }
}

const actionNameOf = (label: string): string => label.replace(/\(.*$/s, '')

/** A step such as `relay.Poll(r1)` also has the names of its process, `relay` and `relay(r1)`, and those of the blocks around it. */
export function actionFairnessLabel({ label, origin }: Pick<ActionInstance, 'label' | 'origin'>): FairnessLabel {
  const parameters = label.slice(actionNameOf(label).length)
  const labels = [label, ...(origin?.groups ?? []).map((group) => group + parameters)]
  return {
    kinds: [...new Set(labels.flatMap((each) => [actionNameOf(each), each, actionWords(each)]))],
    name: actionWords(label),
    isBounded: false,
    isFault: origin?.groups.length === 0,
    isInevitable: label === START,
  }
}

function describeEvent(system: System, event: number): FairnessLabel {
  const { messages, cluster, native } = system
  if (native !== undefined) {
    const { label } = messages.bodyOf(operandOf(event)) as ActionMessage
    return actionFairnessLabel(machineOf(system).system.actions.find((each) => each.label === label) ?? { label })
  }
  const kind: string = KINDS[kindOf(event)]!.name
  // A step that has begun goes on under the fairness of any kind of step.
  if (kind === 'proceed') return { kinds: [kind, ...STEPS], name: kind, isBounded: false }
  const kinds = [kind]
  if (kind === 'deliver') kinds.push(`deliver ${messages.typeOf(operandOf(event))}`)
  if (kind === 'timeout') {
    const [{ role }, timer] = [cluster.nodes[nodeOf(event)]!, cluster.timers.nameOf(timerOf(event))]
    kinds.push(`timeout ${timer}`, `timeout ${role}.${timer}`)
  }
  const isFault = ![...STEPS, ...RECOVERIES].some((each) => each === kind)
  return { kinds, name: kinds[1] ?? kind, isBounded: kind === 'timeout' || kind === 'tick', isFault }
}

const knownLabels = new WeakMap<System, Map<number, FairnessLabel>>()

export function fairnessLabelOf(system: System, event: number): FairnessLabel {
  const known = knownLabels.getOrInsertComputed(system, () => new Map<number, FairnessLabel>())
  return known.getOrInsertComputed(event, () => describeEvent(system, event))
}

/** Whether the fairness assumption covers the event. */
export const isForced = (fairness: Fairness, system: System, event: number): boolean =>
  strengthOf(fairness, fairnessLabelOf(system, event)) !== STRENGTH.none

/** Validates a property's fairness assumption against the system. Returns the problem, if any. */
export function fairnessFlaw({ weak = [], strong = [] }: Fairness, { cluster }: System): string | undefined {
  const { roles } = cluster.protocol.definition
  const messages = Object.values(roles).flatMap(({ definition }) => Object.keys(definition.receive ?? {}))
  const known = new Set<string>([
    ...STEPS,
    ...RECOVERIES,
    ...messages.map((type) => `deliver ${type}`),
    ...cluster.timers.names.map((timer) => `timeout ${timer}`),
  ])
  const unknown = [...weak, ...strong].find((kind) => !known.has(kind))
  if (unknown === undefined) return strong.includes('invoke') ? strongInvocationFlaw(cluster) : undefined
  if (Object.hasOwn(EVENT, unknown))
    return `expected fairness of steps (${STEPS.join(', ')}) or of recoveries (${RECOVERIES.join(', ')}), got ${unknown}: faults are never fair`
  return `expected fairness of kinds of step (${[...known].join(', ')}), got ${unknown}`
}

/**
 * An invocation counts as disabled while some option is blocked. That is exact for weak fairness. Strong fairness would have to
 * know whether it is the same option all the time, which is in doubt only if nodes can stop again and again.
 */
function strongInvocationFlaw({ clients, budgets }: System['cluster']): string | undefined {
  const stopsForever = RECOVERIES.some((name) => name !== 'heal' && recoveriesNeeded(budgets, name) === Infinity)
  const mixed = clients.flat().find(({ options }) => new Set(options.map(({ nodes }) => nodes.join())).size > 1)
  if (!stopsForever || mixed === undefined) return undefined
  return `expected weak fairness of invoke, or finitely many crashes and pauses, since the options of operation ${mixed.id} (anyOf) go to different nodes, got strong fairness`
}
