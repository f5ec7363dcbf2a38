/** Validates what an adapter returns. A malformed result must never reach a checker, which would blame the system. */
import { inspect, isDeepStrictEqual } from 'node:util'
import type { Value } from '../../kernel/base/index.js'
import type { OperationOutcome, RecorderOperation, RowStep } from './adapter.js'

const OUTCOME_FIELDS: Readonly<Record<string, readonly string[]>> = {
  ok: ['type', 'value'],
  fail: ['type', 'error', 'reconnect'],
  info: ['type', 'error'],
}

const isInteger = (value: unknown): boolean => Number.isSafeInteger(value)
// `every` would skip the holes of a sparse array.
const isIntegerList = (value: unknown): boolean =>
  Array.isArray(value) && value.findIndex((each) => !isInteger(each)) < 0
const isRowList = (value: unknown): boolean =>
  Array.isArray(value) && value.findIndex((row) => !isIntegerList(row) || row.length !== 2) < 0
const isPlainObject = (value: unknown): value is object => Object.prototype.toString.call(value) === '[object Object]'

/** Returns a message if `outcome` is not a valid outcome of `operation`. */
export function findOutcomeMistake(operation: RecorderOperation, outcome: unknown): string | undefined {
  const expected = expectedOutcome(operation, outcome)
  if (expected === undefined) return undefined
  const shown = inspect(outcome, {
    depth: 3,
    breakLength: Infinity,
    compact: true,
    maxArrayLength: 8,
    maxStringLength: null,
  })
  return `expected invoke to return ${expected} for ${JSON.stringify(operation)}, got ${shown}`
}

function expectedOutcome(operation: RecorderOperation, outcome: unknown): string | undefined {
  const { type, value } = Object(outcome) as { type?: unknown; value?: unknown }
  if (typeof type !== 'string' || !Object.hasOwn(OUTCOME_FIELDS, type))
    return "{ type: 'ok', value }, { type: 'fail', error } or { type: 'info', error }"
  const fields = OUTCOME_FIELDS[type]!
  // Fields of the operation are allowed, for the idiom `{ ...operation, type: 'ok' }`.
  for (const field in outcome as object)
    if (!fields.includes(field) && !(field in operation)) return `only the fields ${fields.join(', ')}`
  if (type !== 'ok') return undefined
  const expected = expectedValue(operation, value)
  return expected === undefined ? undefined : `{ type: 'ok', value } with ${expected}`
}

function expectedValue(operation: RecorderOperation, value: unknown): string | undefined {
  switch (operation.f) {
    case 'read':
      return value === null || isInteger(value) ? undefined : 'a whole number, or null for an absent key,'
    case 'cas':
      return typeof value === 'boolean' ? undefined : 'true or false'
    case 'read-set':
      return isIntegerList(value) ? undefined : 'an array of whole numbers'
    case 'read-balances':
      return isPlainObject(value) && Object.values(value).every(isInteger)
        ? undefined
        : 'an object that maps accounts to whole numbers'
    case 'txn':
      return completesSteps(operation.value, value)
        ? undefined
        : 'the same steps, and an array of whole numbers in each read ([] for an absent key),'
    case 'row-txn':
      return completesSteps(operation.value, value)
        ? undefined
        : 'the same steps, and an array of [key, value] pairs of whole numbers in each rp ([] for no rows),'
    default:
      // A forgotten `await` would acknowledge a write before it happened.
      return value instanceof Promise || value === false ? 'no value' : undefined
  }
}

function completesSteps(steps: readonly (readonly Value[])[], result: unknown): boolean {
  if (!Array.isArray(result) || result.length !== steps.length) return false
  return steps.every(([f, target, element], i) => {
    const step: unknown = result[i]
    if (!Array.isArray(step) || step.length !== 3 || step[0] !== f) return false
    if (f === 'rp') return isDeepStrictEqual(step[1], target) && isRowList(step[2])
    return step[1] === target && (f === 'r' ? isIntegerList(step[2]) : step[2] === element)
  })
}

/** The `value` of the completion in the history. The checkers expect writes to repeat their argument. */
export function completionValue(operation: RecorderOperation, outcome: OperationOutcome): Value | undefined {
  const argument = 'value' in operation ? operation.value : undefined
  if (outcome.type !== 'ok') return argument
  if (operation.f === 'cas') return outcome.value === true ? argument : false
  return operation.f === 'txn' || operation.f === 'row-txn' || argument === undefined ? outcome.value : argument
}

/** Adapters may change an operation in place, as when they fill in the steps of a transaction, so they receive a copy. */
export function copyOperation(operation: RecorderOperation): RecorderOperation {
  if (operation.f === 'cas') return { ...operation, value: [...operation.value] }
  if (operation.f === 'transfer') return { ...operation, value: { ...operation.value } }
  if (operation.f === 'row-txn') return { ...operation, value: operation.value.map(copyRowStep) }
  if (operation.f !== 'txn') return { ...operation }
  return { ...operation, value: operation.value.map((step) => [...step]) }
}

const copyRowStep = (step: RowStep): RowStep =>
  step[0] === 'rp' ? ['rp', ['keys', step[1][1], step[1][2]], null] : [...step]
