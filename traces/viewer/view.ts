/** The view state of a trace page: the current branch's report and the user's selections. */

import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals'
import { isLiveness } from '../../kernel/base/property-kinds/index.js'
import { markedSteps } from '../notes.js'
import { type DiagramIndex, indexOf } from '../picture/index.js'
import { findTitle } from '../property.js'
import type { Report } from '../report/index.js'
import type { FoldingChoice } from './diagram/folding.js'
import { type Choices, subscribeToChoices } from './explore/choices.js'
import { type Exploration, explorationOf } from './explore/explorer.js'
import { forksOf, type ReportedPath } from './state/branches.js'
import { StateTrees } from './state/states.js'

export type Theme = 'light' | 'dark' | 'system'

export interface TraceView {
  /**
   * The current branch's report. This and the fields derived from it are reactive: a component that reads them
   * re-renders.
   */
  readonly report: Report
  readonly states: StateTrees
  readonly lines: DiagramIndex
  readonly cited: readonly number[]
  readonly faults: readonly number[]
  /** The step that first violates the property; absent if it holds. */
  readonly violatedAt: number | undefined
  readonly forks: readonly { readonly name: string; readonly at: number }[]
  readonly divergesAt: number | undefined
  readonly exploration: Exploration
  readonly choices: Choices
  /** The selected step; 0 is the initial state. */
  readonly step: Signal<number>
  /** The base of state diffs: a pinned step, or the previous one. */
  readonly base: Signal<number | 'previous'>
  readonly baseStep: ReadonlySignal<number>
  /** Index of the followed message. */
  readonly followed: Signal<number | undefined>
  readonly theme: Signal<Theme>
  readonly folding: Signal<FoldingChoice>
  readonly isTable: Signal<boolean>
  readonly isHelpOpen: Signal<boolean>
  readonly tab: Signal<string>
  /** The field shown across all nodes. If absent, each node shows all its fields. */
  readonly field: Signal<string | undefined>
  readonly isSideBySide: Signal<boolean>
  readonly isExploring: Signal<boolean>
  readonly isSearching: Signal<boolean>
  readonly query: Signal<string>
  readonly found: ReadonlySignal<readonly number[]>
}

export const WHAT_IF = 'what-if'

/** The marked step is where the run goes wrong, and the steps after it often only end the run. Of several, the last shows the most. */
const openingStepOf = (report: Report): number => markedSteps(report).at(-1) || report.steps.length

export function traceViewOf(report: Report): TraceView {
  const step = signal(openingStepOf(report))
  const base = signal<number | 'previous'>('previous')
  const query = signal('')
  // An empty run means that the user wants to explore, so open that tab.
  const isEmpty = report.steps.length === 0
  const tab = signal(isEmpty ? WHAT_IF : 'state')
  const exploration = explorationOf(report, step)
  const shown = computed(() => exploration.reportedPath.value.report)
  const facts = computed(() => reportFacts(shown.value))
  const violatedAt = computed(() => violatedStepOf(exploration.reportedPath.value))
  const forks = computed(() =>
    exploration.comparison.value === undefined ? forksOf(exploration.tree.value, exploration.branch.value) : [],
  )
  return {
    get report() {
      return shown.value
    },
    get states() {
      return facts.value.states
    },
    get lines() {
      return facts.value.lines
    },
    get cited() {
      return facts.value.cited
    },
    get faults() {
      return facts.value.faults
    },
    get violatedAt() {
      return violatedAt.value
    },
    get forks() {
      return forks.value
    },
    get divergesAt() {
      return exploration.comparison.value?.compared.parting?.step
    },
    exploration,
    choices: subscribeToChoices(
      exploration,
      computed(() => tab.value === WHAT_IF),
    ),
    step,
    base,
    baseStep: computed(() =>
      base.value === 'previous' ? Math.max(0, step.value - 1) : Math.min(base.value, shown.value.steps.length),
    ),
    followed: signal(undefined),
    theme: signal('system'),
    folding: signal({ showsCausalPastOnly: false, isIdleHidden: false }),
    isTable: signal(false),
    isHelpOpen: signal(false),
    tab,
    field: signal(undefined),
    isSideBySide: signal(false),
    isExploring: signal(isEmpty),
    isSearching: signal(false),
    query,
    found: computed(() => stepsWith(shown.value, query.value)),
  }
}

interface ReportFacts {
  readonly states: StateTrees
  readonly lines: DiagramIndex
  readonly cited: readonly number[]
  readonly faults: readonly number[]
}

const known = new WeakMap<Report, ReportFacts>()

/** Cached per report, so that switching back to a branch is instant. */
export function reportFacts(report: Report): ReportFacts {
  const before = known.get(report)
  if (before !== undefined) return before
  const facts: ReportFacts = {
    states: new StateTrees(report),
    lines: indexOf(report),
    cited: markedSteps(report),
    faults: report.steps.flatMap(({ tone }, i) => (tone === 'fault' ? [i + 1] : [])),
  }
  known.set(report, facts)
  return facts
}

export function violatedStepOf({ report, violated }: ReportedPath): number | undefined {
  if (report.verdict === 'holds') return undefined
  return violated.find(({ property }) => property === report.property.name)?.step ?? report.steps.length
}

/** Whether only infinite runs can violate the property, so that a finite path decides nothing. */
export const isLivenessReport = ({ property }: Report): boolean => isLiveness(property)

/** Selects a step, clamped to the run. */
export function goTo({ step, report }: TraceView, number: number): void {
  step.value = Math.max(0, Math.min(report.steps.length, number))
}

/** Returns the next of `steps` in a direction, or `from` if there is none. */
export function nextOf(steps: readonly number[], from: number, direction: 1 | -1): number {
  const found = direction > 0 ? steps.find((step) => step > from) : steps.findLast((step) => step < from)
  return found ?? from
}

/** As `nextOf`, but continues at the other end. */
export function nextAround(steps: readonly number[], from: number, direction: 1 | -1): number {
  const next = nextOf(steps, from, direction)
  return next === from ? (steps.at(direction > 0 ? 0 : -1) ?? from) : next
}

function stepsWith({ steps }: Report, query: string): readonly number[] {
  const wanted = query.trim().toLowerCase()
  if (wanted === '') return []
  return steps.flatMap(({ words, notes = [], effects = [], ends = [] }, i) =>
    [words, ...notes, ...effects, ...ends].some((text) => text.toLowerCase().includes(wanted)) ? [i + 1] : [],
  )
}

export const titleOfProperty = ({ report, exploration }: TraceView, name: string): string =>
  findTitle(exploration.model.value?.offer.properties ?? [report.property], name)
