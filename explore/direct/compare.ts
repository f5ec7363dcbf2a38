/**
 * Searches call each function once for equal inputs, and on one normal form of them. That is sound only if the code cannot tell
 * equal values apart, and remembers nothing. Direct runs test this assumption.
 */
import { stepsOfWideWork } from '../../kernel/base/index.js'
import { isLiveness, isReachability, isSafety } from '../../kernel/base/property-kinds/index.js'
import {
  declarationOf,
  locationSuffix,
  type ModelWarning,
  makeWarning,
  type SourceLocation,
} from '../../kernel/guards/index.js'
import {
  type AnyProtocol,
  catchModelError,
  isShipped,
  ModelError,
  modelKind,
  predicateOf,
  type SystemOptions,
} from '../../kernel/index.js'
import { MachineSystem } from '../../kernel/machine/index.js'
import { ImpureCall } from '../../kernel/machine-adapter/internal.js'
import { findPropertyVariables } from '../../kernel/user-code/source/index.js'
import { ofMachine } from '../../properties/internal.js'
import { standsInForProperties } from '../../properties/kinds/deadlock/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { type UnknownVerdict, unknownVerdict } from '../judging/unknown-cause.js'
import { seededSource } from '../walks/seeded-source.js'
import { type Copies, findModuleState, type Neighbours } from './call-order.js'
import { adviseOnDependency, type Dependency, describeDependency, findDependency } from './cause.js'
import { checkComparedLabels } from './compared-labels.js'
import { DirectMachine } from './direct-machine.js'
import {
  type AnswerPair,
  AS_RETURNED,
  type CallLog,
  DirectFailure,
  type DirectModel,
  type DirectStep,
  type DivergentCall,
} from './direct-model.js'
import { DirectProtocol } from './direct-protocol.js'
import { endsWithObligation } from './obligations.js'
import { findOutsideReads } from './outside-state.js'
import {
  codeOfMachine,
  findComparisonsByIdentity,
  findModuleStateWrites,
  findTestsThatCannotFail,
  type SourceDoubt,
} from './source-doubts.js'
import { findUnstatedFairness, type UnstatedFairness } from './unstated-fairness.js'

/** Why a pass of a property would not be about the code as written. */
interface PropertyDoubt {
  readonly property: string
  readonly gap: UnknownVerdict
  /** Whether searches misjudge the property itself, so that a violation would not be reliable either. */
  readonly isMisjudged: boolean
}

/** Plain data, so that workers can send it. */
export interface DirectReport {
  readonly doubts: readonly PropertyDoubt[]
  /** The handlers, observers and actions that have another result when they are called directly. */
  readonly divergent: readonly string[]
  readonly warnings: readonly ModelWarning[]
  /** The liveness properties of a machine that may fail, but not pass. */
  readonly unstatedFairness?: readonly UnstatedFairness[]
}

/** A run takes at most this share of the steps, so that there are several. */
const RUN_SHARE_MAX = 1 / 2
const DEPTH_MAX = 500
/** A run counts as at least this many steps, because a model with short runs has few different ones. */
const RUN_STEPS_MIN = 15
/** This many evaluations of each property are repeated at the end. */
const REPEATS_MAX = 30

/** An empty list of properties is more likely unfinished than meant, so its suite may fail on a deadlock, but not pass. */
const NO_OWN_PROPERTY = 'the suite lists no property; add one, or list noDeadlock() if nothing else is to be checked'

const isOwn = (property: AnyProperty): boolean => !isShipped(predicateOf(ofMachine(property) ?? property))

const isOwnModel = (protocol: AnyProtocol): boolean => !isShipped(modelKind(protocol).declaredModel(protocol))

/** The tests of the catalogue make the direct runs of shipped code. */
export const hasOwnCode = (protocol: AnyProtocol, properties: readonly AnyProperty[]): boolean =>
  isOwnModel(protocol) || properties.some(isOwn)

/**
 * The runs depend on no seed, so that every command and shard gives the same answer. Properties that are not `compared` are
 * judged only after a divergence.
 */
export function compareDirectRuns(
  protocol: AnyProtocol,
  properties: readonly AnyProperty[],
  options: SystemOptions,
  steps: number,
  compared: readonly AnyProperty[] = properties.filter(isOwn),
): DirectReport {
  return makeDirectRuns({ protocol, properties, options }, { steps }, compared).report()
}

export interface DirectBudget {
  readonly steps: number
  /** The runs end with the step that takes their extra work beyond this. Default: no limit. */
  readonly extraWorkMax?: number
}

interface CheckedModel {
  readonly protocol: AnyProtocol
  readonly properties: readonly AnyProperty[]
  readonly options: SystemOptions
}

/** Also repeats the calls of the runs on fresh copies of the model, to find its module-level state. Without copies, it reads the source. */
export async function compareDirectRunsAndCopies(
  model: CheckedModel,
  budget: DirectBudget,
  copies: Copies,
): Promise<DirectReport> {
  const { protocol, properties } = model
  const comparison = makeDirectRuns(model, budget, properties.filter(isOwn))
  const own = properties.filter(isOwn).map(({ name }) => name)
  let lacksCopy = false
  const load = async () => {
    const copy = await copies.load()
    lacksCopy ||= copy === undefined
    return copy && { ...copy, properties: copy.properties.filter(({ name }) => own.includes(name)) }
  }
  if (hasOwnCode(protocol, properties)) await comparison.noteModuleState({ ...copies, load }, neighboursOf(model))
  if (lacksCopy) comparison.noteSourceDoubts(findModuleStateWrites(protocol, properties))
  return comparison.report()
}

/**
 * The other configuration is the one before this, or the first for one without a name. If a value differs among the configurations of a suite, it
 * also differs between two neighbours, so one of their checks notices it.
 */
function neighboursOf({ protocol, options }: CheckedModel): Neighbours | undefined {
  const names = Object.keys(protocol.definition.configs)
  const own = options.config ?? names[0]
  const config = names[typeof own === 'string' ? names.indexOf(own) - 1 : 0]
  return config === undefined || config === own ? undefined : { own: options, other: { config } }
}

function makeDirectRuns(
  { protocol, properties, options }: CheckedModel,
  budget: DirectBudget,
  compared: readonly AnyProperty[],
): Comparison {
  const { machine, runtime } = protocol.definition
  const createSystem = () => new MachineSystem(machine!, options.config === undefined ? {} : { config: options.config })
  const createModel = (): DirectModel =>
    machine === undefined ? new DirectProtocol(protocol, options) : new DirectMachine(createSystem())
  const comparison = new Comparison(properties, compared)
  // Real code keeps its own values, and its runtime checks it by replay.
  const failure = runtime === undefined ? comparison.run(createModel, budget) : undefined
  // The check itself reports an error better, and with the violations before it. But impure code may fail only once.
  if (failure !== undefined && new Comparison(properties, compared).run(createModel, budget)?.at !== failure.at)
    throw failure.error
  // A search makes fewer calls than these runs, and may never notice it.
  if (failure?.error instanceof ImpureCall) comparison.noteImpureCall(failure.error)
  comparison.noteOutsideReads(protocol)
  comparison.noteSourceDoubts(findTestsThatCannotFail(properties))
  // The check itself reports a machine that cannot be set up.
  const system = machine && catchModelError(createSystem)
  if (system !== undefined && !(system instanceof ModelError)) comparison.noteMachine(system)
  return comparison
}

/** A predicate that has collected everything in one configuration would look pure in the next. */
const impureProperties = new WeakSet<AnyProperty>()

class Comparison {
  /** Absent if no run has begun. */
  #calls: CallLog | undefined
  readonly #doubts = new Map<AnyProperty, PropertyDoubt>()
  /** The properties with a violation, or a `sometimes` with a state, that searches and a direct run agree on. */
  readonly #witnessed = new Set<AnyProperty>()
  readonly #impure = new Set<AnyProperty>()
  /** Why each divergent function diverges, by its name. */
  readonly #divergent = new Map<string, string>()
  readonly #warnings: ModelWarning[] = []
  readonly #repeats: ReadonlyMap<AnyProperty, AnswerPair[]>
  /** They apply to a property only if the runs give no more specific doubt about it. */
  readonly #fallbackDoubts: Pick<SourceDoubt, 'properties' | 'gap'>[] = []
  #unstatedFairness: readonly UnstatedFairness[] = []
  #steps = 0

  constructor(
    private readonly properties: readonly AnyProperty[],
    private readonly compared: readonly AnyProperty[],
  ) {
    this.#repeats = new Map(properties.map((property) => [property, []]))
    for (const property of compared)
      if (impureProperties.has(property)) this.#noteMisjudged(property, { type: 'outer-variable' })
  }

  /** Returns the error that ended the runs, if one did, and the number of steps before it. */
  run(
    createModel: () => DirectModel,
    { steps, extraWorkMax = Infinity }: DirectBudget,
  ): { readonly error: unknown; readonly at: number } | undefined {
    try {
      const model = createModel()
      this.#calls = model.calls
      const random = seededSource('direct runs')
      const isTooCostly = (): boolean => model.extraWork > extraWorkMax
      while (this.#steps < steps && !isTooCostly()) {
        const before = this.#steps
        const depth = Math.min(DEPTH_MAX, Math.ceil(steps * RUN_SHARE_MAX), steps - before)
        this.#follow(model.run(random, depth), steps, isTooCostly)
        this.#steps = Math.max(this.#steps, before + RUN_STEPS_MIN)
      }
    } catch (error) {
      if (error instanceof ModelError) return { error, at: this.#steps }
      throw error
    }
    // A predicate that remembers earlier states may be right along every run, and wrong in the order of a search.
    for (const [property, evaluations] of this.#repeats)
      if (evaluations.reverse().some(({ memoised, direct }) => direct(AS_RETURNED) !== memoised))
        this.#noteMisjudged(property, { type: 'outer-variable' })
    return undefined
  }

  noteOutsideReads(protocol: AnyProtocol): void {
    const open = this.properties.filter((each) => !this.#impure.has(each))
    for (const { property, gap, warning } of findOutsideReads(protocol, open)) {
      this.#impure.add(property)
      this.#warnings.push(warning)
      this.#doubts.set(property, { property: property.name, gap, isMisjudged: true })
    }
  }

  noteSourceDoubts(doubts: readonly SourceDoubt[]): void {
    // A property that is misjudged has been reported already, with its cause.
    const news = doubts.filter(({ properties }) => !properties.every((each) => this.#impure.has(each)))
    this.#warnings.push(...news.map(({ warning }) => warning))
    this.#fallbackDoubts.push(...news)
  }

  noteImpureCall({ message }: ImpureCall): void {
    this.#fallbackDoubts.push({ properties: this.properties, gap: unknownVerdict('undecided', message) })
  }

  noteMachine(system: MachineSystem): void {
    if (system.translation !== undefined) checkComparedLabels(system, codeOfMachine(system, this.properties))
    this.noteSourceDoubts(findComparisonsByIdentity(system, this.properties))
    const gap = unknownVerdict('undecided', NO_OWN_PROPERTY)
    this.#fallbackDoubts.push({ properties: this.properties.filter(standsInForProperties), gap })
    this.#unstatedFairness = findUnstatedFairness(system, this.properties)
  }

  async noteModuleState(copies: Copies, neighbours: Neighbours | undefined): Promise<void> {
    const found = this.#calls && (await findModuleState(this.#calls, copies, neighbours))
    if (found === undefined) return
    this.#warnings.push(found.warning)
    for (const property of this.properties) this.#doubtPass(property, found.gap)
  }

  report(): DirectReport {
    for (const property of this.#witnessed) {
      const doubt = this.#doubts.get(property)
      if (doubt && !this.#impure.has(property)) this.#doubts.set(property, { ...doubt, isMisjudged: false })
    }
    for (const { properties, gap } of this.#fallbackDoubts)
      for (const property of properties) this.#doubtPass(property, gap)
    return {
      doubts: [...this.#doubts.values()],
      divergent: [...this.#divergent.keys()],
      warnings: this.#warnings,
      ...(this.#unstatedFairness.length > 0 && { unstatedFairness: this.#unstatedFairness }),
    }
  }

  #follow(run: Iterable<DirectStep>, stepsMax: number, isTooCostly: () => boolean): void {
    /** Set once the run has left the states that searches reach by its events. */
    let cause: string | undefined
    const violated = new Set<AnyProperty>()
    const taken: DirectStep[] = []
    try {
      for (const step of run) {
        const wideSteps = stepsOfWideWork(step.wideWork ?? 0)
        this.#steps += 1 + wideSteps
        taken.push(step)
        if (step.divergence !== undefined) cause ??= this.#noteDivergence(step.divergence)
        for (const property of cause === undefined ? this.compared : this.properties) {
          if (this.#impure.has(property) || violated.has(property)) continue
          if (cause !== undefined) this.#judgeDiverged(property, step, cause)
          else if (this.#compare(property, step) && isSafety(property)) violated.add(property)
        }
        if ((wideSteps > 0 && this.#steps >= stepsMax) || isTooCostly()) break
      }
      if (cause !== undefined) this.#judgeEnd(taken, cause)
    } catch (error) {
      if (error instanceof DirectFailure) cause ??= this.#noteDivergence(error.divergence)
      if (cause === undefined || !(error instanceof DirectFailure || error instanceof ModelError)) throw error
      const reason = `the model fails when it is run directly, because ${cause}: ${error.message.split('\n')[0]}`
      for (const property of this.properties) this.#doubtPass(property, unknownVerdict('undecided', reason))
    }
  }

  /** Returns whether searches and the direct call agree that the step is a witness. */
  #compare(property: AnyProperty, step: DirectStep): boolean {
    let isWitness = false
    for (const evaluation of step.evaluate(property)) {
      const { memoised, direct } = evaluation
      if (direct(AS_RETURNED) !== memoised) {
        if (!this.#doubts.has(property)) this.#explain(property, evaluation)
        continue
      }
      const repeats = this.#repeats.get(property)!
      if (repeats.length < REPEATS_MAX) repeats.push(evaluation)
      isWitness ||= !isLiveness(property) && memoised === isReachability(property)
    }
    if (isWitness) this.#witnessed.add(property)
    return isWitness
  }

  #explain(property: AnyProperty, { memoised, direct }: AnswerPair): void {
    const dependency = findDependency((form) => direct(form) === memoised)
    // The guards let code such as `new Set(nodes.replica)` find a duplicate that it misses without them, in any form of the values.
    const isFoundByGuards =
      dependency.type === 'outer-variable' &&
      memoised === isReachability(property) &&
      findPropertyVariables(property).length === 0
    if (!isFoundByGuards) this.#noteMisjudged(property, dependency)
  }

  #judgeDiverged(property: AnyProperty, step: DirectStep, cause: string): void {
    if (!isSafety(property) || this.#doubts.has(property)) return
    if (step.evaluate(property).some(({ direct }) => !direct(AS_RETURNED))) this.#noteViolated(property, cause)
  }

  #judgeEnd(run: readonly DirectStep[], cause: string): void {
    const open = this.properties.filter((property) => isLiveness(property) && !this.#doubts.has(property))
    if (open.length === 0) return
    const ended = run.slice(0, run.findLastIndex((step) => step.isFinal()) + 1)
    for (const property of open) if (endsWithObligation(ended, property)) this.#noteViolated(property, cause)
  }

  #noteViolated(property: AnyProperty, cause: string): void {
    this.#doubtPass(property, unknownVerdict('undecided', `violated when the model is run directly, because ${cause}`))
  }

  #doubtPass(property: AnyProperty, gap: UnknownVerdict): void {
    if (!this.#doubts.has(property)) this.#doubts.set(property, { property: property.name, gap, isMisjudged: false })
  }

  #noteDivergence({ name, location, agrees }: DivergentCall): string {
    if (!this.#divergent.has(name)) {
      const dependency = findDependency(agrees)
      this.#warn(name, dependency, location)
      const reason = `${name} ${describeDependency(dependency)}${locationSuffix(location)}`
      this.#divergent.set(name, reason)
      // The states that searches visit are then not those of the model, whether or not a direct run violates anything.
      if (dependency.type === 'outer-variable')
        this.#fallbackDoubts.push({ properties: this.properties, gap: unknownVerdict('undecided', reason) })
    }
    return this.#divergent.get(name)!
  }

  #noteMisjudged(property: AnyProperty, found: Dependency): void {
    if (this.#impure.has(property)) return
    const call = declarationOf(property)?.location
    const isImpure = found.type === 'outer-variable'
    if (isImpure) {
      this.#impure.add(property)
      impureProperties.add(property)
    }
    const [variable] = isImpure ? findPropertyVariables(property) : []
    const dependency = { ...found, value: found.value ?? variable?.name }
    const location = variable?.location ?? call
    this.#warn(`property '${property.name}'`, dependency, location)
    const gap = unknownVerdict('undecided', `its answer ${describeDependency(dependency)}${locationSuffix(location)}`)
    // In searches `===` compares contents, as its author most likely meant, so a violation is still worth finding.
    this.#doubts.set(property, { property: property.name, gap, isMisjudged: found.type !== 'identity' })
  }

  #warn(subject: string, dependency: Dependency, location: SourceLocation = { file: '', line: 0, column: 0 }): void {
    const message = `${subject} ${describeDependency(dependency)}. ${adviseOnDependency(dependency)}`
    this.#warnings.push(makeWarning('direct-run', message, location))
  }
}
