/** Messages between a simulation and the thread that owns its server. */
import type { RecordedStep, ServerContents, ServerInput, ServerRecords, ServerStep } from './driver.js'

/** Brings the server to a state, and then applies an input or reads the rows. */
export interface ServerJob {
  readonly resets: boolean
  readonly replays: readonly RecordedStep[]
  readonly task: { readonly input: ServerInput; readonly origin: string } | 'start' | 'contents' | 'records' | 'none'
}

export interface ServerStart {
  readonly version: string
  readonly initial: ServerStep
}

export type ServerAnswer =
  | { readonly result: ServerStep | ServerStart | ServerContents | ServerRecords | null }
  /** `isExpected` if the message is for the user; otherwise it is a stack trace. */
  | {
      readonly error: string
      readonly isExpected: boolean
      readonly isFatal: boolean
      readonly isMissingTool: boolean
      readonly isTransient: boolean
      readonly isUnsupported: boolean
    }
