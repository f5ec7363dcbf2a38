/** The stepper of a suite. Each request carries its whole setting and path, so the server keeps only caches. */
import { BUDGETS, canonicalText, type Json, type ScheduledEvent, System } from '../../../kernel/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { differingParts } from '../../../traces/compare/index.js'
import { formatTrace, recordStart, recordTrace, type Trace, unshrunkScenarioOf } from '../../../traces/index.js'
import {
  createEventDescriber,
  type Stepper,
  type StepperCompared,
  type StepperGoal,
  type StepperOffer,
  type StepperOutcome,
  type StepperResult,
  type StepperRunResult,
  type StepperSetting,
} from '../../../traces/report/index.js'
import { optionsAt, outcomeOfRun, resumeWith, takenOption } from './alternatives.js'
import { seekGoal } from './goals.js'
import { defaultSettingOf, offerOf, settingText } from './offer.js'
import {
  alternativeWords,
  contextOf,
  describeRun,
  judgementOf,
  laneKeysOf,
  type TraceProvenance,
  traceOf,
} from './report.js'
import type { ReplayedPath } from './session.js'
import { Session } from './session.js'
import { expectGoal, expectInteger, expectPath, expectSetting, StepperRequestError } from './validation.js'

export interface StepperContext {
  /** The initial setting of the page. Default: the first configuration. */
  readonly setting?: StepperSetting
  readonly path?: readonly ScheduledEvent[]
  /** The model file recorded in traces. Default: null, which stands for the catalogue. */
  readonly modelFile?: string | null
  /** Gets the run behind each report. A report has its values only as text, in which a secret may have lost its name. */
  readonly onTrace?: (trace: Trace) => void
}

const SESSIONS_MAX = 4

/** Creates a stepper. Equal requests always get equal responses. */
export function stepperOf(suite: Suite, context: StepperContext = {}): Stepper {
  return new SuiteStepper(suite, context)
}

interface OpenSession {
  readonly text: string
  readonly session: Session
  readonly origin: TraceProvenance
}

class SuiteStepper implements Stepper {
  #open: OpenSession[] = []
  #order: readonly string[] | undefined

  constructor(
    readonly suite: Suite,
    readonly context: StepperContext,
  ) {}

  async offer(): Promise<StepperOffer> {
    const { setting = defaultSettingOf(this.suite), path = [] } = this.context
    return offerOf(this.suite, { setting, path })
  }

  async tell(setting: StepperSetting, path: readonly ScheduledEvent[]): Promise<StepperResult> {
    return this.#describe(this.#side(setting, path))
  }

  async outcomes(
    setting: StepperSetting,
    path: readonly ScheduledEvent[],
    at: number,
  ): Promise<readonly StepperOutcome[]> {
    const { session, taken, origin } = this.#side(setting, path)
    const { run } = taken
    expectInteger(at, 'the number of steps', 0, run.length)
    const judgement = judgementOf(session, taken)
    // If no property is selected or violated yet, a violation of any property counts.
    const isAny = session.targetProperty === undefined && judgement.step === undefined
    const wanted = isAny ? session.properties : [judgement.property]
    const schedule = run.schedule()
    const choice = createEventDescriber(traceOf(session, taken, judgement, origin))
    const options = optionsAt(session.system, run.states[at]!)
    const takenText = at < run.length ? takenOption(run, at, options)?.text : undefined
    return options.map((each) => {
      const { choice: option, event, text, isFault } = each
      const isTaken = text === takenText
      const { other, skipped } = isTaken
        ? { other: run, skipped: 0 }
        : resumeWith(run.prefix(at), option, schedule.slice(at))
      const isViolated = wanted.some((property) => session.judge.failsAt(other, property) !== undefined)
      const words = choice(event, at).words + alternativeWords(session.system, run.states[at]!, each)
      const outcome = isViolated ? 'violated' : outcomeOfRun(other, judgement.property, session.judge)
      return { event, words, isTaken, isFault, outcome, skipped }
    })
  }

  async run(
    setting: StepperSetting,
    path: readonly ScheduledEvent[],
    goal: StepperGoal,
    seed: number,
  ): Promise<StepperRunResult> {
    expectInteger(seed, 'seed', -(2 ** 53) + 1, 2 ** 53 - 1)
    const { session, taken } = this.#side(setting, path)
    const { found, ...effort } = seekGoal(session, taken, expectGoal(goal), seed)
    return found === undefined ? effort : { ...effort, result: await this.tell(setting, found) }
  }

  async compare(setting: StepperSetting, variant: string, path: readonly ScheduledEvent[]): Promise<StepperCompared> {
    if (typeof variant !== 'string')
      throw new StepperRequestError('expected the name of a variant to compare with, got none')
    const base = this.#side({ ...expectSetting(setting), variant: null }, path)
    const other = this.#side({ ...sameBudgets(setting, base.session), variant }, path)
    const parting = findDivergence(base, other, path)
    return {
      base: this.#describe(base),
      variant: this.#describe(other),
      ...(parting === undefined ? {} : { parting }),
    }
  }

  async trace(setting: StepperSetting, path: readonly ScheduledEvent[]): Promise<string> {
    const { session, taken, origin } = this.#side(setting, path)
    // The run without that step may have another verdict.
    if (taken.skipped.length > 0)
      throw new StepperRequestError(
        `this run cannot be saved: the model does not allow its step ${taken.skipped[0]! + 1}`,
      )
    const judgement = judgementOf(session, taken)
    // A counterexample ends at its violation, which may be within a leap.
    const { step, property } = judgement
    const run = step === undefined ? taken.run : session.judge.leaps.untilDecidingTick(taken.run.prefix(step), property)
    return formatTrace(recordTrace(run, contextOf(session, { run }, judgement, origin)))
  }

  #describe({ session, taken, origin }: Side): StepperResult {
    return describeRun(session, taken, origin, this.#lanes(), this.context.onTrace)
  }

  /** Returns the lane order of the initial path, so that lanes keep their places as the user explores. */
  #lanes(): readonly string[] {
    const { setting, path = [] } = this.context
    if (setting === undefined || path.length === 0) return []
    if (this.#order === undefined) {
      const { session, taken, origin } = this.#side(setting, path)
      this.#order = laneKeysOf(session, taken, origin)
    }
    return this.#order
  }

  #side(setting: StepperSetting, path: readonly ScheduledEvent[]): Side {
    const { session, origin } = this.#sessionFor(expectSetting(setting))
    return { session, origin, taken: session.take(expectPath(path)) }
  }

  #sessionFor(setting: StepperSetting): OpenSession {
    const text = settingText(setting)
    const known = this.#open.find((open) => open.text === text)
    const open = known ?? this.#createSession(text, setting)
    this.#open = [open, ...this.#open.filter((other) => other !== open)].slice(0, SESSIONS_MAX)
    return open
  }

  #createSession(text: string, setting: StepperSetting): OpenSession {
    const session = new Session(this.suite, setting)
    const unshrunk = unshrunkScenarioOf(new System(session.protocol, { config: session.configName ?? setting.config }))
    return { text, session, origin: { modelFile: this.context.modelFile ?? null, unshrunk } }
  }
}

/** One side of a comparison: a path replayed on one protocol. */
interface Side {
  readonly session: Session
  readonly taken: ReplayedPath
  readonly origin: TraceProvenance
}

/** Returns the first step at which the two sides differ, or `undefined` if they agree throughout. */
function findDivergence(base: Side, variant: Side, path: readonly ScheduledEvent[]): StepperCompared['parting'] {
  const [left, right] = [base, variant].map(recordOf)
  if (canonicalText(left!.start) !== canonicalText(right!.start))
    return { step: 0, kind: 'effects', differsIn: ['start'] }
  let step = 0
  for (const index of path.keys()) {
    const [isInBase, isInVariant] = [base, variant].map(({ taken }) => !taken.skipped.includes(index))
    if (!isInBase && !isInVariant) continue
    step += 1
    if (isInBase !== isInVariant) return { step, kind: 'enabled', differsIn: [] }
    const differsIn = differingParts(left!.steps[step - 1]!, right!.steps[step - 1]!)
    if (differsIn.length > 0) return { step, kind: 'effects', differsIn }
  }
  return undefined
}

function recordOf({ session, taken }: Side) {
  const { nodes, initially } = recordStart(session.system)
  return { start: { nodes, initially: initially ?? null } as unknown as Json, steps: taken.steps }
}

/** Copies the base's budgets, so that both sides are compared under the same fault assumption. */
function sameBudgets(setting: StepperSetting, { system }: Session): StepperSetting {
  const { budgets } = system.cluster
  const faults = BUDGETS.map((name) => [name, budgets[name] === Infinity ? null : budgets[name]] as const)
  return { ...setting, faults: Object.fromEntries(faults) }
}
