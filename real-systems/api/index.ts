/** What real systems add to `faultline/api`. */
export { type AuditOptions, audit } from './audit.js'
export { type ClaimsOptions, checkClaims, compareSystems, type SystemsOptions } from './claims.js'
export { type RecordAndCheckOptions, recordAndCheck } from './record.js'
