/** Stores the view in the URL fragment, so that a link restores it: `#step=7&diff=3&branch=A&tree=A-main-5-2.r12`. */
import { effect, signal } from '@preact/signals'
import { compareWithVariant, explainByProperty, switchSide } from './explore/actions.js'
import { isJudged, showBranch } from './explore/explorer.js'
import { ONLY_MAIN, restoreBranches } from './explore/restore.js'
import { MAIN } from './state/branches.js'
import { encodeBranches } from './state/link.js'
import { goTo, type TraceView } from './view.js'

/** Restores the view from the URL, then keeps the URL up to date. Branches are rebuilt once the model is attached. */
export function syncWithUrl(view: TraceView, page: Window, attached: Promise<void>): void {
  // Do not overwrite the URL until the branches that it names are restored.
  const reading = signal(0)
  const read = async () => {
    reading.value += 1
    await restore(view, page.location.hash, attached)
    reading.value -= 1
  }
  void read()
  page.addEventListener('hashchange', () => {
    if (page.location.hash !== urlFragmentOf(view)) void read()
  })
  effect(() => {
    const hash = urlFragmentOf(view)
    if (reading.value === 0 && page.location.hash !== hash) page.history.replaceState(null, '', hash)
  })
}

export function urlFragmentOf({
  step,
  base,
  isTable,
  folding,
  tab,
  field,
  isSideBySide,
  exploration,
}: TraceView): string {
  const diff = base.value === 'previous' ? '' : `&diff=${base.value}`
  const tree = encodeBranches(exploration.tree.value)
  const { value: comparison } = exploration.comparison
  return [
    `#step=${step.value}${diff}${isTable.value ? '&table' : ''}`,
    ...(folding.value.showsCausalPastOnly ? ['past'] : []),
    ...(folding.value.isIdleHidden ? ['lanes'] : []),
    ...(tab.value === 'state' ? [] : [`tab=${encodeURIComponent(tab.value)}`]),
    ...(field.value === undefined ? [] : [`field=${encodeURIComponent(field.value)}`]),
    ...(exploration.name.value === MAIN ? [] : [`branch=${exploration.name.value}`]),
    ...(tree === '' ? [] : [`tree=${tree}`]),
    ...(comparison === undefined
      ? []
      : [`compare=${encodeURIComponent(comparison.variant)}`, `side=${comparison.side}`]),
    ...(isSideBySide.value ? ['beside'] : []),
    ...(isJudged(exploration)
      ? [`why=${encodeURIComponent(exploration.reportedPath.value.report.property.name)}`]
      : []),
  ].join('&')
}

async function restore(view: TraceView, hash: string, attached: Promise<void>): Promise<void> {
  const { exploration } = view
  const given = new URLSearchParams(hash.replace(/^#/, ''))
  const [step, diff] = [readNumberParameter(given, 'step'), readNumberParameter(given, 'diff')]
  view.isTable.value = given.has('table')
  view.folding.value = { showsCausalPastOnly: given.has('past'), isIdleHidden: given.has('lanes') }
  const tab = given.get('tab')
  if (tab !== null) view.tab.value = tab
  view.field.value = given.get('field') ?? undefined
  if (step !== undefined) goTo(view, step)
  if (diff !== undefined) view.base.value = diff
  const [tree, branch, variant] = [given.get('tree') ?? '', given.get('branch') ?? MAIN, given.get('compare')]
  const why = given.get('why')
  const isModelNeeded = tree !== '' || variant !== null || why !== null
  if (isModelNeeded) await attached
  if (isModelNeeded && exploration.model.value === undefined)
    exploration.notice.value = 'The link shows a branch, but this page has no model to rebuild it.'
  const name = (isModelNeeded ? await restoreBranches(exploration, tree) : ONLY_MAIN).get(branch)
  const exists = exploration.tree.value.branches.some((each) => each.name === name)
  // The branch that is open may have the name of the missing one.
  if (!exists) exploration.notice.value ??= 'The link names a branch that it does not contain.'
  const shown = exists ? name! : exploration.tree.value.branches[0]!.name
  showBranch(exploration, shown, shown === exploration.name.value ? (step ?? view.step.value) : step)
  if (variant !== null && exists) {
    await compareWithVariant(exploration, variant)
    if (exploration.comparison.value !== undefined && given.get('side') === 'base') switchSide(exploration)
  }
  view.isSideBySide.value = given.has('beside')
  if (why !== null && exists) await explainByProperty(exploration, why)
  if (step !== undefined) goTo(view, step)
  if (diff !== undefined) view.base.value = Math.min(diff, view.report.steps.length)
}

function readNumberParameter(given: URLSearchParams, name: string): number | undefined {
  const text = given.get(name)
  return text !== null && /^\d{1,9}$/.test(text) ? Number(text) : undefined
}
