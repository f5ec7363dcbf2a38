/** Selects the claims to check, and plans each check as the command that a user would type for it. */
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { shownNames, textOrJson } from '../../../kernel/base/index.js'
import { checkPlan } from '../../../runner/check/index.js'
import type { SamplingPlan } from '../../../runner/check/internal.js'
import { type SearchPlan, searchPlan } from '../../../runner/exhaust/index.js'
import type { Target } from '../../../runner/loading/index.js'
import { parseModelSpecifier } from '../../../runner/loading/index.js'
import { SEED_DEFAULT } from '../../../runner/options/index.js'
import { PACKAGE, UsageError, unknownName } from '../../../runner/platform/index.js'
import { commandLine } from '../../../traces/index.js'
import { type Claim, claims, type ModelCheck } from '../statements/index.js'

/** Validates the input up front, because checking takes about a minute. */
export const claimsPlan = (id: string | undefined): readonly Claim[] => (id === undefined ? claims : [claimNamed(id)])

function claimNamed(id: string): Claim {
  const typed = id.trim().toLowerCase()
  const named = claims.find((claim) => claim.id === typed)
  if (named !== undefined) return named
  const ids = (some: readonly Claim[]): string[] => some.map((claim) => claim.id)
  // Ids are hard to guess, so people try a system or a subject.
  const about = claims.filter(({ says, systems, topic }) =>
    [says, topic, ...systems].join(' ').toLowerCase().includes(typed),
  )
  if (typed.length > 2 && about.length > 0)
    throw new UsageError(
      `no claim '${id}', but these mention it: ${shownNames(ids(about))} (faultline claims shows all)`,
    )
  throw unknownName('claim', id, ids(claims), { listedBy: 'faultline claims' })
}

export interface SampledPlan {
  readonly target: Target
  readonly sampling: SamplingPlan
}

/** Less than `faultline check` spends by default, so that all claims together take under a minute. */
const EFFORT = { holds: { runs: 500 }, violated: { states: 20_000 }, reached: { states: 20_000 } }

/** Plan and command come from the same flags, so the command finds what the claim reports. */
export async function modelPlan(
  check: ModelCheck,
  seed: number,
): Promise<{ readonly command: string; readonly plan: SampledPlan | SearchPlan }> {
  const { config, faults, property, expected, runs } = check
  const word = parseModelSpecifier(check.target)
    ? relative('.', fileURLToPath(new URL(check.target, PACKAGE)))
    : check.target
  const shared = {
    ...(config !== undefined && { config: textOrJson(config) }),
    ...(faults !== undefined && { faults }),
    ...(expected === 'reached' ? { show: property, ...EFFORT.reached } : { property }),
  }
  const internalFlags = { workers: 1, database: false }
  if (check.exhaust || expected === 'reached')
    return {
      command: commandOf('exhaust', word, shared),
      plan: await searchPlan(word, { ...shared, ...internalFlags, search: 'breadth-first' }),
    }
  const flags = {
    ...shared,
    ...EFFORT[expected],
    ...(runs !== undefined && { runs }),
    ...(seed !== SEED_DEFAULT && { seed }),
  }
  const { groups, sampling } = await checkPlan([word], { ...flags, ...internalFlags, seed })
  return { command: commandOf('check', word, flags), plan: { target: groups[0]!.targets[0]!, sampling } }
}

const commandOf = (verb: string, word: string, flags: object): string =>
  commandLine([
    'faultline',
    verb,
    word,
    ...Object.entries(flags).flatMap(([name, value]) => [`--${name}`, textOrJson(value)]),
  ])
