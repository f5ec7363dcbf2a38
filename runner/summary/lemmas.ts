/** Tells a failure of the contract from one of lemmas alone, and writes the waiver for the latter. */
import type { PropertyVerdict } from '../../explore/index.js'
import { stringLiteral } from '../../kernel/base/assumption-advice/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { isShipped, modelKind } from '../../kernel/index.js'
import { propertiesFor } from '../../properties/kinds/index.js'
import { findTitle } from '../../traces/index.js'
import { relativeTo } from '../platform/file-names.js'
import type { LemmaWaiver, OnlyLemmas } from './lemma-result.js'
import { type Basis, outcomeIn, propertyStatus } from './outcome.js'
import type { PassEvidence, TargetResult } from './target-result.js'

export const contractFirst = (a: Pick<PropertyVerdict, 'lemma'>, b: Pick<PropertyVerdict, 'lemma'>): number =>
  Number(a.lemma === true) - Number(b.lemma === true)

/** The properties that make a target fail, apart from the violations that its suite expects. */
const failuresOf = ({ target, properties }: TargetResult, basis: Basis): PropertyVerdict[] =>
  properties.filter(
    (each) => propertyStatus(target, each, basis) === 'failed' && outcomeIn(target, each) !== 'expected-violation',
  )

/** `results` are those that count towards the exit code. */
export function failsOnlyByLemmas(results: readonly TargetResult[], basis: Basis): boolean {
  const failures = results.flatMap((result) =>
    failuresOf(result, basis).map(({ lemma, verdict }) => ({
      lemma,
      isViolated: verdict === 'invalid' && result.target.caughtBy === null,
    })),
  )
  return failures.some(({ isViolated }) => isViolated) && failures.every(({ lemma }) => lemma)
}

/** The evidence of each configuration, without that for its lemmas. */
export const contractEvidence = (results: readonly TargetResult[]): PassEvidence[] =>
  results.flatMap(({ target, properties, evidence }) => {
    const passes = properties.filter((each) => !each.lemma && each.verdict === 'valid' && !isReachability(each)).length
    return target.caughtBy === null && evidence ? { ...evidence, passes, proofs: evidence.contractProofs ?? 0 } : []
  })

/** Returns `undefined` if the check did not go on to the contract. A waiver might then hide a bug. */
export function concludeLemmas(results: readonly TargetResult[], basis: Basis): OnlyLemmas | undefined {
  const configs = results.filter(({ target }) => target.caughtBy === null)
  if (configs.some(({ evidence, error }) => evidence === undefined || evidence.hasBailed || evidence.hasError || error))
    return undefined
  const evidence = contractEvidence(configs)
  const proved = evidence.reduce((sum, { proofs }) => sum + proofs, 0)
  const passed = evidence.reduce((sum, { passes }) => sum + passes, 0) - proved
  const unknown = configs.flatMap(({ properties }) =>
    properties.filter((each) => !each.lemma && (each.verdict === 'unknown' || each.inherited?.status === 'unknown')),
  ).length
  if (proved + passed + unknown === 0) return undefined
  return { contract: { proved, passed, unknown }, waivers: lemmaWaivers(configs, basis) }
}

/** One waiver for each suite that has violated a lemma, and can be edited. */
export function lemmaWaivers(results: readonly TargetResult[], basis: Basis): LemmaWaiver[] {
  const configs = results.filter(({ target }) => target.caughtBy === null)
  return [...Map.groupBy(configs, ({ target }) => target.suite).values()].flatMap((own) => waiverFor(own, basis) ?? [])
}

const DEFAULT_REASON = 'does not apply to this design'

function waiverFor(configs: readonly TargetResult[], basis: Basis): LemmaWaiver | undefined {
  const { suite, name, reference } = configs[0]!.target
  // A lemma that stalls, or is not reached, would leave the next check undecided.
  const broken = configs.flatMap((result) => [
    ...failuresOf(result, basis),
    ...result.properties.filter(
      (each) => each.lemma && (each.cause === 'no-progress' || (isReachability(each) && each.cause === 'limit')),
    ),
  ])
  const lemmas = suite.properties.map((each) => each.name).filter((lemma) => broken.some((each) => each.name === lemma))
  // The catalogue cannot be edited, and the suite of a machine has no options.
  const isEditable = (reference.file !== null || !isShipped(suite.protocol)) && modelKind(suite.protocol).hasNetwork
  if (lemmas.length === 0 || !isEditable) return undefined
  const entries = [...Object.entries(suite.waived ?? {}), ...lemmas.map((lemma) => [lemma, DEFAULT_REASON] as const)]
  const lines = entries.flatMap(([lemma, reason]) => {
    // The report shows the title, and the name of a lemma may read like a promise of the contract.
    const title = findTitle(suite.properties, lemma)
    return [
      ...(title === lemma ? [] : [`  // ${title.replaceAll(/\s+/g, ' ')}`]),
      `  ${stringLiteral(lemma)}: ${stringLiteral(reason)},`,
    ]
  })
  const code = ['waived: {', ...lines, '},'].join('\n')
  const uncheckedConfigs = Object.keys(suite.protocol.definition.configs).filter(
    (config) => propertiesFor(suite, config).length > 0 && !configs.some(({ target }) => target.config === config),
  ).length
  return {
    target: name,
    file: relativeTo('.', reference.file),
    lemmas,
    code,
    ...(uncheckedConfigs > 0 && { uncheckedConfigs }),
  }
}

/** The sentences that go before a waiver's code. `isEarly` says that a quick check has left the contract unproved. */
export function waiverAdvice({ target, file, uncheckedConfigs }: LemmaWaiver, isEarly: boolean): string {
  const wider = [...(uncheckedConfigs ? ['all configurations'] : []), ...(isEarly ? ['without --quick'] : [])].join(' ')
  const condition =
    wider === ''
      ? 'If'
      : `This check may have missed that bug, so first check ${wider}. If the contract still holds and`
  return (
    'A lemma describes how a design works inside, so a violation may be an early sign of a bug. Does your design differ there on ' +
    'purpose? A waiver stops checking the lemma in every configuration. ' +
    `${condition} you intend it, put this in the options of suite(protocol, properties, { ... }) for ${target}${file === null ? '' : ` in ${file}`}:`
  )
}
