/** `faultline list <protocol>`: what the model is, what can go wrong, and how it differs from its source. */
import { listText } from '../../kernel/base/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { changedBaseOf, systemCalled } from '../../runner/loading/index.js'
import { faultlineCommand } from '../../runner/platform/index.js'
import { count, escapeInvisible } from '../../traces/render/index.js'
import { descriptionOf, designsIn, isCatalogueSuite } from '../descriptions/index.js'
import { anomalyOfDesign, bugAnomalies, checkArguments, configAnomalies, type DeclaredAnomaly } from './anomalies.js'
import type { Style } from './style.js'
import { wrapped } from './wrap.js'

const MARGIN = 4

export const DIFFERS_TITLE = 'how it differs from its source'

export const listSection = (title: string, lines: readonly string[], { colors }: Style): string[] =>
  lines.length === 0 ? [] : [colors.dim(`  ${title}`), ...lines]

export const paragraph = (text: string | undefined, style: Style, margin = MARGIN): string[] =>
  text === undefined ? [] : wrapped(escapeInvisible(text), style, margin)

/** A sentence, and below it a command, which is not wrapped so that it can be pasted. */
export const withCommand = (text: string, command: readonly string[], style: Style): string[] => [
  ...paragraph(text, style),
  style.colors.dim(`${' '.repeat(MARGIN + 2)}${escapeInvisible(faultlineCommand(...command))}`),
]

/** The reason of a configuration gives only the cause, so the harm is added unless the command names it. */
export const anomalySentence = ({ cause, property, bug, needsProperty }: DeclaredAnomaly): string =>
  bug !== undefined || needsProperty ? cause : `${cause}, which violates '${property}'`

/** `target` names the suite on the command line. */
export function protocolSummary(suite: Suite, target: string, style: Style): string {
  const { configs } = suite.protocol.definition
  const designs = designsIn(suite).map((design) => ({ ...anomalyOfDesign(suite, design), title: design.title }))
  const entry = (anomaly: DeclaredAnomaly): string[] => {
    const systems = designs.filter(({ cause }) => cause === anomaly.cause).map(({ title }) => `; as in ${title}`)
    const text = anomalySentence(anomaly) + systems.join('')
    return withCommand(text, ['check', ...checkArguments(target, anomaly)], style)
  }
  // A changed model inherits the expectations of its base, and may have repaired what they describe.
  const settingsTitle = isCatalogueSuite(suite)
    ? 'what can go wrong by a setting'
    : 'what its suite expects to go wrong'
  const lines = [
    ...headingLines(suite, style),
    ...listSection(settingsTitle, configAnomalies(suite).flatMap(entry), style),
    ...listSection('what can go wrong by a mistake in an implementation', bugAnomalies(suite).flatMap(entry), style),
    ...listSection(DIFFERS_TITLE, paragraph(descriptionOf(suite)?.differs, style), style),
    ...listSection('see also', paragraph(relatedModelsText(suite), style), style),
  ]
  const details = [
    count(Object.keys(configs).length, 'configuration'),
    'properties',
    ...(isCatalogueSuite(suite) ? ['omissions'] : []),
  ]
  return `${lines.join('\n')}\n\nFor its ${listText(details)}, add --verbose.`
}

/** A changed model inherits the field `source`, which describes only its base. */
export function headingLines(suite: Suite, style: Style): string[] {
  const { name, source } = suite.protocol.definition
  const base = changedBaseOf(suite)
  const origin = base === undefined ? source && `Source: ${source}` : `A changed model, derived from ${base.name}`
  return [
    style.colors.bold(name),
    ...paragraph(suite.summary, style, 2),
    ...paragraph(origin, style, 2).map((line) => style.colors.dim(line)),
  ]
}

/** A model that is named after a system hides that system's own page. */
function relatedModelsText(suite: Suite): string | undefined {
  const { name } = suite.protocol
  return isCatalogueSuite(suite)
    ? systemCalled(name)
        ?.models.filter((each) => each !== name)
        .join(', ')
    : undefined
}
