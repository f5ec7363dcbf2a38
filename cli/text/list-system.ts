/** `faultline list <system>`: what can go wrong in a real system, and the models that cite it. */
import type { Suite } from '../../properties/kinds/index.js'
import type { CitedSystem } from '../../runner/loading/index.js'
import { descriptionOf, designsOfSystem } from '../descriptions/index.js'
import { anomalyOfDesign, checkArguments } from './anomalies.js'
import { anomalySentence, listSection, paragraph, protocolSummary, withCommand } from './list-summary.js'
import type { Style } from './style.js'

/** `suites` are those of the system's models, in their order. */
export function citedSystemText(system: CitedSystem, suites: readonly Suite[], style: Style): string {
  const designs = designsOfSystem(system)
  const modelLines = (shown: readonly Suite[]): string[] =>
    shown.flatMap(({ protocol: { name }, summary }) => withCommand(`${name}: ${summary}`, ['list', name], style))
  const heading = style.colors.bold(system.title)
  if (designs.length === 0) {
    const [closest, ...others] = suites
    const { name } = closest!.protocol
    const lines = [
      heading,
      ...paragraph(`The model ${name} cites ${system.title}, but no configuration is known to represent it.`, style, 2),
      ...listSection('other models that cite it', modelLines(others), style),
    ]
    return `${lines.join('\n')}\n\n${protocolSummary(closest!, name, style)}`
  }
  const suiteOf = (model: string): Suite => suites.find(({ protocol }) => protocol.name === model)!
  const anomalies = designs.flatMap((design) => {
    const anomaly = anomalyOfDesign(suiteOf(design.model), design)
    const command = ['check', ...checkArguments(design.model, anomaly)]
    return withCommand(`${design.title}: ${anomalySentence(anomaly)}`, command, style)
  })
  const differences = [...new Set([...designs.map(({ model }) => model), system.models[0]!])].flatMap((model) =>
    listSection(
      `how ${model} differs from its source`,
      paragraph(descriptionOf(suiteOf(model))?.differs, style),
      style,
    ),
  )
  const sources = [...new Set(designs.map(({ source }) => source))].join('; ')
  return [
    heading,
    ...paragraph(`Source: ${sources}`, style, 2).map((line) => style.colors.dim(line)),
    ...listSection('what can go wrong', anomalies, style),
    ...differences,
    ...listSection('models that cite it, with more that can go wrong', modelLines(suites), style),
  ].join('\n')
}
