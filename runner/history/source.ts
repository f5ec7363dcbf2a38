/** Where the operations of one history are read from. */

export interface HistorySource {
  /** The path as given, which reports use. */
  readonly name: string
  /** The path that is read. It can differ from `name` if that is a folder. */
  readonly file: string
  /** The history itself, if it is in memory. `file` is then only a name. */
  readonly content?: Uint8Array
  /** One file per session (Cobra) or client (etcd). */
  readonly logs?: readonly string[]
  /** Another log of the same run, which is read only if `file` lacks results. */
  readonly resultsFile?: string | undefined
  /** Recorded data beside the operations that no checker reads. */
  readonly unchecked?: string
  /** Notes on which files were selected or combined. */
  readonly notes: readonly string[]
}
