/** `faultline spark history`: checks one history key by key on Spark, and explains the worst keys. */
import { join } from 'node:path'
import { markedAsConverted } from '../../cli/commands/converted-file.js'
import { print, printError, printJson } from '../../cli/print.js'
import { historyText } from '../../cli/text/history-text.js'
import { holdsSecret, rememberSecretsIn } from '../../kernel/base/secrets/index.js'
import { DEFAULT_TRACE_FOLDER } from '../../runner/check/counterexamples/index.js'
import {
  checkNamed,
  concludeHistories,
  expectKnown,
  type FileOutcome,
  HISTORY_MODES,
  historyJson,
} from '../../runner/history/index.js'
import { isModelFile } from '../../runner/loading/index.js'
import type { FlagsOf, OutputFlags } from '../../runner/options/index.js'
import {
  EXIT,
  exitCodeOf,
  expectWritableFolder,
  fileNamePart,
  outputNamer,
  writePieces,
  writeText,
} from '../../runner/platform/index.js'
import { type ExplainedKey, jobOptionsOf, keyTableOf, type SPARK_HISTORY_OPTIONS } from '../spark/index.js'
import { keyTableText } from './key-table-text.js'
import { portablePath, submitToSpark } from './spark.js'

type SparkHistoryFlags = FlagsOf<typeof SPARK_HISTORY_OPTIONS> & OutputFlags

/** Number of keys that get an explanation, and the number of those that the terminal shows. */
const EXPLAINED_MAX = 10
const PRINTED_MAX = 1

export async function sparkHistoryCommand(paths: readonly string[], flags: SparkHistoryFlags): Promise<number> {
  const { format, out = DEFAULT_TRACE_FOLDER, html, model, split, jsonColumn = [] } = flags
  const options = batchJobOptions(flags)
  expectWritableFolder(out)
  const work = {
    paths,
    format,
    split,
    options,
    json_columns: jsonColumn,
    explained: EXPLAINED_MAX,
    has_page: html !== undefined,
  }
  const models = model !== undefined && isModelFile(model) ? [model] : []
  const records = await submitToSpark({ command: 'history', work, models, urls: paths }, flags)
  if (records === undefined) return EXIT.unknown
  const { table, explained } = keyTableOf(records)
  rememberSecretsIn(explained)
  const { outcomes, cores } = concludeHistories(saveKeyHistories(explained, out), out, true)
  if (html !== undefined) writeText(html, (await import('./keys-page.js')).keysPage(table, outcomes))
  if (flags.json) printJson({ ...table, explained: outcomes.map((each) => historyJson(each, cores.get(each))) }, flags)
  else {
    const shown =
      table.unsplit === undefined && (flags.quiet || table.verdict === 'valid') ? [] : outcomes.slice(0, PRINTED_MAX)
    const details = shown.map((outcome) => historyText(outcome, cores.get(outcome), flags))
    const page = html === undefined || flags.quiet ? '' : `page: ${html}\n`
    print([keyTableText(table, flags), ...details].filter((part) => part !== '').join('\n') + page, flags)
  }
  const failed = table.keys.filter(({ error }) => error !== undefined)
  if (failed.length === 0) return exitCodeOf(table.verdict)
  printError(`error: ${failed.length} of the keys could not be checked. The first: ${failed[0]!.error}`)
  return EXIT.badInput
}

/** Validates the flags before Spark starts, and converts them to the options of a job. */
function batchJobOptions(flags: SparkHistoryFlags): object {
  const { format: _, ...known } = flags
  const { check, model, timeLimit, memoryLimit } = known
  expectKnown(known)
  return {
    ...jobOptionsOf(known, HISTORY_MODES),
    timeLimit,
    memoryLimit,
    check: check === undefined ? undefined : checkNamed(check),
    model: model === undefined ? undefined : portablePath(model),
  }
}

/** Writes each explained key as a history of its own, to which the line numbers of its explanation refer. */
function saveKeyHistories(explained: readonly ExplainedKey[], folder: string): FileOutcome[] {
  const free = outputNamer('conversion')
  return explained.map(({ key, outcome, text }) => {
    if (text === undefined) return outcome
    const file = join(folder, free(folder, `key-${fileNamePart(key)}`))
    writePieces(file, markedAsConverted([text], 'jsonl'), { isPrivate: holdsSecret(text) })
    return { ...outcome, file }
  })
}
