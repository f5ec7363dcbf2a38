/** Says where a result tested only the base of a variant or an edited copy, and what would test the change. */
import { propertiesFor } from '../../properties/kinds/index.js'
import { count } from '../../traces/render/index.js'
import type { ChangeEffect, UntestedChange } from './change-result.js'
import type { TargetResult } from './target-result.js'

/** The configurations of one changed model, taken together. */
export interface EffectSummary extends ChangeEffect {
  readonly target: string
  readonly work: 'check' | 'exhaust' | 'vary'
  readonly configs: number
  readonly hasOtherConfigs: boolean
  /** The number of configurations in which a step differed. */
  readonly effective: number
  /** The numbers of configurations with proofs, and of those of them in which nothing differed. */
  readonly proved: number
  readonly provedAsBase: number
  readonly effectiveScope: string | undefined
  readonly untestedChange: UntestedChange | undefined
  /** Undefined if there were no generated worlds. */
  readonly differsInWorlds: boolean | undefined
}

const PRECEDENCE: readonly ChangeEffect['difference'][] = ['steps', 'unknown', 'settings', 'none']

/** Leaves out a model that has failed, since its violation says more. */
export function summariseEffects(results: readonly TargetResult[]): EffectSummary[] {
  const configs = results.filter(({ target }) => target.caughtBy === null)
  return [...new Set(configs.map(({ target }) => target.suite))].flatMap((suite): EffectSummary[] => {
    const own = configs.filter(({ target }) => target.suite === suite)
    const effects = own.flatMap(({ changeEffect }) => changeEffect ?? [])
    if (effects.length < own.length) return []
    const { target, evidence, effectiveScope, untestedChange } = own[0]!
    const proved = own.filter((each) => (each.evidence?.proofs ?? 0) > 0)
    const checkable = Object.keys(suite.protocol.definition.configs).filter(
      (name) => propertiesFor(suite, name).length > 0,
    )
    const summary: EffectSummary = {
      target: target.name,
      base: effects[0]!.base,
      difference: PRECEDENCE.find((kind) => effects.some(({ difference }) => difference === kind))!,
      complete: effects.every(({ complete }) => complete),
      work: evidence?.work ?? 'check',
      configs: own.length,
      hasOtherConfigs: own.length < checkable.length,
      effective: effects.filter(({ difference }) => difference === 'steps').length,
      proved: proved.length,
      provedAsBase: proved.filter(({ changeEffect }) => changeEffect!.difference === 'none').length,
      effectiveScope,
      untestedChange,
      differsInWorlds: own.find(({ worlds }) => worlds !== undefined)?.worlds?.hasDiffered,
    }
    return [summary]
  })
}

/** How the reader asks for more: by flags, or by the options of `testSuite`. */
interface OptionNames {
  readonly quick: string
  readonly vary: string
}

const FLAGS: OptionNames = { quick: '--quick', vary: '--vary' }

/** At most one note for each model. It names the model if the report has others. */
export function effectNotes(
  { effects, evidence, isQuick }: { effects: readonly EffectSummary[]; evidence: readonly unknown[]; isQuick?: true },
  names = FLAGS,
): string[] {
  return effects.flatMap((effect) => {
    const text = untestedText(effect, isQuick === true, names) ?? proofsText(effect)
    const isAlone = effects.length === 1 && evidence.length === effect.configs
    return text === undefined ? [] : isAlone ? text : `${effect.target}: ${text}`
  })
}

function proofsText({ configs, effective, proved, provedAsBase }: EffectSummary): string | undefined {
  if (provedAsBase === 0) return undefined
  const which =
    proved === 1
      ? 'the only one that has a proof'
      : `${provedAsBase === proved ? 'any' : provedAsBase} of the ${proved} with proofs`
  return `The change took effect in ${effective} of ${count(configs, 'configuration')}, but not in ${which}.`
}

function untestedText(effect: EffectSummary, isQuick: boolean, names: OptionNames): string | undefined {
  const { difference, base, complete } = effect
  if (difference === 'steps') return undefined
  if (effect.differsInWorlds)
    return 'The change was seen to take effect only in generated worlds, which get a few random runs.'
  const found = complete
    ? `No step differs from the base, ${base}, in any state`
    : `No step differed from the base, ${base}`
  const lead = {
    none: `${found}, so only the base's behaviour was tested.`,
    settings: `${found}, so only the base's handlers were tested, with other settings.`,
    unknown: `No step was seen to differ from the base, ${base}, but not all were compared. The change may be untested.`,
  }[difference]
  if (effect.untestedChange !== undefined) return `${lead} ${untestedPlaceText(effect.untestedChange)}`
  if (effect.effectiveScope !== undefined)
    return `${lead} The change takes effect with --config ${effect.effectiveScope}.`
  const condition = difference === 'settings' ? 'If you changed a handler too' : 'Unless it is a refactoring'
  return `${lead} ${condition}, try ${attemptsAt(effect, isQuick, names).join(', then ')}.`
}

const UNNAMED_PLACES = { world: 'in a generated world', 'raised-bounds': 'with raised bounds' }

function untestedPlaceText(place: UntestedChange): string {
  if (place.type === 'interrupted') return 'The search was stopped before it could tell whether steps differ elsewhere.'
  const where = place.type === 'config' ? `with --config ${place.config}` : UNNAMED_PLACES[place.type]
  return `The change takes effect ${where}, which this search has not judged. To accept this scope all the same, name it with --config.`
}

/** The cheapest come first. */
function attemptsAt(
  { work, complete, hasOtherConfigs }: EffectSummary,
  isQuick: boolean,
  names: OptionNames,
): string[] {
  const own = 'a configuration that reaches the change'
  if (work === 'vary') return [own]
  if (work === 'exhaust') return [hasOtherConfigs ? 'a check of all configurations' : `check ${names.vary}`, own]
  return [
    ...(hasOtherConfigs ? ['the other configurations'] : []),
    ...(isQuick && !complete ? [`a check without ${names.quick}`] : []),
    names.vary,
    own,
  ]
}
