/** `faultline list`: lists protocols, says what can go wrong in one or in a real system, and which checks show an anomaly. */

import { nearestName } from '../../kernel/base/index.js'
import { describeField, valuesText } from '../../kernel/index.js'
import { actorSpecs, catalogue, machineSpecs } from '../../properties/index.js'
import { type Exhaustive, expectationIn, propertiesAndScriptsFor, requiredOutcome } from '../../properties/internal.js'
import type { Suite } from '../../properties/kinds/index.js'
import { type AnomalyMatch, findAnomaly, findRelatedViolations } from '../../runner/loading/anomalies/index.js'
import {
  brokenFiles,
  CITED_SYSTEMS,
  type CitedSystem,
  expandTargets,
  isShippedName,
  lookUpTarget,
  type Project,
  protocolUsuallyCalled,
  resolveProject,
  suitesOf,
  systemCalled,
} from '../../runner/loading/index.js'
import type { FlagsOf, OutputFlags } from '../../runner/options/index.js'
import { EXIT, isVerbose, relativeTo, UsageError, unknownName } from '../../runner/platform/index.js'
import { traceProperty } from '../../traces/index.js'
import type { LIST_OPTIONS } from '../options.js'
import { print, printJson } from '../print.js'
import { bugAnomalies, configAnomalies } from '../text/anomalies.js'
import { reasonsByConfig } from '../text/expectations.js'
import { anomalyJson, anomalyText } from '../text/list-anomaly.js'
import { listMarkdown } from '../text/list-markdown.js'
import { DETAIL_HINT, type OverviewRow, overviewRow, overviewTable } from '../text/list-overview.js'
import { protocolSummary } from '../text/list-summary.js'
import { citedSystemText } from '../text/list-system.js'
import { protocolText } from '../text/list-text.js'
import { fileHeading } from '../text/project-text.js'
import { type Style, styleOf } from '../text/style.js'
import { printErrors } from './target-errors.js'

type ListFlags = FlagsOf<typeof LIST_OPTIONS> & OutputFlags

/** Describes the settings and promises of a real system that `audit` supports. */
export interface SystemReference {
  readonly name: string
  json(): object
  markdown(): string
  text(style: Style): string
}

/** Several words are one name, as in `dirty read` or `delta lake`. */
export async function list(
  typed: readonly string[],
  flags: ListFlags,
  loadReferences: () => Promise<readonly SystemReference[]>,
): Promise<number> {
  const word = typed.length === 0 ? undefined : typed.join(' ')
  const mayBeOtherName = word !== undefined && flags.modelFile === undefined && !isShippedName(word.toLowerCase())
  const system = mayBeOtherName ? systemCalled(word) : undefined
  const audited = system && (await loadReferences()).find(({ name }) => name === system.name)
  // Only the very name of an audited system takes precedence over a folder.
  if (system !== undefined && audited?.name === word) return listSystem(system, audited, flags)
  const { words, project } = await expandTargets(word === undefined ? [] : [word], flags.modelFile)
  if (project !== undefined) return listProject(words, project, flags)
  if (system !== undefined) return listSystem(system, audited, flags)
  const anomaly = mayBeOtherName && !isModelPath(word) ? anomalyCalled(word) : undefined
  if (anomaly !== undefined) return listAnomaly(anomaly, flags)
  if (typed.length > 1)
    throw new UsageError(`expected one protocol, file, system or anomaly, got ${typed.length} words: ${word}`)
  const isCatalogue = flags.modelFile === undefined && word === undefined
  const named = isCatalogue ? undefined : await suitesNamed(word, flags)
  const suites = named === undefined ? catalogue : [...named.values()]
  const specs = isCatalogue
    ? [...machineSpecs.map(({ machine, properties }) => ({ ...machine, properties })), ...actorSpecs.map(specOf)]
    : []
  if (flags.markdown) print(listMarkdown(suites), flags)
  else if (flags.json)
    printJson({ protocols: suites.map(protocolJson), ...(isCatalogue ? { specs: specs.map(specJson) } : {}) }, flags)
  else if (word === undefined && !isVerbose()) {
    const rows = [...suites.map(overviewRow), ...specs.map(specRow)]
    const { heading, line } = overviewTable(rows, styleOf(flags))
    print(`${heading}${rows.map(line).join('')}\n${DETAIL_HINT}`, flags)
  } else if (!isVerbose()) print(`${[...named!].map((entry) => answerText(...entry, flags)).join('\n\n')}\n`, flags)
  else
    print(`${[...suites.map((suite) => protocolText(suite, flags)), ...specsText(specs, flags)].join('\n\n')}\n`, flags)
  return 0
}

/** The punctuation of a path would otherwise count as separators between words. */
const isModelPath = (word: string): boolean => /[./\\]/.test(word)

/** The usual name of a protocol, such as `2pc`, may also occur in the descriptions of other models. */
const anomalyCalled = (word: string): AnomalyMatch | undefined =>
  findAnomaly(word, catalogue) ??
  (protocolUsuallyCalled(word) === undefined ? findRelatedViolations(word, catalogue) : undefined)

function listAnomaly(anomaly: AnomalyMatch, flags: ListFlags): number {
  if (flags.json) printJson(anomalyJson(anomaly), flags)
  else if (flags.markdown) print(listMarkdown([...new Set(anomaly.checks.map(({ suite }) => suite))]), flags)
  else print(`${anomalyText(anomaly, styleOf(flags))}\n`, flags)
  return 0
}

/** A suite that declares nothing to go wrong has only its details to show. */
const answerText = (target: string, suite: Suite, flags: ListFlags): string =>
  configAnomalies(suite).length + bugAnomalies(suite).length === 0
    ? protocolText(suite, flags)
    : protocolSummary(suite, target, styleOf(flags))

const SETTINGS_HINT = 'For the settings and promises that faultline audit checks, add --verbose.'

/** The JSON and Markdown of an audited system describe its settings, and those of any other its models. */
function listSystem(system: CitedSystem, audited: SystemReference | undefined, flags: ListFlags): number {
  const suites = system.models.map((model) => catalogue.find(({ protocol }) => protocol.name === model)!)
  if (flags.json) printJson(audited ? audited.json() : { protocols: suites.map(protocolJson) }, flags)
  else if (flags.markdown) print(audited ? audited.markdown() : listMarkdown(suites), flags)
  else {
    const details = audited
      ? [isVerbose() ? audited.text(styleOf(flags)).trimEnd() : SETTINGS_HINT]
      : (isVerbose() ? suites : []).map((suite) => protocolText(suite, flags))
    print(`${[citedSystemText(system, suites, styleOf(flags)), ...details].join('\n\n')}\n`, flags)
  }
  return 0
}

async function listProject(words: readonly string[], project: Project, flags: ListFlags): Promise<number> {
  const { resolved, checkFiles } = await resolveProject(words, project, {}, async (word) => [
    { file: relativeTo('.', word)!, suites: [...(await suitesNamed(word, flags)).values()] },
  ])
  if (flags.markdown) print(listMarkdown(resolved.flatMap(({ suites }) => suites)), flags)
  else if (flags.json) {
    const protocols = resolved.flatMap(({ file, suites }) => suites.map((suite) => ({ file, ...protocolJson(suite) })))
    printJson({ protocols, checkFiles }, flags)
  } else if (!isVerbose()) {
    const style = styleOf(flags)
    const { heading, line } = overviewTable(
      resolved.flatMap(({ suites }) => suites.map(overviewRow)),
      style,
    )
    const files = resolved.map(
      ({ file, suites }) => fileHeading(file, style) + suites.map(overviewRow).map(line).join(''),
    )
    print(`${heading}${files.join('')}\n${DETAIL_HINT}`, flags)
  } else {
    const texts = resolved.map(
      ({ file, suites }) =>
        `${fileHeading(file, styleOf(flags))}${suites.map((suite) => protocolText(suite, flags)).join('\n\n')}\n`,
    )
    print(texts.join('\n'), flags)
  }
  await printErrors([], checkFiles)
  return brokenFiles(checkFiles).length === 0 ? EXIT.valid : EXIT.badInput
}

/** Returns the suites that a target names, each by the argument that selects it in a command. A planted bug yields its suite. */
async function suitesNamed(word: string | undefined, flags: ListFlags): Promise<ReadonlyMap<string, Suite>> {
  const inFile = (file: string, key: string): string => `${relativeTo('.', file)}/${key}`
  if (word === undefined)
    return new Map(
      [...(await suitesOf(flags.modelFile!))].map(([key, suite]) => [inFile(flags.modelFile!, key), suite]),
    )
  if (flags.modelFile === undefined && /^[\w-]+$/.test(word) && protocolUsuallyCalled(word) === undefined) {
    const names = [...catalogue.map(({ protocol }) => protocol), ...CITED_SYSTEMS].map(({ name }) => name)
    const suggestion = nearestName(word.toLowerCase(), names)
    if (suggestion !== undefined && !isShippedName(suggestion)) throw unknownName('protocol or system', word, names)
  }
  const { suites, found } = await lookUpTarget(word, flags)
  return new Map(found.map(({ file, suite }) => [file === null ? suite : inFile(file, suite), suites.get(suite)!]))
}

/** A specification from the literature. It is meant for exhaustive search and has no variants. */
interface Spec {
  readonly name: string
  readonly source: string | null
  readonly definition: { readonly configs: object }
  readonly properties: readonly { readonly name: string; readonly kind: string }[]
}

const specOf = ({ protocol, properties }: Suite): Spec => ({
  name: protocol.name,
  source: protocol.definition.source ?? null,
  definition: protocol.definition,
  properties,
})

const specRow = ({ name, source, definition }: Spec): OverviewRow => ({
  name,
  configs: Object.keys(definition.configs).length,
  bugs: 0,
  about: source ?? '',
})

const specJson = ({ name, source, definition, properties }: Spec): object => ({
  name,
  ...(source === null ? {} : { source }),
  configs: Object.entries(definition.configs).map(([config, value]) => ({ name: config, value })),
  properties: properties.map((property) => ({ name: property.name, kind: property.kind })),
})

function specsText(specs: readonly Spec[], flags: OutputFlags): string[] {
  const { colors } = styleOf(flags)
  if (specs.length === 0) return []
  const lines = specs.map(
    ({ name, source, definition }) =>
      `  ${name.padEnd(28)} ${Object.keys(definition.configs).join(', ')}${source === null ? '' : `\n${' '.repeat(31)}${colors.dim(source)}`}`,
  )
  return [
    [
      `${colors.bold('specifications')}${colors.dim('   for faultline check and exhaust: name, configs')}`,
      ...lines,
    ].join('\n'),
  ]
}

function protocolJson(suite: Suite): object {
  const { definition } = suite.protocol
  return {
    name: definition.name,
    ...(definition.source === undefined ? {} : { source: definition.source }),
    configs: Object.entries(definition.configs).map(([name, value]) => ({
      name,
      value,
      expected: Object.fromEntries(
        propertiesAndScriptsFor(suite, name).map((property) => {
          const expected = expectationIn(suite, property, name)
          return [property.name, requiredOutcome(expected) ?? expected.type]
        }),
      ),
    })),
    ...(definition.fields === undefined
      ? {}
      : {
          fields: Object.entries(definition.fields).map(([name, field]) => ({
            name,
            about: describeField(field),
            values: valuesText(field),
          })),
        }),
    properties: suite.properties.map((property) => {
      const mayBeViolated = reasonsByConfig(suite, property, 'may-be-violated')
      return {
        ...traceProperty(property),
        ...((property.refuted ?? property.expectation) && {
          refuted: Object.fromEntries(reasonsByConfig(suite, property, 'violated')),
        }),
        ...(mayBeViolated.length > 0 && { mayBeViolated: Object.fromEntries(mayBeViolated) }),
      }
    }),
    variants: suite.variants.map(({ protocol, caughtBy, config, shortest, about, exhaustive }) => ({
      name: protocol.variant,
      caughtBy,
      config,
      ...(shortest === undefined ? {} : { shortest }),
      ...(about === undefined ? {} : { about }),
      ...exhaustiveJson(exhaustive),
    })),
    ...exhaustiveJson(suite.exhaustive),
  }
}

/** Lists the exhaustive configurations. The first is the default of `exhaust`. */
const exhaustiveJson = (given: readonly Exhaustive[] = []): object =>
  given.length === 0
    ? {}
    : {
        exhaustive: given.map(({ name, config, fields, faults, symmetry, without, large, found }) => ({
          name,
          config,
          ...(fields === undefined ? {} : { fields }),
          ...(faults === undefined ? {} : { faults }),
          ...(symmetry === true ? { symmetry } : {}),
          ...(without === undefined ? {} : { without }),
          ...(large === true ? { large } : {}),
          ...(found === undefined ? {} : { found }),
        })),
      }
