/** `faultline audit`: checks a real system's promises against its configuration. */

import { print, printJson } from '../../../cli/print.js'
import { styleOf } from '../../../cli/text/style.js'
import type { OutputFlags } from '../../../runner/options/index.js'
import { exitCodeOf } from '../../../runner/platform/index.js'
import { type WorkerPool, withinLimit } from '../../../runner/workers/index.js'
import { type AuditFlags, Auditor, auditJson, auditPlan, concludeAudit } from '../../audit/command/index.js'
import { auditText } from '../text/audit-text.js'

export async function auditCommand(
  words: readonly string[],
  flags: AuditFlags & OutputFlags,
  pool: WorkerPool,
): Promise<number> {
  const planned = async () => auditPlan(words, flags)
  return withinLimit(pool, [], flags, planned, async (plan, stop) => {
    const auditor = new Auditor(pool, plan, stop)
    const verdictsOnly = flags.quiet === true && !flags.json && !flags.markdown && flags.html === undefined
    const audited = await auditor.all({ show: flags.show, verdictsOnly })
    if (flags.markdown) {
      const pitfalls = await Promise.all(audited.map((each) => auditor.findPitfalls(each)))
      const { systemMarkdown } = await import('../text/system-reference.js')
      print(systemMarkdown(plan.subjects[0]!.setup, audited, pitfalls), flags)
      return exitCodeOf(stop.reason() === undefined ? 'valid' : 'unknown')
    }
    if (flags.html !== undefined) {
      const { writeAuditPages } = await import('../pages/audit-page.js')
      await writeAuditPages(flags.html, plan, audited)
    }
    if (flags.json) printJson(auditJson(plan, audited), flags)
    else print(auditText(plan, audited, flags, styleOf(flags)), flags)
    return exitCodeOf(concludeAudit(plan, audited))
  })
}
