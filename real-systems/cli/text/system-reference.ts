/** The settings and promises of a real system: for `faultline list <system>`, and as its page in the docs. */

import type { SystemReference } from '../../../cli/commands/list.js'
import type { Style } from '../../../cli/text/style.js'
import { wrapped } from '../../../cli/text/wrap.js'
import { settingsToFields } from '../../../kernel/index.js'
import { catalogue } from '../../../properties/index.js'
import { formatAssignment } from '../../audit/advice/index.js'
import { type AnswerAfterChange, type AuditedPromise, isBoundedPass } from '../../audit/command/index.js'
import {
  type AnySystem,
  defaultForVersion,
  isVersionAtLeast,
  type Setting,
  type SettingValue,
  type Setup,
  setupOf,
  systems,
  valuesToTry,
} from '../../audit/index.js'

export const systemReferences: readonly SystemReference[] = systems.map((system) => ({
  name: system.name,
  json: () => systemJson(system),
  markdown: () => settingsMarkdown(system),
  text: (style) => systemText(system, style),
}))

function systemJson(system: AnySystem): object {
  const { name, title, versions, files } = system
  const settings = Object.entries(system.settings).map(([name, { kind, ...setting }]) => ({
    name,
    values: kind.expected,
    ...setting,
    fields: fieldsOf(system, name),
  }))
  const promises = system.promises.map(({ name, text, settings }) => ({ name, text, settings }))
  return { system: name, title, versions, files, settings, promises, assumed: listAllAssumptions(system) }
}

function systemText(system: AnySystem, style: Style): string {
  const { bold, dim } = style.colors
  return `${[
    `${bold(system.name)}   ${system.title} ${system.versions.oldest} to ${system.versions.newest}`,
    dim('  files (faultline audit reads them)'),
    ...wrapped(system.files, style, 4),
    dim('  promises'),
    ...system.promises.map(({ name, text }) => `    ${name.padEnd(26)} ${text}`),
    dim('  settings'),
    ...Object.entries(system.settings).flatMap(([name, setting]) => [
      `    ${name}${dim(`: ${setting.kind.expected}`)}`,
      ...wrapped(`${setting.about}. Default: ${defaultsOf(setting, system, (value) => `${value}` || "''")}.`, style, 8),
    ]),
  ].join('\n')}\n`
}

/** Returns the part of the page that needs no search. */
export function settingsMarkdown(system: AnySystem): string {
  const rows = Object.entries(system.settings).map(([name, setting]) => {
    const { about, source, since } = setting
    const mentioned = about.split(/[\s(),;:]+/)
    const aliases = (setting.aliases ?? []).filter((alias) => !mentioned.includes(alias))
    return tableRow([
      `[${code(name)}](${source})${since === undefined ? '' : ` (since ${since})`}`,
      prose(about) + (aliases.length === 0 ? '' : `. Also written ${aliases.map(code).join(', ')}`),
      defaultsOf(setting, system, code),
      fieldsOf(system, name).map(code).join(', '),
    ])
  })
  return `# ${system.title}

The output of \`faultline audit ${system.name} --markdown\`, for versions ${system.versions.oldest} to ${system.versions.newest}.
See [how to read it](../audit.md#systems).

## Settings

| setting | meaning | default | field of the model |
|---|---|---|---|
${rows.join('\n')}

## Assumed

${listAllAssumptions(system)
  .map((text) => `- ${prose(text)}`)
  .join('\n')}
`
}

/** `pitfalls` has one list per promise. Counterexamples, costs and budgets are left to the audit's own report. */
export function systemMarkdown(
  setup: Setup,
  audited: readonly AuditedPromise[],
  pitfalls: readonly (readonly AnswerAfterChange[])[],
): string {
  const given = Object.entries(setup.values).flatMap(([name, value]) =>
    setup.origins[name] === 'default' ? [] : [code(formatAssignment(name, value))],
  )
  return `${settingsMarkdown(setup.system)}
## Promises

With the defaults of ${setup.version}${given.length === 0 ? '' : `, and ${given.join(', ')}`}:

| promise | verdict | changes that break it |
|---|---|---|
${audited.map((each, i) => promiseRow(each, pitfalls[i]!)).join('\n')}

${describeModels(audited)}
`
}

function promiseRow(audited: AuditedPromise, pitfalls: readonly AnswerAfterChange[]): string {
  const { promise, subject } = audited
  // A pitfall that only undoes the proposed change repeats the verdict.
  const others = pitfalls.filter(({ change }) =>
    Object.entries(change.settings).some(([name, value]) => value !== subject.setup.values[name]),
  )
  return tableRow([
    `${code(promise.name)}: ${promise.text}`,
    describeVerdict(audited),
    others.map(describeChange).join(', '),
  ])
}

function describeVerdict({ answer, repair }: AuditedPromise): string {
  if (answer.verdict === 'unknown') return `undecided: ${prose(answer.reason!)}`
  if (answer.verdict === 'valid') return describePass(answer)
  if (repair === undefined) return '**broken**'
  if (typeof repair === 'string') return `**broken**; ${prose(repair)}`
  const breaks = repair.breaks.map(({ name }) => `, which breaks ${code(name)}`).join('')
  return `**broken**; ${describePass(repair.answer)} with ${describeChange(repair)}${breaks}`
}

const describePass = (answer: AuditedPromise['answer']): string => (isBoundedPass(answer) ? 'holds (bounded)' : 'holds')

const describeChange = ({ change: { settings, upgrade } }: AnswerAfterChange): string =>
  [
    ...Object.entries(settings).map(([name, value]) => code(formatAssignment(name, value))),
    ...(upgrade === undefined ? [] : [`an upgrade to ${upgrade}`]),
  ].join(' and ')

/** Names the models that were searched, and the unverified declarations that any pass relies on. */
function describeModels(audited: readonly AuditedPromise[]): string {
  const answers = audited.map(({ answer, repair }) => (typeof repair === 'object' ? repair.answer : answer))
  const models = answers.flatMap(({ question }) => question?.protocol ?? [])
  const assumed = answers
    .filter(({ verdict }) => verdict === 'valid')
    .flatMap(({ declarations = [] }) => declarations.flatMap(({ name, status }) => (status === 'assumed' ? name : [])))
  const list = (names: readonly string[]): string => [...new Set(names)].map(code).join(', ')
  return [
    ...(models.length === 0 ? [] : [`Models: ${list(models)}.`]),
    ...(assumed.length === 0 ? [] : [`Assumed [reductions](../../guide/getting-a-proof.md): ${list(assumed)}.`]),
  ].join(' ')
}

/** Lists only the versions that change the default. Example: `1, from 3.0 all`. */
function defaultsOf(
  setting: Setting,
  { versions: { oldest } }: AnySystem,
  written: (value: SettingValue) => string,
): string {
  const first = defaultForVersion(setting, oldest)
  const changes = setting.defaults
    .filter(([since]) => !isVersionAtLeast(oldest, since))
    .filter(([, value], i, later) => value !== (later[i - 1]?.[1] ?? first))
  return [written(first), ...changes.map(([since, value]) => `from ${since} ${written(value)}`)].join(', ')
}

/**
 * Returns the model fields that are declared to represent a setting, or else those that change when only that setting
 * does.
 */
function fieldsOf(system: AnySystem, name: string): string[] {
  const { values, version } = setupOf(system, system.versions.newest, [], system.example)
  const proposed = Object.entries(system.settings).flatMap(([other, { proposed }]) =>
    proposed?.[0] === undefined ? [] : [[other, proposed[0]] as const],
  )
  const written = Object.fromEntries([name, ...(system.settings[name]!.aliases ?? [])].map((each) => [each, null]))
  const [declared, differing] = [new Set<string>(), new Set<string>()]
  // One setting may mask another, so vary it from both the default and the proposed values.
  for (const base of [values, { ...values, ...Object.fromEntries(proposed) }])
    for (const promise of system.promises.filter(({ settings }) => settings.includes(name))) {
      const questions = [base[name]!, ...valuesToTry(system.settings[name]!)]
        .map((value) => promise.question({ ...base, [name]: value }, version))
        .filter((question) => typeof question !== 'string')
      for (const { protocol, config } of questions) {
        const { fields = {} } = catalogue.find((suite) => suite.protocol.name === protocol)!.protocol.definition
        for (const field of Object.keys(settingsToFields(fields, written))) if (field in fields) declared.add(field)
        const first = new Map(Object.entries(questions[0]!.config))
        for (const [field, value] of Object.entries(config))
          if (!/^(clients|faults)$/.test(field) && JSON.stringify(value) !== JSON.stringify(first.get(field)))
            differing.add(field)
      }
    }
  return [...(declared.size > 0 ? declared : differing)]
}

const code = (value: SettingValue): string => `\`${value === '' ? "''" : value}\``
const prose = (text: string): string => text.replace(/[*<]/g, '\\$&')
const tableRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`

const listAllAssumptions = ({ promises }: AnySystem): string[] => [
  ...new Set(promises.flatMap(({ assumes }) => assumes)),
]
