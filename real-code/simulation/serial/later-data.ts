/**
 * Follows the stored data while the pending timers of the programs fire. A state counts as quiescent if they change no
 * `watch`, so they may still change a table: to finish deferred work, or to clean up.
 */
import type { RestingNode } from '../../../kernel/index.js'
import { IdleProbe, MS_PER_ADVANCE } from '../nodes/idle-probe.js'
import type { WireTimer } from '../wire.js'
import type { Entry } from './entries.js'
import { type StoredData, type StoredDataReader, storedDataOf, UndecidedComparison } from './stored-data.js'
import { findTextChanges, isNumber, parseTime } from './text-changes.js'
import { visitDifferences, withoutEqual } from './value-tree.js'

/** The data after the timers of one delay have changed it. */
export interface DataStage {
  readonly actual: StoredData
  /** With the entries that a timer has deleted without writing anything, which is what a cleanup does. */
  readonly retained: StoredData
  /** The longest delay of a timer that has changed the data so far. */
  readonly delayMs: number
}

export interface DataCourse {
  readonly now: StoredData
  readonly stages: readonly DataStage[]
  /** The last `retained`. It is `now` itself if the timers only delete. */
  readonly settled: StoredData
  /** The last `actual`. */
  readonly final: StoredData
}

const TOKEN_LENGTH_MIN = 8

class DataProbe extends IdleProbe {
  override firesServerTimeouts = false
  readonly stages: DataStage[] = []
  private readonly deleted: Entry[] = []
  private readonly timesMs: number[] = []
  private lastDelayMs: number | undefined

  constructor(
    private readonly reader: StoredDataReader,
    private readonly start: readonly RestingNode[],
    private readonly now: StoredData,
  ) {
    super(reader.programs.program, reader.programs.roles, start)
  }

  current(): DataStage {
    return this.stages.at(-1) ?? { actual: this.now, retained: this.now, delayMs: 0 }
  }

  protected override fire(node: RestingNode, timer: WireTimer): boolean {
    super.fire(node, timer)
    const tickMs = this.program.clockOf?.(this.reader.system.cluster.config).tickMs ?? MS_PER_ADVANCE
    const nodes = this.start.map((each) => ({ ...each, state: this.states.get(each.id) }))
    // A job may wait for its next timer in the midst of a transaction.
    const isLocked = (each: RestingNode) => this.reader.recordsOf(each)?.tables.some(({ rows }) => rows === undefined)
    if (!nodes.some(isLocked)) this.record(nodes, timer.delayMs, (node.now + this.advance) * tickMs)
    return true
  }

  private record(nodes: readonly RestingNode[], delayMs: number, timeMs: number): void {
    const [before, entries] = [this.current(), this.reader.entriesOf(nodes)]
    const hasWritten = withoutEqual(entries, before.actual.entries).length > 0
    if (!hasWritten && entries.length === before.actual.entries.length) return
    if (hasWritten) this.timesMs.push(timeMs)
    else this.deleted.push(...withoutEqual(before.actual.entries, entries))
    const { clock } = hasWritten ? this.reader.read(nodes, this.timesMs) : before.actual
    // Timers with one delay form one stage. Otherwise removing one of two duplicates would pass for a serial outcome.
    if (delayMs === this.lastDelayMs) this.stages.pop()
    this.lastDelayMs = delayMs
    this.stages.push({
      actual: storedDataOf(entries, clock),
      retained: hasWritten ? storedDataOf([...entries, ...this.deleted], clock) : before.retained,
      delayMs: Math.max(delayMs, before.delayMs),
    })
  }
}

/** Names a value that the timers still change. A heartbeat, which only renews times and tokens, has no work left. */
function findProgress(before: StoredData, after: StoredData): string | undefined {
  let name: string | undefined
  const isRenewed = (text: string) =>
    parseTime(text) !== undefined || (!isNumber(text) && text.length >= TOKEN_LENGTH_MIN)
  visitDifferences(after.tree, before.tree, {
    leaves(own, { text }) {
      if (!findTextChanges(text, own.text).every(({ other }) => isRenewed(other))) name ??= own.name
    },
    unpaired(own) {
      name ??= own.name
    },
  })
  return name
}

/** @throws UndecidedComparison if the timers never stop changing the data */
export function readCourse(reader: StoredDataReader, nodes: readonly RestingNode[], now: StoredData): DataCourse {
  const { program } = reader.programs
  const { idleRounds } = program
  const hasTimers = nodes.some((node) => reader.inputsOf(node).at(-1)?.timers.length)
  if (program.servers.size === 0 || !hasTimers) return { now, stages: [], settled: now, final: now }
  const probe = new DataProbe(reader, nodes, now)
  probe.runRounds(idleRounds)
  const [stages, { actual: final, retained: settled }] = [[...probe.stages], probe.current()]
  if (settled !== now) probe.runRounds(idleRounds)
  const changed = findProgress(settled, probe.current().retained)
  if (changed !== undefined)
    throw new UndecidedComparison(
      `timers still change ${changed} after ${idleRounds} firings; name it in the option ignore, or raise idleRounds`,
    )
  return { now, stages, settled, final }
}
