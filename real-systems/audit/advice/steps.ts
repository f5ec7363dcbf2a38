/** The steps that apply a change to a running system. */
import type { Change } from '../change.js'
import type { SettingValue } from '../setting.js'
import type { AuditSubject, SubjectScope } from '../subject.js'

export interface AdviceStep {
  /** `edit`: lines for a configuration file. `manual`: only an instruction. Otherwise the language of the commands. */
  readonly kind: 'edit' | 'manual' | 'shell' | 'sql' | 'cql' | 'redis'
  readonly text: string
  /** Lines to copy verbatim, except for `<placeholders>`. */
  readonly lines: readonly string[]
  /** The file to edit, if it is one of the audited files. */
  readonly file?: string
  /** Kind of the operator's resource into which the lines are merged. */
  readonly resource?: string
  /** Line of the setting to replace. Absent if the lines are to be added. */
  readonly line?: number
  /** Servers to apply the step to. Default: the primary, or the cluster as a whole. */
  readonly on?: 'replicas' | 'all' | 'sentinels'
  /** Strings that the output of the commands must contain before the next step is safe. */
  readonly until?: readonly string[]
}

export interface Adviser {
  /** Returns the steps in a safe order. */
  readonly steps: (subject: AuditSubject, change: Change) => AdviceStep[]
  /** Costs that the models do not measure, by changed setting. */
  readonly costs: Readonly<Record<string, string>>
  /** Formats a setting for the summary. Default: `name=value`. */
  readonly format?: (name: string, value: SettingValue, subject: AuditSubject) => string
  readonly inherited?: (subject: AuditSubject, change: Change) => Change['settings']
}

export type SettingEntry = readonly [name: string, value: SettingValue]

export const manualStep = (text: string): AdviceStep => ({ kind: 'manual', text, lines: [] })

/** Returns one step, or none if there are no lines. */
export const stepWithLines = (
  kind: AdviceStep['kind'],
  text: string,
  lines: readonly string[],
  details: Partial<AdviceStep> = {},
): AdviceStep[] => (lines.length === 0 ? [] : [{ kind, text, lines, ...details }])

export const findScopeName = ({ scopes }: AuditSubject, kind: SubjectScope['kind']): string | undefined =>
  scopes.find((scope) => scope.kind === kind)?.name

/** Returns the changed settings among `names`, in the order of `names`. */
export const pickChanged = ({ settings }: Change, names: readonly string[]): SettingEntry[] =>
  names.flatMap((name) => (name in settings ? [[name, settings[name]!] as const] : []))

/** Quotes the parts of a dotted SQL or CQL name that `plain` does not match. */
export const quoteQualifiedName = (name: string, quote: '"' | '`', plain = /^\w+$/): string =>
  name
    .split('.')
    .map((part) => (plain.test(part) ? part : quote + part.replaceAll(quote, quote + quote) + quote))
    .join('.')

export const nestYaml = (path: string, lines: readonly string[]): string[] =>
  lines.length === 0
    ? []
    : path.split('.').reduceRight((inner, key) => [`${key}:`, ...inner.map((line) => `  ${line}`)], [...lines])

/** An operator reverts changes that are made behind its back, so they belong in its resource. `lines` go below `spec`. */
export const mergeIntoResource = (resource: string, lines: readonly string[], remark = ''): AdviceStep[] =>
  stepWithLines('edit', `Merge into the ${resource} resource${remark}, and apply it`, nestYaml('spec', lines), {
    resource,
  })

/** Completes the edits of an RDS parameter group. */
export function applyToRds(edits: readonly AdviceStep[], needsStandby: boolean): AdviceStep[] {
  const text = 'RDS manages synchronous replication itself. In the instance, set'
  return [
    ...edits,
    ...stepWithLines('edit', text, needsStandby ? ['multi_az = true'] : []),
    manualStep('Apply the plan.'),
  ]
}

export function nestSettings(path: string, entries: readonly SettingEntry[]): string[] {
  const lines = entries.map(([name, value]) => `${name}: ${JSON.stringify(String(value))}`)
  return nestYaml(path, lines)
}
