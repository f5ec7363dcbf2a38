/** Runs the steps of `spark history` as jobs of `faultline worker`. Rows pass through files, to avoid copying them as JSON. */
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { decodeUtf8, eachLine } from '../../checkers/history/bytes/index.js'
import { chunksOf } from '../../runner/history/index.js'
import { inlineFlags } from '../batch/inline-history.js'
import type { SparkStep } from '../batch/job.js'
import { type CheckRowsRequest, checkRows } from './check-rows.js'
import { type PlanRequest, planRows } from './plan.js'
import { type RowStatistics, splitRows } from './split.js'

export async function runSparkStep(step: SparkStep, request: unknown, options: unknown): Promise<object> {
  if (step === 'split-rows') return splitFile(request as SplitRequest)
  if (step === 'plan-rows') return planRows(request as PlanRequest, inlineFlags(options))
  const { file, ...rest } = request as CheckRowsRequest & { readonly file: string }
  return checkRows(readRecords(file), rest, inlineFlags(options))
}

interface SplitRequest {
  readonly file: string
  readonly output: string
  readonly byKey: boolean
}

/** Writes the groups to `output`, one after another, and returns each key with its size in bytes. */
function splitFile({ file, output, byKey }: SplitRequest): { census: RowStatistics; sizes: [string, number][] } {
  const { census, groups } = splitRows(readFileSync(file, 'utf8'), byKey)
  const pieces = Array.from(groups.values(), (records) => Buffer.from(records))
  writeFileSync(output, Buffer.concat(pieces))
  return { census, sizes: Array.from(groups.keys(), (key, i) => [key, pieces[i]!.length]) }
}

/** Files up to this size are decoded at once, which is faster. A larger one may not fit in a string. */
const DECODE_AT_ONCE_BYTES_MAX = 2 ** 28

function readRecords(file: string): readonly string[] {
  if (statSync(file).size <= DECODE_AT_ONCE_BYTES_MAX) return decodeUtf8(readFileSync(file)).split('\n').slice(0, -1)
  const records: string[] = []
  eachLine({ chunks: chunksOf(file) }, (bytes, start, end) => void records.push(decodeUtf8(bytes.subarray(start, end))))
  return records
}
