/** Collects what one step of Redis does, and what it depends on. */
import type { StatementResult } from '../../../../kernel/index.js'
import type { RespValue } from '../../guest/environment/resp.js'
import { missingClock } from '../clock.js'
import type { ServerActivity, ServerOutput } from '../driver.js'
import { commandResultsOf } from './command-result.js'
import { assumptionOf, dependsOnClock, observesTime } from './command-rules.js'
import { DeadlineWrites } from './deadline-order.js'

const UNTIMED_CLOCK =
  'has a clock that stands still; to check code that compares times, or reads the time that a key has left, set the option clock'
const TIMED_CLOCK =
  'has a clock that moves only with ticks and expiries; to read the times between them, lower clock.tickMs'

export class StepRecord {
  readonly outputs: ServerOutput[] = []
  readonly activity: ServerActivity[] = []
  readonly assumptions = new Set<string>()
  readonly untimedAssumptions = new Set<string>()
  /** The commands that ran, including those inside scripts and transactions. */
  readonly commandNames = new Set<string>()
  readonly deadlineWrites = new DeadlineWrites()
  readonly expiredRows: string[] = []
  readonly results: StatementResult[] = []
  readsClock = false

  constructor(
    readonly isReplay: boolean,
    private readonly hasClock: boolean,
    private readonly isTimed: boolean,
  ) {}

  noteReply(words: readonly string[], reply: RespValue | undefined): void {
    this.results.push(...commandResultsOf(words, reply))
  }

  /** The arguments of a command in a script are unknown. */
  noteCommand(name: string, args: readonly string[] | undefined): void {
    this.commandNames.add(name)
    const assumption = assumptionOf(name, args)
    if (assumption !== undefined) this.assumptions.add(assumption)
    if (observesTime(name, args)) this.assumptions.add(this.isTimed ? TIMED_CLOCK : UNTIMED_CLOCK)
    // A script's SET may have a deadline that has already passed.
    this.readsClock ||= name === 'SET' && args === undefined
    if (!dependsOnClock(name, args)) return
    if (!this.hasClock) throw missingClock(`the Redis command ${name}`)
    this.readsClock = true
  }
}
