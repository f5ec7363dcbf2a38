/** Formats one state change: `decision ∅→commit`, `yes + participant2`, `log + entry`. */
import type { Json } from '../../../kernel/index.js'
import { elementChanges, isNamedByValue, type ShownChange } from '../../shown-changes.js'
import { graphemes, truncateToWidth, widthOf } from '../text.js'
import { isComposite, isDefault } from './shape.js'
import { contrastedValueWords, keyWords, valueWords } from './value.js'
import type { WidthLimit } from './width-limit.js'

type Change = Omit<ShownChange, 'node'>

/** Formats a change to the field `name`. Use `memberWords` for collection members. */
export function changeWords(name: string, { before, after }: Change, limit: WidthLimit): string {
  if (before === undefined) return `${name} = ${valueWords(after, limit)}`
  if (after === undefined) {
    if (!isComposite(before) || limit.width === Infinity) return `${name} removed (was ${valueWords(before, limit)})`
    limit.noteCut()
    return `${name} removed`
  }
  // A machine, or a trace that another program wrote, changes a list as a whole.
  const elements = elementChanges(before, after)
  if (elements?.length) return `${name} ${memberWords(elements, false, limit)}`
  return `${name} ${pairWords(before, after, limit)}`
}

/** Formats a change caused by a crash: the lost value, or both values if the new one is not a default. */
export function lossWords(name: string, change: Change, limit: WidthLimit): string {
  const { before, after } = change
  const isGone = before !== undefined && isDefault(after ?? null)
  return isGone ? `${name} ${valueWords(before, limit)}` : changeWords(name, change, limit)
}

/** Formats `+ entry` or `− entry`. Before a number a sign would read as arithmetic, so a word replaces it: `added 1`. */
export function memberChangeWords(isAdded: boolean, member: Json | undefined, limit?: WidthLimit): string {
  const text = valueWords(member, limit)
  if (/^-?\d/.test(text)) return `${isAdded ? 'added' : 'removed'} ${text}`
  return `${isAdded ? '+' : '−'} ${text}`
}

const MEMBERS_MAX = 4

/** Formats members added to a set or list as `+ participant2` or `+ job at [0]`, and removed ones as `− participant2`. */
export function memberWords(changes: readonly Change[], isLoss: boolean, limit: WidthLimit): string {
  const words = changes.slice(0, limit.isWide ? undefined : MEMBERS_MAX).map(({ path, before, after, edit }) => {
    if (before !== undefined && isLoss) return valueWords(before, limit)
    const position = edit === 'inserted' ? ` at [${path.at(-1)}]` : ''
    return memberChangeWords(before === undefined, before === undefined ? after : before, limit) + position
  })
  if (changes.length === words.length) return words.join(' ')
  limit.noteCut()
  return `${words.join(' ')} … ${changes.length - MEMBERS_MAX} more`
}

/** Whether a member entered or left a set or a list. */
export const isMember = (change: Change): boolean =>
  change.edit !== undefined || (!change.isMapEntry && isNamedByValue(change))

/** Formats a path from index `from` on: `data.x`, `log[0].term`. */
export function pathWords(path: readonly string[], from = 0): string {
  if (path.length === 0) return 'state'
  return path
    .map((part, i) => (i > 0 && /^\d+$/.test(part) ? `[${part}]` : `${i <= from ? '' : '.'}${keyWords(part)}`))
    .slice(from)
    .join('')
}

/** Formats `before→after`. A long common prefix is elided so that truncation does not hide the difference. */
function pairWords(before: Json, after: Json, limit: WidthLimit): string {
  const [left, right] = [valueWords(before), valueWords(after)]
  if (widthOf(left) + 1 + widthOf(right) <= limit.width) return `${left}→${right}`
  if (isComposite(before) !== isComposite(after)) return `${valueWords(before, limit)}→${valueWords(after, limit)}`
  limit.noteCut()
  const [a, b] = [graphemes(left), graphemes(right)]
  let common = 0
  while (common < Math.min(a.length, b.length) && a[common]?.text === b[common]?.text) common += 1
  const from = common > limit.width / 2 ? common - 6 : 0
  if (from === 0)
    return `${contrastedValueWords(before, [after], limit)}→${contrastedValueWords(after, [before], limit)}`
  const side = (parts: typeof a) => {
    const rest = parts.slice(from).map(({ text }) => text)
    return truncateToWidth(`…${rest.join('')}`, limit.width)
  }
  return `${side(a)}→${side(b)}`
}
