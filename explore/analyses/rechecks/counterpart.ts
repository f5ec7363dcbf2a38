/** Takes the steps of a counterexample in a changed model, to see whether they still violate the property. */
import { HistoryError } from '../../../checkers/history/index.js'
import { type AnyProtocol, ModelError, type Run, System } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { systemOptionsOf, type Trace, traceKind } from '../../../traces/index.js'
import { type FollowedTrace, followTrace } from '../../following/follow-trace.js'
import { Judge } from '../../judging/judge.js'

/** A model that throws, or gives a malformed history, says nothing about the counterexample. */
export function unlessBroken<T>(action: () => T): T | undefined {
  try {
    return action()
  } catch (error) {
    if (error instanceof ModelError || error instanceof HistoryError) return undefined
    throw error
  }
}

/** The original has passed the checks of purity, which would double the cost of a short run. */
export const changedSystem = (trace: Trace, protocol: AnyProtocol): System =>
  new System(protocol, { ...systemOptionsOf(trace, protocol), checkPurity: false })

/** The run of a changed model on the steps of a finite counterexample. */
export function counterpartOf(trace: Trace, system: System, property: AnyProperty): Omit<FollowedTrace, 'taken'> {
  const kind = traceKind(trace)
  if (kind.storesSchedule) return followTrace(trace, system, property)
  const { run } = kind.replayEnabled(trace, system)
  return { run, failsAt: new Judge(system).failsAt(run, property) }
}

/** Returns that run, unless it violates the property too. */
export function passingCounterpart(trace: Trace, system: System, property: AnyProperty): Run | undefined {
  const { run, failsAt } = counterpartOf(trace, system, property)
  return failsAt === undefined ? run : undefined
}

/** Whether the trace is a finite violation, which is what other runs can be compared with. */
export const isFiniteViolation = ({ verdict, lasso }: Trace): boolean => verdict === undefined && lasso === undefined
