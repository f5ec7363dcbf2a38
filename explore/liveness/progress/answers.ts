/**
 * Judges the states whose history only awaits an answer, such as that of a transaction whose writes depend on its reads. Such
 * a state decides nothing if its run can go on, without further faults, to a history that passes. Otherwise it is undecided.
 */
import type { CheckResult, HistoryChecker } from '../../../checkers/index.js'
import type { State } from '../../../kernel/index.js'
import type { Judge } from '../../judging/judge.js'
import type { ProgressGoal } from './goal.js'
import { ProgressProbe } from './probe.js'

const NEVER_ANSWERED =
  'in some run, a transaction is never answered, and the verdict depends on what it wrote; list its writes with their values in the invocation'

export const awaitsAnswer = (result: CheckResult): boolean =>
  result.verdict === 'unknown' && result.awaitsAnswer === true

export class AnswerProbe {
  #probe: ProgressProbe | undefined

  constructor(
    readonly judge: Judge,
    readonly checker: HistoryChecker,
  ) {}

  /** Returns why the history of this state keeps the property from passing, unless that is a violation. */
  undecidedReason(state: State): string | undefined {
    const result = this.judge.verdict(this.checker, state)
    if (result.verdict !== 'unknown') return undefined
    if (!awaitsAnswer(result)) return result.reason
    this.#probe ??= new ProgressProbe(this.judge, () => this.#goal(), 'normal')
    return this.#probe.probe(state) === 'reachable' ? undefined : NEVER_ANSWERED
  }

  #goal(): ProgressGoal {
    return {
      isMet: (state) => this.judge.verdict(this.checker, state).verdict === 'valid',
      hasRead: () => false,
      goalReadsTime: () => false,
      mayGiveUp: false,
      mayRelyOn: () => true,
    }
  }
}
