/** The text output of `faultline list --verbose`: a protocol's introduction, configurations, expected results and planted bugs. */

import { describeField, valuesText } from '../../kernel/index.js'
import type { Exhaustive } from '../../properties/internal.js'
import type { AnyProperty, Suite } from '../../properties/kinds/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { findTitle, propertyTitle } from '../../traces/index.js'
import { count, escapeInvisible, withCommas } from '../../traces/render/index.js'
import { descriptionOf, designsIn } from '../descriptions/index.js'
import { expectationText, levelsReason, levelsText, partitionLevels, reasonsByConfig } from './expectations.js'
import { DIFFERS_TITLE, headingLines, listSection, paragraph } from './list-summary.js'
import { listedSettings } from './listed-settings.js'
import { styleOf } from './style.js'

/** Example: `write-and-read  three-nodes, smaller: 23,011 states`. */
function exhaustiveText({ name, config, fields, faults, large, found }: Exhaustive): string {
  const parts = [
    ...(name === config
      ? []
      : [fields === undefined && faults === undefined ? config : `${config}, ${large ? 'changed' : 'smaller'}`]),
    ...(found === undefined ? [] : [`${withCommas(found.distinct)} states`]),
    ...(found?.length === undefined ? [] : [`violated in ${count(found.length, 'step')}`]),
  ]
  return `${name.padEnd(26)} ${parts.join(': ')}`
}

export function protocolText(suite: Suite, flags: OutputFlags): string {
  const style = styleOf(flags)
  const { colors } = style
  const { definition } = suite.protocol
  const below = `\n${' '.repeat(31)}`
  const { roles = {}, rules = {}, differs, leftOut } = descriptionOf(suite) ?? {}
  const configs = [...listedSettings(suite.protocol)].map(([name, settings]) => {
    const designs = designsIn(suite).filter(({ config, bug }) => config === name && bug === undefined)
    const notes = [settings, ...designs.map(({ title }) => `represents ${title}`)].filter((note) => note !== '')
    const notesText = notes.map((note) => below + colors.dim(escapeInvisible(note))).join('')
    return `    ${name.padEnd(26)} ${expectationText(suite, name)}${notesText}`
  })
  const fields = Object.entries(definition.fields ?? {}).map(
    ([name, field]) => `    ${name.padEnd(26)} ${describeField(field)}${colors.dim(`: ${valuesText(field)}`)}`,
  )
  const { levels, others } = partitionLevels(suite)
  const titleOf = (property: AnyProperty): string => escapeInvisible(propertyTitle(property))
  const propertyText = (property: AnyProperty) => {
    const { kind, only } = property
    const where = only === undefined ? '' : colors.dim(`  (${only.join(', ')})`)
    return `    ${kind.padEnd(10)} ${titleOf(property)}${property.lemma ? ' [lemma]' : ''}${where}`
  }
  const properties = [
    ...(levels.length === 0 ? [] : [`    ${'history'.padEnd(10)} ${levels.map(({ name }) => name).join(', ')}`]),
    ...others.map(propertyText),
  ]
  const reasons = [
    ...Object.keys(definition.configs).flatMap((config) => {
      const because = levelsReason(suite, config)
      return because === undefined
        ? []
        : [`    ${config}: violates ${levelsText(suite, config, 'violated')}: ${because}`]
    }),
    ...others.flatMap((property) =>
      reasonsByConfig(suite, property, 'violated').map(
        ([config, why]) => `    ${config}: '${titleOf(property)}' is violated: ${why}`,
      ),
    ),
    ...suite.properties.flatMap((property) =>
      reasonsByConfig(suite, property, 'may-be-violated').map(
        ([config, why]) => `    ${config}: '${titleOf(property)}' may be violated: ${why}`,
      ),
    ),
  ]
  const variants = suite.variants.map(
    ({ protocol, caughtBy, config, shortest, about, exhaustive = [] }) =>
      `    ${String(protocol.variant).padEnd(26)} caught by '${findTitle(suite.properties, caughtBy)}' in ${config}${shortest === undefined ? '' : `, in ${count(shortest, 'step')}`}${about ? `${below}${colors.dim(about)}` : ''}${exhaustive.map((one) => `${below}${colors.dim(`exhaustive: ${exhaustiveText(one)}`)}`).join('')}`,
  )
  const exhaustive = suite.exhaustive.map((one) => `    ${exhaustiveText(one)}`)
  const section = (title: string, lines: readonly string[]) => listSection(title, lines, style)
  const definitions = (entries: Readonly<Record<string, string>>) =>
    Object.entries(entries).flatMap(([name, text]) =>
      paragraph(text, style, 31).map((line, i) => (i === 0 ? `    ${name.padEnd(26)} ${line.trimStart()}` : line)),
    )
  return [
    ...headingLines(suite, style),
    ...section('roles', definitions(roles)),
    ...section('named rules (a variant can replace them)', definitions(rules)),
    ...section(DIFFERS_TITLE, paragraph(differs, style)),
    ...section('what it leaves out', paragraph(leftOut, style)),
    ...section('configs (a pass holds only for the workload of its config)', configs),
    ...section(`fields of a config (--config '{"field": value}' replaces those of the first)`, fields),
    ...section('properties', properties),
    ...section('why violations are expected', reasons),
    ...section('exhaustive configs (faultline exhaust takes the first)', exhaustive),
    ...section('variants', variants),
  ].join('\n')
}
