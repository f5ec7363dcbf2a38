/** `audit` as a library function. */
import {
  asPrinted,
  type CallOptions,
  type FileUrl,
  libraryCall,
  type OptionsOf,
  optionTypes,
  parseArgument,
  parseCall,
} from '../../runner/options/index.js'
import { withinLimit } from '../../runner/workers/index.js'
import {
  AUDIT_OPTIONS,
  type AuditOutput,
  Auditor,
  auditJson,
  auditPlan,
  createAuditPool,
} from '../audit/command/index.js'

/** Options of `audit`. They match the flags of `faultline audit`. */
export interface AuditOptions extends CallOptions, OptionsOf<typeof AUDIT_OPTIONS> {}

/**
 * Checks which promises a real system keeps with the settings in its files.
 *
 *     const { promises } = await audit(['kafka@3.9', 'server.properties'], { assume: { acks: 'all' } })
 *
 * @param subject A system, settings files or folders, or a system followed by its files.
 * @throws UsageError if the files cannot be understood, or for an invalid option
 */
export async function audit(
  subject: string | FileUrl | readonly (string | FileUrl)[],
  options: AuditOptions = {},
): Promise<AuditOutput> {
  const call = parseCall('audit', options, AUDIT_OPTIONS)
  const words = parseArgument('the subject of audit', subject, optionTypes.words)
  return libraryCall(call, (flags, onProgress) =>
    createAuditPool(flags.workers).use((pool) => {
      const makePlan = async () => auditPlan(words, flags)
      return withinLimit(pool, [], flags, makePlan, async (plan, stop) =>
        asPrinted(auditJson(plan, await new Auditor(pool, plan, stop).all({ onProgress }))),
      )
    }),
  )
}
