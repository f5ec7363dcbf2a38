/** The `Model` of a plain machine. */
import { classifyProperty, isReachability, isScript } from '../../../kernel/base/property-kinds/index.js'
import { ModelError } from '../../../kernel/index.js'
import { type AnyMachine, MachineSystem } from '../../../kernel/machine/index.js'
import { ACTION_PREFIX, START } from '../../../kernel/machine-adapter/internal.js'
import { type AnyStepProperty, ofMachine, propertyFor } from '../../../properties/internal.js'
import type { MachineProperty } from '../../../properties/kinds/index.js'
import { machineTraceOf, replayMachine } from '../../../traces/machine/index.js'
import type { CoverageReport } from '../../judging/coverage/coverage.js'
import { firstViolation, machineStepJudge } from '../../judging/steps/index.js'
import { refusedSearch } from '../symbolic/index.js'
import { MachineInstance } from './machine-instance.js'
import { machineLassoFlaw } from './machine-lasso.js'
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
    if (isScript(property)) return { failsAt: undefined }
    const events = file.steps.slice(1).map(({ action }) => system.actions.findIndex(({ label }) => label === action))
    const { judgedOn, property: own } = classifyProperty(ofMachine(property))
    switch (judgedOn) {
      case 'states':
        return { failsAt: failureOf(own, states, system) }
      case 'steps': {
        const judge = machineStepJudge(system, property as AnyStepProperty)
        return { failsAt: firstViolation(judge, { states, events })?.length }
      }
      case 'behaviours': {
        if (trace.lasso === undefined) return { failsAt: undefined }
        const path = { states, start: trace.lasso.start, labelAt: (position: number) => events[position]! }
        const reason = machineLassoFlaw(system, own, path)
        if (reason === undefined) return { failsAt: events.length }
        return { failsAt: undefined, reason, lasso: { stem: path.start, cycle: events.length - path.start } }
      }
      // `machineSuite` refuses these.
      case 'quiescent-states':
      case 'histories':
        return undefined
    }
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

/** Returns the index of the first state that violates an invariant. */
function failureOf(
  { name, kind, holds }: MachineProperty<never>,
  states: readonly (readonly number[])[],
  system: MachineSystem,
): number | undefined {
  const memo = system.memoised(`property '${name}'`, holds)
  const at = states.findIndex((state) => !holdsIn(memo, state))
  return at < 0 || isReachability({ kind }) ? undefined : at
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
