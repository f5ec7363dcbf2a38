/** The implementation of `mutate` that the command line and the library share. */
import type { Verdict } from '../../checkers/index.js'
import { describeChange, mutatorOf } from '../../explore/analyses/mutation/index.js'
import { createModelPool } from '../model-worker/index.js'
import type { RunProgress } from '../options/types.js'
import type { Stop } from '../workers/stop.js'
import { withinLimit } from '../workers/within-limit.js'
import { uncalledHandlerId } from './acceptance.js'
import { MutantCheck, type MutationContext } from './mutant-check.js'
import { findNeighbour } from './neighbour-search.js'
import type { MutateFlags } from './options.js'
import {
  type ConfigBaseline,
  estimatedCost,
  isFinalTrial,
  mutantsOf,
  OriginalFailure,
  OriginalTrials,
} from './original.js'
import { isSelected, type MutationPlan, mutationPlan, selectMutants } from './plan.js'
import type { MutantStatus, MutateOutput } from './result.js'
import { JobAborted, TimedPool } from './timed-pool.js'
import { describeMutant, groupSurvivors } from './triage.js'
import { isAsExpected } from './trial.js'
import { findUnviolated } from './unviolated.js'

export interface MutationProgress extends RunProgress {
  readonly phase: 'original' | 'mutants' | 'survivors' | 'neighbours'
}

type ProgressListener = (progress: MutationProgress) => void
type Findings = Pick<
  MutateOutput,
  | 'configs'
  | 'mutants'
  | 'groups'
  | 'unusedAcceptances'
  | 'uncalledHandlers'
  | 'acceptedHandlers'
  | 'unviolatedProperties'
  | 'reason'
>

/** Budgets of the long trials, in the units of `estimatedCost`. Each is divided equally among the mutants that need it. */
const BUDGET = { original: 20, pastLemmas: 60, neighbours: 10 }
/** Most steps of a machine are memoised and so not counted as calls, which makes the estimates of its trials too low. */
const SURVIVORS_BUDGET = { protocol: 240, machine: 60 }
/** The properties that no mutant has violated get one further trial per mutant, and at least this many in all. */
const RETRIALS_MIN = 32
/**
 * The base covers the probes of a mutant that makes no progress, however quick the original is. On Raft they take almost
 * 20 s, and a slow or busy processor multiplies that.
 */
const TIME_LIMIT = { baseMs: 120_000, factor: 10 }
const STATUSES: readonly MutantStatus[] = [
  'violation',
  'witness-lost',
  'crash',
  'accepted',
  'survived',
  'undecided',
  'timed-out',
]
const NO_MUTANTS = { protocol: 'no handler changed a state or had an effect', machine: 'no action changed a variable' }
const NO_FINDINGS: Findings = {
  configs: [],
  mutants: [],
  groups: [],
  unusedAcceptances: [],
  uncalledHandlers: [],
  acceptedHandlers: [],
}

export function runMutate(word: string, flags: MutateFlags, onProgress: ProgressListener): Promise<MutateOutput> {
  const makePlan = () => mutationPlan(word, flags)
  return createModelPool(1, flags.memoryLimit).use((loader) =>
    withinLimit(loader, [word], flags, makePlan, async (plan, stop) => {
      const pool = new TimedPool(flags.workers, flags.memoryLimit, plan.target.reference, stop)
      try {
        const findings = await mutateSuite(plan, flags, pool, stop, onProgress)
        return outputOf(plan, flags, findings, verdictOf(findings, flags, stop.reason() !== undefined))
      } catch (error) {
        if (error instanceof JobAborted)
          return outputOf(
            plan,
            flags,
            { ...NO_FINDINGS, reason: `the original was not checked: ${error.message}` },
            'unknown',
          )
        if (!(error instanceof OriginalFailure)) throw error
        const reason = `the suite does not pass before mutation, in config ${error.config}: ${error.message}`
        return outputOf(plan, flags, { ...NO_FINDINGS, reason }, error.verdict)
      } finally {
        await pool.close()
      }
    }),
  )
}

async function mutateSuite(
  plan: MutationPlan,
  flags: MutateFlags,
  pool: TimedPool,
  stop: Stop,
  onProgress: ProgressListener,
): Promise<Findings> {
  const { seed, quick, thorough, mutantTimeLimit } = flags
  const { acceptances } = plan
  const { kind } = mutatorOf(plan.target.protocol)
  const each = <T, R>(phase: MutationProgress['phase'], items: readonly T[], action: (item: T) => Promise<R>) =>
    mapInOrder(items, pool.size, action, (done) => onProgress({ phase, done, total: items.length }))

  const original = new OriginalTrials(pool, seed)
  const inOrder = await each('original', plan.configs, (config) => original.baseline(config))
  const unfinished = inOrder.filter(({ trial }) => !isFinalTrial(trial))
  const cost = unfinished.reduce((sum, baseline) => sum + estimatedCost(baseline, 'default'), 0)
  const isWhollyChecked = thorough === true || (!quick && cost <= BUDGET.original)
  const wholeTrials = isWhollyChecked
    ? await each('original', unfinished, ({ config }) => original.passing({ config }, 'default'))
    : []
  if (!quick && !isWhollyChecked) await each('original', unfinished, (baseline) => original.confirm(baseline))

  const timeLimitMs = (originalMs: number): number =>
    mutantTimeLimit ?? TIME_LIMIT.baseMs + TIME_LIMIT.factor * originalMs
  const lemmas = new Set(plan.target.suite.properties.filter(({ lemma }) => lemma).map(({ name }) => name))
  const pursuesOutgrown = kind === 'protocol' || thorough === true || flags.only !== undefined
  const baselines = [...inOrder].sort(byCost)
  const context: MutationContext = { pool, original, baselines, seed, lemmas, pursuesOutgrown, timeLimitMs }
  // A default check may reach handlers and branches that the short trials did not.
  const trials = [...inOrder.map(({ trial }) => trial), ...wholeTrials]
  const checks = selectMutants(mutantsOf(trials), flags).map((mutant) => new MutantCheck(mutant, context))
  await each('mutants', checks, async (check) => {
    await check.checkBriefly(acceptances.match(check.id, []) !== undefined)
    await check.compare()
  })

  // Accepted mutants skip the long trials, which take minutes per mutant on a large model.
  const isPending = (check: MutantCheck): boolean =>
    check.decision === undefined &&
    check.openConfigs.length > 0 &&
    (thorough || describeMutant(check, acceptances).status !== 'accepted')
  const pending = quick ? [] : checks.filter(isPending)
  const pastLemmas = quick ? [] : checks.filter((check) => check.isCaughtOnlyByLemma && check.openConfigs.length > 0)
  const shareOf = (check: MutantCheck): number =>
    pending.includes(check) ? SURVIVORS_BUDGET[kind] / pending.length : BUDGET.pastLemmas / pastLemmas.length
  await each('survivors', [...pending, ...pastLemmas], (check) =>
    check.checkDeeply(thorough ? Infinity : shareOf(check)),
  )

  const described = checks.map((check) => describeMutant(check, acceptances))
  const survivors = checks.filter((_, i) => !quick && described[i]!.outcomes && described[i]!.status !== 'accepted')
  const neighbourShare = ((thorough ? 10 : 1) * neighbourBudget(inOrder)) / survivors.length
  const neighbours = await each('neighbours', survivors, (check) =>
    findNeighbour(check, plan.target.protocol, context, neighbourShare),
  )
  const mutants = described.map((mutant, i) => {
    const neighbour = neighbours[survivors.indexOf(checks[i]!)]
    const change = describeChange(checks[i]!.mutant)
    return { ...mutant, ...(change && { change }), ...(neighbour && { neighbour }) }
  })
  const violated = [...checks.flatMap((check) => check.violated), ...neighbours.flatMap((each) => each?.property ?? [])]
  const retrialsMax = thorough ? Infinity : Math.max(RETRIALS_MIN, checks.length)
  const unviolatedProperties =
    flags.only === undefined && checks.length > 0
      ? await findUnviolated(plan.target.suite, checks, context, violated, retrialsMax)
      : undefined
  const isUnconfirmed = quick && trials.some(({ properties }) => !properties.every(isAsExpected))
  const reason =
    mutants.length === 0
      ? `there are no mutants: ${NO_MUTANTS[kind]}`
      : isUnconfirmed && flags.strict
        ? 'the original has properties that a quick check leaves undecided'
        : undefined
  const uncalled = trials[0]!.uncalled.filter((name) => trials.every((trial) => trial.uncalled.includes(name)))
  return {
    ...(reason !== undefined && { reason }),
    configs: inOrder.map(({ config, outcomes, trial }) => ({
      config,
      compared: outcomes !== undefined && outcomes.length > 0,
      originalChecked: isWhollyChecked || isFinalTrial(trial),
    })),
    mutants,
    groups: groupSurvivors(checks, mutants),
    unusedAcceptances: acceptances.unused(
      mutants,
      uncalled,
      (id) => flags.config === undefined && isSelected(id, flags),
    ),
    ...classifyUncalled(uncalled, plan, flags),
    ...(unviolatedProperties && stop.reason() === undefined && { unviolatedProperties }),
  }
}

function classifyUncalled(
  handlers: readonly string[],
  { acceptances }: MutationPlan,
  flags: MutateFlags,
): Pick<Findings, 'uncalledHandlers' | 'acceptedHandlers'> {
  const selected = handlers.filter((handler) => isSelected(uncalledHandlerId(handler), flags))
  const acceptedHandlers = selected.flatMap((handler) => {
    const match = acceptances.match(uncalledHandlerId(handler), [])
    return match !== undefined && 'because' in match ? [{ handler, reason: match.because }] : []
  })
  const uncalledHandlers = selected.filter((name) => !acceptedHandlers.some(({ handler }) => handler === name))
  return { uncalledHandlers, acceptedHandlers }
}

const byCost = (a: ConfigBaseline, b: ConfigBaseline): number =>
  a.states === b.states ? a.trial.calls - b.trial.calls : a.states - b.states

/** The budget grows with the model, so that it always covers five trials per configuration. */
const neighbourBudget = (baselines: readonly ConfigBaseline[]): number =>
  Math.max(BUDGET.neighbours, 5 * baselines.reduce((sum, each) => sum + estimatedCost(each, 'neighbour'), 0))

/** Runs up to `width` actions at once. If several fail, throws the error of the earliest item, so that it is deterministic. */
async function mapInOrder<T, R>(
  items: readonly T[],
  width: number,
  action: (item: T) => Promise<R>,
  onDone: (done: number) => void,
): Promise<R[]> {
  const results: R[] = []
  const errors = new Map<number, unknown>()
  let [next, done] = [0, 0]
  const drain = async (): Promise<void> => {
    while (next < items.length && errors.size === 0) {
      const i = next++
      try {
        results[i] = await action(items[i]!)
        onDone(++done)
      } catch (error) {
        errors.set(i, error)
      }
    }
  }
  if (items.length > 0) onDone(0)
  await Promise.all(Array.from({ length: width }, drain))
  if (errors.size > 0) throw errors.get(Math.min(...errors.keys()))
  return results
}

function verdictOf(
  { reason, configs, mutants, unusedAcceptances, uncalledHandlers }: Findings,
  { strict, config }: MutateFlags,
  isStopped: boolean,
): Verdict {
  const has = (status: MutantStatus): boolean => mutants.some((mutant) => mutant.status === status)
  // With `config`, one of the other configurations may call the handler.
  const hasUncalled = config === undefined && uncalledHandlers.length > 0
  const isUncalledCertain = hasUncalled && mutants.length > 0 && configs.every(({ originalChecked }) => originalChecked)
  if (strict && (has('survived') || unusedAcceptances.length > 0 || isUncalledCertain)) return 'invalid'
  const isOpen = isStopped || hasUncalled || has('undecided') || has('timed-out')
  return reason !== undefined || (strict && isOpen) ? 'unknown' : 'valid'
}

function outputOf({ target }: MutationPlan, flags: MutateFlags, findings: Findings, verdict: Verdict): MutateOutput {
  const counts = STATUSES.map((status) => [status, findings.mutants.filter((each) => each.status === status).length])
  return {
    target: target.name,
    kind: mutatorOf(target.protocol).kind,
    verdict,
    strict: flags.strict === true,
    partial: flags.only !== undefined || flags.config !== undefined,
    seed: flags.seed,
    counts: Object.fromEntries(counts),
    ...findings,
  }
}
