/** Describes the step at which two plain machines diverge. */
import type { Divergence, SideName } from '../../compare/index.js'
import { actionLabelOf, actionWords, machineStatesOf, machineTraceOf, variableChanges } from '../../machine/index.js'
import { machineStepLines } from '../../machine/render.js'
import { escapeInvisible } from '../text.js'
import { WidthLimit } from '../words/width-limit.js'
import { phrase } from '../wrap.js'
import type { DivergenceView } from './comparison.js'
import { describeDisabledStep } from './contrast.js'

export const machineView: DivergenceView = {
  prefix({ step }, scene, width, pen) {
    const states = machineTraceOf(scene.trace).steps.slice(0, step)
    return { body: machineStepLines(scene, states, width, pen), limit: new WidthLimit(width) }
  },
  step(divergence) {
    const { action, both } = machineStep(divergence)
    return { event: [phrase(action)], both: both.map((text) => phrase(text)) }
  },
  contrasts(divergence) {
    const { base, variant } = machineStep(divergence)
    const unable = describeDisabledStep(divergence.offered, divergence.kind === 'start' ? 'start like this' : undefined)
    const cell = (changes: readonly string[] = [unable]) =>
      changes.length === 0 ? [phrase('nothing else')] : changes.map((text) => phrase(text))
    return [{ base: cell(base), variant: cell(variant) }]
  },
  clause: machineClause,
  eventJson: (event) => ({ action: actionLabelOf(event) }),
  sideJson(divergence, side) {
    const hasTaken = side === divergence.foundIn || divergence.offered === undefined
    return (hasTaken && machineTraceOf(divergence[side]).steps[divergence.step]) || null
  },
}

interface MachineStep {
  /** The action's label, or `start` if the initial states differ. */
  readonly action: string
  /**
   * Variable changes common to both sides. `base` and `variant` hold the rest, or `undefined` if that side cannot take
   * the step.
   */
  readonly both: readonly string[]
  readonly base: readonly string[] | undefined
  readonly variant: readonly string[] | undefined
}

function machineStep(divergence: Divergence): MachineStep {
  const { step, foundIn, offered } = divergence
  const changes = (side: SideName): string[] | undefined => {
    const states = machineStatesOf(divergence[side])
    const now = side === foundIn || offered === undefined ? states[step] : undefined
    return now && variableChanges(states[step - 1], now).map(escapeInvisible)
  }
  const [base, variant] = [changes('base'), changes('variant')]
  const taken = divergence[foundIn].steps[step - 1]
  return {
    action: taken === undefined ? 'start' : escapeInvisible(actionWords(actionLabelOf(taken.event))),
    both: base?.filter((text) => variant?.includes(text)) ?? [],
    base: base?.filter((text) => !variant?.includes(text)),
    variant: variant?.filter((text) => !base?.includes(text)),
  }
}

/** `“Add” gives n 0→1 in the base, and n 0→2 in the variant`. */
function machineClause(divergence: Divergence): string {
  const { action, ...sides } = machineStep(divergence)
  const firstOf = (changes: readonly string[] = []) =>
    changes.length > 1 ? `${changes[0]} and more` : (changes[0] ?? 'nothing else')
  if (divergence.kind === 'effects')
    return `“${action}” gives ${firstOf(sides.base)} in the base, and ${firstOf(sides.variant)} in the variant`
  const { foundIn, offered } = divergence
  const to = offered === undefined ? '' : ` to ${firstOf(sides[foundIn])}`
  return `the ${foundIn} can take “${action}”${to}, and the ${foundIn === 'base' ? 'variant' : 'base'} cannot`
}
