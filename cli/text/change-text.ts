/** What a variant or an edited copy gained and cost, in the text reports of `check` and `exhaust`. */
import type { CostDifference, SampledRange } from '../../explore/analyses/costs/index.js'
import type { TargetOutcome } from '../../runner/check/index.js'
import { errorBudgetOf } from '../../runner/check/wording/index.js'
import { configName } from '../../runner/loading/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { findTitle } from '../../traces/index.js'
import { escapeInvisible } from '../../traces/render/index.js'
import { labelledLines } from './extent-text.js'
import type { Style } from './style.js'

type Changed = Pick<TargetOutcome, 'target' | 'change'>

interface Finding {
  readonly type: 'gain' | 'expense' | 'saving'
  /** The property or the operation. Its other configurations would tell the reader little more. */
  readonly subject: string | null
  readonly text: string
}

/** A third line says what they rest on. */
const FINDINGS_MAX = 2
const UNITS = { delays: 'message delay', messages: 'message' } as const

/** `outcomes` are the configurations of one suite. Returns at most three lines, unless the report is verbose. */
export function changeLines(outcomes: readonly Changed[], style: Style): string[] {
  const base = outcomes.find(({ change }) => change !== undefined)?.change?.base
  if (base === undefined) return []
  const all = outcomes.flatMap((each) => findingsOf(each, outcomes.length > 1 ? ` in ${configName(each.target)}` : ''))
  const shown = isVerbose() ? all : mostTelling(all)
  const basis = [
    `base: ${base}`,
    ...(shown.some(({ type }) => type !== 'gain') ? [samplingText(outcomes)] : []),
    ...(shown.length < all.length ? [`--verbose lists ${all.length - shown.length} more`] : []),
  ]
  const lines = [...shown.map(({ text }) => escapeInvisible(text)), style.colors.dim(basis.join('; '))]
  return labelledLines('Change', lines, style)
}

/** Every gain and cost, each with what it rests on. */
export const changeFindings = (outcomes: readonly Changed[]): string[] =>
  outcomes
    .flatMap((each) => findingsOf(each, ` in ${configName(each.target)}`, true))
    .map(({ type, text }) => (type === 'gain' ? text : `${text}, ${samplingText(outcomes)}`))

const samplingText = (outcomes: readonly Changed[]): string =>
  `sampled in runs without faults${outcomes.some(({ target }) => errorBudgetOf(target) > 0) ? ' other than errors' : ''}`

/** The first of each type comes first, so that advantages never crowd out a price. */
function mostTelling(all: readonly Finding[]): Finding[] {
  const firsts = ['gain', 'expense', 'saving'].flatMap((type) => all.find((each) => each.type === type) ?? [])
  const distinct = all.filter((finding) => all.find(({ subject }) => subject === finding.subject) === finding)
  return [...new Set([...firsts, ...distinct])].slice(0, FINDINGS_MAX)
}

function findingsOf({ target, change }: Changed, where: string, namesAll = isVerbose()): Finding[] {
  if (change === undefined) return []
  const titles = change.gained.map((name) => `'${findTitle(target.suite.properties, name)}'`)
  const subjects = namesAll || titles.length < 2 ? titles : [`${titles[0]} and ${titles.length - 1} more`]
  const gains = subjects.map(
    (subject): Finding => ({ type: 'gain', subject, text: `gained ${subject}: proved${where} (base: violated)` }),
  )
  const costs = [...new Set(change.costs.map(({ operation }) => operation))].map((operation): Finding => {
    const own = change.costs.filter((each) => each.operation === operation)
    const isHigher = own.some(({ changed, base }) => changed.min > base.min || changed.max > base.max)
    const text = `${operation ?? 'a whole run'} takes ${own.map(costText).join(' and ')}${where}`
    return { type: isHigher ? 'expense' : 'saving', subject: operation, text }
  })
  return [...gains, ...costs]
}

/** Example: `2 to 4 message delays (base: 4)`. */
function costText({ measure, changed, base }: CostDifference): string {
  const amount = rangeText(changed)
  return `${amount} ${UNITS[measure]}${amount === '1' ? '' : 's'} (base: ${rangeText(base)})`
}

const rangeText = ({ min, max }: SampledRange): string => (min === max ? `${min}` : `${min} to ${max}`)
