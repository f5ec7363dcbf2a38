/** Displays values and diffs. Long values are truncated and can be expanded. */
import { useState } from 'preact/hooks'
import { type Difference, isOwnName } from '../state/diff.js'
import type { Tree } from '../state/tree.js'
import { treePathWords, treeText } from '../state/words.js'
import { keepSpaces } from '../text.js'

const SHORT_MAX = 140
const LONG_MAX = 20_000
const DIFFERENCES_MAX = 40

export function ValueOutline({ tree }: { tree: Tree }) {
  const [isOpen, setOpen] = useState(false)
  const { text, isCut } = treeText(tree, isOpen ? LONG_MAX : SHORT_MAX)
  return (
    <span class="value">
      <bdi>{keepSpaces(text)}</bdi>
      {(isCut || isOpen) && (
        <button type="button" class="more" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? 'less' : 'more'}
        </button>
      )}
    </span>
  )
}

export function ChangeList({ found }: { found: readonly Difference[] }) {
  return (
    <ul class="changes">
      {found.slice(0, DIFFERENCES_MAX).map((each, i) => (
        <li key={i}>
          <span class="path">{pathOf(each)}</span>
          {each.type !== 'added' && (
            <del>
              <ValueOutline tree={each.before} />
            </del>
          )}
          {each.type === 'changed' && <span class="arrow"> → </span>}
          {each.type !== 'removed' && (
            <ins>
              <ValueOutline tree={each.after} />
            </ins>
          )}
        </li>
      ))}
      {found.length > DIFFERENCES_MAX && <li>and {found.length - DIFFERENCES_MAX} more</li>}
    </ul>
  )
}

/**
 * Formats a difference's path and sign, as in `rows.x = ` or `log + `. A member of a set or list is named by its value alone.
 */
function pathOf(difference: Difference): string {
  const { path, type } = difference
  const member = type === 'added' ? difference.after : difference.before
  const edit = type === 'changed' ? undefined : difference.edit
  const isMember = edit !== undefined || (type !== 'changed' && !difference.isOfMap && isOwnName(member, path.at(-1)))
  const shown = treePathWords(isMember ? path.slice(0, -1) : path)
  // After a key, a sign would read as arithmetic.
  const signs = isMember || shown === '' ? { added: '+ ', removed: '− ' } : { added: '= ', removed: 'was ' }
  const sign = type === 'changed' ? '' : edit === 'inserted' ? `+ at [${path.at(-1)}] ` : signs[type]
  return `${shown}${shown === '' ? '' : ' '}${sign}`
}
