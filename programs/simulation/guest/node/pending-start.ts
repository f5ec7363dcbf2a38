/** The start of a node while it awaits something: the requests that wait for it, and the clues to why it may never end. */
import type { WireStart } from '../../wire.js'
import { isConfinedToPackages } from '../environment/stack.js'
import { afterMicrotasks } from '../environment/tasks.js'
import { contentsOf, describeProgramError } from './thrown.js'

const QUOTED_LENGTH_MAX = 300

export class PendingStart {
  private readonly waiting: (() => void)[] = []
  private lastError: string | undefined

  defer(action: () => void): void {
    this.waiting.push(action)
  }

  finish(): void {
    for (const action of this.waiting) afterMicrotasks(action)
  }

  /** A package that catches its own error is usually testing for a feature. */
  noteCaught(error: unknown, by: 'clause' | 'handler'): void {
    // The stack of a rejection handler has only the frames that await it, which the engine does not always list.
    if (error instanceof Error && (by === 'handler' || !isConfinedToPackages(error)))
      this.lastError = describeProgramError(error)
  }

  noteLogged(value: unknown, isErrorLevel: boolean): void {
    const [error] = contentsOf(value).errors
    const isReport = typeof value === 'string' && /\b(error|fatal|fail|missing|required|invalid)/i.test(value)
    if (error !== undefined || isErrorLevel || isReport) this.lastError = describeProgramError(error ?? value)
  }

  describe(ports: readonly number[]): WireStart {
    return { lastError: this.lastError?.replace(/\s+/g, ' ').trim().slice(0, QUOTED_LENGTH_MAX), ports }
  }
}
