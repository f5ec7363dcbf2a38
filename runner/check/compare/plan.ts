/**
 * Plans `check <target> --against <other>`. It resolves both names, makes sure that they are versions of one protocol,
 * and chooses the configurations to compare and the number of runs in each.
 *
 * In this folder, `base` is always the target and `variant` the argument of `--against`, whichever was derived from
 * which.
 */
import { resolve } from 'node:path'
import { shownNames } from '../../../kernel/base/index.js'
import { type AnyProtocol, modelKind, PROTOCOL_KIND, protocolName } from '../../../kernel/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { expectApplicableFaults, type FaultBudgets } from '../../loading/fault-budgets.js'
import { findByName, type ProtocolReference, protocolIn } from '../../loading/find-protocol.js'
import { isShippedName, parseModelSpecifier } from '../../loading/model-specifier.js'
import { chosenConfig, suitesOf } from '../../loading/targets.js'
import { withCatalogueName } from '../../loading/usual-names.js'
import { UsageError, unknownName } from '../../platform/errors.js'
import { runsPlan } from '../group-plans.js'
import type { CheckFlags } from '../options.js'
import { errorBudgetOf } from '../wording/index.js'

interface ComparedSide {
  readonly reference: ProtocolReference
  readonly suite: Suite
  readonly protocol: AnyProtocol
  /** The display name, such as `two-phase-commit/impatient-participant`. */
  readonly name: string
}

interface ComparedSides {
  readonly base: ComparedSide
  readonly variant: ComparedSide
}

/** A serialisable reference to two protocols, which the worker resolves by name. */
export interface WirePair {
  readonly base: ProtocolReference
  readonly variant: ProtocolReference
  readonly config: string | object
  readonly faults: FaultBudgets
  /** Name of the scheduler. */
  readonly scheduler: string
}

/** The run settings apply to both protocols. */
export interface ComparisonPlan extends ReturnType<typeof runsPlan> {
  readonly pair: WirePair
  /** Maximum number of batches in flight. */
  readonly window: number
  /** The display names. */
  readonly names: SideNames
  /** The targets as typed on the command line. */
  readonly words: SideNames
  readonly hasFaults: boolean
  readonly errorBudgetIn: (config: string | object) => number
  /** See `isReversed`. */
  readonly isReversed: boolean
  /** The configurations that follow that of `pair`, and the runs of each. */
  readonly further: { readonly configs: readonly string[]; readonly runs: number }
  /** Empty if the user chose the configuration. */
  readonly omitted: readonly OmittedConfig[]
}

export interface OmittedConfig {
  readonly config: string
  /** `not-selected`: `--config` compares it. `different`: only one side has it, or the two define it differently. */
  readonly reason: 'not-selected' | 'different'
}

/** The configurations after the first divide the default runs among them, but each gets at least this fraction. */
const SHARE_MIN = 1 / 20

export interface SideNames {
  readonly base: string
  readonly variant: string
}

export async function comparisonPlan(
  words: readonly string[],
  against: string,
  flags: CheckFlags,
): Promise<ComparisonPlan> {
  const [word] = words
  if (word === undefined || words.length > 1)
    throw new UsageError(`expected one target with --against, got ${words.length === 0 ? 'none' : words.join(', ')}`)
  const sides = await resolveSides(word, against, flags.modelFile)
  const { base, variant } = sides
  expectApplicableFaults([base], flags.faults)
  const config = commonConfig(sides, flags.config)
  const runs = runsPlan(flags)
  const known = new Set([base, variant].flatMap(configsOf))
  const others = flags.config === undefined ? [...known].filter((name) => name !== config) : []
  const shared = others.filter((name) => [base, variant].every((side) => configsOf(side).includes(name)))
  // As in a check, a file stands for all its configurations, and a planted bug for the one that catches it.
  const isWholeSuite =
    [word, against].some((each) => parseModelSpecifier(each) !== undefined) &&
    [base, variant].every(({ reference }) => reference.variant === null)
  const further = isWholeSuite ? shared : []
  const share = flags.runs === undefined ? Math.max(SHARE_MIN, 1 / Math.max(1, further.length)) : 1
  return {
    ...runs,
    pair: { base: base.reference, variant: variant.reference, config, faults: flags.faults, scheduler: runs.scheduler },
    window: flags.workers,
    names: { base: base.name, variant: variant.name },
    words: { base: word, variant: against },
    hasFaults: modelKind(base.protocol).hasFaults,
    errorBudgetIn: (each) => errorBudgetOf({ protocol: base.protocol, config: each }),
    isReversed: isReversed(sides),
    further: { configs: further, runs: Math.ceil(runs.runs * share) },
    omitted: others
      .filter((name) => !further.includes(name))
      .map((name) => ({ config: name, reason: shared.includes(name) ? 'not-selected' : 'different' })),
  }
}

const configsOf = ({ protocol }: ComparedSide): string[] => Object.keys(protocol.definition.configs)

/**
 * Whether the target is the changed model, as in `check mine.ts --against raft`. Text then calls it the variant. In JSON,
 * `base` is always the target.
 */
export function isReversed({ base, variant }: ComparedSides): boolean {
  const distanceFromShipped = ({ reference, protocol }: ComparedSide): number =>
    (reference.file === null ? 0 : 2) + (protocol.variant === null ? 0 : 1)
  return distanceFromShipped(base) > distanceFromShipped(variant)
}

/** Throws `UsageError` if a name is unknown or the two protocols are unrelated. */
async function resolveSides(base: string, against: string, modelFile: string | undefined): Promise<ComparedSides> {
  const file = modelFile === undefined ? null : resolve(modelFile)
  const inFile = parseModelSpecifier(base)
  if (inFile && file !== null)
    throw new UsageError(`expected the name of a protocol in ${modelFile} (--model-file), got the file ${base}`)
  const name = file === null ? withCatalogueName(base) : base
  const side = inFile ? await fromFile(inFile.file, inFile.name) : findSide(file, await suitesOf(file), name)
  return withVariant(side, against)
}

/** Resolves `against` and pairs it with `base`. */
export async function withVariant(base: ComparedSide, against: string): Promise<ComparedSides> {
  const variant = await variantOf(base, against)
  expectRelated(base, variant)
  if (base.name !== variant.name || base.reference.file === variant.reference.file) return { base, variant }
  return { base: withFileName(base), variant: withFileName(variant) }
}

/** Appends the file name, because two files may define protocols with the same name. */
const withFileName = (side: ComparedSide): ComparedSide => ({
  ...side,
  name: `${side.name} (${side.reference.file ?? 'built-in'})`,
})

/**
 * Resolves `word` as a file, a variant of the base, a protocol in the base's file, or a built-in protocol, in that
 * order.
 */
async function variantOf({ reference, suite, protocol }: ComparedSide, word: string): Promise<ComparedSide> {
  const inFile = parseModelSpecifier(word)
  if (inFile) return fromFile(inFile.file, inFile.name, modelKind(protocol))
  const variants = suite.variants.map((bug) => bug.protocol.variant!)
  if (variants.includes(word)) return comparedSide({ ...reference, variant: word }, suite)
  const files = [...new Set([reference.file, null])]
  const known: string[] = []
  for (const file of files) {
    const suites = await suitesOf(file)
    const keys = [...suites].flatMap(([key, each]) => [key, protocolName(each.protocol), each.protocol.name])
    // A variant or a copy keeps the name of its shipped protocol. In `check mine.ts --against raft`, the name must
    // therefore not select the target itself.
    const isOther = ([key, each]: [string, Suite]): boolean =>
      key === word || (each.protocol !== protocol && protocolName(each.protocol) === word)
    // The file has no other protocol of this name, so the search goes on in the catalogue.
    if (file !== null && isShippedName(word) && !word.includes('/') && ![...suites].some(isOther)) continue
    const isNamed = keys.includes(word) || keys.includes(word.slice(0, Math.max(0, word.lastIndexOf('/'))))
    if (isNamed) return findSide(file, suites, word)
    known.push(...keys)
  }
  const shipped = withCatalogueName(word)
  if (shipped !== word) return findSide(null, await suitesOf(null, shipped), shipped)
  const names = [...new Set([...variants, ...known])]
  throw unknownName('variant or protocol', word, names, { listedBy: 'faultline list' })
}

/** If the file exports both machines and protocols, `kind` selects among them. */
async function fromFile(file: string, name: string | undefined, kind = PROTOCOL_KIND): Promise<ComparedSide> {
  const suites = await suitesOf(file)
  if (name !== undefined) return findSide(file, suites, name)
  const candidates = [...suites].flatMap(([key, suite]) => (modelKind(suite.protocol) === kind ? [key] : []))
  const keys = candidates.length > 0 ? candidates : [...suites.keys()]
  if (keys.length > 1)
    throw new UsageError(
      `expected one protocol to compare, got ${keys.length} in ${file}: ${shownNames(keys)} (write ${file}/${keys[0]})`,
    )
  return findSide(file, suites, keys[0]!)
}

const findSide = (file: string | null, suites: ReadonlyMap<string, Suite>, word: string): ComparedSide => {
  const found = findByName(word, suites, file)
  return comparedSide(found, suites.get(found.suite)!)
}

export function comparedSide(reference: ProtocolReference, suite: Suite): ComparedSide {
  const protocol = protocolIn(new Map([[reference.suite, suite]]), reference)
  return { reference, suite, protocol, name: protocolName(protocol) }
}

/** Throws `UsageError` unless both have the same kind and roles. Runs no model code. */
function expectRelated(base: ComparedSide, variant: ComparedSide): void {
  if (modelKind(base.protocol) !== modelKind(variant.protocol)) {
    const got = [base, variant].map(({ protocol, name }) => `the ${modelKind(protocol).terms.kind} ${name}`).sort()
    throw new UsageError(`expected two protocols or two plain machines to compare, got ${got.join(' and ')}`)
  }
  const [left, right] = [base, variant].map(({ protocol }) => Object.keys(protocol.definition.roles).sort())
  if (left!.join() !== right!.join())
    throw new UsageError(
      `expected two versions of one protocol, got ${base.name} (roles ${left!.join(', ')}) and ${variant.name} (roles ${right!.join(', ')})`,
    )
}

/**
 * Returns the configuration for both protocols: the requested one, else the one that catches the planted bug, else the
 * base's first. Throws `UsageError` if either lacks it.
 */
function commonConfig({ base, variant }: ComparedSides, config: string | undefined): string | object {
  const planted = [variant, base].map(
    ({ suite, reference }) => suite.variants.find((bug) => bug.protocol.variant === reference.variant)?.config,
  )
  const wanted = config ?? planted.find((name) => name !== undefined)
  const chosen = chosenConfig(
    { ...base.reference, variant: null },
    base.suite,
    wanted === undefined ? {} : { config: wanted },
  )
  if (typeof chosen !== 'string') return chosen
  const names = Object.keys(variant.protocol.definition.configs)
  if (!names.includes(chosen))
    throw new UsageError(
      `expected a config that both have, got ${chosen}, which ${variant.name} lacks (it has ${shownNames(names)})`,
    )
  return chosen
}
