/** Puts the change at fault into words. Only a proof is called enough, and no sentence counts causes. */
import type { DesignChange } from '../../../explore/analyses/blame/index.js'
import { valueLiteral } from '../../../kernel/base/assumption-advice/index.js'
import { listText } from '../../../kernel/base/index.js'
import { count, type Note } from '../../../traces/render/index.js'
import type { Target } from '../../loading/targets.js'
import { faultlineCommand } from '../../platform/shell-command.js'
import { proofLimitsText } from '../../summary/proof-limits.js'
import type { BlameOutput, ShortSearchOutput, WithBlame } from './result.js'

/** Returns nothing unless the blame is for this property. */
export function blameNotes(
  { blame, target }: WithBlame & { readonly target: Pick<Target, 'config'> },
  property: string,
): Note[] {
  if (blame?.property !== property) return []
  const { repairs, alsoFails } = blame
  if (alsoFails !== undefined) return [otherRunNote(alsoFails)]
  const [lossy] = repairs.filter(({ loses }) => loses !== undefined)
  if (lossy !== undefined) {
    const text = `${changeText(lossy.change)} prevents this violation, but may only stop the design from working: a short search then misses '${lossy.loses}'.`
    return [{ label: 'NOTE', text: text[0]!.toUpperCase() + text.slice(1) }]
  }
  const proofs = repairs.filter(({ proved }) => proved)
  const unproved = repairs.filter(({ proved }) => !proved)
  const config = typeof target.config === 'string' ? target.config : 'this configuration'
  const scope = `proved in ${config}${[...new Set(proofs.map(conditionsText))].join('')}`
  return [
    ...(proofs.length === 0
      ? []
      : [{ label: 'CAUSE', text: `${changesText(proofs)} is enough for this property (${scope}).` }]),
    ...(unproved.length === 0
      ? []
      : [{ label: 'SUSPECT', text: `${changesText(unproved)} prevents it in a short search.` }]),
  ]
}

const CONDITIONS = { constraint: ', within the constraint', declarations: ', if the declared reductions are right' }

/** Example: `, up to tick 3`. */
export const conditionsText = ({
  proofLimits,
  condition,
}: Pick<ShortSearchOutput, 'proofLimits' | 'condition'>): string =>
  `${condition === undefined ? '' : CONDITIONS[condition]}${proofLimitsText(proofLimits ? [proofLimits] : [])}`

function otherRunNote({ change, length, takes, trace }: NonNullable<BlameOutput['alsoFails']>): Note {
  const run = `another run of ${count(length, 'step')}, with ${takes.length === 0 ? 'no fault or timer' : listText(takes)}`
  return {
    label: 'ALSO',
    text: `${changeText(change)} prevents this run, but is not enough. Your design fails in ${run}.`,
    ...(trace !== undefined && { command: faultlineCommand('replay', trace) }),
  }
}

/** All changes of one result are of the same type, so the verb is said once, and so is a field that has several values. */
function changesText(repairs: BlameOutput['repairs']): string {
  const texts = repairs.map(({ change }, i) => {
    const before = repairs[i - 1]?.change
    if (before === undefined || change.type === 'durable') return changeText(change)
    if (change.type === 'undo') return `to ${change.entry}`
    const isSameField = before.type === 'setting' && before.field === change.field
    return `${isSameField ? '' : `${change.field} `}to ${valueLiteral(change.value)}`
  })
  return texts.join(' or ')
}

function changeText(change: DesignChange): string {
  switch (change.type) {
    case 'undo':
      return `undoing your change to ${change.entry}`
    case 'setting':
      return `setting ${change.field} to ${valueLiteral(change.value)}`
    case 'durable':
      return `making ${listText(change.fields.map((field) => `${change.role}.${field}`))} durable`
  }
}

/** The field of a property in JSON reports. */
export function blameJson({ blame }: WithBlame, property: string): { readonly blame?: BlameOutput } {
  if (blame?.property !== property) return {}
  const { repairs, alsoFails } = blame
  return { blame: { repairs, ...(alsoFails && { alsoFails }) } }
}
