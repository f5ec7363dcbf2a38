/** Common claims about distributed systems, and the checks that decide them. */
export { claims } from './catalogue.js'
export {
  type AvailabilityCheck,
  type Bearing,
  type Check,
  type Claim,
  type ClaimEvidence,
  type DataCheck,
  type Documented,
  type LatencyCheck,
  type ModelCheck,
  type PartitionCheck,
  type Result,
  TOPICS,
  TUTORIAL,
} from './claim.js'
