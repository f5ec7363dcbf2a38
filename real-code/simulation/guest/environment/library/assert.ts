/** `node:assert`. The comparisons and their messages are Node's own. */
import type NodeAssert from 'node:assert'
import type * as NodeUtil from 'node:util'
import { hostModule, tryHost } from './bridge.js'

type Check = (...args: unknown[]) => void

const host = hostModule<Record<string, Check> & Pick<typeof NodeAssert, 'AssertionError'>>('assert')
const { stripVTControlCharacters } = hostModule<typeof NodeUtil>('util')

class AssertionError extends Error {
  constructor(options: { message?: string; actual?: unknown; expected?: unknown; operator?: string }) {
    // Node colours the message if the process writes to a terminal.
    super(stripVTControlCharacters(options.message ?? tryHost(() => new host.AssertionError(options).message)))
    const { actual, expected, operator } = options
    const generatedMessage = Reflect.get(options, 'generatedMessage') ?? options.message === undefined
    Object.defineProperty(this, 'name', { value: 'AssertionError', writable: true, configurable: true })
    Object.assign(this, { generatedMessage, code: 'ERR_ASSERTION', actual, expected, operator })
  }
}

const wrap =
  (name: string): Check =>
  (...args) =>
    tryHost(() => {
      try {
        host[name]!(...args)
      } catch (error) {
        throw error instanceof host.AssertionError ? new AssertionError(error) : error
      }
    })

/** Node's own `ok` would read the source file for its message. */
function ok(value: unknown, message: unknown = 'The expression evaluated to a falsy value'): void {
  if (!value) wrap('ok')(value, message)
}

const isErrorClass = (expected: unknown): expected is ErrorConstructor =>
  typeof expected === 'function' && (expected === Error || expected.prototype instanceof Error)

/** Node's own `throws` does not recognise the error classes of this context. */
function throws(action: unknown, expected?: unknown, ...message: unknown[]): void {
  const matcher = isErrorClass(expected) ? (error: unknown) => error instanceof expected : expected
  wrap('throws')(action, matcher, ...message)
}

/** Awaits a promise or an async function, and returns a function that throws if it rejected. */
async function outcomeOf(subject: unknown): Promise<() => void> {
  const promise = typeof subject === 'function' ? subject() : subject
  if (typeof promise?.then !== 'function') throw new TypeError('expected a promise or a function that returns one')
  try {
    await promise
    return () => {}
  } catch (error) {
    return () => {
      throw error
    }
  }
}

const COMPARISONS = ['equal', 'notEqual', 'deepEqual', 'notDeepEqual']
const STRICT_COMPARISONS = ['strictEqual', 'notStrictEqual', 'deepStrictEqual', 'notDeepStrictEqual']
const OTHER_CHECKS = ['doesNotMatch', 'doesNotThrow', 'fail', 'ifError', 'match', 'partialDeepStrictEqual']

const members = {
  ...Object.fromEntries([...COMPARISONS, ...STRICT_COMPARISONS, ...OTHER_CHECKS].map((name) => [name, wrap(name)])),
  AssertionError,
  ok,
  throws,
  rejects: async (subject: unknown, ...rest: unknown[]) => throws(await outcomeOf(subject), ...rest),
  doesNotReject: async (subject: unknown, ...rest: unknown[]) =>
    wrap('doesNotThrow')(await outcomeOf(subject), ...rest),
}

export const strictAssertModule = Object.assign(
  ok.bind(undefined),
  members,
  Object.fromEntries(COMPARISONS.map((name, i) => [name, wrap(STRICT_COMPARISONS[i]!)])),
)
export const assertModule = Object.assign(ok.bind(undefined), members, { strict: strictAssertModule })
Object.assign(strictAssertModule, { strict: strictAssertModule })
