/**
 * Sequential specifications of single-value objects: register, compare-and-set register and key-value store.
 * Left out: deletion. In a history, writing nil or "" is equivalent to unsetting a key.
 */

import { checkOptionNames } from '../../../kernel/base/index.js'
import { isRefusedSwap } from '../../history/built-in.js'
import { isNotFoundError } from '../../history/error-texts.js'
import { type Operation, sameValue, showValue, type Value } from '../../history/index.js'
import {
  type Call,
  type OperationSpecification,
  reject,
  type SequentialSpecification,
} from '../../history/specification.js'
import { VALUE_OPTIONS } from './arguments.js'
import { withPattern } from './patterns.js'

export interface RegisterOptions {
  /** The initial value. Default: nil. */
  readonly initial?: Value
  /**
   * The meaning of a nil read. `absent` (the default): the object held nil. `wildcard`: the result is unknown, as in
   * Knossos histories, and the read is dropped.
   */
  readonly nil?: 'absent' | 'wildcard'
}

export interface CasOptions extends RegisterOptions {
  /**
   * The meaning of a compare-and-set that ended in `fail`. `ignored` (the default): it had no effect, for any reason.
   * `constrains`: the comparison failed, so the register did not hold the expected value.
   */
  readonly failedCas?: 'ignored' | 'constrains'
}

type Cell = OperationSpecification<Value>

/** `read` and `write`. Each `key` addresses a separate register. */
export function register(options: RegisterOptions = {}): SequentialSpecification {
  checkOptionNames('register', options, VALUE_OPTIONS)
  const specification: SequentialSpecification = {
    name: 'register',
    initial: options.initial ?? null,
    operations: { read: readCell(options.nil), write: writeCell },
    partition: ({ key }) => key,
    describeState: (state) => `the register holds ${showValue(state)}`,
  }
  return withPattern(specification, { kind: 'register', write: 'write', read: 'read' })
}

/**
 * `read`, `write`, and `cas` with input `[expected, next]`. An `ok` cas succeeded, unless its output is `false` or 0: then the
 * comparison failed.
 */
export function casRegister(options: CasOptions = {}): SequentialSpecification {
  checkOptionNames('casRegister', options, VALUE_OPTIONS)
  const { operations, ...rest } = register(options)
  return withPattern(
    { ...rest, name: 'cas-register', operations: { ...operations, cas: casCell(options.failedCas) } },
    { kind: 'register', write: 'write', read: 'read' },
  )
}

/** `get`, `put`, `append` and `cas`, each with a `key`. Keys are independent. Appending to nil starts a string. */
export function kv(options: CasOptions = {}): SequentialSpecification {
  checkOptionNames('kv', options, VALUE_OPTIONS)
  const operations = {
    get: { ...readCell(options.nil), withinReach: isExtended },
    put: writeCell,
    append: appendCell,
    cas: casCell(options.failedCas),
  }
  const specification: SequentialSpecification = {
    name: 'kv',
    initial: options.initial ?? null,
    operations: Object.fromEntries(Object.entries(operations).map(([f, cell]) => [f, withKey(cell)])),
    partition: ({ key }: Operation) => key,
    describeState: (state) => `the key holds ${showValue(state)}`,
  }
  return withPattern(specification, { kind: 'register', write: 'put', read: 'get' })
}

const writeCell: Cell = {
  kind: 'write',
  replaces: true,
  step: (_, { input }) => input,
  values: ({ input }) => ({ left: input }),
  // Reads of a value are removed together with its write.
  concerns: ({ input }) => [input],
}

function readCell(nil: 'absent' | 'wildcard' = 'absent'): Cell {
  return {
    kind: 'read',
    step: (state, { output }) =>
      sameValue(state, output ?? null)
        ? state
        : reject(() => `it would return ${describeWrongValue(state, output ?? null)}`),
    saysNothing: ({ output, error }) => nil === 'wildcard' && output === null && !(error && isNotFoundError(error)),
    values: ({ output }) => (output === undefined ? {} : { found: output }),
    concerns: ({ output }) => (output === undefined ? [] : [output]),
  }
}

/** Appending can only reach strings that have the current value as a prefix. */
function isExtended(state: Value, { output }: Call): boolean {
  return `${output ?? ''}`.startsWith(`${state ?? ''}`)
}

/** Formats the actual value against the observed one. Long strings are shown where they diverge. */
function describeWrongValue(stored: Value, found: Value): string {
  if (typeof stored !== 'string' || typeof found !== 'string' || Math.max(stored.length, found.length) < 60) {
    return showValue(stored)
  }
  let same = 0
  while (same < stored.length && stored[same] === found[same]) same += 1
  const rest = (text: string) => (same === text.length ? 'nothing' : showValue(text.slice(same), 24))
  return `${rest(stored)} after the first ${same} characters, where it found ${rest(found)}`
}

const appendCell: Cell = {
  kind: 'write',
  grows: true,
  step: (state, { input }) => `${state ?? ''}${input}`,
  expected: ({ input }) => (typeof input === 'string' ? undefined : 'a text to append'),
}

function casCell(failed: 'ignored' | 'constrains' = 'ignored'): Cell {
  return {
    kind: 'update',
    failed,
    step: (state, call) => {
      const [expected, next] = pair(call)
      const matches = sameValue(state, expected)
      if (call.output === undefined && call.status !== 'fail') return matches ? next : state
      if (didCompareSucceed(call) === matches) return matches ? next : state
      return reject(() =>
        matches ? `it would succeed` : `it would fail, because ${showValue(state)} is not ${showValue(expected)}`,
      )
    },
    expected: ({ input }) => (Array.isArray(input) && input.length === 2 ? undefined : 'the input [expected, next]'),
    describe: (call) => {
      const [expected, next] = pair(call).map((value) => showValue(value))
      const target = call.key === undefined ? '' : `${showValue(call.key)}, `
      return `cas(${target}${expected} → ${next})${isRefusedSwap(call.output) ? `→${call.output}` : ''}`
    },
    isPassive: isRefused,
    // A refused cas depends on some other value being present, so it concerns all values.
    concerns: (call) => (isRefused(call) ? undefined : pair(call)),
    values: (call) => {
      const [found, left] = pair(call)
      return isRefused(call) ? {} : { found, left }
    },
  }
}

function isRefused({ status, output }: Call): boolean {
  return status === 'fail' || isRefusedSwap(output)
}

/** Whether the comparison is known to have succeeded. */
function didCompareSucceed({ status, output }: Call): boolean {
  return status === 'ok' && !isRefusedSwap(output)
}

function pair({ input }: Call): readonly [Value, Value] {
  return input as readonly [Value, Value]
}

function withKey(cell: Cell): Cell {
  return {
    ...cell,
    expected: (call) => {
      // A read without a result constrains no key.
      if (cell.kind === 'read' && call.output === undefined) return undefined
      return call.key === undefined ? 'a key' : cell.expected?.(call)
    },
  }
}
