/** The progress line of a search. */

import type { SearchReport } from '../../explore/exhaustive/index.js'
import { memoHitRate } from '../../runner/exhaust/index.js'
import { withCommas } from '../../traces/render/index.js'
import { ProgressLine } from './progress-line.js'

export class ExhaustProgress extends ProgressLine {
  readonly #begin = performance.now()
  #last = { states: 0, at: performance.now() }

  show(report: SearchReport): void {
    if (!this.isShown) return
    const now = performance.now()
    const { states, at } = this.#last
    const { judged } = report
    const rate = (judged - states) / Math.max(0.001, (now - at) / 1000)
    this.#last = { states: judged, at: now }
    // The most useful come first, because a narrow terminal drops the last.
    this.draw([
      `${withCommas(report.distinct)} states`,
      `${withCommas(Math.round(rate))} states/s`,
      ...(report.diagrams === undefined
        ? [`depth ${report.statesPerDepth.length}`, `frontier ${withCommas(report.distinct - judged)}`]
        : [`${withCommas(report.diagrams.contexts)} contexts`, `${withCommas(report.diagrams.vertices)} vertices`]),
      `${Math.round(process.memoryUsage.rss() / 2 ** 20)} MB`,
      `memo ${(memoHitRate(report) * 100).toFixed(1)}%`,
      `${((now - this.#begin) / 1000).toFixed(0)} s`,
    ])
  }
}
