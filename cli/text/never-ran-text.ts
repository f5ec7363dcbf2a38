/** The line of a report that names the code which never ran, and so is untested. */
import type { UnreachedLines } from '../../explore/analyses/causes/index.js'
import { modelKind } from '../../kernel/index.js'
import type { LineCoverage, WithUnreached } from '../../runner/check/causes/index.js'
import type { CheckContext, TargetOutcome } from '../../runner/check/index.js'
import { changedBaseOf, type Target } from '../../runner/loading/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { escapeInvisible } from '../../traces/render/index.js'
import { LABEL_COLUMNS } from './extent-text.js'
import type { Style } from './style.js'
import { wrapWords } from './wrap.js'

/** Without `--verbose`. */
const LINES_MAX = 3

/** For the code that ran in none of these configurations of a suite. A report on several suites names it. */
export function neverRanLines(
  outcomes: readonly TargetOutcome[],
  { unreached }: CheckContext & WithUnreached,
  style: Style,
  namesSuite = false,
): string[] {
  const reports = outcomes.flatMap(({ coverage, searched }) => (coverage ? [{ ...coverage, searched }] : []))
  const hasRun = (name: string): boolean =>
    reports.some(
      ({ handlers, handlersNever, searched }) =>
        name in handlers &&
        !(handlersNever.includes(name) && (searched?.requested.handlersNever.includes(name) ?? true)),
    )
  const never = new Set(reports.flatMap(({ handlersNever }) => handlersNever).filter((name) => !hasRun(name)))
  const { target } = outcomes[0]!
  // The run that has reached such a property may have run this very code.
  const hasFarWitness = outcomes.some(({ properties }) => properties.some(({ reachedWith }) => reachedWith))
  const where = `${namesSuite ? ` in ${target.name}` : ''}${hasFarWitness ? ' within the declared bounds' : ''}`
  return neverRanLine(target, [...never], unreached?.get(target), style, where)
}

/** Example: `Never ran: b.recover, model.ts:13, 41-44, part of 50`. Returns nothing if all code ran. */
export function neverRanLine(
  target: Target,
  handlers: readonly string[],
  lines: LineCoverage = [],
  style: Style,
  where = '',
): string[] {
  if (lines === 'unmeasured')
    return [
      ...neverRanLine(target, handlers, [], style, where),
      `Not measured${where}: which lines never ran (--verbose says why).`,
    ]
  const { hadEffect } = modelKind(target.protocol).terms
  const [edited, ranges] = [lines.filter(({ isEdited }) => isEdited), lines.filter(({ isEdited }) => !isEdited)]
  // An action that changes nothing has still run, so it does not belong in a list of lines.
  const inherited = inheritedAmong(handlers, target)
  const labelled = new Map([[hadEffect, handlers.filter((name) => !inherited.includes(name))]])
  labelled.set('ran', [...rangeTexts(edited), ...(labelled.get('ran') ?? []), ...rangeTexts(ranges), ...inherited])
  return [...labelled].flatMap(([label, names]) =>
    listLines(label + where, names, lines.length === 0 ? 1 : LINES_MAX, style),
  )
}

/** The handlers that a variant shares with its base. They come last, so that they cannot crowd out the user's code. */
function inheritedAmong(handlers: readonly string[], { suite, protocol }: Target): string[] {
  const base = changedBaseOf(suite)
  if (base === undefined) return []
  const [own, others] = [protocol, base].map((each) => modelKind(each).functions(each, {}))
  return handlers.filter((name) => own!.get(name) === others!.get(name))
}

function listLines(label: string, names: readonly string[], linesMax: number, style: Style): string[] {
  const linesOf = (shown: number): string[] => {
    const more = shown === names.length ? '' : ` and ${names.length - shown} more`
    const text = `Never ${label}: ${names.slice(0, shown).join(', ')}${more}`
    return wrapWords(escapeInvisible(text), style.render.width - LABEL_COLUMNS)
  }
  let shown = isVerbose() ? names.length : Math.min(names.length, LINES_MAX * style.render.width)
  while (!isVerbose() && shown > 1 && linesOf(shown).length > linesMax) shown--
  return names.length === 0 ? [] : linesOf(shown)
}

const rangeTexts = (lines: readonly UnreachedLines[]): string[] =>
  lines.map((each, i) => rangeText(each, each.file !== lines[i - 1]?.file))

const rangeText = ({ file, first, last, isPartial }: UnreachedLines, namesFile: boolean): string =>
  `${isPartial ? 'part of ' : ''}${namesFile ? `${file}:` : ''}${first}${last === first ? '' : `-${last}`}`
