/** The `Model` of a plain machine. */
import { ModelError } from '../../kernel/index.js'
import { type AnyMachine, MachineSystem } from '../../kernel/machine/index.js'
import { ACTION_PREFIX, START } from '../../kernel/machine/internal.js'
import { isLiveness, type MachineProperty } from '../../properties/index.js'
import { ofMachine, propertyFor } from '../../properties/internal.js'
import { machineTraceOf, replayMachine } from '../../traces/machine/index.js'
import type { CoverageReport } from '../coverage/coverage.js'
import { firstViolation, machineStepJudge } from '../steps/index.js'
import { refusedSearch } from '../symbolic/index.js'
import { MachineInstance } from './machine-instance.js'
import type { Model } from './model.js'

export const machineModel = (machine: AnyMachine): Model => ({
  hasConstraint: machine.definition.constraint !== undefined,
  supportsSymbolicSearch: false,
  outlinesUnderSymmetry: false,
  savesSearchFailures: false,
  explainsReplays: false,
  defaultExpectation: 'holds',
  // Machines are derived by spreading a definition, which cannot be detected.
  mayInheritDeclarations: () => true,
  instantiate: (properties, options) => new MachineInstance(machine, properties.map(ofMachine), options),
  searchSymbolically: (properties) =>
    refusedSearch(properties, 'symbolic search does not support plain machines (--search breadth-first does)'),
  // Replays states rather than a protocol run: an action may have more successors than a handler may offer.
  replay: (trace, property) => {
    if (property.kind !== trace.property.kind) return undefined
    const system = new MachineSystem(machine, { config: trace.config.value as object })
    const file = machineTraceOf(trace)
    const states = replayMachine(file, system)
    if (property.kind === 'step') {
      const events = file.steps.slice(1).map(({ action }) => system.actions.findIndex(({ label }) => label === action))
      return { failsAt: firstViolation(machineStepJudge(system, property), { states, events })?.length }
    }
    return { failsAt: failureOf(trace.lasso?.start, ofMachine(property), states, system) }
  },
  adopt: (property) => propertyFor(machine, property),
  coverage: actionCoverage,
  neverRanJson: (actionsNever) => ({ actionsNever }),
})

/** Reports actions in place of the adapter's handlers, and no messages. */
function actionCoverage(report: CoverageReport): CoverageReport {
  const { states, handlers, handlersNever, messages } = report
  const actionOf = (name: string): string[] =>
    name.startsWith(ACTION_PREFIX) && name !== ACTION_PREFIX + START ? [name.slice(ACTION_PREFIX.length)] : []
  // The adapter's state before it chooses among several initial states is not one of the machine.
  const hasSetupState = (messages[START]?.delivered ?? 0) > 0
  return {
    ...report,
    states: hasSetupState && !states.estimate ? { ...states, distinct: states.distinct - 1 } : states,
    localStates: {},
    handlers: Object.fromEntries(
      Object.entries(handlers).flatMap(([name, count]) => actionOf(name).map((action) => [action, count])),
    ),
    handlersNever: handlersNever.flatMap(actionOf),
    messages: {},
    messagesNeverSent: [],
    messagesNeverDelivered: [],
  }
}

/** Returns the index of the first violating state, or of the last state of a violating lasso that loops back to `start`. */
function failureOf(
  start: number | undefined,
  property: MachineProperty<never>,
  states: readonly (readonly number[])[],
  system: MachineSystem,
): number | undefined {
  const evaluate = (name: string, predicate: (view: never) => boolean) => {
    const memo = system.memoised(name, predicate)
    return states.map((state) => holdsIn(memo, state))
  }
  const holds = evaluate(`property '${property.name}'`, property.holds)
  const last = states.length - 1
  if (property.kind === 'sometimes') return undefined
  if (!isLiveness(property)) {
    const at = holds.indexOf(false)
    return at < 0 ? undefined : at
  }
  if (start === undefined) return undefined
  const closes = states[start]!.every((word, i) => word === states[last]![i])
  if (property.kind === 'eventuallyAlways') return closes && holds.slice(start).includes(false) ? last : undefined
  const from = property.from === null ? holds.map(() => true) : evaluate(`since when '${property.name}'`, property.from)
  // An obligation arises, and is fulfilled neither later on the stem nor anywhere on the cycle.
  const isBroken = from.some(
    (arises, i) => arises && holds.every((isFulfilled, j) => !isFulfilled || (j < i && j < start)),
  )
  return closes && isBroken ? last : undefined
}

/** A predicate that throws counts as false. */
function holdsIn(memo: (state: readonly number[]) => boolean, state: readonly number[]): boolean {
  try {
    return memo(state) === true
  } catch (error) {
    if (error instanceof ModelError && error.cause !== undefined) return false
    throw error
  }
}
