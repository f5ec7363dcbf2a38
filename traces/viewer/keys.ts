/** Keyboard shortcuts of the trace page. */

import { foldLanes, foldSteps } from './diagram/folding-buttons.js'
import { toggle } from './events.js'
import { resume, switchSide, undo } from './explore/actions.js'
import { takeNumber } from './explore/choices.js'
import { focusOn } from './panels/branches.js'
import { toggleSideBySide } from './side-by-side.js'
import { switchTheme } from './theme.js'
import { goTo, nextAround, nextOf, type TraceView, WHAT_IF } from './view.js'

export interface TraceShortcut {
  readonly keys: readonly string[]
  readonly description: string
  readonly act: (view: TraceView, key: string) => void
  readonly needsModel?: true
}

const PAGE_STEPS = 10

export const KEYS: readonly TraceShortcut[] = [
  { keys: ['ArrowRight', 'ArrowDown', 'j'], description: 'next step', act: moveBy(1) },
  { keys: ['ArrowLeft', 'ArrowUp', 'k'], description: 'previous step', act: moveBy(-1) },
  { keys: ['PageDown'], description: `${PAGE_STEPS} steps forward`, act: moveBy(PAGE_STEPS) },
  { keys: ['PageUp'], description: `${PAGE_STEPS} steps back`, act: moveBy(-PAGE_STEPS) },
  { keys: ['Home'], description: 'the start', act: (view) => goTo(view, 0) },
  {
    keys: ['End'],
    description: 'the last step, where the property is violated',
    act: (view) => goTo(view, view.report.steps.length),
  },
  { keys: [']'], description: 'next fault or timeout', act: moveAmong((view) => view.faults, 1) },
  { keys: ['['], description: 'previous fault or timeout', act: moveAmong((view) => view.faults, -1) },
  { keys: ['w'], description: 'next step that the explanation cites', act: cycleThrough((view) => view.cited, 1) },
  { keys: ['d'], description: 'pin or unpin this step as the base of state diffs', act: pinBase },
  { keys: ['f'], description: 'follow the message of this step: to where it was sent, and back', act: follow },
  { keys: ['/'], description: 'search', act: (view) => open(view.isSearching) },
  { keys: ['n'], description: 'next search match', act: cycleThrough((view) => view.found.value, 1) },
  { keys: ['N'], description: 'previous search match', act: cycleThrough((view) => view.found.value, -1) },
  {
    keys: [...'123456789'],
    description: 'take the event with this number',
    act: inWhatIf(({ exploration, choices }, key) => takeNumber(exploration, choices, Number(key))),
    needsModel: true,
  },
  {
    keys: ['r'],
    description: 'resume the schedule that the branch came from',
    act: inWhatIf(({ exploration }) => resume(exploration)),
    needsModel: true,
  },
  {
    keys: ['u'],
    description: 'undo the last action on this branch',
    act: inWhatIf(({ exploration }) => undo(exploration)),
    needsModel: true,
  },
  {
    keys: ['b'],
    description: 'focus the branch tree; arrow keys select a branch',
    act: inWhatIf(() => requestAnimationFrame(() => focusOn())),
    needsModel: true,
  },
  {
    keys: ['e'],
    description: 'explorer: other settings, random runs, comparisons',
    act: toggleExplorer,
    needsModel: true,
  },
  {
    keys: ['v'],
    description: 'the other side of a comparison',
    act: ({ exploration }) => switchSide(exploration),
    needsModel: true,
  },
  { keys: ['s'], description: 'toggle the side-by-side view', act: (view) => void toggleSideBySide(view) },
  { keys: ['i'], description: 'focus the side panel tabs; arrow keys select one', act: focusTabs },
  {
    keys: ['p'],
    description: 'causal past only: fold the steps that cannot have caused the violation',
    act: foldSteps,
  },
  { keys: ['l'], description: 'fold lanes that are not involved', act: foldLanes },
  { keys: ['t'], description: 'steps as a table, or as a picture', act: (view) => toggle(view.isTable) },
  { keys: ['c'], description: 'light or dark', act: switchTheme },
  { keys: ['?'], description: 'this list', act: (view) => toggle(view.isHelpOpen) },
  { keys: ['Escape'], description: 'close the open dialog or search', act: close },
]

export function listenToKeys(view: TraceView, page: Document): void {
  page.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return
    if (isHandledByTarget(event)) return
    const found = KEYS.find(({ keys }) => keys.includes(event.key))
    if (found === undefined || (found.needsModel && view.exploration.model.value === undefined)) return
    event.preventDefault()
    found.act(view, event.key)
  })
}

/**
 * Whether the focused element should handle the key: a form field takes all but Escape, a scroll area the paging keys.
 */
function isHandledByTarget({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof Element)) return false
  const isField = target.matches('input:not([type=range]), select, textarea')
  const isScrolling = target.matches('[data-scrolls]') && (key === 'PageDown' || key === 'PageUp')
  return (isField && key !== 'Escape') || isScrolling
}

function moveBy(steps: number): TraceShortcut['act'] {
  return (view) => goTo(view, view.step.value + steps)
}

function moveAmong(stepsOf: (view: TraceView) => readonly number[], direction: 1 | -1): TraceShortcut['act'] {
  return (view) => goTo(view, nextOf(stepsOf(view), view.step.value, direction))
}

function cycleThrough(stepsOf: (view: TraceView) => readonly number[], direction: 1 | -1): TraceShortcut['act'] {
  return (view) => goTo(view, nextAround(stepsOf(view), view.step.value, direction))
}

/** Wraps an action so that it first opens the tab with the events and branches. */
function inWhatIf(act: TraceShortcut['act']): TraceShortcut['act'] {
  return (view, key) => {
    view.tab.value = WHAT_IF
    act(view, key)
  }
}

export function toggleExplorer({ isExploring, tab }: TraceView): void {
  isExploring.value = !isExploring.value || tab.value !== WHAT_IF
  tab.value = WHAT_IF
  if (isExploring.value) requestAnimationFrame(() => document.querySelector<HTMLElement>('.explorer select')?.focus())
}

function focusTabs(): void {
  document.querySelector<HTMLElement>('[role=tab][aria-selected=true]')?.focus()
}

function pinBase({ base, step }: TraceView): void {
  base.value = base.value === 'previous' ? step.value : 'previous'
}

function follow(view: TraceView): void {
  const { report, step, followed } = view
  const index = report.steps[step.value - 1]?.message ?? followed.value
  const message = index === undefined ? undefined : report.messages[index]
  if (index === undefined || message === undefined) return
  followed.value = index
  goTo(view, step.value === message.sentAt ? (message.end?.step ?? message.sentAt) : message.sentAt)
}

const open = (signal: { value: boolean }): void => {
  signal.value = true
}

function close({ isHelpOpen, isSearching, isExploring, query, followed }: TraceView): void {
  isExploring.value = isExploring.value && isHelpOpen.value
  isHelpOpen.value = false
  isSearching.value = false
  query.value = ''
  followed.value = undefined
}
