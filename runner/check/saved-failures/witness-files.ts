/**
 * Reads and writes `.faultline/witnesses/`, which has one file of runs for each target. They are the runs that showed
 * its expected results, which spare the next check a search, and the unshrunk runs of its saved failures.
 *
 * A stored run counts only after the current model has reproduced it. So the files are merely hints, and one that is
 * unusable counts as empty.
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { StoredRun } from '../../../explore/index.js'
import { configName, type Target } from '../../loading/targets.js'
import { fileNamePart, relativeTo } from '../../platform/file-names.js'
import { DATABASE_FOLDER, writeText } from '../../platform/files.js'
import { optionalPart } from '../../platform/optional-part.js'
import { logVerbose } from '../../platform/verbose.js'
import { answerTo, type JobRunner } from '../../workers/deadline.js'
import type { Job } from '../../workers/messages.js'

/** By property name. */
export type StoredWitnesses = ReadonlyMap<string, StoredRun>

const VERSION = 1

/**
 * The name includes a digest of the target's origin, because two files or suites may check protocols of the same name.
 */
function fileOf(target: Target): string {
  const { file, suite, variant } = target.reference
  const identity = JSON.stringify([relativeTo('.', file), suite, variant, configName(target)])
  const digest = createHash('sha256').update(identity).digest('hex').slice(0, 12)
  return join(DATABASE_FOLDER, 'witnesses', `${fileNamePart(target.name)}.${digest}.json`)
}

export function readWitnesses(target: Target): StoredWitnesses {
  try {
    const { version, witnesses } = JSON.parse(readFileSync(fileOf(target), 'utf8'))
    return new Map(version === VERSION ? witnesses : [])
  } catch {
    return new Map()
  }
}

/**
 * Has a worker turn facts into runs, and adds those to the target's file. The runs of other properties stay, since this check may have
 * selected only some properties.
 */
export async function recordWitnesses(
  runner: JobRunner,
  target: Target,
  job: Omit<Extract<Job, { type: 'recordWitnesses' }>, 'type'>,
): Promise<void> {
  if (job.facts.length === 0 || runner.stop.reason() !== undefined) return
  const added = await optionalPart('the runs for the next check', answerTo(runner, { type: 'recordWitnesses', ...job }))
  if (!added?.size) return
  const witnesses = [...new Map([...readWitnesses(target), ...added])]
  try {
    // No report shows these runs, so it is not known whether they hold a secret.
    writeText(fileOf(target), `${JSON.stringify({ version: VERSION, witnesses })}\n`, { isPrivate: true })
  } catch (error) {
    logVerbose(() => `the witnesses were not stored: ${error}`)
  }
}
