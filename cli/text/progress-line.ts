/** Progress on standard error: a line that is redrawn in place on a terminal, and otherwise an occasional line of log. */
import { firstColumns, widthOf } from '../../traces/render/index.js'
import { currentIo } from '../io.js'
import { printError } from '../print.js'

const ERASE = '\r\x1b[K'
const COLUMNS_DEFAULT = 80
const LOG_INTERVAL_DEFAULT_SECONDS = 15
const TICK_MS = 1_000

/** A caller of `main` reads its streams, and has no use for a log. */
function logIntervalMs(): number {
  const { env, ownsProcess } = currentIo()
  const seconds = Number(env.FAULTLINE_PROGRESS_SECONDS || LOG_INTERVAL_DEFAULT_SECONDS)
  return ownsProcess && seconds > 0 ? seconds * 1000 : Infinity
}

export class ProgressLine {
  readonly isTerminal: boolean
  /** A command that ends sooner logs nothing. */
  protected readonly logIntervalMs: number
  #loggedAt = performance.now()
  #isDrawn = false

  constructor(isQuiet: boolean) {
    this.isTerminal = !isQuiet && currentIo().stderr.isTTY === true
    this.logIntervalMs = isQuiet ? Infinity : logIntervalMs()
  }

  /** The time between two ticks of `tickDuring`. */
  protected get tickMs(): number {
    return Math.min(TICK_MS, this.logIntervalMs)
  }

  /** Whether `draw` would write anything now. */
  get isShown(): boolean {
    return this.isTerminal || performance.now() - this.#loggedAt >= this.logIntervalMs
  }

  /**
   * On a terminal, drops parts until the line fits, because erasing a wrapped line leaves its first rows behind. The first
   * part stays, and the last, which is the elapsed time, goes last. The last column stays free: some terminals wrap as soon as it is written.
   */
  draw(parts: readonly string[]): void {
    if (!this.isShown) return
    if (!this.isTerminal) {
      this.#loggedAt = performance.now()
      printError(`progress: ${parts.join(', ')}`)
      return
    }
    const { stderr } = currentIo()
    const width = (stderr.columns || COLUMNS_DEFAULT) - 1
    const kept = [...parts]
    while (kept.length > 1 && widthOf(kept.join(' · ')) > width) kept.splice(Math.max(1, kept.length - 2), 1)
    stderr.write(ERASE + firstColumns(kept.join(' · '), width))
    this.#isDrawn = true
  }

  /** Calls `onTick` regularly until `work` ends, and then clears the line. Progress can so be shown while no count changes. */
  async tickDuring<T>(work: () => Promise<T>, onTick: () => void): Promise<T> {
    const isEverShown = this.isTerminal || this.logIntervalMs < Infinity
    const timer = isEverShown ? setInterval(onTick, this.tickMs).unref() : undefined
    try {
      return await work()
    } finally {
      clearInterval(timer)
      this.clear()
    }
  }

  clear(): void {
    if (this.#isDrawn) currentIo().stderr.write(ERASE)
    this.#isDrawn = false
  }
}
