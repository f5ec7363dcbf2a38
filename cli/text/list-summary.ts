/** `faultline list <protocol>`: the names that other commands take, and the results that the suite expects. */
import { getOrInsert } from '../../kernel/base/index.js'
import type { Suite } from '../../properties/index.js'
import { propertyTitle } from '../../traces/index.js'
import { count, escapeInvisible } from '../../traces/render/index.js'
import { expectationText, partitionLevels } from './expectations.js'
import { designSettings } from './settings.js'
import { changedSettings, designText } from './settings-text.js'
import type { Style } from './style.js'
import { wrapped } from './wrap.js'

export const SUMMARY_HINT = 'For lemmas, settings, fields, reasons and planted bugs in detail, add --verbose.'

export const CONFIGS_TITLE = 'configs (a pass holds only for the workload of its config)'

const MARGIN = 4
/** If the configurations differ from the first in more settings than this, in total, only `--verbose` shows them. */
const CHANGES_MAX = 60

export function protocolSummary(suite: Suite, style: Style): string {
  const { colors } = style
  const { name, source, fields = {} } = suite.protocol.definition
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [colors.dim(`  ${title}`), ...lines]
  const listed = (names: readonly string[]): string[] =>
    names.length === 0 ? [] : wrapped(names.join(', '), style, MARGIN)
  const searches = (suite.exhaustive ?? []).map((each) => each.name)
  const bugs = suite.variants.map(({ protocol }) => String(protocol.variant))
  return [
    colors.bold(name),
    ...(source === undefined ? [] : wrapped(source, style, 2).map((line) => colors.dim(line))),
    ...section(CONFIGS_TITLE, configLines(suite, style)),
    ...section('fields of a config', listed(Object.keys(fields))),
    ...section('properties', propertyLines(suite, style)),
    ...section('exhaustive configs (faultline exhaust takes the first)', listed(searches)),
    ...section('planted bugs', listed(bugs)),
  ].join('\n')
}

/** Configurations with the same expectations share an entry. Each shows how its settings differ from those of the first. */
function configLines(suite: Suite, style: Style): string[] {
  const { protocol } = suite
  const configs = Object.entries(protocol.definition.configs).map(([name, config]) => ({
    name,
    settings: designSettings(protocol, config),
  }))
  const first = configs[0]!
  const changes = configs.map(({ settings }) => changedSettings(first.settings, settings))
  const isBrief = changes.flat().length <= CHANGES_MAX
  const groups = new Map<string, string[]>()
  for (const [i, { name }] of configs.entries()) {
    const changed = isBrief ? designText(changes[i]!) : ''
    getOrInsert(groups, expectationText(suite, name), () => []).push(changed === '' ? name : `${name} (${changed})`)
  }
  const base = isBrief && configs.length > 1 ? 'unless shown otherwise' : `in ${first.name}`
  const lines = (text: string, margin: number): string[] => wrapped(escapeInvisible(text), style, margin)
  return [
    ...[...groups].flatMap(([expected, names]) => [
      ...lines(names.join(', '), MARGIN),
      ...lines(expected, MARGIN + 2).map((line) => style.colors.dim(line)),
    ]),
    ...(first.settings.length === 0 ? [] : lines(`settings ${base}: ${designText(first.settings)}`, MARGIN)),
  ]
}

function propertyLines(suite: Suite, style: Style): string[] {
  const { levels, others } = partitionLevels(suite)
  const shown = others.filter(({ lemma }) => !lemma)
  const lemmas = others.length - shown.length
  const margin = MARGIN + Math.max(...suite.properties.map(({ kind }) => kind.length)) + 1
  const entry = (kind: string, text: string): string[] =>
    wrapped(text, style, margin).map((line, i) =>
      i === 0 ? ' '.repeat(MARGIN) + kind + line.slice(MARGIN + kind.length) : line,
    )
  return [
    ...(levels.length === 0 ? [] : entry('history', levels.map(({ name }) => name).join(', '))),
    ...shown.flatMap((property) => entry(property.kind, propertyTitle(property))),
    ...(lemmas === 0 ? [] : entry('', `(${count(lemmas, 'lemma')} not shown)`)),
  ]
}
