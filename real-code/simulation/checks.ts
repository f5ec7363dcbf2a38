/** The properties that every simulation checks by default. */
import { type AnyView, type NodeId, VIEW_CONTEXT } from '../../kernel/index.js'
import { always, finallyHolds, type Property } from '../../properties/kinds/index.js'
import { isProgramState, PROGRAMMING_ERROR, type ProgramState, pendingOperationsOf } from './nodes/node-state.js'
import type { LoadedProgram, NodeContext } from './nodes/program.js'
import type { SourceLocator } from './nodes/source-locator.js'
import { callText } from './nodes/values.js'

function programNodesOf(view: unknown): [NodeId, ProgramState][] {
  const { ids, stateOf } = view as AnyView
  return Object.values(ids)
    .flat()
    .map((id) => [id, stateOf(id)])
    .filter((node): node is [NodeId, ProgramState] => isProgramState(node[1]))
}

/** One conjunct per node, so that results are cached for each node's state and not for each combination. */
function everyProgramNode(holds: (state: ProgramState) => boolean) {
  const holdsAt = (id: NodeId) => (view: unknown) => {
    const state = (view as AnyView).stateOf(id)
    return !isProgramState(state) || holds(state)
  }
  const parts = (ids: AnyView['ids']) => Object.values(ids).flat().map(holdsAt)
  return Object.assign((view: unknown) => parts((view as AnyView).ids).every((part) => part(view)), { parts })
}

/**
 * No program fails an assertion, has a programming error in a method, throws outside a method that is awaited, or leaves a
 * rejected promise without a handler.
 */
export const nothingUncaught: Property<unknown> = always<unknown>(
  'no error is uncaught',
  everyProgramNode(({ uncaught }) => uncaught === null),
  {
    explain: (view, past) =>
      programNodesOf(view).flatMap(([id, { uncaught }]) => {
        const step = past.since((earlier) => ((earlier as AnyView).stateOf(id) as ProgramState).uncaught !== null)
        if (uncaught === null) return []
        if (!uncaught.startsWith(PROGRAMMING_ERROR))
          return [`${past.at(step)}, ${id} has an uncaught error or an unhandled rejection: ${uncaught}`]
        return [`${past.at(step)}, ${id} has ${uncaught}`]
      }),
  },
)

export const blamesProgrammingError = (why: readonly string[]): boolean =>
  why.some((sentence) => sentence.includes(` has ${PROGRAMMING_ERROR}`))

/** When nothing is left to happen, no program still owes a client its response. */
export function nothingHangs(
  program: LoadedProgram,
  locatorOf: (node: NodeId, context: NodeContext) => SourceLocator,
): Property<unknown> {
  const explain: Property<unknown>['explain'] = (view, past) =>
    programNodesOf(view).flatMap(([id, state]) => {
      const context: NodeContext = Reflect.get(view as object, VIEW_CONTEXT)
      const step = program.stepOf(state.step, context)
      const waits = pendingOperationsOf(state).flatMap(([slot, operation]) => {
        const isServed = (earlier: unknown) =>
          pendingOperationsOf((earlier as AnyView).stateOf(id) as ProgramState).some(
            ([, each]) => each.id === operation.id,
          )
        const client = operation.id.replace(/#.*/, '')
        return [
          `${client}'s ${operation.method} (${past.at(past.since(isServed))}) never ends at ${id}`,
          ...locatorOf(id, context)
            .describeWait(step, slot)
            .map((line) => `it waits at ${line}`),
        ]
      })
      if (waits.length === 0) return []
      return [
        ...waits,
        ...step.calls.map((call) => `${id} has no reply to ${callText(call)}`),
        ...(step.timers.length === 0 ? [] : [`the timers of ${id} keep firing without progress`]),
      ]
    })
  const holds = everyProgramNode((state) => pendingOperationsOf(state).length === 0)
  return finallyHolds<unknown>('no operation hangs', holds, { explain })
}
