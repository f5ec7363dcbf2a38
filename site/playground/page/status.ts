/** The status line: the verdict, or the progress of a run. */
import type { Status } from '../../../runner/summary/index.js'
import { elements } from './elements.js'

export type PageStatus = Status | 'idle' | 'running'

const MARKS: Readonly<Record<string, string>> = { passed: '✓ ', failed: '✗ ', undecided: '? ', error: '! ' }

export function showStatus(status: PageStatus, text: string): void {
  elements.status.dataset.status = status
  elements.status.textContent = (MARKS[status] ?? '') + text
  elements.progress.textContent = ''
  delete elements.progress.dataset.ms
}

/** After this long without progress, the line suggests an endless loop. */
const STALLED_MS = 10_000

/** Screen readers announce the status, but not this line, which changes too often. */
export class ProgressClock {
  readonly #begin = performance.now()
  readonly #timer = setInterval(() => this.#draw(), 250)
  #text = ''
  #updatedAt = this.#begin

  update(text: string): void {
    if (text !== this.#text) this.#updatedAt = performance.now()
    this.#text = text
  }

  /** Returns the elapsed milliseconds. */
  stop(): number {
    clearInterval(this.#timer)
    return performance.now() - this.#begin
  }

  #draw(): void {
    const now = performance.now()
    const hint =
      now - this.#updatedAt > STALLED_MS
        ? 'no progress: a long search, an endless loop, or a retry that needs `bounds`?'
        : ''
    const parts = [this.#text, `${Math.floor((now - this.#begin) / 1000)} s`, hint]
    elements.progress.textContent = parts.filter((part) => part !== '').join(' · ')
  }
}
