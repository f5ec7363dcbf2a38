/** The result type of one shard of `check` or `history`. */
import type { Trace } from '../../traces/index.js'

/** The result of a call with the option `shard`, and the output of `--shard 3/8 --json`. Pass it to `merge` unchanged. */
export interface ShardOutput<Command extends 'check' | 'history' = 'check' | 'history'> {
  readonly kind: 'faultline-shard'
  readonly command: Command
  /** Such as `3/8`. */
  readonly shard: string
  readonly partial: true
  /** `invalid` if this shard found a violation that fails the whole run. Never `valid`: only `merge` can report a pass. */
  readonly verdict: 'invalid' | 'unknown'
  /** Why the shard stopped before the end of its work. `merge` refuses such a shard. */
  readonly interrupted?: string
  /** Errors of the model, or histories that could not be read. */
  readonly errors: readonly string[]
  /** Empty if there are more shards than work. */
  readonly work: readonly ShardWork[]
  /** The counterexamples that this shard shrank. Their model file is relative to its working directory. */
  readonly traces: readonly Trace[]
  readonly campaign: Campaign
  /** A digest of the findings, without timings. Every attempt at the same shard gives the same one. */
  readonly fingerprint: string
  /** The compressed intermediate results. Only the same build of Faultline can read them. */
  readonly data: string
  /** A digest of all other fields. */
  readonly checksum: string
}

export interface ShardWork {
  readonly name: string
  /** The range that the shard covered, such as `runs 500 to 999`. */
  readonly part: string
  /** The properties or checkers that this part violates, including expected violations. */
  readonly violated: readonly string[]
}

/** The run that was divided. Its shards agree on everything here except the paths. */
export interface Campaign {
  readonly version: string
  /** A digest of Faultline's own sources. */
  readonly build: string
  /** The options that affect the result. */
  readonly options: Readonly<Record<string, unknown>>
  /** Model files or histories. */
  readonly inputs: readonly CampaignFile[]
  /** For `history`: the file that exports the sequential specification. */
  readonly specification?: CampaignFile
  /** For `check`: the arguments. `input` is the index of the model file that an argument starts with. */
  readonly targets?: readonly { readonly input?: number; readonly name?: string }[]
  /** For `check` of a folder or a pattern: the indexes of the `inputs` that were found, and the compiled copies that were not checked. */
  readonly project?: { readonly inputs: readonly number[]; readonly copies: readonly string[] }
  /** For `check`: a digest of the configurations and properties that the arguments resolved to. */
  readonly plan?: string
}

export interface CampaignFile {
  /** Relative to the working directory of the shard. */
  readonly path: string
  /** Covers the content, and for a model also that of its local imports. */
  readonly digest: string
}
