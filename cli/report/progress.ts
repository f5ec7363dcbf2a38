/** One line of progress on a terminal; nothing at all when standard error is piped. */
import { withCommas } from '../../traces/render/numbers.js'

export class Progress {
  readonly #isShown: boolean
  #runs = 0
  #steps = 0
  #done = 0
  #drawnAt = 0
  #isDrawn = false
  readonly #begin = performance.now()

  constructor(
    readonly targets: number,
    isQuiet: boolean,
  ) {
    this.#isShown = !isQuiet && process.stderr.isTTY === true
  }

  batch(runs: number, steps: number): void {
    this.#runs += runs
    this.#steps += steps
    this.#draw()
  }

  targetDone(): void {
    this.#done++
    this.#draw()
  }

  clear(): void {
    if (this.#isDrawn) process.stderr.write('\r\x1b[K')
    this.#isDrawn = false
  }

  #draw(): void {
    const now = performance.now()
    if (!this.#isShown || now - this.#drawnAt < 250) return
    this.#drawnAt = now
    this.#isDrawn = true
    const seconds = (now - this.#begin) / 1000
    const rate = withCommas(Math.round(this.#steps / seconds))
    const memory = Math.round(process.memoryUsage().rss / 2 ** 20)
    const counts = `${this.#done}/${this.targets} targets · ${withCommas(this.#runs)} runs`
    process.stderr.write(
      `\r\x1b[K${counts} · ${withCommas(this.#steps)} steps · ${rate} steps/s · ${memory} MB · ${seconds.toFixed(0)} s`,
    )
  }
}
