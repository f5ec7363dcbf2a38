/** Judges the states of one system by comparison with its serial runs, and records what a pass does not cover. */

import { makeWarning, mergeReservations, type Reservation } from '../../../kernel/guards/index.js'
import { type AnyView, isQuiescent, type System } from '../../../kernel/index.js'
import { VIEW_SOURCE, type ViewSource, type WorkloadOperation } from '../../../kernel/internal.js'
import { CLIENTS_ROLE } from '../http/client-role.js'
import { isServerState } from '../servers/server-transition.js'
import { attemptsOf, type LogicalRequest, type RequestAttempt, requestOf } from './attempts.js'
import { type ComparisonSettings, SerialComparison } from './comparison.js'
import { explainDifference } from './explanation.js'
import { hasFaults, type ObservedOutcome } from './observed-outcome.js'
import { requestsOf } from './requests.js'
import type { SerialRun } from './serial-runs.js'
import type { SimulatedPrograms } from './simulated-programs.js'
import { hasDisk, UndecidedComparison } from './stored-data.js'

export interface SerialRule {
  readonly name: string
  /** Completes the sentence "No serial run …". */
  readonly claim: string
  group(attempts: readonly RequestAttempt[]): LogicalRequest[]
  /** The requests whose effect the outcome puts to the test. `run` has the same outcome. */
  tested(outcome: ObservedOutcome, run: SerialRun, system: System): readonly LogicalRequest[]
  /** Why a pass is vacuous if no request was ever tested. */
  readonly untested: string
}

const NO_EFFECT =
  'the requests changed no compared data and no later reply; only tables, keys and disk are compared, without what is ignored'
const NO_LOCATION = { file: '', line: 0, column: 0 }

const ERROR_LENGTH_MAX = 160

function outlineOfError(error: string): string {
  const words = error.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')
  const text = words.replace(/\w[\w:.+-]{6,}\w/g, (word) => (/\d.*\d/.test(word) ? '…' : word))
  return text.length > ERROR_LENGTH_MAX ? `${text.slice(0, ERROR_LENGTH_MAX)}…` : text
}

export class SerialJudge {
  private known: SerialComparison | undefined
  private readonly examinedFailures = new Set<string>()

  constructor(
    private readonly system: System,
    private readonly programs: SimulatedPrograms,
    private readonly rule: SerialRule,
    private readonly settings: ComparisonSettings,
  ) {}

  /** Searches also ask about states that are not quiescent. There, `false` only means that the run has not finished. */
  holds(view: AnyView, property: string): boolean {
    const outcome = this.outcomeOf(view)
    const attempts = outcome.requests.flat()
    if (attempts.length === 0) {
      this.reserve({ property, vacuous: { reason: this.rule.untested, conditionsMet: 0 } })
      return true
    }
    const isBusy = this.system.cluster.nodes.some(({ definition: { runtime }, context }, node) =>
      runtime?.allows('proceed', outcome.nodes[node]!.state as never, context as never),
    )
    if (isBusy || (attempts.some(({ end }) => end === undefined) && !this.isAtRest(view))) return false
    this.noteAssumptions(outcome)
    try {
      if (!this.isAtRest(view)) return this.comparison().matchesNow(outcome)
      const match = this.comparison().findMatch(outcome)
      if (match === undefined) return false
      if (match.notes.length > 0 && !this.awaitsMessage(view)) for (const note of match.notes) this.note(note)
      this.noteFailures(attempts)
      this.noteRefusals(outcome, match.run)
      const known = this.system.cluster.guards.reservations.get(property)
      if (known === undefined || known.vacuous) this.reserve({ property, ...this.vacuityOf(outcome, match.run) })
    } catch (error) {
      if (!(error instanceof UndecidedComparison)) throw error
      if (this.isAtRest(view) && !this.awaitsMessage(view)) this.reserve({ property, undecided: error.message })
    }
    return true
  }

  /** Whether a message in flight shows that the state is not quiescent. Some networks keep messages that have no effect. */
  private awaitsMessage(view: AnyView): boolean {
    const { cluster, obsolete } = this.system
    return !cluster.keepsIgnored && !obsolete.isDeclared && view.inFlight.length > 0
  }

  explain(view: AnyView): string[] {
    return explainDifference(this.rule.claim, this.comparison().findNearest(this.outcomeOf(view)))
  }

  private comparison(): SerialComparison {
    this.known ??= new SerialComparison(this.system, this.programs, this.settings)
    return this.known
  }

  private outcomeOf({ stateOf, isUp, time, history }: AnyView): ObservedOutcome {
    const nodes = this.system.cluster.nodes.map(({ id, role, context }) => ({
      id,
      role,
      context,
      state: stateOf(id),
      isUp: isUp(id),
      now: time,
    }))
    return { nodes, history, requests: this.rule.group(attemptsOf(this.system, history)) }
  }

  /** Whether the nodes are quiescent. Answers are memoised on what is read, so the rest of the state must not count. */
  private isAtRest(view: AnyView): boolean {
    const { at, cluster, initial } = this.system
    const { localOf }: ViewSource = Reflect.get(view, VIEW_SOURCE)
    const state = initial.slice(0, at.network)
    for (const [node, { id }] of cluster.nodes.entries()) state[node] = localOf(id)
    for (const [client, { length }] of cluster.clients.entries()) state[at.clients + client] = length
    return isQuiescent(this.system, at.time < 0 ? state : this.system.withTime(state, view.time))
  }

  /** The outcome could have been a violation only if it depends on a tested request. */
  private vacuityOf(outcome: ObservedOutcome, run: SerialRun): Pick<Reservation, 'vacuous'> {
    const tested = this.rule.tested(outcome, run, this.system)
    if (tested.length === 0) return { vacuous: { reason: this.rule.untested, conditionsMet: 0 } }
    const operations = run.done
      .map(({ operation }) => operation)
      .filter((each) => tested.includes(requestOf(outcome.requests, each)))
    const omissions = operations.length === 0 ? [] : [operations, ...operations.map((each) => [each])]
    const hasEffect = omissions.some((omitted) => this.comparison().dependsOn(outcome, run, omitted))
    return hasEffect ? {} : { vacuous: { reason: NO_EFFECT, conditionsMet: 1 } }
  }

  private reserve(reservation: Reservation): void {
    const { reservations } = this.system.cluster.guards
    const known = reservations.get(reservation.property) ?? reservation
    reservations.set(reservation.property, mergeReservations([known, reservation])[0]!)
  }

  /** A failed operation promises nothing, so a race that only causes an error is no violation. */
  private noteFailures(attempts: readonly RequestAttempt[]): void {
    for (const { operation, end } of hasFaults(this.system) ? [] : attempts) {
      if (end?.type !== 'info') continue
      // Without its ids and times, so that one failure gives one note.
      const error = outlineOfError(String(end.error))
      if (this.examinedFailures.has(operation.id + error)) continue
      this.examinedFailures.add(operation.id + error)
      if (this.comparison().neverFailsSerially(operation))
        this.note(
          `${operation.f} fails only when operations overlap or a timer fires early, which is no violation: ${error}`,
        )
    }
  }

  /** A refused request needs no effect, so a race in which every client loses is no violation. */
  private noteRefusals({ requests }: ObservedOutcome, run: SerialRun): void {
    const writes = ({ f }: WorkloadOperation) => !/^(GET|HEAD) /.test(f)
    const isLeftOut = (request: LogicalRequest) =>
      request.every(({ status }) => status === 'refused') &&
      !run.done.some(({ operation }) => requestOf(requests, operation) === request)
    const refused = requests.filter(isLeftOut).flatMap((request) => request.map(({ operation }) => operation))
    const writers = requestsOf(this.system).filter((operations) => operations.some(writes))
    const isEveryone = writers.length > 1 && writers.every((own) => own.some((each) => refused.includes(each)))
    if (isEveryone && !hasFaults(this.system) && this.comparison().acceptsSerially(refused))
      this.note(
        `every client may be refused when operations overlap (${[...new Set(refused.map(({ f }) => f))].join(', ')}), although one is accepted when they take turns. That is no violation, since a refused request needs no effect`,
      )
  }

  private noteAssumptions({ nodes }: ObservedOutcome): void {
    const { ignore } = this.settings
    const ignored = ignore.length === 0 ? '' : `, ignoring ${ignore.join(', ')}`
    this.note(
      `replies, tables, keys and each role's disk are compared with serial runs up to generated ids and times${ignored}; memory and files are not`,
    )
    for (const { role, state } of nodes)
      if (!isServerState(state) && !hasDisk(state) && role !== CLIENTS_ROLE)
        this.note(`the state of the role ${role} is not compared with serial runs`)
  }

  private note(message: string): void {
    this.system.cluster.guards.diagnostics.warn(makeWarning('serial-comparison', message, NO_LOCATION))
  }
}
