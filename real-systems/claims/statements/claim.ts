/** A claim about distributed systems as data: what people believe, and the checks that decide it. It stores no verdict. */
import type { ExperimentName } from './data/index.js'

/** In the order of the tour. */
export const TOPICS = {
  cap: 'CAP and PACELC',
  consistency: 'Consistency models',
  replication: 'Replication',
  partitioning: 'Partitioning',
  joins: 'Joins',
  delivery: 'Checkpoints and delivery',
  failures: 'Failures',
  consensus: 'Consensus',
  transactions: 'Distributed transactions',
  time: 'Clocks and event time',
} as const

export type Topic = keyof typeof TOPICS

export const TUTORIAL = 'Distributed Systems for Data Engineers'

const SECTIONS = {
  introduction: 'introduction',
  cap: 'CAP theorem',
  consistency: 'consistency models',
  replication: 'replication',
  partitioning: 'partitioning and sharding',
  joins: 'distributed joins',
  faults: 'fault tolerance',
  consensus: 'consensus protocols',
  sagas: 'saga pattern',
  clocks: 'clocks',
  scenarios: 'workplace scenarios',
  summary: 'key takeaways',
} as const

/** A paraphrase says no more than the tutorial does. Folklore is a common belief that the tutorial does not state. */
export type Origin =
  { readonly kind: 'paraphrase'; readonly source: string; readonly section: string } | { readonly kind: 'folklore' }

export const FOLKLORE: Origin = { kind: 'folklore' }

export const paraphrase = (section: keyof typeof SECTIONS): Origin => ({
  kind: 'paraphrase',
  source: TUTORIAL,
  section: SECTIONS[section],
})

/** Marks a result that the model assumes, so that its checks illustrate the source and do not confirm it. */
export interface Documented {
  /** Completes "The model assumes that". */
  readonly assumes: string
  readonly source: string
  readonly url: string
}

/** Texts are plain sentences; `backticks` mark code. Whatever is measured comes from the checks, not from the texts. */
export interface Claim {
  readonly id: string
  readonly topic: Topic
  /** The belief, in one sentence of our own. It is never a quotation. */
  readonly says: string
  readonly origin: Origin
  /** A product is named only if the deciding checks use its own model. */
  readonly systems: readonly string[]
  /** Widely repeated: if it is wrong, it comes first. */
  readonly isPopular?: true
  /** The actual behaviour. Every claim with evidence has it. */
  readonly happens?: string
  /** The practical advice. Every claim with evidence has it. */
  readonly advice?: string
  /** The first counterexample that refutes or limits the claim is the one that its story shows. */
  readonly evidence: readonly ClaimEvidence[]
  /**
   * The safeguards of the supporting models that the claim names or takes for granted: a planted bug that removes one
   * (`protocol/variant`), a setting (`protocol.field`), or a `protocol` that the claim names as a whole, which covers
   * its planted bugs. Every other safeguard needs evidence made by `requires`.
   */
  readonly includes?: readonly string[]
  /** The part of the claim that no model decides, and why. */
  readonly open?: string
  readonly documented?: Documented
}

/**
 * The bearing of a check on its claim when it ends as expected. One check that `refutes` makes the claim refuted. Otherwise one
 * that `limits` it, by a situation in which it is false, makes it conditional. With only `supports`, it holds, or is partial if it
 * has an `open` part. `repairs` shows that the advice works, and `explains` gives background; neither affects the verdict.
 */
export type Bearing = 'supports' | 'refutes' | 'limits' | 'repairs' | 'explains'

export interface ClaimEvidence {
  readonly bearing: Bearing
  /** The situation that is checked, not the result: `acks=1, and the leader crashes`. */
  readonly situation: string
  readonly check: Check
  /** The situation is the example that the tutorial gives for the claim. It comes first. */
  readonly isExample?: true
  /** What the claim needs and does not name, and what the check leaves out. */
  readonly safeguard?: string
}

/** `reached` is for `sometimes` properties. */
export type Result = 'holds' | 'violated' | 'reached'

export type Check = ModelCheck | DataCheck | LatencyCheck | AvailabilityCheck | PartitionCheck

/** That a property is violated in a run that begins with a partition which never heals. */
export interface PartitionCheck {
  readonly kind: 'partition'
  readonly target: string
  readonly property: string
  readonly config: string
  /** One side of the partition. */
  readonly cutOff: readonly string[]
  readonly expected: 'violated'
}

/** That every operation succeeds during a partition that never heals. */
export interface AvailabilityCheck {
  readonly kind: 'availability'
  readonly target: string
  readonly config?: string | object
  /** One side of the only partition to try. Default: every partition. */
  readonly cutOff?: readonly string[]
  readonly expected: 'holds' | 'violated'
}

/** That an operation waits for more messages in a row in the `strong` configuration than in the `weak` one. */
export interface LatencyCheck {
  readonly kind: 'latency'
  readonly target: string
  readonly operation: string
  readonly weak: string | object
  readonly strong: string | object
  readonly expected: 'holds'
}

/** An experiment on generated data, or a calculation. */
export interface DataCheck {
  readonly kind: 'data'
  readonly experiment: ExperimentName
  readonly expected: 'holds' | 'violated'
}

export interface ModelCheck extends ModelOptions {
  readonly kind: 'model'
  /** `protocol`, `protocol/variant`, or `examples/file.ts/suite`. */
  readonly target: string
  readonly property: string
  readonly expected: Result
}

export interface ModelOptions {
  /** As `--config`: a name, or fields that replace those of the first configuration. */
  readonly config?: string | object
  readonly faults?: Readonly<Record<string, number>>
  /** More random runs than usual for a property that holds, where a violation would be rare. */
  readonly runs?: number
  /** Visit every state, as `faultline exhaust` does, instead of sampling runs. */
  readonly exhaust?: true
}

const modelCheck =
  (expected: Result) =>
  (target: string, property: string, options: ModelOptions = {}): ModelCheck => ({
    kind: 'model',
    target,
    property,
    expected,
    ...options,
  })

export const holds = modelCheck('holds')
export const violated = modelCheck('violated')
export const reached = modelCheck('reached')

const availabilityCheck =
  (expected: AvailabilityCheck['expected']) =>
  (target: string, options: Pick<AvailabilityCheck, 'config' | 'cutOff'> = {}): AvailabilityCheck => ({
    kind: 'availability',
    target,
    expected,
    ...options,
  })

export const available = availabilityCheck('holds')
export const unavailable = availabilityCheck('violated')

export const violatedInPartition = (
  target: string,
  property: string,
  options: Pick<PartitionCheck, 'config' | 'cutOff'>,
): PartitionCheck => ({ kind: 'partition', target, property, expected: 'violated', ...options })

export const onData = (experiment: ExperimentName, expected: DataCheck['expected']): DataCheck => ({
  kind: 'data',
  experiment,
  expected,
})

export const slower = (
  target: string,
  operation: string,
  configs: Pick<LatencyCheck, 'weak' | 'strong'>,
): LatencyCheck => ({ kind: 'latency', target, operation, ...configs, expected: 'holds' })

const evidence =
  (bearing: Bearing) =>
  (situation: string, check: Check): ClaimEvidence => ({ bearing, situation, check })

export const supports = evidence('supports')
export const refutes = evidence('refutes')
export const limits = evidence('limits')
export const repairs = evidence('repairs')
export const explains = evidence('explains')

/** An exception that arises when a safeguard of the model is removed. The verdict names the safeguard. */
export const requires = (safeguard: string, situation: string, check: ModelCheck): ClaimEvidence => ({
  ...limits(situation, check),
  safeguard,
})

export const example = (given: ClaimEvidence): ClaimEvidence => ({ ...given, isExample: true })
