/** A private copy of a system, in which serial runs are made and read. They count for no coverage, note or warning. */
import type { HistoryEvent } from '../../../checkers/history/index.js'
import type { State, System } from '../../../kernel/index.js'
import type { WorkloadOperation } from '../../../kernel/internal.js'
import { restingNodesOf } from '../../../kernel/system/index.js'
import { isProgramState } from '../nodes/node-state.js'
import { operationName } from './attempts.js'
import type { Entry, EntryReader } from './entries.js'
import { type DataCourse, readCourse } from './later-data.js'
import { planOfOrder, type SerialRun, SerialRuns } from './serial-runs.js'
import type { SimulatedPrograms } from './simulated-programs.js'
import { type StoredData, StoredDataReader } from './stored-data.js'

/** Which data of a run is meant. `replies` means none, as for a run that has not ended. */
export type Moment = Exclude<keyof DataCourse, 'stages'> | 'replies'

export const replyEntryOf = (entries: EntryReader, operation: WorkloadOperation, end: HistoryEvent): Entry =>
  entries.reply(`the reply to ${operationName(operation)}`, end)

export class SerialWorld {
  readonly runs: SerialRuns
  readonly reader: StoredDataReader
  private readonly data = new Map<string, StoredData>()
  private readonly plainRuns = new Map<string, SerialRun | undefined>()
  private readonly courses = new Map<StoredData, DataCourse>()

  constructor(
    readonly system: System,
    programs: SimulatedPrograms,
    readonly entries: EntryReader,
    readonly statesMax: number,
  ) {
    const reader = new StoredDataReader(system, programs, entries)
    const countAt = (node: number, state: State) => reader.entriesOf([restingNodesOf(system, state)[node]!]).length
    const stepAt = (node: number, state: State) => reader.inputsOf(restingNodesOf(system, state)[node]!).at(-1)
    this.reader = reader
    this.runs = new SerialRuns(system, statesMax, {
      isExpiry: (node, before, after) =>
        !isProgramState(system.locals.stateOf(before[node]!)) && countAt(node, after) < countAt(node, before),
      pendingIn: (state) =>
        system.cluster.nodes.flatMap((_, node) => (stepAt(node, state)?.timers ?? []).map(({ id }) => `${node}:${id}`)),
      firedAt: (node, after) => `${node}:${stepAt(node, after)?.facts.firedTimer}`,
    })
  }

  /** The run of exactly these operations with the default schedule, if it ends. */
  plainRun(order: readonly WorkloadOperation[]): SerialRun | undefined {
    const key = order.map(({ id }) => id).join()
    if (!this.plainRuns.has(key)) this.plainRuns.set(key, this.runs.first(planOfOrder(order)))
    return this.plainRuns.get(key)
  }

  repliesOf({ done }: SerialRun): Entry[] {
    return done.map(({ operation, end }) => replyEntryOf(this.entries, operation, end))
  }

  dataAt(state: State, moment: Exclude<Moment, 'replies'> = 'now'): StoredData {
    const nodes = restingNodesOf(this.system, state)
    const now = this.data.getOrInsertComputed(`${state.slice(0, nodes.length)} ${nodes[0]!.now}`, () =>
      this.reader.read(nodes),
    )
    return moment === 'now'
      ? now
      : this.courses.getOrInsertComputed(now, () => readCourse(this.reader, nodes, now))[moment]
  }
}
