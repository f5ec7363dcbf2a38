/** User actions that need a model. Each creates or extends a branch; the original counterexample never changes. */
import { batch } from '@preact/signals'
import type { StepperGoal, StepperNext, StepperResult, StepperSetting } from '../../report/index.js'
import {
  type Branch,
  type BranchAction,
  type BranchEdit,
  branchOfStep,
  childrenOf,
  lengthOf,
  nextName,
  removeBranch,
  reportedPathOf,
  restOf,
  rootOf,
  type Skipped,
  undoLastEdit,
  undoObstacle,
  usedBy,
  withEdit,
  withFork,
  withRoot,
} from '../state/branches.js'
import { nextAt } from './cache.js'
import {
  canonicalJson,
  type Exploration,
  type ExplorerModel,
  isSameEvent,
  nextPaint,
  queueAction,
  reportedPathFrom,
  showBranch,
} from './explorer.js'

/** Takes an event after the selected step and, with `thenResume`, replays the rest of the schedule. */
export function takeEvent(
  exploration: Exploration,
  choose: (next: readonly StepperNext[]) => number | undefined,
  { thenResume = false } = {},
): Promise<void> {
  return queueAction(exploration, 'taking a step', async (model) => {
    if (exploration.comparison.value !== undefined) return refuseWhileComparing(exploration)
    const [branch, step] = [exploration.branch.value, exploration.offeredAt.value]
    const next = await nextAt(model, branchOfStep(exploration.tree.value, branch, step), step)
    const index = choose(next)
    const event = index === undefined ? undefined : next[index]?.event
    if (index === undefined || event === undefined) return
    for (const each of [branch, branchOfStep(exploration.tree.value, branch, step)]) {
      if (!thenResume && isSameEvent(reportedPathOf(each).path[step], event))
        return showBranch(exploration, each.name, step + 1)
    }
    await applyAction(exploration, model, step, { type: 'take', index })
    if (thenResume) await resumeHere(exploration, model)
  })
}

/** Extends the branch with the rest of its original schedule. */
export function resume(exploration: Exploration): Promise<void> {
  return queueAction(exploration, 'resuming the schedule', async (model) => {
    if (exploration.comparison.value !== undefined) return refuseWhileComparing(exploration)
    await resumeHere(exploration, model)
  })
}

async function resumeHere(exploration: Exploration, model: ExplorerModel): Promise<void> {
  const root = rootOf(exploration.tree.value, exploration.branch.value)
  if (restOf(exploration.tree.value, exploration.branch.value).length === 0)
    exploration.notice.value = 'The schedule has no events left.'
  else await applyAction(exploration, model, lengthOf(exploration.branch.value), { type: 'resume', to: lengthOf(root) })
}

export function runUntil(exploration: Exploration, goal: StepperGoal, seed: number): Promise<void> {
  return queueAction(exploration, 'trying random runs', async (model) => {
    if (exploration.comparison.value !== undefined) return refuseWhileComparing(exploration)
    await nextPaint()
    await applyAction(exploration, model, exploration.step.value, { type: 'run', goal, seed })
  })
}

export function undo(exploration: Exploration): void {
  const { name } = exploration
  const [tree, branch] = [exploration.tree.value, exploration.branch.value]
  const obstacle =
    exploration.comparison.value === undefined ? undoObstacle(tree, name.value) : 'Close the comparison first.'
  exploration.notice.value = obstacle
  if (obstacle !== undefined) return
  const before = undoLastEdit(tree, name.value)
  const isGone = !before.branches.some((each) => each.name === branch.name)
  batch(() => {
    if (isGone) showBranch(exploration, branch.parent!, branch.at)
    exploration.tree.value = before
    if (!isGone) showBranch(exploration, branch.name)
  })
}

/** Deletes a branch and its descendants. The original run is kept. */
export function remove(exploration: Exploration, branch: Branch): void {
  const after = removeBranch(exploration.tree.value, branch.name)
  if (after.branches.length === 0) return
  batch(() => {
    if (!after.branches.some(({ name }) => name === exploration.name.value))
      showBranch(
        exploration,
        branch.parent ?? after.branches[0]!.name,
        branch.parent === undefined ? undefined : branch.at,
      )
    exploration.tree.value = after
  })
}

export function beginExploring(exploration: Exploration, setting: StepperSetting): Promise<void> {
  return queueAction(exploration, 'starting at the initial states', async (model) => {
    const same = exploration.tree.value.branches.find(
      ({ first, edits, setting: own }) => first?.path.length === 0 && edits.length === 0 && isSameEvent(own, setting),
    )
    if (same !== undefined) return showBranch(exploration, same.name)
    const result = await model.stepper.tell(setting, [])
    const name = nextName(exploration.tree.value)
    exploration.tree.value = withRoot(exploration.tree.value, setting, reportedPathFrom(result), name)
    showBranch(exploration, name)
  })
}

export function compareWithVariant(exploration: Exploration, variant: string): Promise<void> {
  return queueAction(exploration, 'comparing', async ({ stepper }) => {
    await nextPaint()
    const branch = exploration.branch.value
    const compared = await stepper.compare(branch.setting, variant, reportedPathOf(branch).path)
    const { parting } = compared
    batch(() => {
      exploration.comparison.value = { variant, compared, side: 'variant' }
      exploration.step.value = Math.min(parting?.step ?? exploration.step.value, compared.variant.path.length)
    })
  })
}

export function explainByProperty(exploration: Exploration, property: string): Promise<void> {
  return queueAction(exploration, 'explaining the violation', async ({ stepper }) => {
    const { setting } = exploration.branch.value
    const own = reportedPathOf(exploration.branch.value)
    const result = await stepper.tell({ ...setting, property }, own.path)
    exploration.judged.value = { of: own, as: reportedPathFrom(result) }
  })
}

/** Switches to the other side of a comparison, keeping the step. */
export function switchSide(exploration: Exploration): void {
  const { value } = exploration.comparison
  if (value === undefined) return
  const side = value.side === 'base' ? 'variant' : 'base'
  batch(() => {
    exploration.comparison.value = { ...value, side }
    exploration.step.value = Math.min(exploration.step.value, value.compared[side].path.length)
  })
}

export function closeComparison(exploration: Exploration): void {
  if (exploration.comparison.value !== undefined)
    showBranch(exploration, exploration.name.value, exploration.step.value)
}

const UNSAVED_FAILURE =
  'This run cannot be saved here: its steps alone violate nothing, as when the failure lies in what repeats or never follows. ' +
  'Its trace is the file that check or exhaust wrote. A branch of it can be saved.'

/** Saves the current path as a trace file: in the server's folder, or as a download. */
export function saveBranch(exploration: Exploration, keep: (name: string, text: string) => void): Promise<void> {
  return queueAction(exploration, 'saving the trace', async ({ stepper, offer }) => {
    const { setting, name } = exploration.branch.value
    const { path, report, violated } = exploration.reportedPath.value
    // Save the trace for the property that the page currently shows.
    const result = violated.some(({ property }) => property === report.property.name)
      ? { property: report.property.name }
      : {}
    const own = { ...setting, ...variantOf(exploration), ...result }
    // A trace of these steps would say that the property holds.
    if (report.verdict !== 'holds' && (await stepper.tell(own, path)).report.verdict === 'holds')
      throw new Error(UNSAVED_FAILURE)
    if ('save' in stepper) {
      const { file } = await stepper.save(own, path)
      exploration.notice.value = `Saved as ${file}.`
    } else {
      const file = `${[offer.protocol, own.variant, name]
        .filter(Boolean)
        .join('.')
        .replace(/[^\w.-]+/g, '-')}.json`
      keep(file, await stepper.trace(own, path))
      exploration.notice.value = `Downloaded as ${file}.`
    }
  })
}

function variantOf({ comparison: { value } }: Exploration): Pick<StepperSetting, 'variant'> | undefined {
  return value === undefined ? undefined : { variant: value.side === 'base' ? null : value.variant }
}

function refuseWhileComparing(exploration: Exploration): void {
  exploration.notice.value = 'Close the comparison to continue from a step.'
}

/** Applies an action after `step` steps of the current branch, which forks or extends it, and shows the result. */
export async function applyAction(
  exploration: Exploration,
  model: ExplorerModel,
  step: number,
  action: BranchAction,
): Promise<void> {
  const tree = exploration.tree.value
  const owner = branchOfStep(tree, exploration.branch.value, step)
  const isGrowing = step === lengthOf(owner) && !owner.isFixed
  const same = childrenOf(tree, owner.name).find(
    (each) => each.at === step && isSameEvent(each.edits[0]?.action, action),
  )
  if (same !== undefined) return showBranch(exploration, same.name, action.type === 'take' ? step + 1 : undefined)
  const edit = await computeEdit(exploration, model, owner, step, action)
  if (edit === undefined) return
  const name = isGrowing ? owner.name : nextName(tree)
  exploration.tree.value = isGrowing ? withEdit(tree, name, edit) : withFork(tree, owner, step, edit, name)
  showBranch(exploration, name)
}

/** Runs an action on the model. If it has no result, sets a notice and returns `undefined`. */
export async function computeEdit(
  exploration: Exploration,
  model: ExplorerModel,
  owner: Branch,
  step: number,
  action: BranchAction,
): Promise<BranchEdit | undefined> {
  const path = reportedPathOf(owner).path.slice(0, step)
  const used = usedBy(owner).slice(0, step + 1)
  switch (action.type) {
    case 'take': {
      const choice = (await nextAt(model, owner, step))[action.index]
      if (choice === undefined) throw new Error(`Expected an event that is possible here, got number ${action.index}`)
      const result = await model.stepper.tell(owner.setting, [...path, choice.event])
      return editFromResult(result, action, [...used, used.at(-1)!])
    }
    case 'resume':
      return resumeSchedule(exploration, model, owner, action)
    case 'run': {
      const { result, tried, depth } = await model.stepper.run(owner.setting, path, action.goal, action.seed)
      if (result === undefined) {
        exploration.notice.value = `Not reached in ${tried} random runs of up to ${depth} steps. Try another seed.`
        return undefined
      }
      if (result.path.length === path.length) {
        exploration.notice.value = 'The goal already holds.'
        return undefined
      }
      if (action.goal.type === 'steps' && result.path.length < path.length + action.goal.count)
        exploration.notice.value = `Nothing more was possible after ${result.path.length - path.length} steps.`
      return editFromResult(result, action, [...used, ...Array(result.path.length - path.length).fill(used.at(-1)!)])
    }
  }
}

async function resumeSchedule(
  exploration: Exploration,
  { stepper }: ExplorerModel,
  owner: Branch,
  action: BranchAction & { readonly type: 'resume' },
): Promise<BranchEdit> {
  const [path, used] = [reportedPathOf(owner).path, usedBy(owner)]
  const root = reportedPathOf(rootOf(exploration.tree.value, owner))
  const from = used.at(-1)!
  const rest = root.path.slice(from, action.to)
  const result = await stepper.tell(owner.setting, [...path, ...rest])
  const left = new Set(result.skipped.map((index) => index - path.length))
  const taken = rest.flatMap((_, i) => (left.has(i) ? [] : [from + i + 1]))
  // Skipped events count as consumed, so they are not replayed later.
  const all = [...used, ...taken].with(-1, action.to)
  const byHand = path.slice(owner.at).map(canonicalJson)
  const skipped = [...left].map((i): Skipped => {
    const before = byHand.indexOf(canonicalJson(rest[i]))
    return {
      step: from + i + 1,
      words: root.report.steps[from + i]?.words ?? '',
      ...(before < 0 ? {} : { before: owner.at + before + 1 }),
    }
  })
  return { ...editFromResult(result, action, all), skipped }
}

function editFromResult(result: StepperResult, action: BranchAction, used: readonly number[]): BranchEdit {
  if (used.length !== result.path.length + 1)
    throw new Error('Expected the events of the path to be possible, got fewer')
  return { action, reportedPath: reportedPathFrom(result), used, skipped: [] }
}
