/** The steps that `faultline spark check` and `faultline spark history` share. */
import { realpathSync } from 'node:fs'
import { isAbsolute, relative } from 'node:path'
import { currentIo } from '../../cli/io.js'
import { printError } from '../../cli/print.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { withoutCredentials } from '../../runner/platform/index.js'
import { type DriverRecord, runOnSpark, type SparkFlags, type SparkRequest } from '../spark/index.js'

/** Executors have the user's files under another root, so only a relative path finds them. */
export const portablePath = (path: string): string =>
  isAbsolute(path) ? `./${relative(realpathSync('.'), path)}` : path

/** Returns undefined after an interrupt. */
export async function submitToSpark(
  request: SparkRequest,
  flags: SparkFlags & OutputFlags,
): Promise<readonly DriverRecord[] | undefined> {
  const { env, stderr } = currentIo()
  if (stderr.isTTY && !flags.quiet)
    printError(`Running on Spark (${withoutCredentials(flags.master)}); --verbose prints its log.`)
  const records = await runOnSpark(request, flags, env)
  if (records === undefined) printError('interrupted: Spark was stopped, so there is no verdict')
  return records
}
