/** The text output of `faultline list --verbose`: a protocol's configurations, expected results and planted bugs. */

import { describeField, valuesText } from '../../kernel/index.js'
import type { AnyProperty, Suite } from '../../properties/index.js'
import type { Exhaustive } from '../../properties/internal.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { findTitle, propertyTitle } from '../../traces/index.js'
import { count, escapeInvisible, withCommas } from '../../traces/render/index.js'
import { expectationText, levelsReason, levelsText, partitionLevels, reasonsByConfig } from './expectations.js'
import { CONFIGS_TITLE } from './list-summary.js'
import { designSettings } from './settings.js'
import { designText } from './settings-text.js'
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
  const { colors } = styleOf(flags)
  const { definition } = suite.protocol
  const below = `\n${' '.repeat(31)}`
  const configs = Object.entries(definition.configs).map(([name, config]) => {
    const settings = escapeInvisible(designText(designSettings(suite.protocol, config)))
    return `    ${name.padEnd(26)} ${expectationText(suite, name)}${settings === '' ? '' : below + colors.dim(settings)}`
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
  const exhaustive = (suite.exhaustive ?? []).map((one) => `    ${exhaustiveText(one)}`)
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [colors.dim(`  ${title}`), ...lines]
  return [
    `${colors.bold(definition.name)}${definition.source === undefined ? '' : colors.dim(`   ${definition.source}`)}`,
    ...section(CONFIGS_TITLE, configs),
    ...section(`fields of a config (--config '{"field": value}' replaces those of the first)`, fields),
    ...section('properties', properties),
    ...section('why violations are expected', reasons),
    ...section('exhaustive configs (faultline exhaust takes the first)', exhaustive),
    ...section('variants', variants),
  ].join('\n')
}
