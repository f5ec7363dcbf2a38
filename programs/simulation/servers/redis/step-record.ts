/** Collects what one step of Redis does, and what it depends on. */
import { missingClock } from '../clock.js'
import type { ServerActivity, ServerOutput } from '../driver.js'
import { assumptionOf, dependsOnClock, observesTime } from './command-rules.js'

export class StepRecord {
  readonly outputs: ServerOutput[] = []
  readonly activity: ServerActivity[] = []
  readonly assumptions = new Set<string>()
  readonly untimedAssumptions = new Set<string>()
  /** Those of scripts and transactions too. */
  readonly commandNames = new Set<string>()
  readsClock = false

  constructor(
    readonly isReplay: boolean,
    private readonly hasClock: boolean,
  ) {}

  /** The arguments of a command in a script are unknown. */
  noteCommand(name: string, args: readonly string[] | undefined): void {
    this.commandNames.add(name)
    const assumption = assumptionOf(name, args)
    if (assumption !== undefined) this.assumptions.add(assumption)
    if (observesTime(name, args))
      this.untimedAssumptions.add(
        'has a clock that stands still; to check code that compares times, or reads the time that a key has left, set the option clock',
      )
    // A script's SET may have a deadline that has already passed.
    this.readsClock ||= name === 'SET' && args === undefined
    if (!dependsOnClock(name, args)) return
    if (!this.hasClock) throw missingClock(`the Redis command ${name}`)
    this.readsClock = true
  }
}
