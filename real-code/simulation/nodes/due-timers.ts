/**
 * Selects the timers of a node that a search fires. The timeout of a poll is left out while the program would only repeat
 * that poll, since each repetition would be a new state. It is offered again once a reply, another timer or the time gives
 * it an effect. The idle probe fires it in any case, so a state that is held back here is final only if nothing would change.
 */
import { is } from 'immutable'
import type { ErasedEffect, Transition } from '../../../kernel/index.js'
import { SandboxError } from '../sandbox/errors.js'
import type { PollTimeout, WireTimer } from '../wire.js'
import { isChosen } from './choices.js'
import type { InputStep } from './input-step.js'
import type { CallMessage } from './messages.js'
import { type ProgramState, pendingOperationsOf } from './node-state.js'
import { NodeTransition, type ProgramRole } from './node-transition.js'
import { HANG_FACTOR, type NodeContext } from './program.js'

const NOTHING_POLLED = { value: { lost: [], assigned: [], records: [] } }

/** By the timer, the reading of the clock and the number of rounds. */
const repetitions = new WeakMap<InputStep, Map<string, boolean>>()

export function dueTimersOf(
  role: ProgramRole,
  state: ProgramState,
  context: NodeContext,
  clock: { readonly now: number } = context,
): readonly WireTimer[] {
  const { program } = role
  const step = program.stepOf(state.step, context)
  const due = step.dueTimers(clock)
  if (program.logs.size === 0) return due
  return due.filter((timer) => {
    if (timer.poll === undefined) return true
    // The poll may not have been sent yet.
    if (state.partsLeft > 0) return false
    // Beside a periodic timer the states are endless in any case, and each would need a look-ahead of its own.
    if (step.timers.some((other) => other.poll === undefined && isPeriodic(step, other))) return true
    const now = timer.dueTick === undefined ? 0 : clock.now
    // Look as far ahead as the idle probe does. Otherwise a state could be non-quiescent, yet have no enabled timer.
    const rounds = program.idleRounds * (pendingOperationsOf(state).length === 0 ? 1 : HANG_FACTOR)
    const known = repetitions.getOrInsertComputed(step, () => new Map<string, boolean>())
    return !known.getOrInsertComputed(`${timer.id} ${now} ${rounds}`, () =>
      program.unguarded(() => onlyRepeats(role, state, timer, Object.create(context, { now: { value: now } }), rounds)),
    )
  })
}

/** Whether a pending timer was set by the firing of one with the same delay. */
function isPeriodic(step: InputStep, { id, delayMs }: WireTimer): boolean {
  let arming = step
  while (arming.parent?.timers.some((timer) => timer.id === id)) arming = arming.parent
  const fired = arming.parent?.timers.find((timer) => timer.id === arming.facts.firedTimer)
  return delayMs > 0 && fired?.delayMs === delayMs && fired.poll === undefined
}

function onlyRepeats(
  role: ProgramRole,
  start: ProgramState,
  first: WireTimer,
  context: NodeContext,
  rounds: number,
): boolean {
  let [state, timer]: [ProgramState, WireTimer | undefined] = [start, first]
  try {
    for (let round = 0; round < rounds && timer !== undefined; round++) {
      const next = repeatPoll(role, state, timer, context)
      if (next === undefined) return false
      state = next
      timer = role.program
        .stepOf(state.step, context)
        .dueTimers(context)
        .find(({ poll }) => poll === first.poll)
    }
  } catch (error) {
    // The step of the search reports it, with a run that leads there.
    if (error instanceof SandboxError) return false
    throw error
  }
  return true
}

/** Returns the state after a poll has timed out, if the program then makes the same poll and does nothing else. */
function repeatPoll(
  role: ProgramRole,
  before: ProgramState,
  { id }: WireTimer,
  context: NodeContext,
): ProgramState | undefined {
  const fired = new NodeTransition(role, before, context).apply({ kind: 'timer', id })
  const { call } = (sendsOf(fired)[0]!.message as CallMessage).$args[0] as unknown as PollTimeout
  const answered = new NodeTransition(role, fired.state, context).apply({
    kind: 'reply',
    id: call,
    result: NOTHING_POLLED,
  })
  const after = answered.state
  const [earlier, later] = [before, after].map(({ step }) => role.program.stepOf(step, context)) as [
    InputStep,
    InputStep,
  ]
  const waitsOf = ({ calls, timers }: InputStep): string =>
    [
      ...calls.map(({ to, method, args }) => JSON.stringify([to, method, args])),
      ...timers.map((each) => each.poll ?? each.id),
    ]
      .sort()
      .join()
  const isSame =
    !isChosen(answered) &&
    later.parts.length === 1 &&
    sendsOf(answered).length === 1 &&
    waitsOf(earlier) === waitsOf(later) &&
    before.stored === after.stored &&
    is(before.show, after.show) &&
    before.uncaught === after.uncaught
  return isSame ? after : undefined
}

const sendsOf = ({ effects }: Transition<ProgramState>): Extract<ErasedEffect, { effect: 'send' }>[] =>
  effects.filter((each) => each.effect === 'send')
