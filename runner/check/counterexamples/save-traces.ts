/** Decides which counterexamples are written, to which folder, and under which names. */

import { dirname, join, relative } from 'node:path'
import { isScript } from '../../../kernel/base/property-kinds/index.js'
import { holdsSecret } from '../../../kernel/base/secrets/index.js'
import { formatTrace, rememberSecretsInTrace, type Trace } from '../../../traces/index.js'
import { configName } from '../../loading/targets.js'
import { warn } from '../../platform/environment.js'
import { UsageError } from '../../platform/errors.js'
import { relativeTo, traceName } from '../../platform/file-names.js'
import { isSameFile } from '../../platform/file-status.js'
import { DATABASE_FOLDER, writeText } from '../../platform/files.js'
import { type OutputNamer, outputNamer } from '../../platform/output-names.js'
import { warnAboutSecretIn } from '../../platform/secrets.js'
import { privacyOf, saveEntry } from '../saved-failures/entries.js'
import { savedFailureFile, type TargetOutcome } from '../target-outcome.js'

/** The default folder for counterexamples that do not enter the example database. */
export const DEFAULT_TRACE_FOLDER = 'faultline-traces'

export interface SaveOptions {
  /** The folder for all traces. Those that enter the database are also written there. */
  readonly out?: string | undefined
  /** Without `out`, the folder for traces that do not enter the database. If absent, they are not written. */
  readonly defaultOut?: string | undefined
  readonly isOverview: boolean
  /** Whether unexpected failures enter the example database. */
  readonly database: boolean
}

/** The fields that the outcomes of `check` and `exhaust` share. */
type Outcome = Pick<TargetOutcome, 'target' | 'counterexamples' | 'saved'> & {
  readonly properties: readonly Pick<TargetOutcome['properties'][number], 'name' | 'expected'>[]
}

/**
 * Returns a function that writes an outcome's counterexamples and returns their paths by property. It skips those that it
 * was given before. `free` makes names unique.
 */
export function traceSaver(
  { out, defaultOut, isOverview, database }: SaveOptions,
  free: OutputNamer = outputNamer('trace'),
): (outcome: Outcome) => Map<string, string> {
  const folder = out ?? defaultOut
  const paths = new WeakMap<Trace, string | undefined>()
  return (outcome) => {
    const saved = new Map<string, string>()
    for (const [property, trace] of outcome.counterexamples) {
      // The run of a script is found again whenever it is checked.
      const isOfScript = isScript(trace.property)
      if (paths.has(trace) || (out === undefined && isOfScript)) continue
      const isExpected = outcome.properties.find(({ name }) => name === property)?.expected !== 'holds'
      const known = savedFailureFile(outcome.saved, property)
      if (out === undefined && known !== undefined && trace.lasso === undefined) saved.set(property, known)
      if ((isOverview && isExpected && out === undefined) || saved.has(property)) continue
      const name = traceName(outcome.target.name, configName(outcome.target), property)
      // Even if no file is written, this makes the secrets known to the reports.
      rememberSecretsInTrace(trace)
      const isFailure = database && !isExpected && !isOfScript && trace.verdict === undefined
      const entry = isFailure
        ? (known ?? unlessUnwritable(() => saveEntry(entryOf(trace, outcome.target), name), out))
        : undefined
      // Scripts expect a lasso in the trace folder, so it goes to both.
      const wantsCopy = entry === undefined || out !== undefined || trace.lasso !== undefined
      const write = (): string | undefined =>
        folder === undefined || !wantsCopy || (entry !== undefined && isSameFile(folder, DATABASE_FOLDER))
          ? undefined
          : writeTrace(join(folder, free(folder, name)), trace)
      const path = (out === undefined ? unlessUnwritable(write, out) : write()) ?? entry
      if (path === undefined) continue
      saved.set(property, path)
      if (holdsSecret(trace)) warnAboutSecretIn(path)
    }
    return new Map(
      [...outcome.counterexamples].flatMap(([property, trace]) => {
        if (!paths.has(trace)) paths.set(trace, saved.get(property))
        const path = paths.get(trace)
        return path === undefined ? [] : [[property, path] as const]
      }),
    )
  }
}

/**
 * Returns a function that writes a second counterexample of a property. It stays out of the database, whose next replay would shrink
 * it, and so might turn it into the first.
 */
export function otherRunSaver({ out, defaultOut }: Pick<SaveOptions, 'out' | 'defaultOut'>) {
  const [folder, free] = [out ?? defaultOut, outputNamer('trace')]
  return (target: Outcome['target'], trace: Trace): string | undefined => {
    rememberSecretsInTrace(trace)
    if (folder === undefined) return undefined
    const name = `${traceName(target.name, configName(target), trace.property.name)}.also`
    const path = unlessUnwritable(() => writeTrace(join(folder, free(folder, name)), trace), out)
    if (path !== undefined && holdsSecret(trace)) warnAboutSecretIn(path)
    return path
  }
}

/** A folder that the user did not name must not cost the counterexample. */
function unlessUnwritable(write: () => string | undefined, out: string | undefined): string | undefined {
  try {
    return write()
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    warn(out === undefined ? `${error.message} (--out <dir> names another folder)` : error.message)
    return undefined
  }
}

/** The next check finds a generated world, or raised bounds, by this mark, since the suite names neither. */
const entryOf = (trace: Trace, { isWorld, raised }: Outcome['target']): Trace => ({
  ...trace,
  modelFile: relativeTo(DATABASE_FOLDER, trace.modelFile),
  ...(isWorld && { origin: { ...trace.origin, ...(raised ? { raised } : { world: true }) } }),
})

/** Returns the path, relative to the working directory. */
export function writeTrace(file: string, trace: Trace): string {
  const text = formatTrace({ ...trace, modelFile: relativeTo(dirname(file), trace.modelFile) })
  writeText(file, text, privacyOf(trace))
  return relative('.', file)
}
