/** Types for observers defined in their own file, where the role types cannot be inferred. */
import type { NodeId, OpId } from '../../kernel/index.js'

/** One event at one node. */
export interface ObservedStep<Message = unknown> {
  readonly node: NodeId
  readonly role: string
  readonly event: { readonly type: string }
  readonly before: unknown
  readonly after: unknown
  readonly sent: readonly { readonly message: Message }[]
  readonly completed: readonly { readonly operation: OpId; readonly type: 'ok' | 'fail' }[]
}

/** The operations that a step completed with `ok`. */
export const succeeded = (completed: ObservedStep['completed']): OpId[] =>
  completed.filter(({ type }) => type === 'ok').map(({ operation }) => operation)
