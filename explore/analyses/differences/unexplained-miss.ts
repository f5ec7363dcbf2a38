/**
 * Only a change of behaviour can make a planted bug harmless. If an edited copy misses an inherited bug without one, then the
 * test has become weaker, and the design no stronger.
 */
import { listText } from '../../../kernel/base/index.js'
import { type AnyProtocol, modelKind, System, type SystemOptions } from '../../../kernel/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { stepListeners } from '../../judging/coverage/index.js'
import { Sampler } from '../../random/sample/sampler.js'
import { DifferenceFinder } from './difference-finder.js'
import { listRelaxations } from './milder-scenario.js'

/** The copy with its planted bug, and the runs in which to look for a difference. */
interface MissedBug {
  readonly protocol: AnyProtocol
  readonly options: SystemOptions
  readonly seed: number
  readonly depth: number
}

const RUNS = 1_000
const BATCH_RUNS = 50

/** Returns the reason why the copy's edit cannot be what keeps the bug from being caught, if there is one. */
export function findUnexplainedMiss(missed: MissedBug, original: Suite, shouldStop: () => boolean): string | undefined {
  // The steps of plain machines cannot be compared.
  if (!modelKind(missed.protocol).hasNetwork) return undefined
  const bug = original.variants.find(({ protocol }) => protocol.variant === missed.protocol.variant)!
  const { cluster } = new System(missed.protocol, missed.options)
  const relaxations = listRelaxations(cluster, new System(bug.protocol, { config: bug.config }).cluster)
  if (relaxations.length > 0)
    return `this check is milder than the original's, with ${listText(relaxations, 'and')}; undo that, or remove the bug from variants`
  if (cluster.configName !== bug.config && Object.hasOwn(missed.protocol.definition.configs, bug.config))
    return `the original catches this bug in another configuration; check it in ${bug.config}, or remove it from variants`
  if (takesOnlyStepsOf(original.protocol, missed, shouldStop))
    return 'with this bug, no step differed from the correct original; repair the bug or its configuration, or remove it from variants'
  if (takesOnlyStepsOf(bug.protocol, missed, shouldStop))
    return 'no step differed from the original with this bug, so the check may have become weaker; repair it, or remove the bug from variants'
  return undefined
}

/** False after a stop. */
function takesOnlyStepsOf(
  base: AnyProtocol,
  { protocol, options, seed, depth }: MissedBug,
  shouldStop: () => boolean,
): boolean {
  const sampler = new Sampler(protocol, [], options)
  const finder = new DifferenceFinder(protocol, base, { shouldStop, comparesAll: false })
  // These runs judge no property, so they are kept from the other listeners.
  const outer = [...stepListeners]
  stepListeners.clear()
  stepListeners.add(finder)
  try {
    for (let start = 0; start < RUNS; start += BATCH_RUNS) {
      sampler.batch({ seed, start, count: BATCH_RUNS, depth, open: [] }, shouldStop)
      if (finder.finish().differing.length > 0 || shouldStop()) return false
    }
    return true
  } finally {
    stepListeners.delete(finder)
    for (const listener of outer) stepListeners.add(listener)
  }
}
