/** The wording of the text and the page of `mutate`, where it depends on the kind of model. */
import type { MutateOutput } from '../../runner/mutate/index.js'

interface MutateWords {
  /** What a mutant changes. */
  readonly unit: string
  /** Follows a count of units that have no mutants, as a label and in a sentence. */
  readonly uncalled: string
  readonly neverRan: string
  readonly uncalledTitle: string
  readonly uncalledAdvice: string
  /** Explains the operators in the ids of the text report. */
  readonly operators: string
  readonly pageIntro: string
  /** The title of the survivors whose outcomes were not compared. */
  readonly notCompared: string
  readonly comparesOutcomes: boolean
}

export const MUTATE_WORDS: Readonly<Record<MutateOutput['kind'], MutateWords>> = {
  protocol: {
    unit: 'handler',
    uncalled: 'never called',
    neverRan: 'never ran',
    uncalledTitle: 'Handlers that are never called',
    uncalledAdvice:
      'Never called, and so not mutated. Add a configuration that calls each handler, or accept it with a reason:',
    operators:
      'one handler leaves out an effect (drop), leaves a field unchanged (skip), does nothing (ignore) or reports a success as a failure (fail instead), or a crash loses a durable field (volatile)',
    pageIntro:
      'Each mutant removes one thing that a handler does, reports a success as a failure, or loses one durable field in a crash.',
    notCompared: 'Outcomes not compared: too many states, or no run finishes',
    comparesOutcomes: true,
  },
  machine: {
    unit: 'action',
    uncalled: 'never enabled',
    neverRan: 'never happened',
    uncalledTitle: 'Actions and steps that are never enabled',
    uncalledAdvice:
      'Never enabled, and so not mutated. Add a configuration that enables each action or step, or accept it with a reason:',
    operators:
      'one action or step leaves out an assignment, a condition or a goto, or two steps of a process change places',
    pageIntro:
      'Each mutant leaves out an assignment, a condition or a goto of one action or step, or exchanges two steps of a process.',
    notCompared: 'No property notices these changes',
    comparesOutcomes: false,
  },
}
