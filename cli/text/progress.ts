/** The progress of `check`. */
import type { RunProgress } from '../../runner/options/index.js'
import { type PhaseProgress, setActivityListener } from '../../runner/platform/activity/index.js'
import { withCommas } from '../../traces/render/index.js'
import { printError } from '../print.js'
import { ProgressLine } from './progress-line.js'

const REDRAW_MS = 250
/** Findings, and activities on a terminal, are shown after this share of the log's interval. */
const EARLY_SHARE = 1 / 3

const phaseText = ({ name, done = 0, total }: PhaseProgress): string =>
  total === undefined ? name : `${name} ${withCommas(done)}/${withCommas(total)}`

export class Progress extends ProgressLine {
  #drawnAt = -Infinity
  readonly #begin = performance.now()
  #counts: RunProgress | undefined
  #phase: PhaseProgress | undefined
  /** The findings that are neither printed nor in the report, with their times. */
  readonly #findings = new Set<{ readonly text: string; readonly at: number }>()

  show(counts: RunProgress): void {
    this.#counts = counts
    const now = performance.now()
    if (!this.isShown || now - this.#drawnAt < REDRAW_MS) return
    this.#drawnAt = now
    const { done, total, runs = 0, steps: runSteps = 0, guidedSteps = 0 } = counts
    const phase = this.#phase
    const steps = runSteps + guidedSteps
    const seconds = (now - this.#begin) / 1000
    this.draw([
      `${done}/${total} targets`,
      ...(phase === undefined
        ? [runs === 0 ? 'starting' : `random runs ${withCommas(runs)}`]
        : [phaseText(phase), ...(phase.round === undefined ? [] : [`round ${phase.round} of ${phase.target}`])]),
      `${withCommas(steps)} steps`,
      `${Math.round(process.memoryUsage().rss / 2 ** 20)} MB`,
      `${seconds.toFixed(0)} s`,
    ])
  }

  /** Also reports while no count changes, once `work` has become long. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    if (this.logIntervalMs === Infinity && !this.isTerminal) return work()
    setActivityListener({
      onPhase: (phase) => {
        if (phase.name !== this.#phase?.name) this.#drawnAt = -Infinity
        this.#phase = phase
        if (this.#counts !== undefined) this.show(this.#counts)
      },
      onBlockingWork: (description) => this.#showActivity(description),
      onFinding: (text) => {
        const finding = { text, at: performance.now() }
        this.#findings.add(finding)
        return () => void this.#findings.delete(finding)
      },
    })
    try {
      return await this.tickDuring(work, () => this.#tick())
    } finally {
      setActivityListener(undefined)
    }
  }

  #tick(): void {
    const now = performance.now()
    if (now - this.#begin < this.logIntervalMs * EARLY_SHARE) return
    for (const finding of this.#findings) {
      // Most findings are shrunk at once, and their report follows.
      if (now - finding.at < this.tickMs) continue
      this.#findings.delete(finding)
      this.clear()
      printError(finding.text)
    }
    if (this.#counts === undefined) this.#showActivity(this.#phase === undefined ? 'starting' : phaseText(this.#phase))
    else this.show(this.#counts)
  }

  #showActivity(description: string): void {
    const elapsedMs = performance.now() - this.#begin
    if (elapsedMs >= this.logIntervalMs * EARLY_SHARE) this.draw([description, `${(elapsedMs / 1000).toFixed(0)} s`])
  }
}
