/**
 * The worker's side of `phases/uncaught-bug.ts`. An edited copy inherits the planted bugs of its original, and its
 * check may no longer catch one of them. The edit may have made the bug harmless, but the check may also have become
 * too weak.
 *
 * This job looks for signs of the latter: further runs catch the bug, the bug breaks another part of the contract, the
 * copy's property misses it in the original model too, or the edit cannot be what hides it.
 */
import { findUnexplainedMiss } from '../../explore/analyses/differences/index.js'
import { Sampler } from '../../explore/index.js'
import { missesOriginalBug, renamesOf } from '../../explore/verdicts/inherited/index.js'
import { listText } from '../../kernel/base/index.js'
import { originalOfCopy } from '../../properties/kinds/origin/index.js'
import { findTitle } from '../../traces/index.js'
import { loadWireTarget, type WireTarget } from '../loading/wire-target.js'

interface UncaughtBugJob {
  readonly type: 'uncaughtBug'
  /**
   * The planted bug. Its properties are the safety properties of the contract that are expected to hold, and the one
   * that must catch the bug, if that is a safety property.
   */
  readonly target: WireTarget
  readonly caughtBy: string
  readonly seed: number
  readonly depth: number
}

declare module '../workers/messages.js' {
  interface CommandJobs {
    uncaughtBug: UncaughtBugJob
  }
  interface Answers {
    /** The reason for the verdict `unknown`, or null if the bug seems harmless. */
    uncaughtBug: string | null
  }
}

/**
 * The job makes runs of its own. The check's runs may be few, and they judge only the property that must catch the bug.
 */
const RUNS = 1_000
const BATCH_RUNS = 50

export async function answerUncaughtBug(
  { target, caughtBy, seed, depth }: UncaughtBugJob,
  shouldStop: () => boolean,
): Promise<string | null> {
  const { suite, protocol, properties, options } = await loadWireTarget(target)
  const sampler = new Sampler(protocol, properties, options)
  const open = target.properties
  for (let start = 0; start < RUNS && open.length > 0 && !shouldStop(); start += BATCH_RUNS) {
    const { findings } = sampler.batch({ seed, start, count: BATCH_RUNS, depth, open, until: open }, shouldStop)
    if (findings.some(({ property, run }) => property === caughtBy && run !== undefined))
      return 'further runs catch this bug; check it with more runs'
    const harmed = findings.find(({ run }) => run !== undefined) ?? findings.find(({ stall }) => stall !== undefined)
    if (harmed === undefined) continue
    const harm = `${harmed.run === undefined ? 'stalls' : 'violates'} '${findTitle(suite.properties, harmed.property)}'`
    return `the bug still ${harm}, so this property may be too weak; repair it, or change the bug's entry in variants`
  }
  const catcher = suite.properties.find(({ name }) => name === caughtBy)!
  const original = originalOfCopy(suite)!
  if (missesOriginalBug(original, protocol.variant!, catcher, shouldStop)) {
    const { phrases } = renamesOf(suite.protocol, original.protocol)
    const otherCause = phrases.length === 0 ? '' : `, or depend on the rename of ${listText(phrases, 'or')}`
    return `the property also misses this bug in the original model, so it may be too weak${otherCause}; if it is right, remove the bug from variants`
  }
  return findUnexplainedMiss({ protocol, options, seed, depth }, original, shouldStop) ?? null
}
