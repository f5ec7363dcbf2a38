/** Resolves target names to protocols in configurations. */

import { resolve } from 'node:path'
import type { PropertyVerdict } from '../../explore/index.js'
import { shownNames } from '../../kernel/base/index.js'
import { isScript } from '../../kernel/base/property-kinds/index.js'
import { formatWarning } from '../../kernel/guards/index.js'
import { type AnyProtocol, protocolName, settingNames, settingsToFields } from '../../kernel/index.js'
import type { WorkloadJson } from '../../kernel/system/index.js'
import {
  type AnyScript,
  type Exhaustive,
  type Expectation,
  type Expected,
  exhaustiveExpectation,
  exhaustiveProperties,
  exhaustiveSystem,
  expectationIn,
  expectedReason,
  isWaived,
  nameOfConfig,
  propertiesAndScriptsFor,
  requiredOutcome,
  scriptsFor,
  suiteWarnings,
} from '../../properties/internal.js'
import { type AnyProperty, propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { propertyTitle } from '../../traces/index.js'
import type { TargetFlags } from '../options/across-commands.js'
import { currentEnvironment } from '../platform/environment.js'
import { UsageError, unknownName } from '../platform/errors.js'
import { configName } from './config-name.js'
import { registerCopies } from './copies.js'
import { applicableFaults, type FaultBudgets } from './fault-budgets.js'
import { findByName, listCommand, type ProtocolReference, protocolIn, runCommandOf } from './find-protocol.js'
import type { GeneratedScope } from './generated-scope.js'
import { inheritedScopesOf } from './inherited-scopes.js'
import { loadRunnableSuites, loadSuites } from './load-model.js'
import { parseModelSpecifier } from './model-specifier.js'
import { isSelectedByName, resolveTitle, selectedNames, selectorFor } from './property-selection.js'
import { loadCatalogue, shippedSuites } from './shipped.js'
import { withCatalogueName } from './usual-names.js'

export { configName }

/** One protocol in one configuration. */
export interface Target extends GeneratedScope {
  readonly reference: ProtocolReference
  /** The display name, such as `two-phase-commit/impatient-participant`. */
  readonly name: string
  readonly suite: Suite
  readonly protocol: AnyProtocol
  /** A named configuration, or an object given on the command line. */
  readonly config: string | object
  readonly properties: readonly AnyProperty[]
  /** In a check, the liveness properties. They are searched separately and are not in `properties`. */
  readonly notSampled?: readonly AnyProperty[]
  /** The scripts that get a verdict. They are not in `properties`. */
  readonly scripts?: readonly AnyScript[]
  /** The property that must catch a planted bug; null for an unmodified protocol. */
  readonly caughtBy: string | null
  /** Present if the suite declares this configuration for exhaustive search. */
  readonly exhaustive?: Exhaustive
  /** In `exhaust`, the scopes of a variant's base, if its suite declares none. */
  readonly inheritedScopes?: readonly Exhaustive[]
  /** The budgets and bounds that the command replaces. They are here for the expectations; searches take their plan's. */
  readonly replacedBudgets?: FaultBudgets
  /** Operations that replace the protocol's workload. */
  readonly workload?: WorkloadJson
  /** Raises the clock's horizon to this tick, for a run in which time leaps. */
  readonly lastTick?: number
}

export const exhaustiveScopesOf = ({ suite, inheritedScopes }: Target): readonly Exhaustive[] =>
  inheritedScopes ?? suite.exhaustive

/** A general configuration has concurrent clients and every fault, and nothing in it is scripted. */
export const isGeneral = ({ config }: Pick<Target, 'config'>): boolean =>
  typeof config === 'string' && /^general(-|$)/.test(config)

export const hasOnlyScripts = ({ properties, notSampled = [], scripts = [] }: Target): boolean =>
  scripts.length > 0 && properties.length + notSampled.length === 0

export function expected(target: Target, property: AnyProperty): Expectation | null {
  if (target.caughtBy !== null) return property.name === target.caughtBy ? 'refuted' : null
  return requiredOutcome(expectationAt(target, property))
}

/** Returns the suite's reason for expecting a violation, if it expects one. */
export function expectedViolationReason(
  target: Target,
  { name, inherited }: Pick<PropertyVerdict, 'name' | 'inherited'>,
): string | undefined {
  if (inherited !== undefined && inherited.status !== 'applies') return undefined
  const property = target.suite.properties.find((known) => known.name === name)
  return target.caughtBy === null && property ? expectedReason(expectationAt(target, property)) : undefined
}

/** The suite's declaration for the unmodified protocol. In a copy, only a declared expectation excuses a violation. */
export function expectationAt({ suite, config, exhaustive, replacedBudgets }: Target, property: AnyProperty): Expected {
  const declared =
    exhaustive === undefined
      ? expectationIn(suite, property, config, replacedBudgets)
      : exhaustiveExpectation(suite, property, exhaustive, replacedBudgets)
  return declared.type === 'undeclared' && suite.copiedFrom !== undefined ? { type: 'holds' } : declared
}

/** The suites of a file by export name, or the shipped ones if `file` is null. Machines appear as protocols. */
export async function suitesOf(file: string | null, wanted?: string): Promise<Map<string, Suite>> {
  const { inMemory } = currentEnvironment()
  if (inMemory?.file === file) return registerCopies(new Map([[protocolName(inMemory.suite.protocol), inMemory.suite]]))
  return file === null ? shippedSuites(wanted) : registerCopies(await loadRunnableSuites(file))
}

interface TargetOptions extends Pick<TargetFlags, 'config' | 'property' | 'modelFile' | 'faults'> {
  /** Also accept the configurations declared for exhaustive search, and default to one of them. */
  readonly exhaustive?: boolean
  /** Prefer the configurations that `check` runs, even with `exhaustive`. */
  readonly prefersCheckedConfig?: boolean
  /** Accept a target without properties, and a file that exports a model but no suite. */
  readonly needsNoProperties?: boolean
}

/** Returns every target of the catalogue. */
export const allTargets = async (options: TargetOptions = {}): Promise<Target[]> =>
  (await loadCatalogue()).flatMap((suite) =>
    targetsOfSuite({ file: null, suite: suite.protocol.name, variant: null }, suite, options),
  )

/**
 * Returns the protocol in each configuration, then each planted bug in the configuration that catches it. With
 * `property`, only the targets to which it applies.
 */
function targetsOfSuite(reference: ProtocolReference, suite: Suite, options: TargetOptions): Target[] {
  const { property } = options
  const configs = Object.keys(suite.protocol.definition.configs).filter((config) =>
    propertiesAndScriptsFor(suite, config).some(selectorFor(suite, property)),
  )
  const bugs = suite.variants.filter(
    ({ caughtBy }) =>
      property === undefined ||
      isSelectedByName(suite, property, caughtBy) ||
      suite.properties.filter(selectorFor(suite, property)).some(({ name }) => name === caughtBy),
  )
  return [
    ...configs.map((config) => makeTarget(reference, suite, suite.protocol, config, options)),
    ...bugs.map(({ protocol, config }) =>
      makeTarget({ ...reference, variant: protocol.variant }, suite, protocol, config, options),
    ),
  ]
}

/** The targets that one command-line argument names. */
export interface TargetGroup {
  readonly targets: readonly Target[]
  /** Whether these are all the configurations and planted bugs of their suites. */
  readonly isWholeSuite: boolean
  /** The argument, if it names a whole file or a whole suite in one. */
  readonly path?: string
}

/** Resolves a name to exactly one target. `command` appears in the hint if the name is ambiguous. */
export async function namedTarget(word: string, command: string, options: TargetOptions): Promise<Target> {
  const { suites, found } = await lookUpTarget(word, options)
  // In a file with both kinds, `exhaust` prefers machines; other commands take the protocol if there is only one.
  const machines = found.filter(({ suite }) => suites.get(suite)!.protocol.definition.machine !== undefined)
  const protocols = found.filter((each) => !machines.includes(each))
  const candidates = options.exhaustive && machines.length > 0 ? machines : protocols.length === 1 ? protocols : found
  const [only, ...others] = candidates
  if (only === undefined || others.length > 0) {
    const names = candidates.map(({ suite }) => suite)
    throw new UsageError(
      `expected one suite in ${word}, got ${shownNames(names)} (choose: faultline ${command} ${word}/${names[0]})`,
    )
  }
  const suite = suites.get(only.suite)!
  const inherits = command === 'exhaust' && only.variant === null
  const inheritedScopes = inherits ? await inheritedScopesOf(suite, [...suites.values()]) : []
  if (inheritedScopes.length === 0) return chosenTarget(only, suites, options)
  return { ...chosenTarget(only, suites, options, inheritedScopes), inheritedScopes }
}

/**
 * Resolves each argument to its targets. A file, or a suite in a file, expands to all its configurations and planted
 * bugs.
 */
export function resolveTargetGroups(words: readonly string[], options: TargetOptions): Promise<TargetGroup[]> {
  return Promise.all(
    words.map(async (word) => {
      const { suites, found: references } = await lookUpTarget(word, options)
      const namesSuites = parseModelSpecifier(word) !== undefined || currentEnvironment().inMemory !== undefined
      const isWholeSuite = namesSuites && references.every(({ variant }) => variant === null)
      const targets =
        isWholeSuite && options.config === undefined
          ? references.flatMap((reference) => targetsOfSuite(reference, suites.get(reference.suite)!, options))
          : []
      // If the filters leave no target, `chosenTargets` throws an error that explains why.
      if (targets.length > 0) return { targets, isWholeSuite, ...(parseModelSpecifier(word) && { path: word }) }
      return { targets: chosenTargets(references, suites, options), isWholeSuite: false }
    }),
  )
}

/** Keeps the suites that have the requested configuration and property. Throws `UsageError` if none does. */
function chosenTargets(
  references: readonly ProtocolReference[],
  suites: ReadonlyMap<string, Suite>,
  options: TargetOptions,
): Target[] {
  const made = references.map((reference) => {
    try {
      return chosenTarget(reference, suites, options)
    } catch (error) {
      if (error instanceof UsageError) return error
      throw error
    }
  })
  const targets = made.filter((one): one is Target => !(one instanceof UsageError))
  if (targets.length === 0) throw made[0]
  return targets
}

/** Returns the suites in scope for `word`, and the protocols among them that it names. */
export async function lookUpTarget(word: string, { modelFile, needsNoProperties }: TargetOptions) {
  const { inMemory } = currentEnvironment()
  if (inMemory !== undefined) {
    const suites = await suitesOf(inMemory.file)
    return { suites, found: [findByName(word, suites, inMemory.file)] }
  }
  const inFile = parseModelSpecifier(word)
  if (inFile && modelFile !== undefined)
    throw new UsageError(`expected the name of a protocol in ${modelFile} (--model-file), got the file ${word}`)
  const file = inFile?.file ?? (modelFile === undefined ? null : resolve(modelFile))
  const name = inFile === undefined ? (file === null ? withCatalogueName(word) : word) : inFile.name
  // This refuses a file without a suite.
  if (file !== null && !needsNoProperties) await loadSuites(file)
  const suites = await suitesOf(file, name)
  if (name !== undefined) return { suites, found: [findByName(name, suites, file)] }
  const isFirst = (suite: Suite, i: number, all: readonly Suite[]) => all.indexOf(suite) === i
  const own = [...suites.values()].filter(isFirst).map((suite) => [...suites].find(([, each]) => each === suite)![0])
  return { suites, found: own.map((suite) => ({ file, suite, variant: null })) }
}

function chosenTarget(
  reference: ProtocolReference,
  suites: ReadonlyMap<string, Suite>,
  options: TargetOptions,
  inherited?: readonly Exhaustive[],
): Target {
  const { variant } = reference
  const suite = suites.get(reference.suite)!
  const protocol = protocolIn(suites, reference)
  const namesScript = suite.properties.some(
    (each) => isScript(each) && isSelectedByName(suite, options.property, each.name),
  )
  const checked = options.prefersCheckedConfig || namesScript ? checkedConfig(reference, suite, options) : undefined
  if (checked !== undefined) return makeTarget(reference, suite, protocol, checked, options)
  const known = options.exhaustive === true ? exhaustiveConfigsOf(suite, variant, inherited) : { own: [], others: [] }
  const chosen =
    options.config === undefined
      ? known.own.find((candidate) => checksProperty(suite, candidate, options.property))
      : [...known.own, ...known.others].find(({ name }) => options.config === name)
  // A variant's configuration is searched in one way, whether or not its base declares it as a scope.
  if (inherited !== undefined && chosen !== undefined && chosen.name === chosen.config)
    return makeTarget(reference, suite, protocol, chosen.config, options)
  if (chosen !== undefined)
    return makeTarget(reference, suite, protocol, exhaustiveSystem(protocol, chosen).config, options, chosen)
  const more = [...known.own, ...known.others].map(({ name }) => name)
  return makeTarget(reference, suite, protocol, chosenConfig(reference, suite, options, more), options)
}

/** The requested configuration if the protocol names it. Without a request, the first to which the property applies. */
function checkedConfig(
  reference: ProtocolReference,
  suite: Suite,
  { config, property }: TargetOptions,
): Target['config'] | undefined {
  const names = Object.keys(suite.protocol.definition.configs)
  if (config !== undefined) return names.find((name) => name === config)
  return [chosenConfig(reference, suite, {}), ...names].find((each) =>
    propertiesAndScriptsFor(suite, each).some(selectorFor(suite, property)),
  )
}

/**
 * Returns the target's own exhaustive configurations. For a planted bug, `others` are the protocol's, without their
 * recorded counts.
 */
function exhaustiveConfigsOf(suite: Suite, variant: string | null, inherited?: readonly Exhaustive[]) {
  const all = inherited ?? suite.exhaustive
  if (variant === null) return { own: all, others: [] }
  const own = suite.variants.find(({ protocol }) => protocol.variant === variant)?.exhaustive ?? []
  return { own, others: all.map(({ found: _, ...rest }) => rest) }
}

const checksProperty = (suite: Suite, exhaustive: Exhaustive, property: TargetOptions['property']): boolean =>
  selectedNames(property).every((name) => exhaustiveProperties(suite, exhaustive).some(selectorFor(suite, name)))

/** Returns the configuration given by name or as JSON; else the one that catches the planted bug; else the first. */
export function chosenConfig(
  reference: ProtocolReference,
  { protocol, variants }: Suite,
  { config }: TargetOptions,
  more: readonly string[] = [],
): string | object {
  const { name: owner, definition } = protocol
  const names = [...new Set([...Object.keys(definition.configs), ...more])]
  const wanted = config ?? variants.find((bug) => bug.protocol.variant === reference.variant)?.config ?? names[0]!
  if (names.includes(wanted)) return wanted
  const lookup = { where: `of ${owner}`, listedBy: `${listCommand(reference)} --verbose` }
  if (!/^\s*[{[]/.test(wanted)) throw unknownName('config', wanted, names, lookup)
  const given = settingsToFields(definition.fields, parsedConfig(wanted))
  const fields = Object.keys(definition.fields ?? definition.configs[names[0]!]!)
  const unknown = Object.keys(given).find((field) => !fields.includes(field))
  const known = [...new Set([...fields, ...settingNames(definition.fields)])]
  if (unknown !== undefined) throw unknownName('field', unknown, known, { ...lookup, where: `in configs of ${owner}` })
  return nameOfConfig(protocol, given) ?? given
}

function parsedConfig(text: string): object {
  const expected = `expected --config to be a name or a JSON object, got ${text}`
  try {
    const given: unknown = JSON.parse(text)
    if (!Array.isArray(given)) return given as object
  } catch (error) {
    throw new UsageError(`${expected}: ${(error as Error).message}`)
  }
  throw new UsageError(`${expected}, a list`)
}

/** A declared search with other fields or budgets is not the configuration that a script was written for. */
export function applicableScripts(target: Pick<Target, 'suite' | 'config' | 'exhaustive'>): AnyScript[] {
  const { suite, config, exhaustive } = target
  if ((exhaustive?.fields ?? exhaustive?.faults) !== undefined) return []
  return scriptsFor(suite, config).filter(({ name }) => !exhaustive?.without?.includes(name))
}

function makeTarget(
  reference: ProtocolReference,
  suite: Suite,
  protocol: AnyProtocol,
  config: string | object,
  { property, faults, needsNoProperties }: TargetOptions,
  exhaustive?: Exhaustive,
): Target {
  const applicable = [
    ...(exhaustive === undefined ? propertiesFor(suite, config) : exhaustiveProperties(suite, exhaustive)),
    ...applicableScripts({ suite, config, ...(exhaustive && { exhaustive }) }),
  ]
  const selected = applicable.filter(selectorFor(suite, property))
  if (applicable.length === 0 && !needsNoProperties)
    throw new UsageError(
      [
        `expected properties of ${protocolName(protocol)} to check in config ${configName({ config })}, got none`,
        `to see what the model does: ${runCommandOf(reference, typeof config === 'string' ? config : JSON.stringify(config))}`,
        ...suiteWarnings(suite).map(formatWarning),
      ].join('\n'),
    )
  // One of several names may apply only in another configuration, but none may be misspelt.
  const candidates = selected.length === 0 ? [] : suite.properties
  const unmatched = selectedNames(property).find((name) => !candidates.some(selectorFor(suite, name)))
  if (unmatched !== undefined) {
    const name = resolveTitle(suite, unmatched)
    expectApplicable(suite, name, exhaustive === undefined ? { config } : { config, exhaustive })
    throw unknownName('property', name, applicable.map(propertyTitle), {
      where: `of ${protocolName(protocol)}`,
      listedBy: `${listCommand(reference)} --verbose`,
    })
  }
  const bug = suite.variants.find((candidate) => candidate.protocol.variant === reference.variant)
  const caughtBy = reference.variant === null ? null : (bug?.caughtBy ?? null)
  const name = protocolName(protocol)
  const properties = selected.filter((each) => !isScript(each))
  // A planted bug is free to follow a script or not.
  const isJudged = (each: AnyScript): boolean => property !== undefined || (caughtBy ?? each.name) === each.name
  const scripts = selected.filter(isScript).filter(isJudged)
  const made = {
    reference,
    name,
    suite,
    protocol,
    config,
    properties,
    ...(scripts.length > 0 && { scripts }),
    caughtBy,
    ...(faults && { replacedBudgets: applicableFaults({ protocol }, faults) }),
  }
  return exhaustive === undefined ? made : { ...made, exhaustive }
}

/** Throws `UsageError` if the property exists but does not apply to the configuration. */
function expectApplicable(suite: Suite, property: string, where: Pick<Target, 'config' | 'exhaustive'>): void {
  if (isWaived(suite, property))
    throw new UsageError(`expected a property to check, got the waived lemma '${property}'`)
  const only = suite.properties.find(({ name }) => name === property)?.only
  if (only)
    throw new UsageError(
      `expected a config in which '${property}' applies (${only.join(', ')}), got ${configName(where)}`,
    )
}
