/**
 * Rebuilds the branches encoded in a link. The model is deterministic, so they match what the sender saw. Everybody's branches
 * have the same names, so a branch is identified by its origin and actions, and gets another name if its own is taken.
 */
import {
  type Branch,
  type BranchTree,
  branchOf,
  branchOfStep,
  lengthOf,
  MAIN,
  nextName,
  withEdit,
  withFork,
  withRoot,
} from '../state/branches.js'
import { type BranchRecipe, parseRecipes } from '../state/link.js'
import { computeEdit } from './actions.js'
import { type Exploration, type ExplorerModel, isSameEvent, queueAction, reportedPathFrom } from './explorer.js'

/** For each branch of a link that this page has, the name that it has here. */
export type LocalNames = ReadonlyMap<string, string>

export const ONLY_MAIN: LocalNames = new Map([[MAIN, MAIN]])

/** Adds the missing branches, and reports those that were renamed or cannot be rebuilt. */
export async function restoreBranches(exploration: Exploration, text: string): Promise<LocalNames> {
  const names = new Map(ONLY_MAIN)
  await queueAction(exploration, 'restoring the branches of the link', async (model) => {
    const lost: string[] = []
    for (const recipe of parseRecipes(text)) {
      const before = exploration.tree.value
      try {
        const local = withLocalParent(recipe, names)
        names.set(recipe.name, findSame(before, local)?.name ?? (await rebuild(exploration, model, local)))
      } catch {
        // A part of a branch may have another verdict than the whole.
        exploration.tree.value = before
        names.delete(recipe.name)
        lost.push(recipe.name)
      }
    }
    const sentences = [
      ...[...names].flatMap(([name, own]) =>
        name === own ? [] : `Branch ${name} of the link is ${own} in this page.`,
      ),
      ...(lost.length === 0
        ? []
        : [`Could not restore from the link: ${lost.join(', ')}. The model may have changed.`]),
    ]
    if (sentences.length > 0) exploration.notice.value = sentences.join(' ')
  })
  return names
}

function withLocalParent(recipe: BranchRecipe, names: LocalNames): BranchRecipe {
  if (recipe.type !== 'fork') return recipe
  const parent = names.get(recipe.parent)
  if (parent === undefined) throw new Error('Expected the link to have the parent of its branch')
  return { ...recipe, parent }
}

const settingOfRoot = (tree: BranchTree, recipe: BranchRecipe): Branch['setting'] =>
  recipe.type === 'root' ? recipe.setting : tree.branches[0]!.setting

/** Returns the branch that the recipe would make again, preferably the one with its name. */
function findSame(tree: BranchTree, recipe: BranchRecipe): Branch | undefined {
  const hasSameOrigin = ({ parent, at, setting, isFixed }: Branch): boolean =>
    recipe.type === 'fork'
      ? parent === recipe.parent && at === recipe.at
      : parent === undefined && !isFixed && isSameEvent(setting, settingOfRoot(tree, recipe))
  const actionsOf = ({ edits }: Branch) => edits.map(({ action }) => action)
  const same = tree.branches.filter((each) => hasSameOrigin(each) && isSameEvent(actionsOf(each), recipe.actions))
  return same.find(({ name }) => name === recipe.name) ?? same[0]
}

/** Returns the name of the new branch. Throws if the model does not allow one of its actions. */
async function rebuild(exploration: Exploration, model: ExplorerModel, recipe: BranchRecipe): Promise<string> {
  const { tree } = exploration
  const namesake = tree.value.branches.find(({ name }) => name === recipe.name)
  if (namesake?.isFixed) throw new Error('Expected a branch to continue')
  const isUnusedMain = recipe.type === 'main' && namesake?.edits.length === 0
  const name = namesake === undefined || isUnusedMain ? recipe.name : nextName(tree.value)
  if (recipe.type !== 'fork' && !isUnusedMain) {
    const setting = settingOfRoot(tree.value, recipe)
    const result = await model.stepper.tell(setting, [])
    tree.value = withRoot(tree.value, setting, reportedPathFrom(result), name)
  }
  for (const [i, action] of recipe.actions.entries()) {
    const fork = i === 0 && recipe.type === 'fork' ? recipe : undefined
    const from = branchOf(tree.value, fork?.parent ?? name)
    const at = fork?.at ?? lengthOf(from)
    if (at > lengthOf(from)) throw new Error('Expected the branch to reach the fork step')
    const owner = fork === undefined ? from : branchOfStep(tree.value, from, at)
    const edit = await computeEdit(exploration, model, owner, at, action)
    if (edit === undefined) throw new Error('Expected the action to take a step')
    tree.value = fork === undefined ? withEdit(tree.value, name, edit) : withFork(tree.value, owner, at, edit, name)
  }
  return name
}
