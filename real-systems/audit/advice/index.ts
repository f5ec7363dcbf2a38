/** Turns a change of settings into instructions for the audited deployment. */
import { type Change, changedSetup } from '../change.js'
import { adviserOf } from '../registry.js'
import type { SettingValue } from '../setting.js'
import type { AuditSubject } from '../subject.js'
import { type AdviceStep, manualStep } from './steps.js'

export type { AdviceStep } from './steps.js'

export interface ChangeInstructions {
  readonly steps: readonly AdviceStep[]
  /** Costs that the models do not measure: lost availability, disk space, flushes. */
  readonly costs: readonly string[]
}

export function adviseChange(subject: AuditSubject, change: Change): ChangeInstructions {
  const { steps, costs } = adviserOf(subject.setup.system)
  const upgrade = `Upgrade to ${subject.setup.system.title} ${change.upgrade} or later, following its upgrade notes.`
  return {
    steps: [...(change.upgrade === undefined ? [] : [manualStep(upgrade)]), ...steps(subject, change)],
    costs: [...new Set(Object.keys(change.settings).flatMap((name) => costs[name] ?? []))],
  }
}

export function applyChange(subject: AuditSubject, change: Change): AuditSubject {
  const settings = { ...adviserOf(subject.setup.system).inherited?.(subject, change), ...change.settings }
  return { ...subject, setup: changedSetup(subject.setup, { ...change, settings }) }
}

export const formatAssignment = (name: string, value: SettingValue): string =>
  `${name}=${value === '' || value === '*' ? `'${value}'` : value}`

/** Summarizes a change with the names of the subject's version: `acks=all and min.insync.replicas=2`. */
export function summarizeChange(subject: AuditSubject, { settings, upgrade }: Change): string {
  const { format = formatAssignment } = adviserOf(subject.setup.system)
  const assigned = Object.entries(settings)
    .map(([name, value]) => format(name, value, subject))
    .join(' and ')
  if (upgrade === undefined) return assigned
  const release = `${subject.setup.system.title} ${upgrade}`
  return assigned === '' ? `upgrade to ${release}` : `${assigned}, in ${release} or later`
}
