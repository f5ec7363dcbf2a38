/** Lets a thread learn of every call of a machine's actions. */
import type { ActionInstance } from './actions.js'

export interface ActionListener {
  /** The name of the machine. */
  readonly model: string
  /** `variables` shows the state of the call until the listener returns. */
  onCall(action: ActionInstance, config: object, variables: object, isEnabled: boolean): void
}

/** A machine forgets its memoised results when its listener changes, so a new one misses no call that later work depends on. */
export const actionCalls: { listener: ActionListener | undefined } = { listener: undefined }
