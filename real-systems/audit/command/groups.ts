/** Groups the verdicts of an audit, so that servers and subjects with the same findings are printed once. */
import type { AuditSubject } from '../index.js'
import type { AuditPlan } from './plan.js'
import { type AuditedPromise, selectDecisive } from './run.js'
import { listAssumptions, listDependencies, listHazards } from './wording.js'

/** The results for one server, or for several that have the same results. */
export interface AuditSection {
  readonly title: string
  /** Each server as `file#name`, which is how `--exclude` takes it. */
  readonly servers: readonly string[]
  readonly remarks: readonly string[]
  /** Files that were used, and settings that were not. */
  readonly files: readonly string[]
  readonly others: readonly string[]
  readonly subjects: readonly AuditSubject[]
  /** Verdicts to report, by promise. Those in one group differ only in their subject and its advice. */
  readonly groups: readonly (readonly AuditedPromise[])[]
  /** Promises that do not apply or were not required. */
  readonly omitted: readonly AuditedPromise[]
}

export const partitionByKey = <T>(items: readonly T[], keyOf: (item: T) => unknown): T[][] => [
  ...Map.groupBy(items, keyOf).values(),
]

export const collectFromSubjects = (
  subjects: readonly AuditSubject[],
  pick: (subject: AuditSubject) => readonly string[],
): string[] => [...new Set(subjects.flatMap(pick))]

/** Each subject cites its own lines, which must not keep equal findings apart. */
export const withoutLocations = (text: string): string => text.replace(/ \([^()]*:\d+\)/g, '')

function findingKey(audited: AuditedPromise): string {
  const { answer, repair, subject, promise } = audited
  const change = typeof repair === 'object' && [
    repair.change,
    subject.platform,
    repair.advice.steps.length,
    [repair.breaks, repair.unsettles, repair.undoes].map((promises) => promises.map(({ name }) => name)),
  ]
  const details = [answer.question, change, listDependencies(audited), listAssumptions(audited), listHazards(audited)]
  return withoutLocations(JSON.stringify([subject.title, promise.name, answer.verdict, answer.reason ?? details]))
}

export function groupAudit(plan: AuditPlan, audited: readonly AuditedPromise[]): AuditSection[] {
  const decisive = new Set(selectDecisive(plan, audited))
  const isReported = (each: AuditedPromise): boolean => decisive.has(each) || (each.applies && each.isSelected)
  const servers = partitionByKey(audited, ({ subject: { title, server } }) => `${title} ${server}`)
  return partitionByKey(servers, (own) => [...new Set(own.map(findingKey))].join()).map((alike) => {
    const all = alike.flat()
    const subjects = [...new Set(all.map(({ subject }) => subject))]
    const byPromise = partitionByKey(all, ({ promise }) => promise)
    return {
      title: subjects[0]!.title,
      servers: collectFromSubjects(subjects, ({ server }) => (server === undefined ? [] : [server])),
      remarks: collectFromSubjects(subjects, ({ setup }) => setup.remarks),
      files: collectFromSubjects(subjects, ({ files }) => files),
      others: collectFromSubjects(subjects, ({ setup }) => setup.others),
      subjects,
      groups: byPromise.flatMap((some) => partitionByKey(some.filter(isReported), findingKey)),
      omitted: all.filter((each) => !isReported(each)),
    }
  })
}
