/** Runs two protocols in lockstep to find their first divergence. */
import { TooManyOutcomes } from '../../kernel/base/index.js'
import type { ScheduledEvent } from '../../kernel/index.js'
import {
  type ChosenEvent,
  canonicalText,
  describe,
  type Json,
  localJson,
  ModelError,
  protocolName,
  Run,
  type System,
  systemKind,
  toJson,
} from '../../kernel/index.js'
import { START } from '../../kernel/machine-adapter/internal.js'
import { listAlternatives } from '../../kernel/system/draws/index.js'
import { isEnabled } from '../../kernel/system/index.js'
import { actionLabelOf, choicesLeadingTo, describeOutcome, storedChoicesOf } from '../machine/index.js'
import { SystemComparator } from './counterpart.js'

export interface DivergencePoint {
  /** One-based step number; 0 if the initial states differ. */
  readonly step: number
  readonly isEnabledInOther: boolean
  /** The other system's run, up to that step and including it if enabled. */
  readonly other: Run
}

/** Two systems cannot be compared step by step. */
export class PairMismatch extends ModelError {}

export class ProtocolPair {
  readonly #fromBase: ScheduleReplayer
  readonly #fromVariant: ScheduleReplayer

  /** Throws `PairMismatch` unless both have the same nodes, clients and configuration. */
  constructor(
    readonly base: System,
    readonly variant: System,
  ) {
    expectSameNodes(base, variant)
    this.#fromBase = new ScheduleReplayer(base, variant)
    this.#fromVariant = new ScheduleReplayer(variant, base)
  }

  /** Number of interned values in both systems, as a proxy for memory use. */
  get size(): number {
    return this.base.size + this.variant.size
  }

  /** Accepts a run of either system. Returns `undefined` if the other behaves the same at every step. */
  findDivergence(run: Run): DivergencePoint | undefined {
    return (run.system === this.base ? this.#fromBase : this.#fromVariant).findDivergence(run)
  }
}

class ScheduleReplayer {
  readonly #counterparts: SystemComparator
  readonly #events = new Map<number, number>()
  /**
   * For machines, maps a reaction of `from`, which fixes the source and target state, to the matching choice of `to`.
   */
  readonly #actions = new Map<number, ChosenEvent | undefined>()

  constructor(
    readonly from: System,
    readonly to: System,
  ) {
    this.#counterparts = new SystemComparator(from, to)
  }

  findDivergence(run: Run): DivergencePoint | undefined {
    const other = new Run(this.to)
    const start = this.#begin(run, other)
    if (start > run.length) return undefined
    if (!this.#counterparts.isSameState(run.states[start]!, other.last))
      return { step: start, isEnabledInOther: true, other }
    const { labelsAlternatives } = systemKind(this.from)
    for (let i = start; i < run.length; i++) {
      const choice = labelsAlternatives ? this.#resolve(run, i, other) : this.#sameAction(run, i, other)
      if (!choice) return { step: i + 1, isEnabledInOther: false, other }
      other.take(choice)
      const isSame =
        this.#counterparts.hasSentSame(run.reactions[i]!, other.reactions.at(-1)!) &&
        this.#counterparts.isSameState(run.states[i + 1]!, other.last)
      if (!isSame) return { step: i + 1, isEnabledInOther: true, other }
    }
    return undefined
  }

  /**
   * Returns the number of steps after which both machines are in an initial state. A machine with several initial
   * states spends its first step choosing one; a machine with a single one does not.
   */
  #begin(run: Run, other: Run): number {
    const [isChosen, mustChoose] = [this.from, this.to].map((system) => systemKind(system).setupSteps(system) > 0)
    if (isChosen === mustChoose) return 0
    if (isChosen) return 1
    const { exact, all } = choicesLeadingTo(other, START, localJson(this.from, run.states[0]![0]!))
    other.take(exact ?? all[0]!)
    return 0
  }

  /**
   * Finds the same action leading to the same state. Failing that, a deterministic action is followed, and its effects
   * differ.
   */
  #sameAction({ states, choices, reactions }: Run, step: number, other: Run): ChosenEvent | undefined {
    const reaction = reactions[step]!
    if (this.#actions.has(reaction)) return this.#actions.get(reaction)
    const event = describe(this.from, states[step]!, choices[step]!)
    const after = localJson(this.from, states[step + 1]![0]!)
    const { exact, all, isSampled } = choicesLeadingTo(other, actionLabelOf(event), after, storedChoicesOf(event))
    const found = exact ?? (isSampled ? withSameChoices(other, event) : all.length === 1 ? all[0] : undefined)
    this.#actions.set(reaction, found)
    return found
  }

  /** Translates a step of the run to the other system, or returns `undefined` if it is not enabled there. */
  #resolve(run: Run, step: number, other: Run): ChosenEvent | undefined {
    const [before, choice] = [run.states[step]!, run.choices[step]!]
    const known = this.#events.get(choice.event)
    if (known !== undefined && !isEnabled(this.to, other.last, known)) return undefined
    if (known !== undefined && this.#isPlain(run.reactions[step]!, other, known))
      return { event: known, alternative: 0 }
    const found = other.resolve(describe(this.from, before, choice))
    if (found) this.#events.set(choice.event, found.event)
    return found
  }

  /** Whether neither system chooses among labelled transitions for this event. */
  #isPlain(reaction: number, other: Run, event: number): boolean {
    if (reaction < 0) return this.to.alternativeCount(other.last, event) === 1
    if (this.from.reactions.reaction(reaction).choice !== null) return false
    try {
      return this.to.reactions.reaction(this.to.alternatives(other.last, event)).choice === null
    } catch (error) {
      throw other.blame(error, { event, alternative: 0 })
    }
  }
}

/**
 * Returns the transition labels that the other system offers for a step's event (for a machine, the possible changes),
 * or `undefined` if the event is not enabled.
 */
export function choicesOffered(run: Run, step: number, other: Run): string[] | undefined {
  const { choice: _, ...event } = { choice: '', ...describe(run.system, run.states[step - 1]!, run.choices[step - 1]!) }
  const { system, last } = other
  const enabled: number[] = []
  system.enabled(last, enabled, enabled)
  const named = enabled.flatMap((candidate) => {
    const first = describe(system, last, { event: candidate, alternative: 0 }, false)
    if (textOf(first) !== textOf(event)) return []
    return listAlternatives(system, last, candidate).alternatives.map((alternative) => {
      if (!systemKind(system).labelsAlternatives)
        return `“${describeOutcome(system, last, { event: candidate, alternative })}”`
      const described = describe(system, last, { event: candidate, alternative })
      return 'choice' in described ? (described.choice ?? '') : ''
    })
  })
  return named.length === 0 ? undefined : named.filter((label) => label !== '')
}

/** An action that is too wide to list is followed by its choices. Without those, nothing shows that the step is impossible. */
function withSameChoices(other: Run, event: ScheduledEvent): ChosenEvent {
  const same = storedChoicesOf(event) && other.resolve(event)
  if (same !== undefined) return same
  throw new TooManyOutcomes(
    `${other.system.cluster.protocol.name}: ${actionLabelOf(event)}`,
    'the two machines offer different choices, and there are too many to compare their outcomes; use a configuration with fewer options',
  )
}

const textOf = (value: unknown): string => canonicalText(toJson(value) as Json)

/** A step-by-step comparison requires the same nodes and clients. */
function expectSameNodes(base: System, variant: System): void {
  const parts: readonly (readonly [string, (system: System) => unknown])[] = [
    ['nodes', ({ cluster }) => cluster.nodes.map(({ id }) => id)],
    ['roles of the nodes', ({ cluster }) => cluster.nodes.map(({ role }) => role)],
    ['configuration', ({ cluster }) => cluster.config],
    ['variables', (system) => systemKind(system).variables(system).sort()],
    [
      'client operations',
      ({ cluster }) =>
        cluster.clients.map((list) =>
          list.map(({ options }) => {
            const anyOf = options.map(({ f, key = null, value = null }) => ({ f, key, value }))
            return anyOf.length === 1 ? anyOf[0] : { anyOf }
          }),
        ),
    ],
  ]
  for (const [what, of] of parts) {
    const [left, right] = [textOf(of(base)), textOf(of(variant))]
    if (left !== right)
      throw new PairMismatch(
        protocolName(variant.cluster.protocol),
        `expected the ${what} of ${protocolName(base.cluster.protocol)}, with which it is compared: ${left}, got ${right}`,
      )
  }
}
