/** Describes the code behind a step, and what the rechecks of a changed model showed. */
import { codeLineText, conditionText, type DurableFields } from '../../code.js'
import type { Note } from '../../headline.js'
import type { StepRow } from '../rows.js'
import type { Scene } from '../scene.js'
import { escapeInvisible, truncateToWidth } from '../text.js'
import { type Phrase, phrase } from '../wrap.js'

const EXPRESSION_WIDTH_MAX = 80

export interface CodePhrases {
  /** Follows the effects of the step. */
  readonly location: readonly Phrase[]
  /** A paragraph of its own. */
  readonly condition: readonly Phrase[]
}

/** A step that changes no state gives the condition that decided that. Any other gives its line if it is marked. */
export function codePhrases(scene: Scene, row: StepRow): CodePhrases {
  const { location, decidedBy } = scene.trace.code?.steps[row.last - 1] ?? {}
  if (decidedBy !== undefined && row.step.changes.length === 0) {
    const text = truncateToWidth(escapeInvisible(decidedBy.text), EXPRESSION_WIDTH_MAX)
    const words = `${codeLineText(decidedBy)} ${conditionText({ ...decidedBy, text })}`
    return { location: [], condition: [phrase(escapeInvisible(words))] }
  }
  const isMarked = scene.marked.has(row.step)
  return {
    location: location && isMarked ? [phrase(escapeInvisible(codeLineText(location)), 'dim')] : [],
    condition: [],
  }
}

export function durableNote({ role, fields, step, runs }: DurableFields): Note {
  const names = `${fields.length === 1 ? '' : `${fields.slice(0, -1).join(', ')} and `}${fields.at(-1)}`
  const [it, is] = fields.length === 1 ? ['it', 'is'] : ['they', 'are']
  const forgets = `The crash in step ${step} forgets ${names}.`
  const text = `${forgets} If ${it} ${is} durable in ${role}, the property holds in this run and in ${runs} others.`
  return { label: 'CRASH', text: escapeInvisible(text) }
}
