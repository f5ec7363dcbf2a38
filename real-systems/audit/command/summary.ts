/** The parts of an audit report that cover a whole section: counts, versions, subjects, settings and files. */
import { count } from '../../../traces/render/index.js'
import { formatAssignment } from '../advice/index.js'
import type { AuditSubject, Setup } from '../index.js'
import { isNewerThanKnown } from '../reading/versions.js'
import { type AuditSection, collectFromSubjects, partitionByKey } from './groups.js'
import type { AuditedPromise } from './run.js'
import { isBoundedPass } from './wording.js'

export const nameSubject = ({ label }: AuditSubject): string => label || 'the default configuration'

/** Leaves out the server, which the heading names. */
export const nameWithinServer = ({ scopes }: AuditSubject): string =>
  scopes.flatMap(({ kind, name }) => (kind === 'server' ? [] : `${kind} ${name}`)).join(', ') || 'the server itself'

/** For example `3 of 4 promises hold, 1 is broken`. Each promise counts once per subject. */
export function summarizeVerdicts(audited: readonly AuditedPromise[]): string {
  const total = (verdict: string): number => audited.filter(({ answer }) => answer.verdict === verdict).length
  const clause = (many: number, state: string) => (many === 0 ? [] : [`${many} ${many === 1 ? 'is' : 'are'} ${state}`])
  const held = total('valid')
  const bounded = audited.filter(({ answer }) => isBoundedPass(answer)).length
  const subjects = new Set(audited.map(({ subject }) => subject)).size
  const notes = [
    ...(subjects > 1 ? [`over ${subjects} subjects`] : []),
    ...(bounded > 0 ? [`${bounded} ${bounded === 1 ? 'pass is' : 'passes are'} bounded`] : []),
  ]
  const counts = [
    `${held} of ${count(audited.length, 'promise')} ${held === 1 || audited.length === 1 ? 'holds' : 'hold'}`,
    ...clause(total('invalid'), 'broken'),
    ...clause(total('unknown'), 'undecided'),
  ]
  return audited.length === 0
    ? 'no promise was checked'
    : counts.join(', ') + (notes.length === 0 ? '' : ` (${notes.join('; ')})`)
}

export const describeDetection = ({ subjects }: AuditSection): string[] =>
  collectFromSubjects(subjects, ({ setup: { system, version }, versionSource: source, alternatives }) => {
    const { newest } = system.versions
    return [
      ...(source === 'newest'
        ? [
            `No version is stated, so verdicts cover ${alternatives[0]?.setup.version ?? version} to ${version}. Defaults and changes are those of ${version}; name yours as ${system.name}@<version>.`,
          ]
        : []),
      ...(typeof source === 'object' ? [`The version is taken from ${source.file}:${source.line}.`] : []),
      ...(isNewerThanKnown(version, system)
        ? [`The newest known version is ${newest}: its defaults are assumed.`]
        : []),
    ]
  })

/** Lists the promises that were left out for what the files lack. `isFull` adds those that do not apply or were not required. */
export function describeOmissions({ omitted }: AuditSection, isFull = true): string[] {
  const isOnRequest = ({ subject, promise, answer }: AuditedPromise): boolean =>
    subject.omissions[promise.name]?.join('; ') === answer.reason
  return partitionByKey(
    omitted.filter((each) => isFull || isOnRequest(each)),
    ({ answer }) => answer.reason,
  ).map((group) => {
    const names = [...new Set(group.map(({ promise }) => promise.name))].join(', ')
    const { reason } = group[0]!.answer
    return isOnRequest(group[0]!)
      ? `Since ${reason}, only --require checks ${names}.`
      : `Not asked (${names}): ${reason}.`
  })
}

export interface SettingRow {
  readonly name: string
  readonly assignment: string
  readonly origin: string
}

function describeOrigin({ origins, defaultSources }: Setup, name: string): string {
  const origin = origins[name]!
  if (typeof origin === 'object') return `${origin.file}:${origin.line}`
  return origin === 'default' && name in defaultSources ? `default of ${defaultSources[name]}` : origin
}

/** Returns one row per distinct value of each setting. */
export const tabulateSettings = ({ subjects }: AuditSection): SettingRow[] =>
  Object.keys(subjects[0]!.setup.values).flatMap((name) =>
    partitionByKey(subjects, ({ setup }) => setup.values[name]).map((group) => {
      const [first, ...others] = collectFromSubjects(group, ({ setup }) => [describeOrigin(setup, name)])
      const origin =
        others.length === 0
          ? first!
          : `${first} and ${others.length === 1 ? others[0] : `${others.length} other places`}`
      return { name, assignment: formatAssignment(name, group[0]!.setup.values[name]!), origin }
    }),
  )

/** Advice names files and topics, so the steps of a group's first subject may not fit the others verbatim. */
export function describeAdviceScope(group: readonly AuditedPromise[]): string | undefined {
  const stepsOf = ({ repair }: AuditedPromise): string =>
    JSON.stringify(typeof repair === 'object' && repair.advice.steps)
  const first = stepsOf(group[0]!)
  return group.every((each) => stepsOf(each) === first)
    ? undefined
    : `The steps are for ${nameSubject(group[0]!.subject)}; --json has those of each subject.`
}
