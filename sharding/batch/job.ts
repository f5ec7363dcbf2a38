/** The lines of `faultline worker`: jobs and their answers. Field names are a public interface. */
import { decodeUtf8 } from '../../checkers/history/bytes/index.js'
import { isRecord, showValue } from '../../kernel/base/index.js'
import { UsageError, unknownName } from '../../runner/platform/index.js'

export type JobId = string | number

/** A job with a valid envelope. The API validates its arguments and options. */
export interface BatchJob {
  readonly id: JobId
  readonly command: keyof typeof FIELDS | SparkStep
  readonly options?: Readonly<Record<string, unknown>>
  /** For `check`. */
  readonly target?: unknown
  /** For `history`: paths, or the history itself. */
  readonly files?: unknown
  readonly text?: unknown
  /** For the steps of `spark history`. */
  readonly request?: unknown
}

/** `input`: the job, model or history is wrong. `crash`: its process ended. `internal`: a bug in Faultline. */
export type JobErrorKind = 'input' | 'crash' | 'internal'

const FIELDS = { check: ['target'], history: ['files', 'text'] } as const

/** The steps of `spark history`. They are internal, and change with the driver. */
const SPARK_STEPS = ['split-rows', 'plan-rows', 'check-rows'] as const
export type SparkStep = (typeof SPARK_STEPS)[number]

export const errorLine = (id: JobId | null, kind: JobErrorKind, message: string): string =>
  JSON.stringify({ id, error: { kind, message } })

/** Returns the job, or the error line that answers it. `number` is the line's number in the input. */
export function parseJob(bytes: Uint8Array, number: number): BatchJob | string {
  let id: JobId | null = null
  try {
    const job = parseEnvelope(bytes)
    // A larger number would come back rounded, and so would not identify its job.
    if (typeof job.id !== 'string' && !Number.isSafeInteger(job.id))
      throw new UsageError(`expected "id" to be a string or an integer below 2^53, got ${describeValue(job.id)}`)
    id = job.id
    validate(job)
    return job
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return errorLine(id, 'input', `line ${number}: ${error.message}`)
  }
}

function parseEnvelope(bytes: Uint8Array): BatchJob {
  let value: unknown
  try {
    value = JSON.parse(decodeUtf8(bytes))
  } catch (error) {
    const problem = error instanceof SyntaxError ? 'invalid JSON' : 'invalid UTF-8'
    throw new UsageError(`expected one JSON object on each line, got ${problem}`)
  }
  if (!isRecord(value)) throw new UsageError(`expected one JSON object on each line, got ${describeValue(value)}`)
  return value as unknown as BatchJob
}

function validate(job: BatchJob): void {
  const { command, options = {} } = job
  if (SPARK_STEPS.includes(command as SparkStep)) return
  if (typeof command !== 'string')
    throw new UsageError(`expected "command" to be "check" or "history", got ${describeValue(command)}`)
  if (!Object.hasOwn(FIELDS, command)) throw unknownName('command', command, Object.keys(FIELDS))
  const fields = ['id', 'command', 'options', ...FIELDS[command as keyof typeof FIELDS]]
  const unknown = Object.keys(job).find((field) => !fields.includes(field))
  if (unknown !== undefined) throw unknownName('field', unknown, fields, { where: `of a ${command} job` })
  if (!isRecord(options)) throw new UsageError(`expected "options" to be an object, got ${describeValue(options)}`)
  if (options.database === true)
    throw new UsageError('expected no option database: saved failures would make a job depend on earlier ones')
  if (command === 'history' && (job.files === undefined) === (job.text === undefined))
    throw new UsageError(`expected "files" or "text", got ${job.files === undefined ? 'neither' : 'both'}`)
}

function describeValue(value: unknown): string {
  if (value === undefined) return 'none'
  return typeof value === 'object' && value !== null ? 'an array or object' : showValue(value as string)
}
