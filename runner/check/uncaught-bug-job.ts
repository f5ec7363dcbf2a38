/** The job that looks for evidence against calling an inherited planted bug harmless. */
import { findUnexplainedMiss } from '../../explore/analyses/differences/index.js'
import { Sampler } from '../../explore/index.js'
import { missesOriginalBug, renamesOf } from '../../explore/verdicts/inherited/index.js'
import { listText } from '../../kernel/base/index.js'
import { originalOfCopy } from '../../properties/kinds/origin/index.js'
import { findTitle } from '../../traces/index.js'
import { loadWireTarget, type WireTarget } from '../loading/wire-target.js'

interface UncaughtBugJob {
  readonly type: 'uncaughtBug'
  /** The planted bug, with the safety properties of the contract that hold without it, and its own if that is one. */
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

/** These runs are separate from those of the check, which may be few, and judge only the bug's own property. */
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
