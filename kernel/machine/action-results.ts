/**
 * Evaluates the actions of a machine, and memoises their outcomes on the fields that they read.
 *
 * An action that chooses is called once for each combination of options, without resetting the record of reads. Together these calls
 * are one pure function that returns a list, so they are memoised like any other action.
 *
 * In a given state, an action is *drawn* if it chooses or returns a wide list, and otherwise *listed*. Random runs compute only one
 * outcome of a drawn action. The two kinds have separate trees, so that what a run does never depends on what is memoised.
 * Single outcomes are memoised too (see `draw-trees.ts`).
 */
import { ModelError } from '../base/errors.js'
import { canonicalText } from '../base/json.js'
import { NARROW_OUTCOMES_MAX, TooManyOutcomes, wideWorkSpent } from '../base/wide-work.js'
import { withLocation } from '../user-code/error-location.js'
import { enforceAssertions } from '../vocabulary/assertions/assert.js'
import { markFailure } from '../vocabulary/assertions/failure.js'
import { allOutcomes, type CallResult, isWideList, type PreparedCall, pickedOutcome } from './action-call.js'
import { type ActionListener, actionCalls, type Repeat } from './action-listener.js'
import type { ActionInstance } from './actions.js'
import { type Picker, withPicker } from './choose.js'
import { Combinations } from './combinations.js'
import { atEntry } from './definition-errors.js'
import { type DrawEnd, type DrawnCall, DrawTrees } from './draw-trees.js'
import { type AnswerWithReads, type GuardedCalls, impurityError, isPurityCheckDue } from './guarded-calls.js'
import type { AnyMachine } from './machine.js'
import { type ActionOutcomes, applyWrites, NO_OUTCOME, OUTCOMES_MAX } from './outcomes.js'
import type { Branching, MachineState } from './packed-field.js'
import {
  type CountedPick,
  type OfferedPick,
  type PositionPicker,
  positionPicker,
  type StoredChoice,
  storedChoiceOf,
} from './pickers.js'
import { refuseMoves } from './processes/position.js'
import { leafOf, ReadTrees, UNANSWERED } from './read-trees.js'

/** Defined in pages, where nothing listens to calls. */
declare const FAULTLINE_PAGE: true | undefined

/** One combination of the choices of a drawn action. */
export interface DrawnOutcome<Taken extends CountedPick = OfferedPick> {
  /** `undefined` if the action is disabled for these picks. It may equal the state before. */
  readonly next: MachineState | undefined
  /** Set in place of `next` if that state is outside the constraint. */
  readonly exit?: MachineState
  readonly picks: readonly Taken[]
  /** The number of outcomes that the user's code computed for it. */
  readonly width: number
}

/** The action and the choices of the call that threw an error. */
export const failedChoices = new WeakMap<
  object,
  { readonly action: string; readonly choices: readonly StoredChoice[] }
>()

/** The leaf of an action without an outcome. */
export const DISABLED = /* @__PURE__ */ leafOf(NO_OUTCOME)

/** A step asks for a wide list several times, and the shrinker returns to the same few states, so this many lists are kept. */
const WIDE_LISTS_MAX = 12

export class ActionResults {
  /** The most combinations that one action may have in one state. */
  combinationsMax = OUTCOMES_MAX
  /** The outcomes that wide actions may still compute when all of their outcomes are wanted. Memoised results cost nothing. */
  wideWorkLeft = Infinity
  readonly #listed = new ReadTrees()
  readonly #drawn = new ReadTrees()
  readonly #draws: DrawTrees
  readonly #callsOf: number[]
  #listener: ActionListener | undefined
  #wideLists: { readonly action: number; readonly state: MachineState; readonly list: readonly unknown[] }[] = []

  constructor(
    private readonly machine: AnyMachine,
    private readonly actions: readonly ActionInstance[],
    private readonly calls: GuardedCalls,
    private readonly outcomes: ActionOutcomes,
  ) {
    this.#callsOf = actions.map(() => 0)
    this.#draws = new DrawTrees(actions.length)
    for (const _ of actions) for (const trees of [this.#listed, this.#drawn]) trees.addTree()
  }

  /** The leaf of each action that is known to be listed, and otherwise `UNANSWERED`, in a buffer that the next call overwrites. */
  listedLeaves(state: MachineState): Int32Array {
    this.#followListener()
    return this.#listed.findAll(state)
  }

  /** Returns the leaf with all outcomes of an action. Throws `TooManyOutcomes`. */
  leafOf(action: number, state: MachineState, combinationsMax = this.combinationsMax): number {
    const known = this.#listed.find(action, state) || this.#drawn.find(action, state)
    if (known !== UNANSWERED) return known
    const { answer, read, isDrawn } = this.outcomeOf(action, state, combinationsMax)
    return this.#learn(isDrawn ? this.#drawn : this.#listed, action, state, { answer, read })
  }

  /** Returns the leaf of each member that the action may choose, in the order of its options. */
  leavesOf(action: number, state: MachineState, branching: Branching): number[] {
    const selecting = Array.from(state)
    return branching.positionsIn(state).map((position) => {
      selecting[branching.selector.word] = position + 1
      return this.leafOf(action, selecting)
    })
  }

  /** Calls an action for all of its outcomes, and returns their id. Throws `TooManyOutcomes`. */
  outcomeOf(
    action: number,
    state: MachineState,
    combinationsMax = this.combinationsMax,
  ): AnswerWithReads<number> & { readonly isDrawn: boolean } {
    if (this.wideWorkLeft < 0) throw wideWorkSpent(this.machine.name)
    const max = Math.min(combinationsMax, Math.max(NARROW_OUTCOMES_MAX, this.wideWorkLeft))
    const { outcomes, isDrawn, width } = this.#call(action, state, false, (call) => allOutcomes(call, max))
    if (width > NARROW_OUTCOMES_MAX) this.wideWorkLeft -= width
    const { read, branching } = this.calls.view
    const answer = branching === undefined ? this.outcomes.idOf(outcomes) : this.outcomes.idOfBranching(branching)
    return { answer, read: [...read], isDrawn: isDrawn || branching !== undefined }
  }

  /** The leaf of an action that is known to be listed, and otherwise `UNANSWERED`. */
  listedLeaf(action: number, state: MachineState): number {
    this.#followListener()
    return this.#listed.find(action, state)
  }

  /** The codes that an action has read, up to its first choice. It must just have been tried in this state. */
  firstReads(action: number, state: MachineState): number[] | undefined {
    return this.#listed.pathOf(action, state) ?? this.#draws.firstReads(action, state)
  }

  isKnownListed(action: number, state: MachineState): boolean {
    return this.listedLeaf(action, state) !== UNANSWERED
  }

  /** Calls the action for the outcome that `pick` selects. Returns `undefined` if the action is listed. */
  draw(action: number, state: MachineState, pick: Picker): DrawnOutcome | undefined {
    const call = this.isKnownListed(action, state) ? undefined : this.#callForDraw(action, state, pick, [])
    return call && drawnOutcome(state, call, call.picks)
  }

  /** Like `draw`, but memoised, so the options themselves remain unknown. `pick` is asked the same in either case. */
  drawByPosition(action: number, state: MachineState, pick: PositionPicker): DrawnOutcome<CountedPick> | undefined {
    this.#followListener()
    const picks: CountedPick[] = []
    const known = this.#draws.follow(action, state, pick, picks)
    if (known !== undefined) return drawnOutcome(state, known, picks)
    if (picks.length === 0 && this.isKnownListed(action, state)) return undefined
    const answers = picks.map(({ index }) => index)
    const call = this.#callForDraw(action, state, pick, answers)
    if (call === undefined) return undefined
    // The parts of a call are learnt separately, but the reads of spread values are valid only together.
    if (this.calls.view.layout.spreads.length === 0 && !this.#draws.learn(action, state, call))
      throw impurityError(this.actions[action]!.place)
    return drawnOutcome(state, call, call.picks)
  }

  /** `answers` has those that `pick` has already given. If the action turns out to be listed, it is learnt as such. */
  #callForDraw(action: number, state: MachineState, pick: Picker, answers: number[]): DrawnCall | undefined {
    const { view } = this.calls
    const readBefore: number[] = []
    let picks: readonly OfferedPick[] = []
    const { outcomes, isDrawn, width } = this.#call(action, state, true, (call) => {
      let asked = 0
      // The purity check gets the answers of the first call.
      const remembering: Picker = (label, options) => {
        answers[asked] ??= pick(label, options)
        readBefore[asked] = view.read.length
        return Math.min(answers[asked++]!, options.length - 1)
      }
      picks = call.picks
      return pickedOutcome(this.#keepingWideList(action, state, call), remembering)
    })
    if (isDrawn) for (const writes of outcomes) this.outcomes.noteDrawn(writes)
    if (isDrawn) return { writes: outcomes[0], picks, width, read: view.read, readBefore }
    this.#learn(this.#listed, action, state, { answer: this.outcomes.idOf(outcomes), read: view.read })
    return undefined
  }

  #keepingWideList(action: number, state: MachineState, call: PreparedCall): PreparedCall {
    const step = (): unknown => {
      const lists = this.#wideLists
      const known = lists.find((each) => each.action === action && each.state.every((word, i) => word === state[i]))
      const list = known?.list ?? call.step()
      if (isWideList(list) && call.picks.length === 0)
        this.#wideLists = [{ action, state, list }, ...lists.filter((each) => each !== known)].slice(0, WIDE_LISTS_MAX)
      return list
    }
    return { ...call, step }
  }

  #call(
    action: number,
    state: MachineState,
    isDraw: boolean,
    evaluate: (call: PreparedCall) => CallResult,
  ): CallResult {
    const instance = this.actions[action]!
    const { action: name, place, step, origin } = instance
    const locate = <T>(error: T): T =>
      atEntry(
        this.machine,
        ['actions', name],
        withLocation(error, () => origin?.locate()),
      )
    const picks: OfferedPick[] = []
    const pack = (result: unknown) => {
      try {
        if (origin === undefined && this.machine.definition.translation !== undefined) refuseMoves(result, place)
        return this.outcomes.pack(result, place)
      } catch (error) {
        // The action has returned, so the stack does not show it.
        throw locate(error)
      }
    }
    const compute = (variables: never): CallResult =>
      enforceAssertions(() => evaluate({ place, picks, pack, step: () => step(variables) }))
    const isRepeated = ({ width }: CallResult): boolean => {
      const isWide = width > NARROW_OUTCOMES_MAX
      const isDue = isPurityCheckDue(++this.#callsOf[action]!)
      // A wide call counts as many, so that few of them are repeated.
      if (isWide) this.#callsOf[action]! += width
      // A second draw would only find the wide list that the first one kept.
      return isDue && !(isDraw && isWide)
    }
    const { view } = this.calls
    view.mayBranch = !isDraw
    try {
      const result = this.calls.checked(place, compute, state, isRepeated, hasSameOutcomes)
      const { listener } = actionCalls
      if (typeof FAULTLINE_PAGE === 'undefined' && listener?.model === this.machine.name)
        view.lend((variables) =>
          listener.onCall(
            instance,
            view.config,
            variables,
            result.outcomes.length > 0,
            repeatOf(result, isDraw, picks),
          ),
        )
      return result
    } catch (error) {
      // It is usually caught, and finding a source line is slow.
      if (error instanceof TooManyOutcomes) throw error
      throw withChoices(markFailure('exception', markFailure('assertion', locate(error))), instance.label, picks)
    } finally {
      view.mayBranch = false
    }
  }

  #learn(trees: ReadTrees, action: number, state: MachineState, { answer, read }: AnswerWithReads<number>): number {
    const leaf = leafOf(answer)
    if (!trees.learn(action, state, read, leaf)) throw impurityError(this.actions[action]!.place)
    return leaf
  }

  #followListener(): void {
    if (this.#listener === actionCalls.listener) return
    this.#listener = actionCalls.listener
    if (this.#listener?.model !== this.machine.name) return
    this.#listed.clear()
    this.#drawn.clear()
    this.#draws.clear()
    this.#wideLists = []
  }
}

const drawnOutcome = <Taken extends CountedPick>(
  state: MachineState,
  { writes, width }: DrawEnd,
  picks: readonly Taken[],
): DrawnOutcome<Taken> => ({ next: writes && applyWrites(state, writes), picks, width })

function repeatOf({ width }: CallResult, isDraw: boolean, picks: readonly OfferedPick[]): Repeat | undefined {
  if (isDraw) return width > NARROW_OUTCOMES_MAX ? undefined : (call) => withPicker(positionPicker(picks), call)
  return (call) => {
    const combinations = new Combinations()
    do withPicker(combinations.pick, call)
    while (combinations.advance())
  }
}

const hasSameOutcomes = (a: CallResult, b: CallResult): boolean =>
  a.outcomes.length === b.outcomes.length && a.outcomes.every((writes, i) => writes.join() === b.outcomes[i]!.join())

function withChoices(error: unknown, action: string, picks: readonly OfferedPick[]): unknown {
  if (!(error instanceof ModelError) || picks.length === 0) return error
  const choices = picks.map(storedChoiceOf)
  failedChoices.set(error, { action, choices })
  error.message += `\nafter choosing ${choices.map(({ label, option }) => `${label} = ${canonicalText(option)}`).join(', ')}`
  return error
}
