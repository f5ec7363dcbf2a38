/** Lets a thread learn of every call of a machine's actions. */
import type { ActionInstance } from './actions.js'

export type Repeat = (call: () => unknown) => void

export interface ActionListener {
  /** The name of the machine. */
  readonly model: string
  /**
   * `variables` shows the state of the call until the listener returns. `repeat` runs a function once for each combination of
   * choices that the call followed. It is absent if the action built a wide list, which is too costly to build again.
   */
  onCall(
    action: ActionInstance,
    config: object,
    variables: object,
    isEnabled: boolean,
    repeat: Repeat | undefined,
  ): void
}

/** A machine forgets its memoised results when its listener changes, so a new one misses no call that later work depends on. */
export const actionCalls: { listener: ActionListener | undefined } = { listener: undefined }
