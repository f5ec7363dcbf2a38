/** Audits the promises of every subject. Identical configurations and identical questions are decided once. */

import { type Verdict, worst } from '../../../checkers/index.js'
import type { RunProgress } from '../../../runner/options/index.js'
import { awaitJob, type Stop, type WorkerPool } from '../../../runner/workers/index.js'
import { explanationFields, type SentencePart, sentencesOf } from '../../../traces/explanation/index.js'
import { adviseChange, applyChange } from '../advice/index.js'
import {
  type AnyPromise,
  type AuditSubject,
  type Change,
  findSettingConflict,
  type Question,
  valuesToTry,
  whyInapplicable,
} from '../index.js'
import { type AuditAnswer, undecided } from './answer.js'
import type { AuditPlan } from './plan.js'
import { decideInPool } from './pool.js'
import { type AnswerAfterChange, assessChange, findChange, type PromiseOracle, type Repair } from './repair.js'
import { appliesTo, undecidedByVersion } from './version-dependence.js'

export interface AuditedPromise {
  readonly subject: AuditSubject
  readonly promise: AnyPromise
  /** If false, the answer is `unknown` and gives the reason. */
  readonly applies: boolean
  /** False if `--require` excluded the promise, or it is checked only on request; the answer is then `unknown`. */
  readonly isSelected: boolean
  readonly answer: AuditAnswer
  /** For a broken promise: the smallest change that keeps it, or the reason why there is none. */
  readonly repair?: Repair | string
}

interface AuditScope {
  /** A promise to check even if it is not required. */
  readonly show?: string | undefined
  /** Skips the search for changes. */
  readonly verdictsOnly?: boolean
  /** Called after each promise of each distinct configuration. */
  readonly onProgress?: (progress: RunProgress) => void
}

/** Time for a worker to report its result after the time limit. */
const GRACE_PERIOD = { finishMs: 2_000 }
const NOT_REQUIRED = 'not checked, since --require does not name it'

const isRequired = ({ required }: AuditPlan, { omissions }: AuditSubject, { name }: AnyPromise): boolean =>
  required?.includes(name) ?? !(name in omissions)

export class Auditor {
  readonly #answers = new Map<string, Promise<AuditAnswer>>()

  constructor(
    private readonly pool: WorkerPool,
    private readonly plan: AuditPlan,
    private readonly stop: Stop,
  ) {}

  /** Returns the verdicts by subject, then in the order of the system's promises. */
  async all(scope: AuditScope = {}): Promise<AuditedPromise[]> {
    const byConfiguration = new Map<string, Promise<AuditedPromise[]>>()
    const progress = { done: 0, total: 0 }
    const onDecided = () => scope.onProgress?.({ done: ++progress.done, total: progress.total })
    const results = this.plan.subjects.map(async (subject) => {
      const key = configurationKey(subject)
      if (!byConfiguration.has(key)) {
        progress.total += subject.setup.system.promises.length
        byConfiguration.set(key, this.#audit(subject, scope, onDecided))
      }
      return (await byConfiguration.get(key)!).map((audited) => transferVerdict(audited, subject))
    })
    return (await Promise.all(results)).flat().map(deferToControllers)
  }

  /** Finds single settings that break a promise that holds, or that holds after its repair. */
  async findPitfalls({ subject, promise, answer, repair }: AuditedPromise): Promise<AnswerAfterChange[]> {
    if (answer.verdict !== 'valid' && typeof repair !== 'object') return []
    const kept = typeof repair === 'object' ? applyChange(subject, repair.change) : subject
    const changes = promise.settings
      .flatMap((name) =>
        valuesToTry(kept.setup.system.settings[name]!).map((value): Change => ({ settings: { [name]: value } })),
      )
      .filter((change) => findSettingConflict(applyChange(kept, change).setup) === undefined)
    const tried = await Promise.all(
      changes.map(async (change) => ({ change, answer: await this.#ask(promise, applyChange(kept, change)) })),
    )
    return tried.filter((each) => each.answer.trace !== undefined)
  }

  async #audit(
    subject: AuditSubject,
    { show, verdictsOnly }: AuditScope,
    onDecided: () => void,
  ): Promise<AuditedPromise[]> {
    const audited = await Promise.all(
      subject.setup.system.promises.map(async (promise): Promise<AuditedPromise> => {
        const isSelected = promise.name === show || isRequired(this.plan, subject, promise)
        const applies = [subject, ...subject.alternatives].some((settings) => appliesTo(promise, settings))
        const omission = (!this.plan.required && subject.omissions[promise.name]?.join('; ')) || NOT_REQUIRED
        const answer = isSelected || !applies ? await this.#answerInAllVersions(promise, subject) : undecided(omission)
        onDecided()
        return { subject, promise, applies, isSelected, answer }
      }),
    )
    if (verdictsOnly) return audited
    const broken = audited.filter(({ answer }) => answer.verdict === 'invalid').map(({ promise }) => promise)
    const found = await Promise.all(broken.map((promise) => findChange(this.#ask, promise, subject)))
    const proposals = new Map(
      found.flatMap((change, i) => (change === undefined ? [] : [[broken[i]!, change] as const])),
    )
    return Promise.all(
      audited.map(async (each) => {
        const { promise } = each
        if (proposals.has(promise))
          return { ...each, repair: await assessChange(this.#ask, promise, subject, proposals) }
        return broken.includes(promise) ? { ...each, repair: this.#explainNoChange(promise) } : each
      }),
    )
  }

  /** Stops at the first version with another verdict. Versions in which the promise does not apply have none. */
  async #answerInAllVersions(promise: AnyPromise, subject: AuditSubject): Promise<AuditAnswer> {
    const answer = await this.#answer(promise, subject)
    const outcome = appliesTo(promise, subject) ? answer.verdict : 'inapplicable'
    let weakest = answer
    for (const settings of subject.alternatives.filter((each) => appliesTo(promise, each))) {
      if (settings.ignoresSetting && outcome === 'invalid') continue
      const other = await this.#answer(promise, { ...subject, ...settings })
      if (other.verdict !== (outcome === 'inapplicable' ? 'valid' : outcome)) {
        // A search that was cut short says nothing about its version.
        const stopped = this.stop.reason()
        return stopped ? undecided(stopped) : undecidedByVersion(subject.setup, outcome, settings.setup, other.verdict)
      }
      if (other.verdict === 'valid' && (weakest.verdict !== 'valid' || (weakest.isComplete && !other.isComplete)))
        weakest = other
    }
    return weakest
  }

  async #answer(promise: AnyPromise, subject: AuditSubject): Promise<AuditAnswer> {
    const modelled = await this.#ask(promise, subject)
    const hazards = subject.hazards[promise.name]
    return modelled.verdict === 'valid' && hazards ? undecided(hazards.join('; ')) : modelled
  }

  #explainNoChange({ settings }: AnyPromise): string {
    const stopped = this.stop.reason()
    if (stopped !== undefined) return `the search for a change was cut short: ${stopped}`
    return `no change of ${settings.join(', ') || 'settings'} was found that keeps it`
  }

  readonly #ask: PromiseOracle = async (promise, { setup, undecided: reasons }) => {
    const question =
      reasons[promise.name]?.join('; ') ??
      whyInapplicable(promise, setup) ??
      promise.question(setup.values, setup.version)
    if (typeof question === 'string') return undecided(question)
    const key = JSON.stringify(question)
    if (!this.#answers.has(key)) this.#answers.set(key, this.#decide(question))
    const answer = await this.#answers.get(key)!
    const hazard = answer.verdict === 'valid' ? promise.hazard?.(setup.values) : undefined
    return hazard === undefined ? rewordAnswer(answer, promise) : undecided(hazard)
  }

  async #decide(question: Question): Promise<AuditAnswer> {
    const { pool, plan, stop } = this
    const stopped = stop.reason()
    if (stopped !== undefined) return undecided(stopped)
    const result = await awaitJob(pool, decideInPool(pool, { question, faults: plan.faults }), stop, GRACE_PERIOD)
    if ('lost' in result) return undecided(result.lost)
    // The worker knows that it was stopped, but not why.
    const reason = stop.reason()
    return result.answer.verdict === 'unknown' && reason !== undefined ? { ...result.answer, reason } : result.answer
  }
}

/** Returns the verdicts that determine the exit code. A required promise that applies to no subject counts as undecided. */
export function selectDecisive(plan: AuditPlan, audited: readonly AuditedPromise[]): AuditedPromise[] {
  const applicable = new Set(audited.filter(({ applies }) => applies).map(({ promise }) => promise))
  return audited.filter(
    ({ subject, promise, applies }) =>
      isRequired(plan, subject, promise) && (applies || (plan.required && !applicable.has(promise))),
  )
}

/** An audit that checked nothing is not a pass. */
export function concludeAudit(plan: AuditPlan, audited: readonly AuditedPromise[]): Verdict {
  const verdicts = selectDecisive(plan, audited).map(({ answer }) => answer.verdict)
  return verdicts.length === 0 ? 'unknown' : worst(verdicts)
}

/** Covers everything that verdicts and changes depend on; names and file positions affect only the advice. */
const configurationKey = (subject: AuditSubject): string =>
  JSON.stringify([
    subject.setup.system.name,
    [subject, ...subject.alternatives].map(({ setup, undecided: reasons, hazards }) => [
      setup.version,
      setup.values,
      Object.keys(setup.values).filter((name) => setup.origins[name] !== 'default'),
      reasons,
      hazards,
    ]),
    subject.alternatives.map(({ ignoresSetting }) => ignoresSetting),
    subject.omissions,
    subject.scopes.map(({ kind }) => kind),
  ])

function deferToControllers(audited: AuditedPromise, _: number, all: readonly AuditedPromise[]): AuditedPromise {
  const [{ promise, answer }, { controllers = [] }] = [audited, audited.subject]
  if (answer.verdict !== 'valid' || controllers.length === 0) return audited
  const isOwn = (each: AuditedPromise): boolean =>
    each.promise === promise && controllers.includes(each.subject.server!)
  const failed = all.find((each) => isOwn(each) && each.applies && each.isSelected && each.answer.verdict !== 'valid')
  if (failed === undefined) return audited
  return { ...audited, answer: undecided(`it does not pass for the controller ${failed.subject.server}`) }
}

function transferVerdict(audited: AuditedPromise, subject: AuditSubject): AuditedPromise {
  const { repair } = audited
  if (audited.subject === subject || typeof repair !== 'object') return { ...audited, subject }
  return { ...audited, subject, repair: { ...repair, advice: adviseChange(subject, repair.change) } }
}

function rewordAnswer(answer: AuditAnswer, { causePhrases }: AnyPromise): AuditAnswer {
  const { trace } = answer
  if (trace === undefined || causePhrases === undefined) return answer
  const phrases: Readonly<Partial<Record<string, string>>> = causePhrases(
    trace.steps.some(({ event }) => event.type === 'wipe'),
  )
  const reword = (part: SentencePart): SentencePart =>
    typeof part === 'object' && 'cause' in part ? { ...part, text: phrases[part.cause] ?? part.text } : part
  const sentences = sentencesOf(trace).map((sentence) => ({ ...sentence, parts: sentence.parts.map(reword) }))
  return { ...answer, trace: { ...trace, ...explanationFields(sentences) } }
}
