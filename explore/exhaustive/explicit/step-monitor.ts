/** Evaluates step properties on the transitions of an explicit search. They add nothing to the state. */
import type { State, System } from '../../../kernel/index.js'
import { stimulusEventKey } from '../../../kernel/system/index.js'
import { tickEvent } from '../../../kernel/system/time/index.js'
import { NO_NUMBER, PROJECTION, type Read, type RowAnswer, SEEN } from '../../engine/engine.js'
import type { RowModel } from '../../engine/rows.js'
import {
  AFTER,
  BEFORE,
  EVENT_READ,
  GeneralStepJudge,
  impurityOf,
  NETWORK,
  type NodeStepJudge,
  type RefinementJudge,
  type StepJudge,
  type SystemSteps,
  sideOf,
  slotOfRead,
} from '../../judging/steps/index.js'

/** How the slots and events of a `StepSource` appear in the engine. */
interface StepRows extends RowModel {
  readsOf(slot: number): Read[]
  /** Translates the engine's id of an event. */
  eventKeyOf(id: number): number
}

export interface StepWatch {
  /** Whether the property has read the messages in flight. */
  readonly readsNetwork: boolean
  end(): void
}

const wordRead = (word: number): Read => [word, PROJECTION.itself, NO_NUMBER]

/**
 * Watches a general rule or a refinement. `seen` receives the first state with a violating step. `leaping` is the system, if its clock
 * leaps.
 */
export function watchSteps(
  rows: StepRows,
  judge: StepJudge,
  seen: (state: number) => void,
  leaping?: System,
): StepWatch {
  const { engine, words } = rows
  const watch = { readsNetwork: false, end: () => engine.wasm.endStepWatch(number) }
  const readsOf = (read: number): Read[] => {
    if (read === EVENT_READ) return [wordRead(2 * words)]
    watch.readsNetwork ||= slotOfRead(read) === NETWORK
    const offset = sideOf(read) === AFTER ? words : 0
    return rows.readsOf(slotOfRead(read)).map(([word, look, mask]) => [word + offset, look, mask])
  }
  const common = { seen, impure: () => impurityOf(`property '${judge.property.name}'`) }
  const general = (own: GeneralStepJudge) => (): RowAnswer => {
    const before = [...rows.state()]
    const after: State = engine.inSuccessorRow(() => rows.state())
    const { result, reads } = own.trace(before, after, rows.eventKeyOf(engine.stepWord(0)))
    return { answer: result > 1 ? SEEN : 0, read: reads.flatMap(readsOf) }
  }
  const refinement = (own: RefinementJudge) => ({
    mapping: (): RowAnswer => {
      const { result, reads } = own.trace(rows.state())
      return { answer: result, read: reads.flatMap(readsOf) }
    },
    step: (): RowAnswer => ({
      answer: own.abstractAnswer(engine.stepWord(1), engine.stepWord(2)) === true ? 0 : SEEN,
      read: [wordRead(2 * words + 1), wordRead(2 * words + 2)],
    }),
  })
  const withLeaps = (system: System) => (): RowAnswer => {
    const before = [...rows.state()]
    const after = [...engine.inSuccessorRow(() => rows.state())]
    const event = judge instanceof GeneralStepJudge ? rows.eventKeyOf(engine.stepWord(0)) : undefined
    const { isViolated, reads } = traceEndsOfLeap(system, judge, before, after, event)
    return { answer: isViolated ? SEEN : 0, read: reads.flatMap(readsOf) }
  }
  const withoutLeaps = () =>
    judge instanceof GeneralStepJudge ? { step: general(judge) } : refinement(judge as RefinementJudge)
  const functions = leaping === undefined ? withoutLeaps() : { step: withLeaps(leaping) }
  const number = engine.watchSteps({ ...common, ...functions })
  return watch
}

interface TracedStep {
  readonly isViolated: boolean
  readonly reads: readonly number[]
}

/**
 * Judges a step, or the first and the last tick of a leap. The engine caches the answer by what was read, so it must not depend on the
 * landmarks in the rest of the state. The ticks in between are left to the random runs. A refinement has no `event`.
 */
function traceEndsOfLeap(system: System, judge: StepJudge, before: State, after: State, event?: number): TracedStep {
  const [from, to] = [system.timeAt(before), system.timeAt(after)]
  const key = event !== undefined && to > from ? tickEvent() : event
  const first = traceStep(judge, before, to > from ? system.withTime(after, from + 1) : after, key)
  const isTime = (read: number): boolean => read !== EVENT_READ && slotOfRead(read) === system.at.time
  const isSettled = first.isViolated || to - from <= 1 || !first.reads.some(isTime)
  const last = isSettled ? first : traceStep(judge, system.withTime(before, to - 1), after, key)
  // The time that a tick of a leap shows depends on both ends of the leap.
  const bothEnds = [BEFORE, AFTER].map((side) => (system.at.time << 2) | side)
  const reads = [...first.reads, ...last.reads].flatMap((read) => (isTime(read) ? bothEnds : read))
  return { isViolated: last.isViolated, reads: [...new Set(reads)] }
}

function traceStep(judge: StepJudge, before: State, after: State, event: number | undefined): TracedStep {
  if (judge instanceof GeneralStepJudge) {
    const { result, reads } = judge.trace(before, after, event!)
    return { isViolated: result > 1, reads }
  }
  const refinement = judge as RefinementJudge
  const [from, to] = [refinement.trace(before), refinement.trace(after)]
  return {
    isViolated: refinement.abstractAnswer(from.result, to.result) !== true,
    reads: [...from.reads, ...to.reads.map((read) => read | AFTER)],
  }
}

/** The same for the adapter of a machine, whose whole state is that of its only node. */
export function watchAdapterSteps(rows: StepRows, steps: SystemSteps, seen: (state: number) => void): StepWatch {
  const { engine, words } = rows
  const step = (): RowAnswer => {
    const before = [...rows.state()]
    const after = engine.inSuccessorRow(() => rows.state())
    const answer = steps.answer(before, after, rows.eventKeyOf(engine.stepWord(0)))
    if (answer === true) for (const state of [before, after]) steps.expectKnownLoops(state)
    return { answer: answer === true ? 0 : SEEN, read: [0, words, 2 * words].map(wordRead) }
  }
  const number = engine.watchSteps({ step, seen, impure: () => impurityOf(steps.judge.property.name) })
  return { readsNetwork: false, end: () => engine.wasm.endStepWatch(number) }
}

/** Whether a reaction violates a per-node rule, in whichever state it is taken. */
export function isViolatingReaction(system: System, judge: NodeStepJudge, id: number): boolean {
  const { before, after, stimulus } = system.reactions.reaction(id)
  return judge.localAnswer(before, after, stimulusEventKey(system, system.locals.nodeOf(before), stimulus)) !== true
}
