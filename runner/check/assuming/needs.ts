/** Lists what a failure rests on that the real system may rule out: in its run, and in the world in which it was found. */
import { type AnyView, catchModelError } from '../../../kernel/index.js'
import { MACHINE_NODE, runningMachineFor } from '../../../kernel/machine-adapter/internal.js'
import { allowsMaxDelay } from '../../../kernel/protocol/assumed/index.js'
import { longestDelayOf } from '../../../kernel/run/longest-delay/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import { isDeadlockProperty, waitsToAllow } from '../../../properties/kinds/deadlock/index.js'
import { lastTickOf, replayTrace, systemOf, type Trace, traceKind } from '../../../traces/index.js'
import { occurTogether, withLimits } from '../../loading/statements.js'
import type { Target } from '../../loading/targets.js'
import { neededDropsOf, resendAfter } from '../counterexamples/dropped-sends.js'
import type { TargetOutcome } from '../target-outcome.js'
import { exceededSizesOf, settingsOf } from '../worlds/exceeded-sizes.js'
import type { Need } from './law.js'

const union = (names: readonly string[] = [], added: readonly string[]): string[] => [...new Set([...names, ...added])]

/** `target` has the model as its author wrote it, without the statements of a trial. */
export const needsOfRun = (target: Target, trace: Trace): Need[] => [
  ...lostSends(trace),
  ...longDelay(target, trace),
  ...programmingError(target, trace),
]

/** If the sender repeats such messages, the model has its outbox, and durable sends would only hide the bug in that. */
function lostSends(trace: Trace): Need[] {
  const roles = neededDropsOf(trace)
    .filter(({ step }) => resendAfter(trace.steps, step) === undefined)
    .map(({ sender }) => trace.nodes.find(({ id }) => id === sender)!.role)
  return union([], roles).map((role) => ({
    key: `durableSends ${role}`,
    deny: (statements) => ({ ...statements, durableSends: union(statements.durableSends, [role]) }),
  }))
}

/** A delay within the horizon is one that the author has asked to check, as is one below a stated `maxDelay`. */
function longDelay({ protocol, config, workload }: Target, trace: Trace): Need[] {
  if (!allowsMaxDelay(protocol) || protocol.definition.runtime !== undefined) return []
  const { clock } = buildCluster(protocol, { config, ...(workload && { workload }) })
  if (clock === null || clock.maxDelay < Infinity || (lastTickOf(trace) ?? 0) <= clock.horizon) return []
  const used = catchModelError(() => longestDelayOf(replayTrace(trace, systemOf(trace, protocol)))?.ticks)
  if (typeof used !== 'number' || used <= clock.horizon) return []
  const amount = { used, declared: clock.horizon }
  return [{ key: 'maxDelay', amount, deny: (statements, maxDelay) => ({ ...statements, maxDelay }) }]
}

const programmingError = ({ protocol }: Target, { why }: Trace): Need[] =>
  protocol.definition.runtime?.programmingErrors?.isBlamedBy(why)
    ? [{ key: 'programmingErrors', deny: (statements) => ({ ...statements, allowsProgrammingErrors: true }) }]
    : []

/** The steps at which the processes of a deadlock wait. */
export function needsOfDeadlock({ suite, protocol }: Target, trace: Trace): Need[] {
  const property = suite.properties.find(({ name }) => name === trace.property.name)
  if (property === undefined || !isDeadlockProperty(property)) return []
  const waits = catchModelError(() => {
    const view = traceKind(trace).replay(trace, systemOf(trace, protocol)).view as AnyView
    const running = runningMachineFor(protocol.definition.machine!, view.config)
    return running.evaluate(view.stateOf(MACHINE_NODE) as never, waitsToAllow)
  })
  if (!Array.isArray(waits) || waits.length === 0) return []
  return [{ key: 'mayWait', isExcuse: true, deny: (statements) => ({ ...statements, waits }) }]
}

/** The sizes come in the order of how far they exceed the declared ones, so that the limit rules out the least that is ordinary. */
export function needsOfWorld(outcome: TargetOutcome): Need[] {
  if (!outcome.target.isWorld) return []
  const sizes = exceededSizesOf(outcome)
    .toSorted((a, b) => b.used / (b.declared + 1) - a.used / (a.declared + 1))
    .map(
      ({ field, budget, used, declared }): Need => ({
        key: `worlds ${field} ${budget}`,
        amount: { used, declared },
        deny: (statements, most) => ({
          ...statements,
          limits: withLimits(statements.limits ?? {}, { [field]: budget === undefined ? most : { [budget]: most } }),
        }),
      }),
    )
  return sizes.length > 0 ? sizes : mixedSettings(outcome)
}

/** Finds settings that no named configuration has together, and of which none can be left out. */
function mixedSettings(outcome: TargetOutcome): Need[] {
  const { protocol } = outcome.target
  const settings = settingsOf(outcome)
  let mixed = Object.keys(settings)
  if (occurTogether(protocol, settings, mixed)) return []
  for (const field of Object.keys(settings)) {
    const others = mixed.filter((each) => each !== field)
    if (!occurTogether(protocol, settings, others)) mixed = others
  }
  return [{ key: 'conflict', deny: (statements) => ({ ...statements, related: union(statements.related, mixed) }) }]
}
