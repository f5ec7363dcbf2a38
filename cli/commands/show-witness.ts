/**
 * `faultline check --show`: draws a shortest run that reaches a `sometimes`, or the run of a script. With `--report`, also writes it as a page.
 */

import { join, resolve } from 'node:path'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import type { CheckFlags } from '../../runner/check/index.js'
import { suitesOf } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { UsageError, unknownName } from '../../runner/platform/index.js'
import type { WorkerPool } from '../../runner/workers/index.js'
import { propertyTitle } from '../../traces/index.js'
import { exhaustCommand } from './exhaust.js'

/** Default state limit of the search. */
const STATES_DEFAULT = 2_000_000

export async function showWitness(
  words: readonly string[],
  wanted: string,
  flags: CheckFlags & OutputFlags,
  pool: WorkerPool,
): Promise<number> {
  if (words.length > 1) throw new UsageError(`expected one target with --show, got ${words.length}`)
  const word = words[0] ?? (await findProtocolByProperty(wanted, flags.modelFile))
  const page = flags.report === undefined ? {} : { html: join(flags.report, 'index.html') }
  return exhaustCommand(
    word,
    { defaultStates: STATES_DEFAULT, ...flags, ...page, search: 'breadth-first', prefersCheckedConfig: true },
    pool,
  )
}

/** Throws `UsageError` unless exactly one protocol has a `sometimes` of this name or title. */
async function findProtocolByProperty(wanted: string, modelFile: string | undefined): Promise<string> {
  const suites = await suitesOf(modelFile === undefined ? null : resolve(modelFile))
  const all = [...suites].flatMap(([protocol, { properties }]) =>
    properties.filter(isReachability).map((each) => ({ protocol, name: each.name, title: propertyTitle(each) })),
  )
  const found = all.filter(({ name, title }) => name === wanted || title === wanted).map(({ protocol }) => protocol)
  if (found.length === 0)
    throw unknownName('property', wanted, [...new Set(all.map(({ title }) => title))], { where: 'for --show' })
  if (found.length > 1)
    throw new UsageError(`expected a target with --show, got none: '${wanted}' is a property of ${found.join(', ')}`)
  return found[0]!
}
