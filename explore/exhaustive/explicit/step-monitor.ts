/** Evaluates step properties on the transitions of an explicit search. They add nothing to the state. */
import type { State, System } from '../../../kernel/index.js'
import { stimulusEventKey } from '../../../kernel/system/index.js'
import { NO_NUMBER, PROJECTION, type Read, type RowAnswer, SEEN } from '../../engine/engine.js'
import type { RowModel } from '../../engine/rows.js'
import {
  AFTER,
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

/** Watches a general rule or a refinement. `seen` receives the first state with a violating step. */
export function watchSteps(rows: StepRows, judge: StepJudge, seen: (state: number) => void): StepWatch {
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
  const functions = judge instanceof GeneralStepJudge ? { step: general(judge) } : refinement(judge as RefinementJudge)
  const number = engine.watchSteps({ ...common, ...functions })
  return watch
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
