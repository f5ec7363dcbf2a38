/** Decides whether a log is a run of a model: searches for the run, and tests that the mapping could have refused the log. */
import { checkOptionNames, UsageError } from '../../kernel/base/index.js'
import { describeValue } from '../../kernel/value/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import type { LogOptions } from '../../properties/kinds/logs/index.js'
import { count, withCommas } from '../../traces/render/index.js'
import { FIELD_NAMES, findFieldProblem, type Line, type Log, mapLog } from './lines.js'
import { MachineSpace } from './machine-space.js'
import { guessOperations } from './protocol/guesses.js'
import { ProtocolSpace } from './protocol/space.js'
import type { LogFile } from './records.js'
import { type LogPosition, LogSearch, type LogSearchEnd, positionsUpTo } from './search.js'
import type { LogSpace } from './space.js'
import { adviceOnLimit } from './stuck.js'
import { findVacuity } from './vacuity.js'
import { isObject } from './values.js'

const SHARED_OPTIONS = { line: 0, ordered: ['file', 'node'], complete: 0, unlogged: 0, config: 0, start: 0 } as const

interface Attempt {
  readonly space: LogSpace
  readonly search: LogSearch<unknown>
}

export class LogMatch {
  readonly log: Log
  /** Absent if the log has no lines. */
  attempt: Attempt | undefined
  /** The matched run, once every line is matched. */
  path: readonly LogPosition<unknown>[] | undefined
  /** Whether that run has operations that were guessed, and that no client need have made. */
  hasGuesses = false

  /** Throws `UsageError` for a mistake in the mapping, or a damaged line. */
  constructor(
    private readonly suite: Suite,
    private readonly options: LogOptions,
    private readonly files: readonly LogFile[],
    private readonly states: number,
  ) {
    const isMachine = suite.protocol.definition.machine !== undefined
    const names = FIELD_NAMES[isMachine ? 'machine' : 'protocol']
    checkOptionNames('logFormat', options, { ...SHARED_OPTIONS, ...(!isMachine && { workload: 0 }) } as never)
    const { unlogged = [] } = options
    if (!Array.isArray(unlogged) || !unlogged.every(isObject))
      throw new UsageError(
        `unlogged: expected an array of steps, such as [{ type: 'timeout' }], got ${describeValue(unlogged)}`,
      )
    for (const problem of unlogged.map((pattern) => findFieldProblem(pattern, names.unlogged)))
      if (problem !== undefined) throw new UsageError(`unlogged: ${problem}`)
    this.log = mapLog(files, options, names.line)
  }

  /** Returns the verdict, or the reason why it is `unknown`. Yields from time to time, so that the caller can stop it. */
  *run(): Generator<void, 'valid' | 'invalid' | { readonly reason: string }> {
    const { sequences } = this.log
    if (sequences.length === 0) return { reason: 'no record was mapped to a line, so nothing was checked' }
    const first = this.#begin([])
    const end = yield* first.search.run()
    if (end !== 'matched' && !(yield* this.#matchesWithGuesses())) return yield* this.#refuse(first, end)
    const { space, search } = this.attempt!
    this.hasGuesses = end !== 'matched'
    this.path = positionsUpTo(search.furthest[0]!)
    const reason = yield* findVacuity(space, sequences, linesOf(this.path))
    return reason === undefined ? 'valid' : { reason }
  }

  /** A log is refused only if no run matches it, whatever the nodes without lines may have done. */
  *#refuse(first: Attempt, end: LogSearchEnd): Generator<void, 'invalid' | { readonly reason: string }> {
    const { space, search } = first
    const limit = `${count(search.states, 'state')} were tried, and ${adviceOnLimit(space, search)}; --states raises the limit of ${withCommas(this.states)}`
    const doubt = space.blindSpot ?? (end === 'limit' ? limit : undefined)
    if (doubt === undefined && space.absent.length > 0) {
      const freed = this.#begin([], true)
      if ((yield* freed.search.run()) === 'complete' && freed.space.blindSpot === undefined) return 'invalid'
    }
    this.attempt = first
    const reasons = [this.#findAbsence(space), doubt].filter((reason) => reason !== undefined)
    return reasons.length === 0 ? 'invalid' : { reason: reasons.join('. Also, ') }
  }

  #begin(guessed: readonly object[], freesAbsent = false): Attempt {
    const { sequences } = this.log
    const { protocol } = this.suite
    const { config, workload, start, unlogged = [], complete = false } = this.options
    const lines = sequences.flat().map(({ fields }) => fields)
    const resolve = <Value>(option: Value | ((lines: never) => Value)): Value =>
      typeof option === 'function' ? (option as (lines: unknown) => Value)(lines) : option
    const settings = { config: resolve(config), start: resolve(start), unlogged, complete, freesAbsent }
    const clients = guessed.length > 0 ? guessed.map((operation) => [operation]) : resolve(workload)
    if (clients !== undefined && !(Array.isArray(clients) && clients.every(Array.isArray)))
      throw new UsageError(`workload: expected one array of operations for each client, got ${describeValue(clients)}`)
    const space: LogSpace =
      protocol.definition.machine === undefined
        ? new ProtocolSpace(protocol, { ...settings, workload: clients }, sequences)
        : new MachineSpace(protocol, settings, sequences)
    this.attempt = { space, search: new LogSearch(space, sequences, this.states) }
    return this.attempt
  }

  *#matchesWithGuesses(): Generator<void, boolean> {
    const { space, search } = this.attempt!
    if (!(space instanceof ProtocolSpace) || space.unknownOperations === undefined) return false
    const furthest = search.furthest[0]!
    const unmatched = this.log.sequences.flatMap((lines, i) => lines.slice(furthest.cursors[i]))
    const guessed = guessOperations(space.system, linesOf(positionsUpTo(furthest)), unmatched)
    return guessed.length > 0 && (yield* this.#begin(guessed).search.run()) === 'matched'
  }

  /** Says who may have taken steps that the log does not show at all. */
  #findAbsence(space: LogSpace): string | undefined {
    const { absent } = space
    const otherwise = 'If there were no such steps, say so with complete: true'
    if (absent.length > 0)
      return `the log has no line of ${absent.join(' or ')}, whose steps may explain it; add the missing lines, or name those steps in unlogged. ${otherwise}`
    // The actions of a machine need not belong to a process, so only an empty file shows that some may be missing.
    if (this.options.complete || space instanceof ProtocolSpace) return undefined
    const used = new Set(this.log.sequences.flat().map(({ file }) => file))
    const empty = this.files.find(({ name }) => !used.has(name))
    return (
      empty &&
      `${empty.name} has no line, so its writer may have taken any steps; name them in unlogged, and leave the file out. ${otherwise}`
    )
  }
}

const linesOf = (path: readonly LogPosition<unknown>[]): Line[] => path.flatMap(({ line }) => line ?? [])
