/** Finds the log format that a file exports. */
import { suggestName } from '../../kernel/base/index.js'
import { installGuards } from '../../kernel/guards/index.js'
import type { LogFormat } from '../../properties/kinds/logs/index.js'
import { importFile, parseModelSpecifier } from '../../runner/loading/index.js'
import { UsageError } from '../../runner/platform/index.js'

/** Checks the shape rather than a class, because the file may use its own copy of Faultline. */
export const isLogFormat = (value: unknown): value is LogFormat =>
  typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'log format'

/** `specifier` is a file that exports one format, or `file.ts/name`. */
export async function loadLogFormat(specifier: string): Promise<LogFormat> {
  const parsed = parseModelSpecifier(specifier)
  if (parsed === undefined)
    throw new UsageError(`expected a file that exports a logFormat before the log, got ${specifier}`)
  const { file, name } = parsed
  installGuards()
  const exported = Object.entries(await importFile(file, 'a file that exports a logFormat'))
  const formats = new Map(exported.filter((entry): entry is [string, LogFormat] => isLogFormat(entry[1])))
  const names = [...formats.keys()]
  if (names.length === 0)
    throw new UsageError(
      `expected ${specifier} to export a logFormat, got none (write: export const format = logFormat(suite, { line }))`,
    )
  if (name === undefined && new Set(formats.values()).size > 1)
    throw new UsageError(
      `expected one logFormat in ${specifier}, got ${names.join(', ')}: choose one, as in ${specifier}/${names[0]}`,
    )
  const format = formats.get(name ?? names[0]!)
  if (format === undefined)
    throw new UsageError(`expected the name of a logFormat, got ${name}; ${suggestName(name!, names)}`)
  return format
}
