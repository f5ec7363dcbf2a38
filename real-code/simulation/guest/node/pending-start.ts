/** The start of a node while it awaits something: the requests that wait for it, and the clues to why it may never end. */
import type { WireStart } from '../../wire.js'
import { isConfinedToPackages, siteOfError } from '../environment/stack.js'
import { afterMicrotasks } from '../environment/tasks.js'
import { contentsOf, describeProgramError } from './thrown.js'

const QUOTED_LENGTH_MAX = 300
/** The cause is often followed by a line that only says that the start has failed. */
const QUOTED_ERRORS_MAX = 3
const CAUSES_MAX = 3
// biome-ignore lint/suspicious/noControlCharactersInRegex: the escape sequences of colours
const COLOUR = /\x1b\[[\d;]*m/g
const FAILURE_WORD = /\b(error|fatal|fail|missing|required|invalid)/i

/** With its causes, since a wrapper rarely says what is wrong, and with the user's line. */
function describeWithCauses(value: unknown): string {
  if (!(value instanceof Error)) return describeProgramError(value)
  const site = siteOfError(value)
  const texts = contentsOf(value).errors.slice(0, CAUSES_MAX).map(describeProgramError)
  const distinct = texts.filter((text, i) => i === 0 || !texts[i - 1]!.includes(text.slice(text.indexOf(': ') + 1)))
  return `${distinct.join(', caused by ')}${site === undefined ? '' : ` (${site})`}`
}

export class PendingStart {
  private readonly waiting: (() => void)[] = []
  private errors: readonly string[] = []

  defer(action: () => void): void {
    this.waiting.push(action)
  }

  finish(): void {
    for (const action of this.waiting) afterMicrotasks(action)
  }

  /** A package that catches its own error is usually testing for a feature. */
  noteCaught(error: unknown, by: 'clause' | 'handler'): void {
    // The stack of a rejection handler has only the frames that await it, which the engine does not always list.
    if (error instanceof Error && (by === 'handler' || !isConfinedToPackages(error))) this.noteError(error)
  }

  noteLogged(value: unknown, isErrorLevel: boolean): void {
    const [error] = contentsOf(value).errors
    const isReport = typeof value === 'string' && FAILURE_WORD.test(value.replace(COLOUR, ''))
    if (error !== undefined || isErrorLevel || isReport) this.noteError(error ?? value)
  }

  describe(ports: readonly number[]): WireStart {
    return { errors: this.errors, ports }
  }

  /** A line of a log may repeat an error that was caught before, and a retry repeats both. */
  private noteError(value: unknown): void {
    const whole = describeWithCauses(value).replace(COLOUR, '').replace(/\s+/g, ' ').trim()
    const text = whole.slice(0, QUOTED_LENGTH_MAX)
    const isRepeated = this.errors.some((known) => whole.includes(known.replace(/^\w*Error: | \(\S+:\d+\)$/g, '')))
    if (text !== '' && !isRepeated) this.errors = [...this.errors, text].slice(-QUOTED_ERRORS_MAX)
  }
}
