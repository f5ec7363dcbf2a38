/** Messages between Faultline and the supervisor process. */

export interface ProcessOwner {
  readonly uid?: number
  readonly gid?: number
}

export interface ProgramSpec extends ProcessOwner {
  readonly command: readonly [program: string, ...args: string[]]
  readonly cwd: string
  /** Added to a minimal environment. Secrets go here, because other users can read a command line. */
  readonly env?: Readonly<Record<string, string>>
  readonly input?: string
  /** Ends the main process at once. Its descendants always get SIGKILL. Default: SIGKILL. */
  readonly crashSignal?: NodeJS.Signals
}

export interface ProgramExit {
  /** `null` if the program was ended by a signal or could not be started. */
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  readonly stdout: string
  /** The end of both output streams. */
  readonly log: string
}

export type ProgramAction = 'pause' | 'resume' | 'crash' | 'log' | { readonly signal: NodeJS.Signals }

/** How a proxy recognises the node that opened a connection. */
export type SenderRule =
  | { readonly node: string }
  | {
      /** A case-insensitive regular expression. Its first group is a node's name, or a port that is exposed for it. */
      readonly pattern: string
      /** A sender that has sent more than this without a match is a client. */
      readonly withinBytes?: number
    }

export type NetworkRequest =
  | { readonly type: 'expose'; readonly target: string; readonly port: number; readonly sender: SenderRule }
  | { readonly type: 'isolate'; readonly node: string; readonly others: readonly string[] }
  | { readonly type: 'heal' }
  | { readonly type: 'count' }

/** `spawn` is answered when the program has exited. Its `id` is the `target` of later actions. */
export type SupervisorRequest =
  | { readonly spawn: ProgramSpec }
  | { readonly network: NetworkRequest }
  | { readonly target: number; readonly action: ProgramAction }

export interface SupervisorReply {
  readonly id: number
  readonly result?: unknown
  readonly error?: string
}
