/** Steps, commands and replies of the orchestrated saga. */
import { type Context as ContextOf, vocabulary } from '../../kernel/index.js'
import type { Config } from './configs.js'

/** The steps in order. The first two are compensatable, the third is the pivot, and the last is retriable. */
export const STEPS = ['charge', 'reserve', 'assign', 'cook'] as const
export type Step = (typeof STEPS)[number]
export const PIVOT: Step = 'assign'

export type Compensation = 'refund' | 'release'
export const compensationOf = (step: Step): Compensation | null =>
  step === 'charge' ? 'refund' : step === 'reserve' ? 'release' : null

export type Task = Step | Compensation

/** Commands carry the order id, which participants use as the idempotency key. */
type Command =
  | { type: 'charge'; order: string; amount: number }
  | { [T in Exclude<Step, 'charge'>]: { type: T; order: string } }[Exclude<Step, 'charge'>]
  /** `failures` counts the earlier attempts that failed, if there are any. */
  | { [T in Compensation]: { type: T; order: string; failures?: number } }[Compensation]

type Reply =
  | { type: 'done'; task: Task; order: string }
  | { type: 'refused'; task: Step; order: string; reason: string }
  /** A transient failure, without any effect. `failures` is that of the command. */
  | { type: 'failed'; task: Compensation; order: string; failures: number }

export interface OrchestratedSaga {
  role: 'orchestrator' | 'payment' | 'restaurant' | 'logistics'
  message: Command | Reply
  timer: 'retry' | 'deadline'
  /** `value` is the order id. Completes with the order's outcome when the saga ends. */
  operation: { f: 'order'; value: string }
  config: Config
  /** Picks the next compensation from the outstanding ones, which are listed in step order. */
  rules: { firstOf: (compensations: readonly Compensation[]) => Compensation | null }
}

export const words = vocabulary<OrchestratedSaga>()
export type Context = ContextOf<OrchestratedSaga>

export const participantOf = (task: Task, { nodes }: Context) =>
  task === 'charge' || task === 'refund'
    ? nodes.payment[0]!
    : task === 'assign'
      ? nodes.logistics[0]!
      : nodes.restaurant[0]!
