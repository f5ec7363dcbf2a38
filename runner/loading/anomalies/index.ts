/** Leads from the name of an anomaly to the checks of shipped models that show it. */
export {
  type AnomalyMatch,
  findAnomaly,
  findMisspeltAnomaly,
  findRelatedViolations,
  type KnownViolation,
  listedAnomalyNames,
} from './known-violations.js'
