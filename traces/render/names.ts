/** Abbreviates lane names to a prefix of the stem plus the number, so that `participant2` becomes `part2`. */
import { graphemes, widthOf } from './text.js'

/** A stem is cut only if that saves more columns than this: `clie1` reads worse than either `client1` or `c1`. */
const SAVING_MIN = 2
/** Shorter stems are initials. */
const WORD_WIDTH_MIN = 4

/**
 * Returns cleaned names with stems of about `stemWidth` columns, or longer where needed to keep them distinct.
 * Distinct stems stay distinct too: `p1` never stands for `proxy1` next to `participant2`.
 */
export function abbreviateNames(
  names: readonly string[],
  stemWidth: number,
  clean: (text: string) => string,
): readonly string[] {
  const whole = names.map((name) => clean(name))
  const widest = Math.max(0, ...whole.map(widthOf))
  const all = names.map(parts)
  for (let width = Math.max(1, stemWidth); width < widest; width += 1) {
    const stems = all.map(({ stem, number }) => stemPrefix(stem, number === '' ? Math.max(2, width) : width, clean))
    const short = all.map(({ number }, i) => `${stems[i]}${number}`)
    if (distinct(short) === distinct(names) && distinct(stems) === distinct(all.map(({ stem }) => stem))) return short
  }
  return whole
}

/** Returns a prefix of at least one grapheme. Truncation precedes cleaning, so that no escape sequence is split. */
function stemPrefix(stem: string, width: number, clean: (text: string) => string): string {
  if (width >= WORD_WIDTH_MIN && widthOf(clean(stem)) <= width + SAVING_MIN) return clean(stem)
  let kept = ''
  for (const { text } of graphemes(stem)) {
    const longer = kept + clean(text)
    if (kept !== '' && widthOf(longer) > width) break
    kept = longer
  }
  return kept
}

function parts(name: string): { stem: string; number: string } {
  const [, stem = '', number = ''] = /^(.*?)(\d*)$/su.exec(name) ?? []
  return stem === '' ? { stem: name, number: '' } : { stem, number }
}

function distinct(items: readonly string[]): number {
  return new Set(items).size
}
