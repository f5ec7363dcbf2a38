/** `faultline list --markdown`: suites as Markdown, with the recorded results of exhaustive searches. */
import { BUDGETS, type Budgets, isShipped, protocolName, System } from '../../kernel/index.js'
import {
  type Exhaustive,
  exhaustiveSystem,
  expectationIn,
  expectedReason,
  isProvedByDeclaredSearch,
  recordedProofOf,
} from '../../properties/internal.js'
import { type AnyProperty, expectationOf, propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { levelsAmong } from '../../properties/oracles/lattices/index.js'
import { changedBaseOf } from '../../runner/loading/index.js'
import { findTitle, propertyTitle } from '../../traces/index.js'
import { escapeInvisible, withCommas } from '../../traces/render/index.js'
import { descriptionOf, designsIn } from '../descriptions/index.js'
import { FAMILY_PROTOCOLS } from '../families.js'
import { plainText } from '../pages/review/markdown.js'
import { configAnomalies } from './anomalies.js'
import { exemptionsOf } from './exemptions.js'
import { levelsReason, levelsText, partitionLevels } from './expectations.js'
import { listedSettings } from './listed-settings.js'
import { designSettings } from './settings.js'
import { designText } from './settings-text.js'

export function listMarkdown(suites: readonly Suite[]): string {
  const families = FAMILY_PROTOCOLS.flatMap((main) =>
    suites.filter(({ protocol }) => protocolName(protocol) === main.protocol),
  )
  const others = suites.filter((suite) => !families.includes(suite))
  const overviews =
    families.length === FAMILY_PROTOCOLS.length && others.length > 0
      ? [
          'Start with the seven main families. `npx faultline init --from <protocol>` copies one into a project of your own.',
          overview(families),
          'The other models extend these, or follow a particular system.',
          overview(others),
        ]
      : [overview(suites)]
  return `${[
    '# Models',
    ...overviews,
    'This page is printed by `npx faultline list --markdown`.\n' +
      'Bounds are the budgets of a configuration: how often each fault may happen, timers fire, and clients give up. States are\n' +
      'those that `npx faultline exhaust <protocol> --config <name>` visits: all of them, or all up to the first violation.\n' +
      'Proved means that every safety property that is expected to hold does so in all states; add `--all` to continue after an expected violation,\n' +
      'and `--search symbolic` where it says so. Sampled means that no proof is on record.\n' +
      'A lemma is a fact about internals, which a variant may waive. The other properties are the contract.\n' +
      'A property that is not refuted may hold only for the workload of that configuration.',
    ...[...families, ...others].map(section),
  ].join('\n\n')}\n`
}

const cell = (text: string) =>
  text.replace(/\\.|\|/gs, (found) => (found === '|' ? '\\|' : found)).replaceAll('\n', ' ')

function code(text: string): string {
  const longestRun = Math.max(0, ...(text.match(/`+/g) ?? []).map(({ length }) => length))
  const [fence, gap] = ['`'.repeat(longestRun + 1), longestRun > 0 ? ' ' : '']
  return fence + gap + escapeInvisible(text) + gap + fence
}

/** The texts of shipped suites are Markdown, and those of a user are plain text. */
const prose = ({ protocol }: Suite, text: string): string =>
  protocol.variant === null && isShipped(protocol) ? text : plainText(text)

/** As GitHub derives it from a heading. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-')

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map(cell).join(' | ')} |`
  return [line(head), `|${head.map(() => '---').join('|')}|`, ...rows.map(line)].join('\n')
}

function overview(suites: readonly Suite[]): string {
  return table(
    ['protocol', 'what it shows', 'configurations', 'properties', 'planted bugs'],
    suites.map((suite) => [
      `[${code(protocolName(suite.protocol))}](#${anchorOf(protocolName(suite.protocol))})`,
      prose(suite, suite.summary ?? ''),
      `${Object.keys(suite.protocol.definition.configs).length}`,
      `${suite.properties.length}`,
      `${suite.variants.length}`,
    ]),
  )
}

function section(suite: Suite): string {
  const { definition } = suite.protocol
  const exemptions = exemptionsOf(suite).map(({ title, status, reason }) => [title, status, reason].map(plainText))
  const smaller = suite.exhaustive.filter((one) => one.name !== one.config)
  const { differs, leftOut } = descriptionOf(suite) ?? {}
  const hasSource = definition.source !== undefined && changedBaseOf(suite) === undefined
  const parts = [
    `## ${prose(suite, protocolName(suite.protocol))}`,
    ...introduction(suite),
    ...(hasSource ? [`Source: ${prose(suite, definition.source!)}.`] : []),
    ...(differs === undefined ? [] : [`Differences: ${differs}`]),
    ...(leftOut === undefined ? [] : [`Left out: ${leftOut}`]),
    ...designsIn(suite).map(({ config, bug, title, source }) => {
      const subject = bug === undefined ? code(config) : `The planted bug ${code(bug)} in ${code(config)}`
      return `${subject} represents ${title} (${source}).`
    }),
    table(
      ['configuration', 'settings', 'bounds', 'refuted', 'states'],
      [
        ...[...listedSettings(suite.protocol)].map(([config, settings]) => configRow(suite, config, settings)),
        ...smaller.map((one) => [
          `${code(one.name)}: ${code(one.config)}, ${one.large ? 'a long proof' : 'smaller'}`,
          settingsOf(suite, one),
          boundsOf(suite, one),
          '',
          evidenceOf(suite, one.name),
        ]),
      ],
    ),
    propertiesTable(suite),
    ...(exemptions.length === 0 ? [] : [table(['property', 'status', 'reason'], exemptions)]),
    ...(suite.variants.length === 0 ? [] : [bugsTable(suite)]),
  ]
  return parts.join('\n\n')
}

/** The roles, rules and anomalies of a model with a contract. Its planted bugs have a table of their own. */
function introduction(suite: Suite): string[] {
  const { roles, rules = {} } = descriptionOf(suite) ?? {}
  if (roles === undefined) return []
  const list = (lead: string, entries: readonly (readonly [string, string])[]): string[] =>
    entries.length === 0 ? [] : [lead, entries.map(([name, text]) => `- ${code(name)}: ${text}`).join('\n')]
  return [
    ...list('Roles:', Object.entries(roles)),
    ...list('Named rules, which a variant can replace:', Object.entries(rules)),
    ...list(
      'What can go wrong, by configuration:',
      configAnomalies(suite).map(({ config, cause }) => [config!, prose(suite, cause)]),
    ),
  ]
}

function configRow(suite: Suite, config: string, settings: string): string[] {
  const properties = propertiesFor(suite, config)
  const levels = levelsAmong(properties)
  const refuted = properties
    .filter((property) => !levels.includes(property) && expectationOf(property, config) === 'refuted')
    .map((property) => `${propertyTitle(property)} (${expectedReason(expectationIn(suite, property, config))})`)
  const because = levelsReason(suite, config)
  const refutedLevels = because === undefined ? [] : [`${levelsText(suite, config, 'violated')} (${because})`]
  return [
    code(config),
    settings === '' ? '' : code(settings),
    boundsOf(suite, { name: config, config }),
    prose(suite, [...refutedLevels, ...refuted].join('; ')),
    evidenceOf(suite, config),
  ]
}

function evidenceOf(suite: Suite, config: string): string {
  const exhaustive = suite.exhaustive.find(({ name }) => name === config)
  if (exhaustive !== undefined && isProvedByDeclaredSearch(suite, config)) return `${statesOf(exhaustive)}, proved`
  const proof = recordedProofOf(suite, config)
  if (proof === undefined) return exhaustive === undefined ? 'sampled' : statesOf(exhaustive)
  const proved = `${withCommas(proof.states)}, proved${proof.search === 'symbolic' ? ' symbolically' : ''}`
  return exhaustive?.found?.length === undefined ? proved : `${statesOf(exhaustive)}; all ${proved}`
}

function settingsOf({ protocol }: Suite, { config, fields }: Exhaustive): string {
  const text = designText(designSettings(protocol, { ...protocol.definition.configs[config], ...fields }))
  return text === '' ? '' : code(text)
}

function boundsOf({ protocol }: Suite, exhaustive: Exhaustive): string {
  const { budgets } = new System(protocol, exhaustiveSystem(protocol, exhaustive)).cluster
  return boundsText(budgets)
}

function boundsText(budgets: Budgets): string {
  const given = BUDGETS.filter((name) => budgets[name] > 0)
  return given.map((name) => `${name} ${budgets[name] === Infinity ? 'without limit' : budgets[name]}`).join(', ')
}

function statesOf({ found }: Exhaustive): string {
  if (found === undefined) return ''
  const states = withCommas(found.distinct)
  return found.length === undefined ? states : `${states}, violated in ${found.length} steps`
}

function propertiesTable(suite: Suite): string {
  const { levels, others } = partitionLevels(suite)
  const names = levels.map(({ name }) => name).join(', ')
  const row = (property: AnyProperty) => [
    prose(suite, propertyTitle(property)),
    property.lemma ? `${property.kind}, lemma` : property.kind,
    property.only === undefined ? 'all' : property.only.map(code).join(', '),
  ]
  return table(
    ['property', 'kind', 'configurations'],
    [...(levels.length === 0 ? [] : [[names, 'history', 'those whose workload tests them']]), ...others.map(row)],
  )
}

function bugsTable(suite: Suite): string {
  const { variants, properties } = suite
  return table(
    ['planted bug', 'what it is', 'caught by', 'in', 'shortest', 'states up to it'],
    variants.map(({ protocol, about = '', caughtBy, config, shortest, exhaustive }) => [
      code(String(protocol.variant)),
      prose(suite, about),
      prose(suite, findTitle(properties, caughtBy)),
      code(config),
      shortest === undefined ? '' : `${shortest} steps`,
      exhaustive[0]?.found === undefined ? '' : withCommas(exhaustive[0].found.distinct),
    ]),
  )
}
