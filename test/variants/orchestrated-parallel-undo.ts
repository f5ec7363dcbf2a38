/**
 * Correct. The refund and the release are independent, so they run at the same time (Temporal's parallel compensation).
 */
import { suite, vocabularyOf } from 'faultline'
import {
  type Compensation,
  type Context,
  compensationOf,
  isEnded,
  type Orchestrator,
  orchestratedSaga,
  participantOf,
  STEPS,
} from 'faultline/models/orchestrated-saga'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send, setTimer, complete } = vocabularyOf(orchestratedSaga)

const isUndoing = ({ log }: Orchestrator) => log.includes('abort') && !isEnded(log)
const failuresOf = ({ log }: Orchestrator, task: Compensation) => log.count((entry) => entry === `failed ${task}`)
const open = ({ log }: Orchestrator) =>
  STEPS.filter((step) => log.includes(`begin ${step}`) && !log.includes(`refused ${step}`))
    .flatMap((step) => compensationOf(step) ?? [])
    .filter((task) => !log.includes(`end ${task}`))

function undo(state: Orchestrator, context: Context, tasks = open(state)) {
  const begun = tasks.map((task) => `begin ${task}` as const).filter((entry) => !state.log.includes(entry))
  const commands = tasks.map((type) =>
    send(participantOf(type, context), { type, order: state.order, failures: failuresOf(state, type) }),
  )
  return next(state.set('log', state.log.concat(begun)), ...commands, setTimer('retry'))
}
const orUndo = <T extends { state: Orchestrator }>(step: T, context: Context) =>
  isUndoing(step.state) ? undo(step.state, context) : step

const parallelUndo = variant(orchestratedSaga, 'parallel-undo', ({ orchestrator }) => ({
  orchestrator: {
    obsolete: ({ log }, message) => isEnded(log) || ('task' in message && log.includes(`end ${message.task}`)),
    receive: {
      refused: (state, reply, context) =>
        isUndoing(state) ? next(state) : orUndo(orchestrator.receive.refused(state, reply, context), context),
      done(state, reply, context) {
        if (!isUndoing(state)) return orchestrator.receive.done(state, reply, context)
        if (!open(state).some((task) => task === reply.task)) return next(state)
        const after = state.set('log', state.log.push(`end ${reply.task}`))
        return open(after).length > 0
          ? next(after)
          : next(after.set('log', after.log.push('end saga')), complete(state.op!, 'CANCELLED'))
      },
      failed: (state, { task, failures }, context) =>
        isUndoing(state) && open(state).includes(task) && failures === failuresOf(state, task)
          ? undo(state.set('log', state.log.push(`failed ${task}`)), context, [task])
          : next(state),
    },
    timeout: {
      retry: (state, context) => orUndo(orchestrator.timeout.retry(state, context), context),
      deadline: (state, context) =>
        isUndoing(state) ? next(state) : orUndo(orchestrator.timeout.deadline(state, context), context),
    },
    recover: (state, context) => orUndo(orchestrator.recover(state, context), context),
  },
}))

export const checks = suite(parallelUndo, propertiesOf(orchestratedSaga))
