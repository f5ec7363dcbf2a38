/**
 * Finds the properties that no mutant violates. The check of a mutant ends at its first violation, so the properties that
 * are left get further short trials on the mutants that were caught.
 */
import type { Suite } from '../../properties/kinds/index.js'
import type { MutantCheck, MutationContext } from './mutant-check.js'
import type { ConfigBaseline } from './original.js'
import type { UnviolatedProperty } from './result.js'
import { JobAborted } from './timed-pool.js'
import { findViolations, mustHold } from './trial.js'

/** Trials between two updates of the remaining properties. It is fixed, so that results do not depend on the workers. */
const BATCH_TRIALS = 8

interface Retrial {
  readonly check: MutantCheck
  readonly baseline: ConfigBaseline
}

const promisedIn = ({ trial }: ConfigBaseline): string[] =>
  trial.properties.filter((property) => mustHold(property, trial)).map(({ name }) => name)

/** Every caught mutant in the configuration that caught it, then every one in its next cheapest, and so on. */
function retrialsOf(checks: readonly MutantCheck[]): Retrial[] {
  const ranked = checks.flatMap((check) => {
    const { decision, affected } = check
    if (decision?.status !== 'violation') return []
    const isCatching = ({ config }: ConfigBaseline): boolean => config === decision.config
    const baselines = [...affected.filter(isCatching), ...affected.filter((each) => !isCatching(each))]
    return baselines.map((baseline, rank) => ({ check, baseline, rank }))
  })
  return ranked.sort((a, b) => a.rank - b.rank)
}

/** `violated` are the properties that mutants are known to violate. Runs at most `trialsMax` trials. */
export async function findUnviolated(
  { properties, variants }: Suite,
  checks: readonly MutantCheck[],
  { baselines }: MutationContext,
  violated: readonly string[],
  trialsMax: number,
): Promise<UnviolatedProperty[]> {
  const open = new Set(baselines.flatMap(promisedIn).filter((name) => !violated.includes(name)))
  const openIn = ({ baseline }: Retrial): string[] => promisedIn(baseline).filter((name) => open.has(name))
  let queue = retrialsOf(checks)
  for (let left = trialsMax; left > 0; left -= BATCH_TRIALS) {
    queue = queue.filter((retrial) => openIn(retrial).length > 0)
    const batch = queue.splice(0, Math.min(left, BATCH_TRIALS))
    if (batch.length === 0) break
    const found = await Promise.all(batch.map((retrial) => violationsIn(retrial, openIn(retrial))))
    for (const name of found.flat()) if (name !== undefined) open.delete(name)
    queue = queue.filter(({ check }) => !batch.some((each, i) => each.check === check && found[i] === undefined))
  }
  return properties
    .filter(({ name }) => open.has(name))
    .map(({ name, title }) => {
      const plantedBug = variants.find(({ caughtBy }) => caughtBy === name)?.protocol.variant
      return { name, ...(title !== undefined && { title }), ...(plantedBug != null && { plantedBug }) }
    })
}

/** Returns `undefined` if the trial did not finish. */
async function violationsIn({ check, baseline }: Retrial, names: readonly string[]): Promise<string[] | undefined> {
  try {
    const trial = await check.trial({ config: baseline.config }, 'retrial', baseline.trial.cpuMs, names)
    return findViolations(trial, baseline.trial).map(({ name }) => name)
  } catch (error) {
    if (error instanceof JobAborted) return undefined
    throw error
  }
}
