/** The saga execution coordinator: logs each step before commanding it, and decides from the log alone. */
import { List, Record } from 'immutable'
import type { OpId } from '../../kernel/index.js'
import {
  type Compensation,
  type Context,
  compensationOf,
  PIVOT,
  participantOf,
  STEPS,
  type Task,
  words,
} from './messages.js'

const { role, next, send, setTimer, complete } = words

/** `abort` starts compensation, and `end saga` marks completion. */
export type LogEntry =
  'begin saga' | `begin ${Task}` | `end ${Task}` | `refused ${Task}` | `failed ${Compensation}` | 'abort' | 'end saga'
type Log = List<LogEntry>

const Orchestrator = Record({
  role: 'orchestrator' as const,
  op: null as OpId | null,
  order: '',
  log: List<LogEntry>(),
})
export type Orchestrator = ReturnType<typeof Orchestrator>

const isAborted = (log: Log): boolean => log.includes('abort')
export const isEnded = (log: Log): boolean => log.includes('end saga')
export const isPastPivot = (log: Log): boolean => log.includes(`begin ${PIVOT}`) && !log.includes(`refused ${PIVOT}`)

/** The task in progress, or `null`. */
function currentTask(log: Log): Task | null {
  const last = log.last()
  return last?.startsWith('begin ') && last !== 'begin saga' ? (last.slice('begin '.length) as Task) : null
}

/** The next task. A step that began but did not end is in doubt, and is compensated as if it had succeeded. */
function nextTask(log: Log, { rules }: Context): Task | null {
  if (!isAborted(log)) return STEPS.find((step) => !log.includes(`end ${step}`)) ?? null
  const begun = STEPS.filter((step) => log.includes(`begin ${step}`) && !log.includes(`refused ${step}`))
  const compensations = begun.map(compensationOf).filter((task) => task !== null)
  return rules.firstOf(compensations.filter((task) => !log.includes(`end ${task}`)))
}

const countFailures = (log: Log, task: Task): number => log.count((entry) => entry === `failed ${task}`)

function command({ order, log }: Orchestrator, task: Task, context: Context) {
  const failures = countFailures(log, task)
  const message =
    task === 'charge'
      ? { type: task, order, amount: context.config.price }
      : { type: task, order, ...(failures > 0 && { failures }) }
  return [send(participantOf(task, context), message), setTimer('retry')]
}

/** Logs the outcome and the next task in one transaction, then sends its command or ends the saga. */
export function proceed(state: Orchestrator, happened: readonly LogEntry[], context: Context) {
  const log = state.log.concat(happened)
  const task = nextTask(log, context)
  if (task !== null) {
    const after = state.set('log', log.push(`begin ${task}`))
    return next(after, ...command(after, task, context))
  }
  return next(state.set('log', log.push('end saga')), complete(state.op!, isAborted(log) ? 'CANCELLED' : 'CONFIRMED'))
}

const mayGiveUp = ({ log }: Orchestrator): boolean => !log.isEmpty() && !isAborted(log) && !isPastPivot(log)

/** Resends the command for the task in progress. */
const resume = (state: Orchestrator, context: Context) => {
  const task = currentTask(state.log)
  return next(state, ...(task === null ? [] : command(state, task, context)))
}

export const orchestrator = role({
  init: () => Orchestrator(),
  durable: ['op', 'order', 'log'],
  // A task is never current again once another has begun, so a reply for another task is obsolete.
  obsolete: ({ log }, message) => 'task' in message && message.task !== currentTask(log),
  invoke: {
    order: (state, { id, value }, context) => {
      const step = proceed(state.merge({ op: id, order: value }), ['begin saga'], context)
      return next(step.state, ...step.effects, ...(context.config.deadline ? [setTimer('deadline')] : []))
    },
  },
  receive: {
    // Replies can be delayed or duplicated; only one for the current task counts.
    done: (state, { task }, context) =>
      task === currentTask(state.log) ? proceed(state, [`end ${task}`], context) : next(state),
    refused: (state, { task }, context) =>
      task === currentTask(state.log) ? proceed(state, [`refused ${task}`, 'abort'], context) : next(state),
    // A compensation is repeated until it succeeds, and the next one waits for it.
    failed: (state, { task, failures }, context) =>
      task === currentTask(state.log) && failures === countFailures(state.log, task)
        ? proceed(state, [`failed ${task}`], context)
        : next(state),
  },
  timeout: {
    retry: resume,
    deadline: (state, context) => (mayGiveUp(state) ? proceed(state, ['abort'], context) : next(state)),
  },
  recover: (state, context) =>
    context.config.recovery === 'backward' && mayGiveUp(state)
      ? proceed(state, ['abort'], context)
      : resume(state, context),
})
