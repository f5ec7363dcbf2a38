/** The verdicts of one target, for `check` and `exhaust`: failures first, and equal results folded into one line. */

import type { PropertyVerdict } from '../../explore/index.js'
import { isReachability, isScript, isStepProperty } from '../../kernel/base/property-kinds/index.js'
import { configName, type Target } from '../../runner/loading/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { outcomeIn, type PropertyOutcome } from '../../runner/summary/index.js'
import { propertyTitle } from '../../traces/index.js'
import { escapeInvisible, widthOf } from '../../traces/render/index.js'
import { missingViolationText } from './expectations.js'
import type { SaidAbove } from './said-above.js'
import type { Style } from './style.js'
import { wrapWords } from './wrap.js'

export interface VerdictSource<Property extends PropertyVerdict> {
  readonly target: Target
  readonly properties: readonly Property[]
  isProved(property: Property): boolean
  /** Whether a property passed only a part of its work. Default: none did. */
  isCutShort?(property: Property): boolean
  /** Whether a pass must show its details. Default: none must. */
  isQualified?(property: Property): boolean
  /** The verdict with its details. Any other pass shows them only with `--verbose`. */
  describe(property: Property): string
  readonly said?: SaidAbove
}

/** Minimum number of properties that share one line. */
const FOLDED_MIN = 5
/** The same for violations, whose line still names each of them. */
const FOLDED_VIOLATIONS_MIN = 3
const PASS_WORDS = ['proved', 'passed', 'reached', 'followed'] as const

export const targetHeading = (target: Target, { colors, dot }: Style): string =>
  `${colors.bold(escapeInvisible(target.name))} ${dot} ${escapeInvisible(configName(target))}`

const shownTitle = (property: Pick<PropertyVerdict, 'name' | 'title'>): string =>
  escapeInvisible(propertyTitle(property))

export const ROW_ORDER: Readonly<Record<PropertyOutcome, number>> = {
  'unexpected-violation': 0,
  'undeclared-violation': 0,
  'unattributed-violation': 0,
  'missing-violation': 1,
  'expected-violation': 2,
  unknown: 3,
  'undeclared-unknown': 3,
  held: 4,
  reached: 4,
}

export function verdictLines<Property extends PropertyVerdict>(
  source: VerdictSource<Property>,
  style: Style,
): string[] {
  const { target, properties, isCutShort = () => false, isQualified = () => false, said } = source
  const wordOf = (each: Property): string =>
    isScript(each) ? 'followed' : isReachability(each) ? 'reached' : source.isProved(each) ? 'proved' : 'passed'
  const folded = (alike: Property[], min = FOLDED_MIN): Property[] => (isVerbose() || alike.length < min ? [] : alike)
  const plain = properties.filter(
    (each) =>
      each.verdict === 'valid' &&
      outcomeIn(target, each) !== 'missing-violation' &&
      !each.inherited &&
      !isQualified(each),
  )
  const passed = folded(plain).filter((each) => !isCutShort(each))
  const cut = folded(plain).filter(isCutShort)
  const unknown = properties.filter(({ verdict }) => verdict === 'unknown')
  // Whatever is open after a planted bug is caught is open for that reason.
  const unknownGroups = properties.some(({ name, verdict }) => name === target.caughtBy && verdict === 'invalid')
    ? [folded(unknown, 2)]
    : [...new Set(unknown.map(({ reason }) => reason))].map((reason) =>
        folded(unknown.filter((each) => each.reason === reason)),
      )
  const isExplained = (each: Property): boolean =>
    said?.explained.includes(each.name) === true &&
    outcomeIn(target, each) === 'expected-violation' &&
    each.inherited === undefined &&
    each.reason === undefined
  const known = folded(properties.filter(isExplained), FOLDED_VIOLATIONS_MIN)
  const listed = properties.filter(
    (each) => ![passed, cut, known, ...unknownGroups].some((group) => group.includes(each)),
  )
  const widths = propertyColumns(listed)
  const isViolatedLemma = (each: Property): boolean =>
    each.lemma === true && outcomeIn(target, each) === 'unexpected-violation'
  const rowOf = (each: Property): string => {
    const text = each.verdict === 'valid' && !isVerbose() && !isQualified(each) ? wordOf(each) : source.describe(each)
    if (isCutShort(each)) {
      const detail = `cut short${isVerbose() ? `; until then it ${text}` : ''}${missingViolationText(each, source)}`
      return propertyRow(each, detail, widths, { ...style, mark: () => style.neutralMark })
    }
    const label = isViolatedLemma(each) ? 'lemma ' : ''
    return propertyRow(each, escapeInvisible(label + text + missingViolationText(each, source)), widths, style)
  }
  const byUrgency = (a: Property, b: Property): number =>
    ROW_ORDER[outcomeIn(target, a)] - ROW_ORDER[outcomeIn(target, b)] ||
    Number(isViolatedLemma(a)) - Number(isViolatedLemma(b))
  listed.sort(byUrgency)
  const isFailure = (each: Property): boolean => ROW_ORDER[outcomeIn(target, each)] < ROW_ORDER['expected-violation']
  const counts = PASS_WORDS.map((word) => [passed.filter((each) => wordOf(each) === word).length, word] as const)
  const passes = counts.flatMap(([number, word]) => (number === 0 ? [] : `${number} ${word}`))
  // The title of a refinement states this limit, which folding must not lose.
  const hasRefinement = target.properties.some(
    (each) => isStepProperty(each) && each.step.form === 'refinement' && passed.some(({ name }) => name === each.name),
  )
  const limit = hasRefinement ? '; refines covers safety only' : ''
  return [
    ...listed.filter(isFailure).map(rowOf),
    ...knownLines(known, said?.areAllExpected ? 'violated' : 'violated, as expected', style),
    ...listed.filter((each) => !isFailure(each)).map(rowOf),
    ...unknownGroups.flatMap((group) => unknownLine(group, style)),
    ...(cut.length === 0 ? [] : [`${style.neutralMark} ${cut.length} cut short (--verbose lists them)`]),
    ...(passed.length === 0 ? [] : [`${style.mark('valid')} ${passes.join(', ')} (--verbose lists them)${limit}`]),
  ].map((line) => `  ${line}`)
}

function knownLines(known: readonly PropertyVerdict[], verdict: string, style: Style): string[] {
  if (known.length === 0) return []
  const titles = known.map(shownTitle)
  const text = `${known.length} ${verdict}: ${titles.join(titles.some((title) => title.includes(',')) ? '; ' : ', ')}`
  const lines = wrapWords(text, style.render.width - 4)
  return lines.map((line, i) => `${i === 0 ? style.mark('invalid') : ' '} ${line}`)
}

function unknownLine(group: readonly PropertyVerdict[], style: Style): string[] {
  const reasons = [...new Set(group.map(({ reason }) => reason))]
  const why = reasons.length === 1 ? `: ${reasons[0]}` : ' (--verbose lists them)'
  return group.length === 0 ? [] : [`${style.mark('unknown')} ${group.length} unknown${why}`]
}

/** Maximum width of the title column. A longer title overflows on its own line only. */
const NAME_WIDTH_MAX = 54

type Labelled = Pick<PropertyVerdict, 'name' | 'title' | 'kind'>

export interface PropertyColumns {
  readonly title: number
  readonly kind: number
}

export const propertyColumns = (properties: readonly Labelled[], titleMax = NAME_WIDTH_MAX): PropertyColumns => ({
  title: Math.min(titleMax, Math.max(0, ...properties.map((property) => shownTitle(property).length))),
  kind: Math.max('sometimes'.length, ...properties.map(({ kind }) => kind.length)),
})

/** Formats one property. In piped output the reason for `unknown` stays on its line, so that it can be searched for. */
export function propertyRow(
  property: Pick<PropertyVerdict, 'name' | 'title' | 'kind' | 'verdict'>,
  detail: string,
  widths: PropertyColumns,
  style: Style,
): string {
  const title = shownTitle(property)
  const kind = style.colors.dim(property.kind.padEnd(widths.kind))
  const row = `${style.mark(property.verdict)} ${title.padEnd(widths.title)}  ${kind}`
  const prefixWidth = 2 + 2 + Math.max(widths.title, widthOf(title)) + 2 + widths.kind + 2
  const isUnwrapped = !style.isTerminal && property.verdict === 'unknown'
  if (isUnwrapped || prefixWidth + widthOf(detail) <= style.render.width) return `${row}  ${detail}`
  const lines = wrapWords(detail, style.render.width - DETAIL_INDENT)
  return [row.trimEnd(), ...lines.map((line) => ' '.repeat(DETAIL_INDENT) + line)].join('\n')
}

const DETAIL_INDENT = 6
