/** Finds the smallest change of settings that keeps a broken promise, and its effect on the other promises. */
import { adviseChange, applyChange, type ChangeInstructions } from '../advice/index.js'
import {
  type AnyPromise,
  type AuditSubject,
  type Change,
  changesFor,
  findSettingConflict,
  whyInapplicable,
} from '../index.js'
import type { AuditAnswer } from './answer.js'

export type PromiseOracle = (promise: AnyPromise, subject: AuditSubject) => Promise<AuditAnswer>

export interface AnswerAfterChange {
  readonly change: Change
  readonly answer: AuditAnswer
}

export interface Repair extends AnswerAfterChange {
  readonly advice: ChangeInstructions
  /** Promises that hold now and are broken after the change. */
  readonly breaks: readonly AnyPromise[]
  /** Promises that hold now and are undecided after the change. */
  readonly unsettles: readonly AnyPromise[]
  /** Broken promises whose own change stops working if this one is made too. */
  readonly undoes: readonly AnyPromise[]
  /** Consecutive messages that each operation waits for. Empty if the model has no clients. */
  readonly latency: readonly { readonly operation: string; readonly before: number; readonly after: number }[]
}

export async function findChange(
  oracle: PromiseOracle,
  promise: AnyPromise,
  subject: AuditSubject,
): Promise<AnswerAfterChange | undefined> {
  const broken = await oracle(promise, subject)
  for (const change of changesFor(subject.setup, promise)) {
    const answer = await oracle(promise, applyChange(subject, change))
    // The check must be at least as thorough as the one that found the violation.
    const isThorough = answer.isComplete || answer.steps >= broken.steps || broken.randomRuns > 0
    if (answer.verdict === 'valid' && isThorough) return { change, answer }
  }
  return undefined
}

/** `proposals` has the change for each broken promise of the subject, including this one. */
export async function assessChange(
  oracle: PromiseOracle,
  promise: AnyPromise,
  subject: AuditSubject,
  proposals: ReadonlyMap<AnyPromise, AnswerAfterChange>,
): Promise<Repair> {
  const { change, answer } = proposals.get(promise)!
  const changed = applyChange(subject, change)
  const affected = subject.setup.system.promises.filter(
    (other) =>
      whyInapplicable(other, changed.setup) === undefined &&
      questionKey(other, subject) !== questionKey(other, changed),
  )
  const verdicts = await Promise.all(
    affected.map(async (other) =>
      (await oracle(other, subject)).verdict === 'valid' ? (await oracle(other, changed)).verdict : undefined,
    ),
  )
  const undoes: AnyPromise[] = []
  for (const [other, proposal] of proposals) {
    const both = applyChange(applyChange(subject, proposal.change), change)
    if (findSettingConflict(both.setup) !== undefined || (await oracle(other, both)).verdict === 'invalid')
      undoes.push(other)
  }
  const latency = Object.entries((await oracle(promise, subject)).latencies ?? {}).flatMap(([operation, before]) => {
    const after = answer.latencies?.[operation]
    return after === undefined ? [] : [{ operation, before, after }]
  })
  return {
    change,
    answer,
    advice: adviseChange(subject, change),
    breaks: affected.filter((_, i) => verdicts[i] === 'invalid'),
    unsettles: affected.filter((_, i) => verdicts[i] === 'unknown'),
    undoes,
    latency,
  }
}

const questionKey = (promise: AnyPromise, { setup }: AuditSubject): string =>
  JSON.stringify(promise.question(setup.values, setup.version))
