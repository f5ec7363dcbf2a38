/**
 * What each kind of property means. All other code asks this table, and never compares a kind by name. It lies below
 * `properties/` because traces and their viewer need it too.
 */

import { KernelBug } from '../errors.js'

export type PropertyKind = 'always' | 'sometimes' | 'finally' | 'history' | 'step' | 'script' | LivenessKind

export type LivenessKind = 'eventually' | 'leadsTo' | 'eventuallyAlways'

/**
 * When a behaviour owes a state that satisfies a liveness property: once from its start (`initial`), after each state
 * that satisfies `from` (`triggered`), or at all times from some point on (`persistent`).
 */
type ObligationType = 'initial' | 'triggered' | 'persistent'

/**
 * The combinations that the engines implement. A witness is a run that decides a property by itself, and
 * `witnessVerdict` is the verdict that it proves. The engines look for a run on which the property is false if that is
 * `invalid`, and for one on which it is true if that is `valid`.
 */
type KindSemantics =
  | { readonly judgedOn: 'states'; readonly witnessVerdict: 'invalid' | 'valid' }
  | { readonly judgedOn: 'quiescent-states' | 'histories' | 'steps'; readonly witnessVerdict: 'invalid' }
  | { readonly judgedOn: 'scripts'; readonly witnessVerdict: 'valid' }
  | { readonly judgedOn: 'behaviours'; readonly witnessVerdict: 'invalid'; readonly obligation: ObligationType }

interface KindWording {
  /** The public functions that declare such a property. */
  readonly declaredBy: readonly string[]
  /** For the legend of a report. */
  readonly meaning: string
}

export const PROPERTY_KINDS = {
  always: {
    judgedOn: 'states',
    witnessVerdict: 'invalid',
    declaredBy: ['always'],
    meaning: 'true in every state',
  },
  sometimes: {
    judgedOn: 'states',
    witnessVerdict: 'valid',
    declaredBy: ['sometimes'],
    meaning: 'some run must reach it',
  },
  finally: {
    judgedOn: 'quiescent-states',
    witnessVerdict: 'invalid',
    declaredBy: ['finallyHolds'],
    meaning: 'true when nothing is left to do',
  },
  history: {
    judgedOn: 'histories',
    witnessVerdict: 'invalid',
    declaredBy: ['history'],
    meaning: 'true of what the clients saw',
  },
  step: {
    judgedOn: 'steps',
    witnessVerdict: 'invalid',
    declaredBy: ['everyStep', 'refines'],
    meaning: 'true of every step',
  },
  script: {
    judgedOn: 'scripts',
    witnessVerdict: 'valid',
    declaredBy: ['script'],
    meaning: 'some run must follow it',
  },
  eventually: {
    judgedOn: 'behaviours',
    witnessVerdict: 'invalid',
    obligation: 'initial',
    declaredBy: ['eventually'],
    meaning: 'every run reaches it',
  },
  eventuallyAlways: {
    judgedOn: 'behaviours',
    witnessVerdict: 'invalid',
    obligation: 'persistent',
    declaredBy: ['eventuallyAlways'],
    meaning: 'it becomes true and stays true',
  },
  leadsTo: {
    judgedOn: 'behaviours',
    witnessVerdict: 'invalid',
    obligation: 'triggered',
    declaredBy: ['leadsTo'],
    meaning: 'one thing is always followed by another',
  },
} as const satisfies Record<PropertyKind, KindSemantics & KindWording>

export type JudgedOn = KindSemantics['judgedOn']

type KindWith<Row> = {
  [Kind in PropertyKind]: (typeof PROPERTY_KINDS)[Kind] extends Row ? Kind : never
}[PropertyKind]

export type KindJudgedOn<On extends JudgedOn> = KindWith<{ judgedOn: On }>

type ReachabilityKind = KindWith<{ witnessVerdict: 'valid' }>

/** The members of the union `P` that are judged on `On`. */
export type PropertyJudgedOn<P, On extends JudgedOn> = P & { readonly kind: KindJudgedOn<On> }

/** A script has a search of its own, and no other engine ever gets one. */
type EngineJudgedOn = Exclude<JudgedOn, 'scripts'>

export type ClassifiedProperty<P> = {
  [On in EngineJudgedOn]: { readonly judgedOn: On; readonly property: PropertyJudgedOn<P, On> }
}[EngineJudgedOn]

/**
 * Pairs a property with what it is judged on, so that a `switch` on `judgedOn` narrows its type. An engine's switch
 * either returns from each case or ends in `satisfies never`, so that the compiler reports a missing case.
 */
export function classifyProperty<P extends { readonly kind: PropertyKind }>(property: P): ClassifiedProperty<P> {
  const { judgedOn } = PROPERTY_KINDS[property.kind]
  if (judgedOn === 'scripts') throw new KernelBug('a script is not judged on states')
  return { judgedOn, property } as ClassifiedProperty<P>
}

/** A property, its result, or its entry in a trace. A trace may name a kind that is not in the table. */
interface HasKind {
  readonly kind: string
}

const semanticsOf = ({ kind }: HasKind): KindSemantics | undefined => PROPERTY_KINDS[kind as PropertyKind]

/** Whether a run can show that the property holds, and none that it is violated. */
export const isReachability = <P extends HasKind>(property: P): property is P & { readonly kind: ReachabilityKind } =>
  semanticsOf(property)?.witnessVerdict === 'valid'

/** Whether a finite run can violate the property. */
export const isSafety = (property: HasKind): boolean =>
  semanticsOf(property)?.witnessVerdict === 'invalid' && !isLiveness(property)

/** Whether every reachable state must satisfy the property. */
export const isInvariant = (property: HasKind): boolean =>
  semanticsOf(property)?.judgedOn === 'states' && !isReachability(property)

export const isQuiescenceProperty = <P extends HasKind>(
  property: P,
): property is PropertyJudgedOn<P, 'quiescent-states'> => semanticsOf(property)?.judgedOn === 'quiescent-states'

export const isHistoryProperty = <P extends HasKind>(property: P): property is PropertyJudgedOn<P, 'histories'> =>
  semanticsOf(property)?.judgedOn === 'histories'

export const isStepProperty = <P extends HasKind>(property: P): property is PropertyJudgedOn<P, 'steps'> =>
  semanticsOf(property)?.judgedOn === 'steps'

export const isScript = <P extends HasKind>(property: P): property is PropertyJudgedOn<P, 'scripts'> =>
  semanticsOf(property)?.judgedOn === 'scripts'

/** Whether the property can only be violated by an infinite behaviour. */
export function isLiveness<P extends { readonly kind: string }>(property: P): property is P & { kind: LivenessKind } {
  return semanticsOf(property)?.judgedOn === 'behaviours'
}

/** Whether a run that can never finish counts against the property. */
export const requiresProgress = (property: HasKind): boolean => isQuiescenceProperty(property) || isLiveness(property)

/** `undefined` for any property but a liveness property. */
export const obligationTypeOf = (property: HasKind): ObligationType | undefined =>
  isLiveness(property) ? PROPERTY_KINDS[property.kind].obligation : undefined

/** Whether the property must stay true, so that a state that satisfies it settles nothing. */
export const isPersistence = (property: HasKind): boolean => obligationTypeOf(property) === 'persistent'
