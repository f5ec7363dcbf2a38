/**
 * Turns a program's calls of `choose` into a choice of the kernel. The options taken are part of a step's input, so each
 * combination is a step of its own, and a choice adds no state in which a fault or another input could intervene.
 */
import { Choice, Transition } from '../../../kernel/index.js'
import { SandboxError } from '../sandbox/errors.js'
import type { InputStep } from './input-step.js'

const BRANCHES_MAX = 1_000

type Labelled<T> = readonly [label: string, T]
type Outcome<State> = Transition<State> | Choice<State>

interface ChosenTransition<State> extends Transition<State> {
  readonly isChosen?: true
  readonly branches?: readonly Labelled<Transition<State>>[] | undefined
}

/** Runs a step once for each combination of options, in lexicographic order. Later choices may depend on earlier ones. */
export function branchesOf<Branch extends { readonly step: InputStep }>(
  node: string,
  run: (picks: readonly number[]) => Branch,
): Labelled<Branch>[] {
  const branches: Labelled<Branch>[] = []
  let picks: readonly number[] = []
  while (branches.length < BRANCHES_MAX) {
    const branch = run(picks)
    const { choices } = branch.step
    branches.push([choices.map(({ text }) => text).join(', '), branch])
    const taken = choices.map((_, i) => picks[i] ?? 0)
    const last = choices.findLastIndex(({ optionCount }, i) => taken[i]! + 1 < optionCount)
    if (last < 0) return branches
    picks = [...taken.slice(0, last), taken[last]! + 1]
  }
  throw new SandboxError(
    `expected at most ${BRANCHES_MAX} combinations of choices in one step of ${node}, got more; the first is ${branches[0]![0]}`,
  )
}

const amended = <State>(transition: Transition<State>, fields: Partial<ChosenTransition<State>>): Transition<State> =>
  Object.assign(new Transition(transition.state, []), transition, fields)

/** Returns the first branch, which carries all of them for `withBranches`. */
export function branchingTo<State>(given: readonly Labelled<Transition<State>>[]): Transition<State> {
  const branches = given.map(([label, each]) => [label, amended(each, { isChosen: true })] as const)
  return amended(branches[0]![1], { branches })
}

export const isChosen = (transition: ChosenTransition<unknown>): boolean => transition.isChosen === true

const joinLabels = (first: string, second: string): string => [first, second].filter(Boolean).join(', ')

function optionsOf<State>(outcome: Outcome<State>): readonly Labelled<Transition<State>>[] {
  if (!(outcome instanceof Choice)) return (outcome as ChosenTransition<State>).branches ?? [['', outcome]]
  return outcome.options.flatMap(([outer, option]) =>
    optionsOf(option).map(([inner, branch]) => [joinLabels(outer, inner), branch] as const),
  )
}

/** Replaces each transition that carries branches by those branches. */
export const withBranches = <State>(outcome: Outcome<State>): Outcome<State> =>
  outcome instanceof Choice || isChosen(outcome) ? new Choice(optionsOf(outcome)) : outcome

/** Follows each branch of `first` with each branch of `next`, in one step. */
export const chainSteps = <State>(first: Outcome<State>, next: (state: State) => Outcome<State>): Choice<State> =>
  new Choice(
    optionsOf(first).flatMap(([outer, { state, effects }]) =>
      optionsOf(next(state)).map(([inner, second]) => {
        const both = amended(second, { effects: [...effects, ...second.effects], isChosen: true })
        return [joinLabels(outer, inner), both] as const
      }),
    ),
  )

/** Whether the step only stands in for a first start, whose choices the node's next transition makes. */
export const isUndecidedStart = ({ choices, facts }: InputStep): boolean =>
  choices.length > 0 && facts.lacksPicks === true
