/** Chooses what `record` writes as the result of a call that has no `result` of its own. */
import { isRecord, type Value } from '../../kernel/base/index.js'
import { findStepMismatch } from './completion-steps.js'
import { STORING_OPERATIONS } from './formats/completions.js'
import { findInexactValue, isReadName } from './formats/fields.js'
import { countsNoChange, reportsFailure, reportsKnownFailure } from './formats/outcome-conflicts.js'
import { isLogStepList, isTransaction } from './steps.js'

/** Deeper data is taken for an object graph, which may have cycles. */
const DEPTH_MAX = 32

/** Returns the answer, for the specification to interpret. If it is only a receipt, the result repeats the argument. */
export function defaultResult(f: string, argument: Value | undefined, answer: unknown): Value {
  // Redis, for one, answers a test of membership with a count.
  if (f === 'contains' && (answer === 0 || answer === 1)) return answer === 1
  if (argument === undefined || isReadName(f) || f === 'contains') return asJsonData(answer) ?? null
  const data = answer === 0n || answer === 1n ? Number(answer) : answer
  if (!isPlainData(data, []) || findInexactValue(data) !== undefined) return argument
  return isReceipt(f, argument, data) ? argument : data
}

/** JSON would write a `Set` or a `Map` as `{}`, and refuses a `bigint`. A large one becomes text, as the readers keep it. */
function asJsonData(answer: unknown): Value | undefined {
  if (typeof answer === 'bigint') return Number.isSafeInteger(Number(answer)) ? Number(answer) : String(answer)
  return answer instanceof Set ? [...answer] : answer instanceof Map ? Object.fromEntries(answer) : (answer as Value)
}

/** Whether an answer may mean that a conditional operation had no effect, in a form that no checker would understand. */
export function mayBeUnreadRefusal(f: string, argument: Value | undefined, answer: unknown): boolean {
  if (argument !== undefined && argument !== null && isTransaction(argument) && (argument.length > 0 || f === 'txn'))
    return answer === false || (isPlainData(answer, []) && isRecord(answer) && reportsKnownFailure(answer))
  if (f !== 'cas' || typeof answer !== 'object') return false
  return answer === null || countsNoChange(answer)
}

function isReceipt(f: string, argument: Value, answer: Value): boolean {
  // The checkers take the steps of a transaction from its result.
  if (isLogStepList(argument)) return !isLogStepList(answer)
  if (isTransaction(argument) && (argument.length > 0 || f === 'txn'))
    return !isTransaction(answer) || findStepMismatch(argument, answer) !== undefined
  if (!STORING_OPERATIONS.includes(f)) return false
  // A store of booleans may return the previous value, which is no refusal.
  if (answer === null || typeof argument === 'boolean') return true
  return isRecord(answer) && reportsFailure(answer) && !reportsKnownFailure(answer)
}

/** Whether JSON keeps the value. It does not for `undefined`, a `bigint`, or an instance of a class, such as a `Response`. */
function isPlainData(value: unknown, ancestors: readonly object[]): value is Value {
  if (typeof value === 'number') return Number.isFinite(value)
  if (typeof value !== 'object' || value === null)
    return value === null || typeof value === 'string' || typeof value === 'boolean'
  const isPlain = Array.isArray(value) || [null, Object.prototype].includes(Object.getPrototypeOf(value))
  if (!isPlain || ancestors.length >= DEPTH_MAX || ancestors.includes(value)) return false
  const path = [...ancestors, value]
  return Object.values(value).every((part) => part === undefined || isPlainData(part, path))
}
