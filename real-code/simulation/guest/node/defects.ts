/**
 * Keeps a fault of the program from passing as an ordinary failure.
 *
 * A programming error counts when it leaves the node: as an object, as JSON, as text, or as the status 500. Loggers have many
 * formats, so none is parsed. The errors are recognised where they are caught, and output is searched for their messages.
 */
import type { WireDefect } from '../../wire.js'
import { isProgrammingError } from '../environment/engine-errors.js'
import { isConfinedToPackages, siteOfError } from '../environment/stack.js'
import { contentsOf, describeProgramError, isFailedAssertion, isLikelyDefect } from './thrown.js'

const INTERNAL_SERVER_ERROR = 500
/** Bounds the cost of searching each output. */
const CAUGHT_MAX = 16
/** Loggers truncate. This many letters cover "Cannot read properties of undefined". */
const MATCHED_LENGTH_MAX = 31

/** Drops case and punctuation, which JSON, HTML, SQL and URLs escape in their own ways. */
const wordsOf = (text: string): string => text.replace(/&#?\w+;|\\u[\da-f]{4}|%[0-7][\dA-F]|\W/g, '').toLowerCase()

const textOfBytes = (bytes: Uint8Array): string => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')

export class DefectDetector {
  /** The programming errors that were caught since the node was last at rest, by the words of their message. */
  private readonly caught = new Map<string, Error>()
  /** Set if the latest error that this step has caught is a programming error, or wraps one. */
  private latest: Error | undefined
  /** The first certain defect of this step, or else the first likely one. */
  private defect: WireDefect | undefined

  constructor(private readonly reportFailedAssertion: (error: unknown) => void) {}

  noteCaught(error: unknown, by: 'clause' | 'handler'): void {
    if (!isProgrammingError(error)) {
      this.latest = contentsOf(error).errors.find(isProgrammingError)
      return
    }
    // A package that catches its own error is testing for a feature, or for the shape of a value.
    if (by === 'clause' && isConfinedToPackages(error)) return
    this.latest = error
    this.watchSerialisation(error)
    const words = wordsOf(String(error.message).split('\n')[0]!)
    if (words === '') return
    this.caught.set(words, error)
    if (this.caught.size > CAUGHT_MAX) this.caught.delete(this.caught.keys().next().value!)
  }

  /** Frameworks pass the errors that they catch to `console.error`. */
  inspectLogged(value: unknown, isErrorLevel: boolean): void {
    if (isErrorLevel) this.record(value, 'logs')
    const { errors, strings } = contentsOf(value)
    this.record(errors.find(isProgrammingError), 'logs')
    if (this.caught.size > 0) this.search(value instanceof Uint8Array ? textOfBytes(value) : strings.join(), 'logs')
  }

  /** A programming error remains one when it is wrapped or returned. Any other error may be handled that way. */
  inspectReturned(value: unknown, method: string): void {
    this.record(contentsOf(value).errors.find(isProgrammingError), 'throws', method)
  }

  inspectThrown(error: unknown, method: string): void {
    this.record(error, 'throws', method)
    this.inspectReturned(error, method)
  }

  inspectStatus(status: number): void {
    if (status === INTERNAL_SERVER_ERROR) this.record(this.latest, 'answers with status 500')
  }

  /**
   * Returns the defect of a step whose encoded messages, results and data are `output`. A node at rest forgets its errors,
   * because services with equal memory are merged then, and must behave alike.
   */
  endStep(output: unknown, isAtRest: boolean): WireDefect | undefined {
    if (this.caught.size > 0) this.search(JSON.stringify(output), 'reports')
    if (isAtRest) this.caught.clear()
    const { defect } = this
    this.defect = undefined
    this.latest = undefined
    return defect
  }

  /** The JSON of an error has no message, but every serialiser looks for `toJSON`. */
  private watchSerialisation(error: Error): void {
    if ('toJSON' in error) return
    Reflect.defineProperty(error, 'toJSON', {
      configurable: true,
      get: () => void this.record(error, 'serialises'),
      set: (value) => Object.defineProperty(error, 'toJSON', { value, writable: true, enumerable: true }),
    })
  }

  private search(text: string, exposure: WireDefect['exposure']): void {
    const words = wordsOf(text)
    const caught = [...this.caught]
    // Several errors may share a beginning, so a whole message is preferred.
    const match =
      caught.find(([message]) => words.includes(message)) ??
      caught.findLast(([message]) => words.includes(message.slice(0, MATCHED_LENGTH_MAX)))
    if (match !== undefined) this.record(match[1], exposure)
  }

  private record(error: unknown, exposure: WireDefect['exposure'], method?: string): void {
    if (isFailedAssertion(error)) this.reportFailedAssertion(error)
    else if (isLikelyDefect(error)) {
      const isCertain = isProgrammingError(error)
      if (this.defect === undefined || (isCertain && !this.defect.isCertain))
        this.defect = { exposure, method, message: describeProgramError(error), site: siteOfError(error), isCertain }
    }
  }
}
