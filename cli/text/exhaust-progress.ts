/** The progress of `exhaust`: the counts of the search while it finds states, and then the name of the work that follows. */

import type { SearchReport } from '../../explore/exhaustive/index.js'
import { memoHitRate } from '../../runner/exhaust/index.js'
import { setActivityListener } from '../../runner/platform/activity/index.js'
import { withCommas } from '../../traces/render/index.js'
import { ProgressLine } from './progress-line.js'

const SEARCH_NAMES: Readonly<Record<SearchReport['order'], string>> = {
  'breadth-first': 'breadth-first search',
  'depth-first': 'depth-first search',
  symbolic: 'symbolic search',
}

const AFTER_SEARCH = 'checks of liveness and reductions'

export class ExhaustProgress extends ProgressLine {
  #begin = performance.now()
  #last: { readonly judged: number; readonly at: number } | undefined
  /** The phase and its counts. The most useful come first, because a narrow terminal drops the last. */
  #parts: readonly string[] = ['starting']

  /** Also reports while the search does not, so that the work before and after it does not look like a hang. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    if (this.logIntervalMs === Infinity && !this.isTerminal) return work()
    setActivityListener({
      onPhase: ({ name }) => {
        this.#parts = [name]
      },
      onBlockingWork: () => {},
      onFinding: () => () => {},
    })
    try {
      return await this.tickDuring(work, () => this.#redraw())
    } finally {
      setActivityListener(undefined)
    }
  }

  /** Erases the line, and starts the clock again for the next search. */
  restart(): void {
    this.clear()
    this.#begin = performance.now()
    this.#last = undefined
    this.#parts = ['starting']
  }

  show(report: SearchReport): void {
    const { end, order, distinct, judged, diagrams } = report
    const now = performance.now()
    const last = this.#last ?? { judged: 0, at: this.#begin }
    const rate = Math.max(0, judged - last.judged) / Math.max(0.001, (now - last.at) / 1000)
    // An explicit search that reports again without having judged a state is going over the states that it has stored.
    const isSearching = end === 'running' && (order === 'symbolic' || judged === 0 || judged !== last.judged)
    this.#last = { judged, at: now }
    const states = `${withCommas(distinct)} states`
    const memory = `${Math.round(process.memoryUsage.rss() / 2 ** 20)} MB`
    const extent =
      diagrams === undefined
        ? [`depth ${report.statesPerDepth.length}`, `frontier ${withCommas(distinct - judged)}`]
        : [`${withCommas(diagrams.contexts)} contexts`, `${withCommas(diagrams.vertices)} vertices`]
    const memo = `memo ${(memoHitRate(report) * 100).toFixed(1)}%`
    this.#parts = isSearching
      ? [SEARCH_NAMES[order], states, `${withCommas(Math.round(rate))} states/s`, ...extent, memory, memo]
      : [AFTER_SEARCH, states, memory]
    this.#redraw()
  }

  #redraw(): void {
    this.draw([...this.#parts, `${((performance.now() - this.#begin) / 1000).toFixed(0)} s`])
  }
}
