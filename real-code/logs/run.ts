/** The implementation of `conform` that the command line, the library and Vitest share. */
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { type Verdict, worst } from '../../checkers/index.js'
import { LimitExceeded, TooManyOutcomes } from '../../kernel/base/index.js'
import { holdsSecret, maskData, rememberSecretsIn } from '../../kernel/base/secrets/index.js'
import { catchModelError, protocolName } from '../../kernel/index.js'
import { expectationIn, propertyFor } from '../../properties/internal.js'
import { type AnyProperty, propertiesFor, type Suite } from '../../properties/kinds/index.js'
import type { LogFormat } from '../../properties/kinds/logs/index.js'
import { writeTrace } from '../../runner/check/counterexamples/index.js'
import { SUITE_PARSER } from '../../runner/loading/index.js'
import { parseArgument } from '../../runner/options/index.js'
import { outputNamer, traceName, UsageError, warnAboutSecretIn } from '../../runner/platform/index.js'
import { type Stop, stopControl } from '../../runner/workers/index.js'
import { isJudgedOnAnyRun, rememberSecretsInTrace, systemOf, type Trace, traceKind } from '../../traces/index.js'
import { Confirmation } from './confirm.js'
import { locationOf } from './lines.js'
import { LogMatch } from './match.js'
import type { ConformFlags } from './options.js'
import { type LogFile, readLogFiles } from './records.js'
import type { ConformOutput, LogPropertyOutput } from './result.js'
import { SafetyJudgement } from './safety.js'
import { findStuck, stuckOutput } from './stuck.js'
import { type Counterexample, type LastSteps, recordLastSteps, shrinkViolation } from './traces.js'

export interface ConformRun {
  /** Its secrets are masked. */
  readonly output: ConformOutput
  readonly counterexamples: readonly Counterexample[]
  /** Draws the end of the longest run. Absent if no line was mapped. */
  readonly lastSteps: ((count: number) => LastSteps) | undefined
}

/** Throws `UsageError` for a mistake in the mapping or a file that cannot be read. Writes counterexamples only with `out`. */
export async function runConform(
  format: LogFormat,
  paths: readonly string[],
  flags: ConformFlags,
): Promise<ConformRun> {
  const twice = paths.find((path, i) => paths.indexOf(path) < i)
  if (twice !== undefined) throw new UsageError(`expected each file of the log once, got ${twice} twice`)
  const stop = stopControl(flags.timeLimit, 0)
  try {
    return await conformFiles(format, readLogFiles(paths), flags, stop)
  } finally {
    stop.release()
  }
}

export async function conformFiles(
  format: LogFormat,
  files: readonly LogFile[],
  flags: ConformFlags,
  stop: Pick<Stop, 'reason'>,
): Promise<ConformRun> {
  const suite = parseArgument('the first argument of logFormat', format.suite, SUITE_PARSER)
  const match = new LogMatch(suite, format.options, files, flags.states)
  const matched = await untilStopped(match.run(), stop)
  const { log, attempt, path } = match
  const stuck = path === undefined && attempt?.search.furthest[0] ? findStuck(attempt.space, attempt.search) : undefined
  const reached = (path ?? stuck?.path)?.at(-1)
  const judged = matched === 'valid' ? await judge(suite, match, flags, stop) : undefined
  const conformance = judged?.unconfirmed ?? matched
  const properties = judged?.properties ?? []
  const verdicts = [
    typeof conformance === 'string' ? conformance : 'unknown',
    ...properties.map(({ verdict }) => verdict),
  ] as const
  // A report may show a value without its name, so the whole log is searched.
  if (worst([...verdicts]) !== 'valid' || flags.html !== undefined || log.skipped.size > 0)
    for (const { texts } of files) for (const text of texts) rememberSecretsIn(JSON.parse(text))
  const output: ConformOutput = {
    verdict: worst([...verdicts]),
    conformance: verdicts[0],
    ...(typeof conformance !== 'string' && conformance),
    model: protocolName(suite.protocol),
    lines: attempt?.search.total ?? 0,
    matched: reached?.matched ?? 0,
    unloggedSteps: reached?.unlogged ?? 0,
    linesWithoutEvent: log.sequences.flat().filter((line) => attempt?.space.namesEvent(line) === false).length,
    states: attempt?.search.states ?? 0,
    skipped: Object.fromEntries(log.skipped),
    cutOff: files.flatMap(({ name, cutOff }) => (cutOff === undefined ? [] : `${name}:${cutOff}`)),
    ...(stuck && { stuck: stuckOutput(stuck, 'start' in format.options) }),
    safety: flags.safety,
    properties,
  }
  const shown = path ?? stuck?.path
  let confirmation: Confirmation | undefined
  const lastSteps = (count: number): LastSteps => {
    if (confirmation === undefined) {
      confirmation = new Confirmation(attempt!.space, shown!)
      for (const _ of confirmation.windows());
    }
    return recordLastSteps(confirmation, count, ENDS[output.conformance])
  }
  return { output: maskData(output), counterexamples: judged?.counterexamples ?? [], lastSteps: shown && lastSteps }
}

const ENDS = { valid: 'followed', invalid: 'impossible', unknown: 'undecided' } as const satisfies Record<
  Verdict,
  string
>

const VIOLATED_WITH_GUESSES =
  'it is violated in a run with operations that no line shows, and that had to be guessed; list them in workload, or log them'

const PAUSE_INTERVAL_MS = 50

/** Runs `work` to its end, or until it is stopped or meets a limit of the kernel. It pauses so that Ctrl-C and signals get through. */
async function untilStopped<Result>(
  work: Generator<void, Result>,
  stop: Pick<Stop, 'reason'>,
): Promise<Result | { readonly reason: string }> {
  for (let pausedAt = performance.now(); ;) {
    const reason = stop.reason()
    if (reason !== undefined) return { reason }
    try {
      const { done, value } = work.next()
      if (done) return value
    } catch (error) {
      if (error instanceof LimitExceeded || error instanceof TooManyOutcomes) return { reason: error.message }
      throw error
    }
    if (performance.now() - pausedAt > PAUSE_INTERVAL_MS) pausedAt = await setImmediate(performance.now())
  }
}

/** Confirms the matched run, and judges it. If that is stopped, every property without a violation is `unknown`. */
async function judge(
  suite: Suite,
  { attempt, path, hasGuesses }: LogMatch,
  flags: ConformFlags,
  stop: Pick<Stop, 'reason'>,
) {
  const { space } = attempt!
  const { protocol, configName, config } = space.system.cluster
  const isExpected = (property: AnyProperty): boolean =>
    ['violated', 'may-be-violated'].includes(expectationIn(suite, property, configName ?? config).type)
  const selected = propertiesFor(suite, configName ?? config).filter(
    (property) => flags.safety && isJudgedOnAnyRun(property) && !(flags.expected && isExpected(property)),
  )
  // The machine of the search is a copy without the constraint.
  const { machine } = protocol.definition
  const adapted = selected.map((property) => (machine ? propertyFor(machine, property) : property))
  const judgement = new SafetyJudgement(space, path!, adapted)
  const stopped = await untilStopped(judgement.run(), stop)
  const { confirmation, findings } = judgement
  const refused =
    confirmation.refusedAt === undefined
      ? undefined
      : path!.find(({ line }, i) => line && i >= confirmation.refusedAt!)?.line
  const unconfirmed = refused
    ? {
        reason: `the run that was found needs faults which the model cannot combine, by ${locationOf(refused)}; log the times and ids of more steps`,
      }
    : confirmation.isComplete
      ? undefined
      : { reason: `${stopped!.reason} before the run was confirmed and judged` }
  const counterexamples: Counterexample[] = []
  const modelFile = suite.file?.startsWith('file:') ? fileURLToPath(suite.file) : suite.file
  const save = traceSaver(suite, flags.out)
  const properties = adapted.map((property, i): LogPropertyOutput => {
    const [{ name }, finding] = [property, findings.get(property) ?? stopped ?? unconfirmed]
    if (!finding) return { name, verdict: 'valid' }
    if ('reason' in finding) return { name, verdict: 'unknown', reason: finding.reason }
    if (hasGuesses) return { name, verdict: 'unknown', reason: VIOLATED_WITH_GUESSES }
    const found = shrinkViolation(judgement, property, finding.steps, {
      modelFile,
      shouldStop: () => stop.reason() !== undefined,
    })
    const trace = found.beginsAt === undefined ? save(found.trace) : undefined
    counterexamples.push(found)
    const at = locationOf(confirmation.lineAfter(finding.steps)!)
    return {
      name,
      verdict: 'invalid',
      at,
      ...(isExpected(selected[i]!) && { expected: true }),
      ...(trace && { trace }),
    }
  })
  return { unconfirmed, properties, counterexamples }
}

/** A trace is written only if `faultline replay` can follow it, which it cannot beyond the constraint of a machine. */
function traceSaver({ protocol }: Suite, folder: string | undefined): (trace: Trace) => string | undefined {
  const free = outputNamer('trace')
  return (trace) => {
    rememberSecretsInTrace(trace)
    if (folder === undefined || !replays(trace, protocol)) return undefined
    const path = writeTrace(
      join(folder, free(folder, traceName(protocolName(protocol), 'log', trace.property.name))),
      trace,
    )
    if (holdsSecret(trace)) warnAboutSecretIn(path)
    return path
  }
}

function replays(trace: Trace, protocol: Suite['protocol']): boolean {
  const run = catchModelError(() => traceKind(trace).replayEnabled(trace, systemOf(trace, protocol)))
  return !(run instanceof Error) && run.taken.length === trace.steps.length
}
