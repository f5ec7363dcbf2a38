/**
 * A batch stage that commits its output. The driver runs each task as an attempt, and gives a slow task a speculative
 * attempt on another executor. The output must contain the first attempt to finish, exactly once.
 *
 * Source: Apache Hadoop, `FileOutputCommitter` (commit algorithms 1 and 2) and the S3A committers' architecture
 * document, "The Commit Protocol"; Apache Spark, `OutputCommitCoordinator` (SPARK-4879).
 * Faithful: an attempt writes to its own directory and needs the driver's permission to commit; the driver authorises
 * one attempt per task, and another only once the first is known to be lost; a task commit renames the attempt's
 * output; the job commit comes last, removes leftover attempts, and precedes all reads.
 * For omissions and differences from the source, see `faultline list output-committer --verbose`.
 * Assumes: attempts may compute different results (a random salt, a clock, an unordered shuffle); the driver and the
 * storage do not crash; reliable FIFO links.
 */
import { Map, Record, Set } from 'immutable'
import { type Context as ContextOf, type NodeId, vocabulary } from '../../kernel/index.js'
import { sequence } from '../shared/sequence.js'
import { withOneLess } from '../shared/simpler.js'
import { type Config, configs, fields } from './configs.js'

/** Identifies an attempt by task and attempt number. */
interface Attempt {
  readonly task: number
  readonly attempt: number
}
type Message =
  | ({ type: 'run' } & Attempt)
  | ({ type: 'write'; to: 'attempt directory' | 'output' } & Attempt)
  | ({ type: 'written' } & Attempt)
  | ({ type: 'mayCommit' } & Attempt)
  | ({ type: 'decision'; isAllowed: boolean } & Attempt)
  | ({ type: 'commitTask' } & Attempt)
  | ({ type: 'taskCommitted' } & Attempt)
  | ({ type: 'done' } & Attempt)
  /** An executor has restarted with empty state. */
  | { type: 'register' }
  | { type: 'commitJob' }

/** The decisions that exactly-once output depends on. Variants override them to plant bugs. */
interface Rules {
  writesTo: 'attempt directory' | 'output'
  /** Whether an attempt may commit its task, given the currently authorised attempt. */
  mayCommit: (attempt: number, authorised: number | null) => boolean
  /** Whether another attempt may commit when the executor of the authorised one is lost. */
  authorisesAgain: boolean
  /** Whether the job commit removes uncommitted attempt output. */
  cleansUp: boolean
}

export interface OutputCommitter {
  role: 'driver' | 'executor' | 'storage'
  message: Message
  timer: 'speculation'
  config: Config
  rules: Rules
}

const { role, next, choose, send, setTimer, protocol } = vocabulary<OutputCommitter>()
type Context = ContextOf<OutputCommitter>

export const fileOf = (task: number, attempt: number): string => `task ${task}, attempt ${attempt}`

/** The driver's state for one task. */
const Task = Record({
  /** The executor of each running attempt, by attempt number. */
  running: Map<number, NodeId>(),
  attempts: 0,
  /** The attempt that may commit. */
  authorised: null as number | null,
  isDone: false,
})
type Task = ReturnType<typeof Task>

const Driver = Record({ role: 'driver' as const, tasks: Map<number, Task>(), isCommitted: false })
type Driver = ReturnType<typeof Driver>

/** Starts an attempt of a task on an executor. */
function run(state: Driver, task: number, executor: NodeId) {
  const known = state.tasks.get(task, Task())
  const attempt = known.attempts + 1
  const started = known.merge({ attempts: attempt, running: known.running.set(attempt, executor) })
  return next(state.setIn(['tasks', task], started), send(executor, { type: 'run', task, attempt }))
}

/** Assigns tasks to executors round-robin. */
const begin = ({ nodes, config }: Context) => {
  const { executor } = nodes
  const starts = Array.from(
    { length: config.tasks },
    (_, task) => (state: Driver) => run(state, task + 1, executor[task % executor.length]!),
  )
  return sequence(next(Driver(), setTimer('speculation')), ...starts)
}

/** Starts a speculative attempt of a slow task on another executor. The first attempt continues. */
function speculate(state: Driver, { nodes }: Context) {
  const slow = [...state.tasks].filter(([, { isDone, running }]) => !isDone && running.size === 1)
  const idle = (running: Task['running']) => nodes.executor.find((id) => !running.includes(id))
  const options = slow.flatMap(([task, { running }]) => {
    const executor = idle(running)
    return executor === undefined ? [] : [[`task ${task} again`, run(state, task, executor)] as const]
  })
  return options.length === 0 ? next(state) : choose(Object.fromEntries(options))
}

const driver = role({
  reliable: true,
  init: begin,
  receive: {
    mayCommit: (state, { from, task, attempt }, { rules }) => {
      const known = state.tasks.get(task)!
      // An attempt whose executor was lost is no longer running.
      const isAllowed = known.running.get(attempt) === from && rules.mayCommit(attempt, known.authorised)
      // A denied attempt ends.
      const after = isAllowed ? known.set('authorised', attempt) : known.set('running', known.running.delete(attempt))
      return next(state.setIn(['tasks', task], after), send(from, { type: 'decision', task, attempt, isAllowed }))
    },
    done: (state, { task }, { nodes }) => {
      const after = state.setIn(['tasks', task, 'isDone'], true)
      const isLast = !state.isCommitted && after.tasks.every(({ isDone }) => isDone)
      return isLast ? next(after.set('isCommitted', true), send(nodes.storage[0]!, { type: 'commitJob' })) : next(after)
    },
    // The executor's attempts are lost. Rerun the tasks that have no attempt left.
    register: (state, { from }, { rules }) => {
      const tasks = state.tasks.map((task) => {
        const running = task.running.filter((executor) => executor !== from)
        // A finished task stays committed even if its executor is lost later.
        const isLost = !task.isDone && task.authorised !== null && !running.has(task.authorised)
        return task.merge({ running, authorised: isLost && rules.authorisesAgain ? null : task.authorised })
      })
      const idle = [...tasks].filter(([, { isDone, running }]) => !isDone && running.isEmpty())
      return sequence(
        next(state.set('tasks', tasks)),
        ...idle.map(
          ([task]) =>
            (then: Driver) =>
              run(then, task, from),
        ),
      )
    },
  },
  timeout: { speculation: speculate },
})

const Executor = Record({
  role: 'executor' as const,
  /** Running attempts. A crash ends them, and later responses for them are ignored. */
  running: Set<string>(),
})
type Executor = ReturnType<typeof Executor>

/** Builds a response handler that sends the attempt's next request, or ends the attempt on `null`. */
const onResponse =
  <M extends Attempt>(message: (answer: M, context: Context) => { to: NodeId; message: Message } | null) =>
  (state: Executor, answer: M, context: Context) => {
    const { task, attempt } = answer
    if (!state.running.has(fileOf(task, attempt))) return next(state)
    const request = message(answer, context)
    return request === null
      ? next(state.set('running', state.running.delete(fileOf(task, attempt))))
      : next(state, send(request.to, request.message))
  }

const executor = role({
  init: () => Executor(),
  receive: {
    run: (state: Executor, { task, attempt }, { nodes, rules }) =>
      next(
        state.set('running', state.running.add(fileOf(task, attempt))),
        send(nodes.storage[0]!, { type: 'write', task, attempt, to: rules.writesTo }),
      ),
    // Direct writes to the output need no commit.
    written: onResponse(({ task, attempt }, { nodes, rules }) => ({
      to: nodes.driver[0]!,
      message: { type: rules.writesTo === 'output' ? 'done' : 'mayCommit', task, attempt },
    })),
    decision: onResponse<Attempt & { isAllowed: boolean }>(({ task, attempt, isAllowed }, { nodes }) =>
      isAllowed ? { to: nodes.storage[0]!, message: { type: 'commitTask', task, attempt } } : null,
    ),
    taskCommitted: onResponse(({ task, attempt }, { nodes }) => ({
      to: nodes.driver[0]!,
      message: { type: 'done', task, attempt },
    })),
  },
  recover: (state, { nodes }) => next(state, send(nodes.driver[0]!, { type: 'register' })),
})

const Storage = Record({
  role: 'storage' as const,
  /** Uncommitted attempt files. */
  attempts: Set<string>(),
  /** The files visible to readers, by task. */
  output: Map<number, Set<string>>(),
  /** The success marker: the output is complete. */
  isCommitted: false,
})
type Storage = ReturnType<typeof Storage>

const storage = role({
  reliable: true,
  init: () => Storage(),
  receive: {
    write: (state: Storage, { from, task, attempt, to }) => {
      const file = fileOf(task, attempt)
      const written =
        to === 'output'
          ? state.setIn(['output', task], state.output.get(task, Set<string>()).add(file))
          : state.set('attempts', state.attempts.add(file))
      return next(written, send(from, { type: 'written', task, attempt }))
    },
    // Renames the attempt's directory to the task's, replacing any other attempt's output.
    commitTask: (state: Storage, { from, task, attempt }) => {
      const file = fileOf(task, attempt)
      const answer = send(from, { type: 'taskCommitted', task, attempt })
      if (!state.attempts.has(file)) return next(state, answer)
      return next(
        state.merge({ attempts: state.attempts.delete(file), output: state.output.set(task, Set([file])) }),
        answer,
      )
    },
    // Also removes leftover attempt files, so a late task commit has no effect.
    commitJob: (state: Storage, _, { rules }) =>
      next(state.merge({ isCommitted: true, attempts: rules.cleansUp ? Set<string>() : state.attempts })),
  },
})

export const outputCommitter = protocol({
  name: 'output-committer',
  source: 'Apache Hadoop, FileOutputCommitter; Apache Spark, OutputCommitCoordinator (SPARK-4879)',
  roles: { driver, executor, storage },
  rules: {
    writesTo: 'attempt directory',
    mayCommit: (attempt, authorised) => authorised === null || authorised === attempt,
    authorisesAgain: true,
    cleansUp: true,
  },
  cluster: ({ executors }) => ({ driver: 1, executor: executors, storage: 1 }),
  configs,
  fields,
  workload: () => [],
  // An executor keeps nothing, and the driver runs its task again, so to lose its last messages is to crash a step earlier.
  // The late messages of a lost executor are the hazard here, and the fault would make them rarer in random runs.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  bounds: ({ speculations }) => ({ timeout: speculations }),
  network: { order: 'fifo' },
  simpler: { configs: withOneLess({ tasks: 1 }), listedOnly: true },
  observers: {
    /** For each task, the attempts whose files have been in the output. */
    committed: {
      init: () => Map<number, Set<string>>(),
      observe: (known, { role, after }) =>
        role === 'storage' ? known.mergeWith((a, b) => a.union(b), after.output) : known,
    },
    /** Whether the output changed after the job commit. */
    changedLate: {
      init: () => false,
      observe: (known, { role, before, after }) =>
        known || (role === 'storage' && before.isCommitted && !before.output.equals(after.output)),
    },
  },
})
