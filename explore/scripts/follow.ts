/** Judges a script: binds its lines to a system, searches for a run that follows them, and says what came of it. */

import { declarationOf, locationSuffix } from '../../kernel/guards/index.js'
import { ModelError, type Run, type State, type System } from '../../kernel/index.js'
import { type AnyScript, lineLocation } from '../../properties/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { explanationFields } from '../../traces/explanation/index.js'
import { recordTrace, type Trace, traceProperty } from '../../traces/index.js'
import { withoutStartStep } from '../../traces/machine/index.js'
import { count } from '../../traces/render/index.js'
import { guardedFields } from '../judging/explanation/index.js'
import type { Judge } from '../judging/judge.js'
import type { UnknownCause, UnknownVerdict } from '../judging/unknown-cause.js'
import { type PathStep, pathOf } from '../random/guided/index.js'
import type { LineError, LineObstacle, ScriptDialect } from './dialect.js'
import { explainScript } from './explain.js'
import { MachineDialect } from './machine-dialect.js'
import { ProtocolDialect } from './protocol-dialect.js'
import { ScriptSearch, type SearchOutcome } from './search.js'
import type { BoundScript, SearchLine } from './steps.js'

/** `failedLine` counts from 1. It is the first line that no way was found to follow. */
export type ScriptVerdict =
  | { readonly verdict: 'valid' }
  | {
      readonly verdict: 'invalid'
      readonly reason: string
      readonly failedLine: number
      readonly pendingTimers?: readonly string[]
    }
  | (UnknownVerdict & { readonly failedLine?: number })

/** Plain data, so it can cross threads. */
export interface ScriptResult {
  readonly verdict: ScriptVerdict
  /** The run that follows the script, or else the lines before the one that failed. */
  readonly path: readonly PathStep[]
  readonly trace: Trace
}

interface FollowOptions {
  readonly states: number
  readonly modelFile: string | null
  readonly shouldStop?: () => boolean
  /** Changes only the order of the search. */
  readonly patience?: number | undefined
  /** Returns a reason not to trust a verdict that the search has reached, if there is one. */
  readonly findDoubt?: (verdict: 'valid' | 'invalid') => string | undefined
}

/** The conditions of a script's lines, each as a `sometimes`. */
export const conditionsOfScript = ({ lines }: AnyScript): AnyProperty[] =>
  lines.flatMap((line) => ('until' in line ? line.until : []))

const dialectOf = (system: System): ScriptDialect =>
  system.cluster.protocol.definition.machine ? new MachineDialect(system) : new ProtocolDialect(system)

/** Deterministic. Throws `ModelError` for a name that the model does not have, and if a handler fails. */
export function followScript(judge: Judge, script: AnyScript, options: FollowOptions): ScriptResult {
  const { states, modelFile, shouldStop = () => false, findDoubt, patience } = options
  const follower = new Follower(judge, script)
  const outcome = new ScriptSearch(follower, patience).run(states, shouldStop)
  const found = follower.verdictOf(outcome, states)
  const doubt = found.verdict === 'unknown' ? undefined : findDoubt?.(found.verdict)
  const verdict = doubt === undefined ? found : withDoubt(found, doubt)
  const explain = () => explanationFields(explainScript(script, follower, outcome, verdict))
  const trace = scriptTrace(outcome.run, script, verdict, modelFile, guardedFields(explain))
  return { verdict, path: pathOf(outcome.run), trace }
}

function withDoubt(found: ScriptVerdict, doubt: string): ScriptVerdict {
  if (found.verdict === 'invalid') return notFollowed(found.failedLine, 'undecided', doubt)
  return { verdict: 'unknown', cause: 'undecided', reason: `the run that was found may not follow it: ${doubt}` }
}

const notFollowed = (failedLine: number, cause: UnknownCause, why: string): ScriptVerdict => ({
  verdict: 'unknown',
  cause,
  reason: `line ${failedLine} was not followed: ${why}`,
  failedLine,
})

class Follower implements BoundScript {
  readonly system: System
  readonly dialect: ScriptDialect
  readonly lines: readonly SearchLine[]
  /** The first answer of a condition that was neither true nor false. */
  #unanswered: string | undefined
  /** By line: the timers that were set in some state of a flow, and that it did not let fire. */
  readonly #pendingTimers: readonly Set<string>[]

  constructor(
    judge: Judge,
    private readonly script: AnyScript,
  ) {
    this.system = judge.system
    this.dialect = dialectOf(judge.system)
    this.#pendingTimers = script.lines.map(() => new Set())
    this.lines = script.lines.map((line, i): SearchLine => {
      if ('pattern' in line) return this.dialect.eventFilter(line.pattern, this.#refusal(i))
      const isOver = (state: State): boolean => {
        const answer = judge.answer(line.until, state)
        if (typeof answer === 'string') this.#unanswered ??= `the condition of line ${i + 1} gave no answer (${answer})`
        for (const timer of this.dialect.pendingTimers(state, line.among)) this.#pendingTimers[i]!.add(timer)
        return answer === true
      }
      return { ...this.dialect.flowFilter(line.among, this.#refusal(i)), isOver }
    })
  }

  #refusal(index: number): LineError {
    const { script } = this
    return (problem) =>
      new ModelError(lineLocation(script.name, index), problem + locationSuffix(declarationOf(script)?.location))
  }

  verdictOf({ end, sampled, run, lineEnds, statesOfLine }: SearchOutcome, statesMax: number): ScriptVerdict {
    if (end === 'followed') return { verdict: 'valid' }
    const { dialect } = this
    const [line, failedLine] = [this.script.lines[lineEnds.length]!, lineEnds.length + 1]
    if (end === 'stop') return notFollowed(failedLine, 'interrupted', 'the search was stopped')
    const obstacle =
      'pattern' in line ? dialect.findObstacle(line.pattern, run.last, this.#refusal(lineEnds.length)) : undefined
    if (obstacle?.doubt !== undefined) return notFollowed(failedLine, obstacle.doubt, obstacle.text)
    // A state in which a condition throws counts as one that does not satisfy it, which is only a guess.
    if (this.#unanswered !== undefined) return notFollowed(failedLine, 'undecided', this.#unanswered)
    if (end === 'states') {
      const limit = `the search ended at ${count(statesMax, 'state')}; narrow the lines with among, or raise --states`
      return notFollowed(
        failedLine,
        'limit',
        obstacle === undefined ? limit : `${obstacle.text} in the run shown, and ${limit}`,
      )
    }
    if (sampled !== undefined)
      return notFollowed(failedLine, 'limit', `${sampled} has too many outcomes to try them all; narrow its choices`)
    if (dialect.limit !== undefined) return notFollowed(failedLine, 'limit', dialect.limit.text)
    const why =
      'pattern' in line
        ? impossibleEventText(dialect.patternText(line.pattern), statesOfLine, obstacle)
        : impossibleFlowText(statesOfLine)
    const reason = `line ${failedLine} is impossible: ${why}`
    const pendingTimers = [...this.#pendingTimers[lineEnds.length]!].sort()
    if (pendingTimers.length === 0) return { verdict: 'invalid', reason, failedLine }
    const condition = `if no timer fires (pending: ${pendingTimers.join(', ')})`
    return { verdict: 'invalid', reason: `${reason}, ${condition}`, failedLine, pendingTimers }
  }
}

/** The obstacle is that of the run that is shown. Others may have another. */
function impossibleEventText(event: string, ways: number, obstacle: LineObstacle | undefined): string {
  if (ways === 1) return `${event} cannot happen there${obstacle === undefined ? '' : `, because ${obstacle.text}`}`
  const first = obstacle === undefined ? '' : `; in the one shown, ${obstacle.text}`
  return `${event} can happen in none of the ${count(ways, 'state')} that the lines before it lead to${first}`
}

const impossibleFlowText = (states: number): string =>
  states === 1
    ? 'its condition is false, and it allows no step that changes anything'
    : `its condition holds in none of the ${count(states, 'state')} that it can reach`

function scriptTrace(
  run: Run,
  script: AnyScript,
  found: ScriptVerdict,
  modelFile: string | null,
  explanation: Pick<Trace, 'why' | 'explanation'>,
): Trace {
  const end = ({ valid: 'followed', invalid: 'impossible', unknown: 'undecided' } as const)[found.verdict]
  return withoutStartStep(
    recordTrace(run, {
      modelFile,
      property: traceProperty(script),
      verdict: 'holds',
      minimality: 'unshrunk',
      origin: { seed: null, run: null, steps: run.length, script: end },
      ...explanation,
    }),
  )
}
