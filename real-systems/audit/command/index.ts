/** `audit`: plans it from files, decides its questions on worker threads, and reports the result. */
export { type AuditSection, groupAudit, partitionByKey, withoutLocations } from './groups.js'
export { auditJson } from './json.js'
export { AUDIT_MODES, AUDIT_OPTIONS, type AuditFlags } from './options.js'
export { type AuditPlan, auditPlan } from './plan.js'
export { createAuditPool } from './pool.js'
export type { AnswerAfterChange } from './repair.js'
export type { AuditOutput } from './result.js'
export { type AuditedPromise, Auditor, concludeAudit } from './run.js'
export {
  describeAdviceScope,
  describeDetection,
  describeOmissions,
  nameSubject,
  nameWithinServer,
  summarizeVerdicts,
  tabulateSettings,
} from './summary.js'
export {
  annotateViolation,
  describeFinding,
  describeRemedy,
  type FindingRow,
  isBoundedPass,
} from './wording.js'
