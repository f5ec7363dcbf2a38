/** A plain machine in one configuration, set up for exhaustive search. */

import { isInvariant, isLiveness, isReachability, isStepProperty } from '../../../kernel/base/property-kinds/index.js'
import {
  BUDGETS,
  type Budgets,
  canonicalText,
  catchModelError,
  isShipped,
  ModelError,
  predicateOf,
  toJson,
} from '../../../kernel/index.js'
import type { AnyMachine, MachineOptions, MachineState } from '../../../kernel/machine/index.js'
import { type Encoding, improveEncoding } from '../../../kernel/machine/members/index.js'
import { scheduleOfSteps } from '../../../kernel/machine-adapter/internal.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import type { MachineProperty } from '../../../properties/kinds/index.js'
import { type ExplanationSentence, explanationFields } from '../../../traces/explanation/index.js'
import { propertyTitle, type Trace, traceProperty } from '../../../traces/index.js'
import {
  MACHINE_TRACE_FORMAT,
  MACHINE_TRACE_VERSION,
  type MachineTraceFile,
  traceOfMachine,
} from '../../../traces/machine/index.js'
import { count } from '../../../traces/render/index.js'
import { MachineRowModel } from '../../engine/machine-rows.js'
import { NO_ACTIVITY } from '../../judging/coverage/activity.js'
import { diagnose } from '../../judging/coverage/diagnose.js'
import { guardedFields, machineValuesRead, valueSentences } from '../../judging/explanation/index.js'
import { buildPast, citingSentences, guardedExplanation } from '../../judging/past.js'
import type { ShortestOptions } from '../../judging/results.js'
import {
  explainStep,
  firstViolation,
  impurityOf,
  machineStepValues,
  refinementActivityOf,
  type StepJudge,
  type StepPath,
  violatingAction,
  withAbstractRun,
} from '../../judging/steps/index.js'
import { reductionFlaw, subjectSentences, unforcedStepSentences, validatorsOf } from '../../liveness/graph/index.js'
import type { FairLasso } from '../../liveness/graph/liveness.js'
import type { FairModel } from '../../liveness/graph/steps.js'
import { MachineProgress } from '../../liveness/progress/index.js'
import { pathTo } from '../../state-space/path.js'
import type { States } from '../../state-space/states.js'
import type { SearchState } from '../explicit/breadth-first.js'
import type { TraceBuilder } from '../explicit/counterexample.js'
import { orderFlaw } from '../explicit/depth-first.js'
import { MachineJudge, MachineMonitor } from '../explicit/machine-judge.js'
import { ModelChecker, type ModelCheckerOptions } from '../explicit/model-checker.js'
import type { ModelInstance, SearchEvidence } from '../explicit/model-instance.js'
import type { OutlineSource } from '../explicit/outline/index.js'
import { machineOutline } from '../explicit/outline/machine.js'
import type { EndedSearch } from '../explicit/progress.js'
import { type StateFinding, stopConditionOf } from '../explicit/property-monitor.js'
import {
  MachineReduction,
  ORBIT_STATES_MAX,
  type ReductionDeclaration,
  type ReductionValidator,
  type SearchedStates,
  samplingValidator,
  VerdictSymmetry,
  type Verdicts,
} from '../explicit/reduction/index.js'
import type { ModelStatistics } from '../explicit/search-report.js'
import { fairMachine } from './machine-steps.js'
import { searchedSystemOf, workOf } from './machine-storage.js'
import { withSlowSearchNote } from './slow-search.js'

type Property = MachineProperty<never>

export interface MachineCheckerOptions extends ModelCheckerOptions {
  readonly system?: MachineOptions
}

/** A machine has no faults but its own actions. */
const NO_BUDGETS = Object.fromEntries(BUDGETS.map((name) => [name, 0])) as Budgets

/** Creates a single search of a machine. Unlike `searchOf`, it does not retry without an unsound reduction. */
export const machineChecker = (
  machine: AnyMachine,
  properties: readonly Property[],
  options: MachineCheckerOptions = {},
): ModelChecker<MachineInstance> => new ModelChecker(new MachineInstance(machine, properties, options), options)

export class MachineInstance implements ModelInstance {
  readonly rows: MachineRowModel
  readonly judge: MachineJudge
  /** Present if symmetry reduction is in use. */
  readonly reduction: MachineReduction | undefined
  readonly monitor: MachineMonitor
  readonly fair: FairModel
  readonly livenessProperties: readonly LivenessProperty<never>[]
  readonly validator: ReductionValidator | undefined
  readonly progress: MachineProgress
  readonly #verdicts: VerdictSymmetry<Property>
  #verification: Pick<ReductionDeclaration, 'status' | 'reason'> = { status: 'assumed' }

  /** Throws `ModelError` if the machine is inconsistent, or cannot be checked with these options. */
  constructor(
    machine: AnyMachine,
    readonly properties: readonly Property[],
    options: MachineCheckerOptions = {},
  ) {
    const { reductions: { symmetry = false } = {}, checkReductions = false } = options
    // Callers that serve both kinds of model pass the options of a protocol too.
    const system = searchedSystemOf(machine, options.system?.config, properties, options.storage?.encoding)
    system.results.wideWorkLeft = options.wideWorkMax ?? Infinity
    const reduction = symmetry || checkReductions ? new MachineReduction(system) : undefined
    const forms = checkReductions ? undefined : reduction
    const liveness = properties.filter(isLiveness)
    const flaw =
      reductionFlaw(liveness, { symmetry: forms !== undefined }) ??
      orderFlaw(liveness, options.order, options.limits ?? {})
    // Releases have accepted such a search under a constraint, so there it goes on and leaves liveness unknown.
    if (flaw !== undefined && system.constraint === undefined) throw new ModelError(machine.name, flaw)
    this.rows = new MachineRowModel(system, forms)
    this.judge = new MachineJudge(system)
    this.reduction = forms
    const safety = properties.filter((property) => !isLiveness(property))
    const verdicts: Verdicts<Property> = {
      name: machine.name,
      of: (property, state) => this.#holdsIn(property, state),
      textOf: (state) => canonicalText(system.jsonOf(state)),
    }
    this.#verdicts = new VerdictSymmetry(verdicts, safety)
    // Comparing a step property takes all successors of a state, which is too slow for a sample during the search.
    const sampled = new VerdictSymmetry<Property>(
      { ...verdicts, of: (property, state) => this.judge.answer(property, state) === true },
      safety.filter((each) => !isStepProperty(each)),
    )
    this.validator = checkReductions
      ? reduction?.check(this.#verdicts)
      : samplingValidator(sampled, forms?.generators ?? [])
    this.monitor = new MachineMonitor(this.judge, this.rows, properties, stopConditionOf(options))
    this.fair = { ...fairMachine(this.judge), undecidable: flaw }
    this.livenessProperties = liveness
    this.progress = new MachineProgress(system, this.fair)
  }

  /** A step property must hold of all steps from the state, and an invariant also in its successors beyond the constraint. */
  #holdsIn(property: Property, state: MachineState): boolean {
    const { judge } = this
    if (!isStepProperty(property) && judge.answer(property, state) !== true) return false
    if (!isStepProperty(property) && !isInvariant(property)) return true
    // An action may fail in a state that the search did not expand.
    const violating = catchModelError(() =>
      isStepProperty(property)
        ? violatingAction(judge.system, judge.stepsOf(property), state)
        : judge.violatingExit(property, state),
    )
    return violating === undefined || violating instanceof ModelError
  }

  countCalls(): number {
    return workOf(this.rows.system)
  }

  improveEncoding(states: number): Encoding | undefined {
    return improveEncoding(this.rows.system.layout, states, (field) => this.rows.misses.readShareOf(field))
  }

  countValueWork(): number {
    const fields = this.rows.system.layout.variables.flatMap((variable) => variable.fields)
    return fields.reduce((sum, field) => sum + (field.sizeWork?.() ?? 0), 0)
  }

  liftWideWorkLimit(): void {
    this.rows.system.results.wideWorkLeft = Infinity
  }

  checkProgress({ frontiers, poll }: EndedSearch): void {
    for (const frontier of frontiers) {
      poll()
      this.progress.check(frontier)
    }
  }

  withSchedule(error: unknown, set: States, index: number): unknown {
    if (!(error instanceof ModelError) || error.machineSteps !== undefined) return error
    const { system } = this.rows
    const path = this.#pathTo(set, index)
    // Under symmetry the path ends in a renaming of the searched state, in which another instance of the action fails.
    const isRenamed = this.reduction !== undefined && system.actions.some(({ place }) => place === error.place)
    const renamed = isRenamed && catchModelError(() => system.successors(path.at(-1)!, () => {}))
    const own = renamed instanceof ModelError ? renamed : error
    system.blame(own, path)
    own.schedule = scheduleOfSteps(own.machineSteps!)
    return own
  }

  declarations(): ReductionDeclaration[] {
    if (!this.reduction?.generators.length) return []
    return [{ name: `${this.rows.system.machine.name}.symmetric`, reduction: 'symmetry', ...this.#verification }]
  }

  verifyDeclarations(states: SearchedStates): void {
    // Faultline's tests verify the symmetry of its own machines and properties.
    const isTrusted = isShipped(this.rows.system.machine)
    if (isTrusted && this.properties.map(predicateOf).every(isShipped)) return
    const reason = `symmetry is only partly verified, since there are more than ${count(ORBIT_STATES_MAX, 'state')} without it; --reductions none does not rely on it`
    if (!this.reduction!.verify(states, this.#verdicts, !isTrusted)) this.#verification = { status: 'assumed', reason }
    else if (!isTrusted) this.#verification = { status: 'verified' }
  }

  confirm(finding: StateFinding, set: States): void {
    if (this.reduction === undefined) return
    const property = this.properties.find(({ name }) => name === finding.property)!
    if (isStepProperty(property)) {
      this.#stepPath(this.judge.stepsOf(property), finding, set)
      return
    }
    const real = this.judge.answer(property, this.#statePath(property, finding, set).at(-1)!)
    if (real === !isReachability(property)) throw this.reduction.irreproducible()
  }

  #pathTo(set: States, index: number): MachineState[] {
    return this.reduction?.realPathTo(set, index) ?? pathTo(set, index)
  }

  /** Returns the path to the state that decides an invariant or a `sometimes`. That of an invariant may be beyond the constraint. */
  #statePath(property: Property, { index, isStep }: StateFinding, set: States): MachineState[] {
    const initial = index === 0 && isInvariant(property) ? this.judge.violatingExit(property, null) : undefined
    if (initial !== undefined) return [initial]
    const path = this.#pathTo(set, index!)
    if (!isStep) return path
    const exit = this.judge.violatingExit(property, path.at(-1)!)
    if (exit === undefined) throw this.reduction?.irreproducible() ?? impurityOf(`property '${property.name}'`)
    return [...path, exit]
  }

  /** Returns the path to the first violation of a step property. */
  #stepPath(judge: StepJudge, { index, isStep }: StateFinding, set: States): StepPath {
    const { system } = this.rows
    if (!isStep) return { states: [this.judge.violatingInitialState(judge)!], events: [] }
    const states = this.#pathTo(set, index!)
    const last = violatingAction(system, judge, states.at(-1)!)
    if (last === undefined) throw this.reduction?.irreproducible() ?? impurityOf(`property '${judge.property.name}'`)
    const labels = system.traceOf(states).slice(1)
    const events = labels.map(({ action }) => system.actions.findIndex(({ label }) => label === action))
    const path = { states: [...states, last.after], events: [...events, last.action] }
    // Under symmetry, an asymmetric property may fail on an earlier step of the real path.
    const { length } = firstViolation(judge, path)!
    return { states: path.states.slice(0, length + 1), events: path.events.slice(0, length) }
  }

  statistics(search: SearchState): ModelStatistics {
    const { rows, properties, reduction } = this
    const { system } = rows
    rows.noteHappened()
    const { actions, never } = system.coverage
    const { refinements } = refinementActivityOf(this.monitor.stepJudges)
    return {
      quiescentStates: 0,
      isAlive: true,
      never: { handlers: actions, handlersNever: never, messages: 0, messagesNever: [] },
      budgets: NO_BUDGETS,
      budgetsSpent: {},
      ...(refinements && { activity: { ...NO_ACTIVITY, refinements } }),
      diagnostics: withSlowSearchNote(diagnose(system, properties), rows, properties, search.set.size),
      handlerCalls: system.calls,
      lookups: search.expanded * system.actions.length + search.judged * properties.length,
      reductions: { obsolete: null, symmetry: reduction?.report ?? null },
    }
  }

  /** A safety counterexample from a breadth-first search is shortest. */
  counterexample(
    name: string,
    { set, order, lasso: violation }: SearchEvidence,
    { modelFile }: ShortestOptions,
  ): Trace {
    const probed = this.progress.violations.get(name)
    if (probed !== undefined) return { ...probed, modelFile }
    const { machine, configName, config } = this.rows.system
    const property = this.properties.find((each) => each.name === name)!
    const lasso = violation && this.#lasso(violation, set)
    return traceOfMachine({
      format: MACHINE_TRACE_FORMAT,
      version: MACHINE_TRACE_VERSION,
      machine: machine.name,
      modelFile,
      config: { name: configName, value: toJson(config) },
      property: traceProperty(property),
      minimality: order === 'breadth-first' && (violation?.lasso.isShortest ?? true) ? 'shortest' : 'unshrunk',
      searched: { states: set.size },
      ...(isReachability(property) ? { verdict: 'holds' } : {}),
      ...(lasso ?? this.#shortest(name, set)),
    })
  }

  detachCounterexample({ property }: StateFinding, evidence: SearchEvidence): TraceBuilder {
    const trace = this.counterexample(property, evidence, { modelFile: null })
    return ({ modelFile }) => ({ ...trace, modelFile, minimality: 'unshrunk' })
  }

  outlineSource(set: States): OutlineSource | undefined {
    return this.reduction === undefined ? machineOutline(this, set) : undefined
  }

  #lasso({ lasso, property }: FairLasso, set: States) {
    const { system } = this.rows
    const shown = (index: number, action: string | null) => ({
      action,
      state: system.jsonOf(set.read(index)),
    })
    const steps = [...lasso.stem, ...lasso.cycle].map(({ label, target }) =>
      shown(target, system.actions[label]!.label),
    )
    const start = lasso.stem.length
    const why =
      lasso.cycle.length === 0 ? 'It stays in the last state forever.' : `What follows state ${start} repeats forever.`
    const path = [lasso.start, ...[...lasso.stem, ...lasso.cycle].map(({ target }) => target)].map((index) => [
      ...set.read(index),
    ])
    const labelAt = (position: number): number => lasso.cycle[position - start]!.label
    const sentences = () => [
      ...subjectSentences(property),
      ...this.#describeState(property, path, 'In the last state, '),
      { parts: [why] },
      ...unforcedStepSentences(validatorsOf(this.fair, property)[0]!, { states: path, start, labelAt }),
    ]
    return {
      steps: [shown(lasso.start, null), ...steps],
      ...guardedFields(() => explanationFields(sentences())),
      lasso: { start },
    }
  }

  #shortest(name: string, set: States) {
    const finding = this.monitor.findings(0).find(({ property }) => property === name)!
    const property = this.properties.find((each) => each.name === name)!
    if (isStepProperty(property)) {
      const [{ system }, judge] = [this.rows, this.judge.stepsOf(property)]
      const path = this.#stepPath(judge, finding, set)
      const steps: MachineTraceFile['steps'] = path.states.map((state, i) => ({
        action: i === 0 ? null : system.actions[path.events[i - 1]!]!.label,
        state: system.jsonOf(state),
      }))
      const sentences = () => explainStep(judge, path, machineStepValues(system, judge, path))
      return { steps: withAbstractRun(steps, judge, path), ...guardedFields(() => explanationFields(sentences())) }
    }
    const path = this.#statePath(property, finding, set)
    return {
      steps: this.rows.system.traceOf(path),
      ...guardedFields(() => explanationFields(this.#explain(property, path))),
    }
  }

  #explain(property: Property, path: readonly MachineState[]): ExplanationSentence[] {
    const answer = this.judge.answer(property, path.at(-1)!)
    if (typeof answer === 'string') return [{ parts: [answer] }]
    const sentences = this.#describeState(property, path)
    const verdict = isReachability(property) ? 'holds' : 'does not hold'
    return sentences.length > 0
      ? sentences
      : [{ parts: [`'${propertyTitle(property)}' ${verdict} in the last state.`] }]
  }

  /** Describes the last state of the path by the property's `explain`, or else by the values that it reads. */
  #describeState(property: Property, path: readonly MachineState[], lead = ''): ExplanationSentence[] {
    const { system } = this.rows
    const { name, kind, explain, holds } = property
    const values = () => valueSentences(machineValuesRead(system, holds, path), lead)
    if (explain === undefined || isReachability({ kind })) return values()
    const custom = () =>
      citingSentences((cite) => {
        const past = buildPast(path.length - 1, (step) => system.variablesOf(path[step]!) as never, naming, cite)
        return system.memoised(`explanation of '${name}'`, (view) => [explain(view, past)].flat().join(' '))(
          path.at(-1)!,
        )
      })
    return guardedExplanation(name, custom, values)
  }
}

/** Placeholder naming: a machine has no clients or history positions. */
const naming = { position: String, process: String }
