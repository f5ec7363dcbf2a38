/** Names where there is little room: cut in the middle, and never where they differ. */
import { proseWidth } from './widths.js'

const [LENGTH_MIN, LENGTH_MAX] = [4, 60]
const TITLE_MAX = 140

/** Names that were different stay different, even if they do not fit for that. */
export function namesThatFit(names: readonly string[], fits: (name: string) => boolean): readonly string[] {
  const isWhole = names.map((name) => name.length <= LENGTH_MAX && fits(name))
  if (!isWhole.includes(false)) return names
  const longest = Math.max(...names.map(({ length }) => length))
  for (let length = Math.min(longest, LENGTH_MAX); ; length -= 1) {
    const cut = shortenedNames(names, length).map((name, i) => (isWhole[i] ? names[i]! : name))
    if (length <= LENGTH_MIN || cut.every(fits)) return cut
  }
}

export const laneNames = (names: readonly string[], size: number, width: number): readonly string[] =>
  namesThatFit(names, (name) => proseWidth(name, size) <= width)

/** At most so many characters of each name, unless it takes more to tell them apart. */
export function shortenedNames(names: readonly string[], length: number): readonly string[] {
  const cut = names.map((name) => withoutMiddle(name, length))
  const apart = names.map((name, i) => {
    const alike = [...new Set(names.filter((_, other) => cut[other] === cut[i]))]
    return alike.length === 1 ? cut[i]! : withoutMiddle(differing(alike)[alike.indexOf(name)]!, length)
  })
  return names.map((name, i) => (names.some((other, j) => apart[j] === apart[i] && other !== name) ? name : apart[i]!))
}

/** Of a property or a protocol above the reasons, which it must not push off the screen. */
export const titleName = (name: string): string => withoutMiddle(name, TITLE_MAX)

function withoutMiddle(name: string, length: number): string {
  // A character is at most two code units, so a very long name need not be read whole.
  const [begin, end] = [[...name.slice(0, 2 * length + 1)], [...name.slice(-2 * length)]]
  if (begin.length <= length) return name
  const head = Math.floor(length / 2)
  return `${begin.slice(0, head).join('')}…${end.slice(end.length - (length - 1 - head)).join('')}`
}

/** Only what is not the same in all of them. */
function differing(names: readonly string[]): readonly string[] {
  const all = names.map((name) => [...name])
  const [first = []] = all
  const shortest = Math.min(...all.map(({ length }) => length))
  let [head, tail] = [0, 0]
  while (head < shortest && all.every((name) => name[head] === first[head])) head += 1
  while (tail < shortest - head && all.every((name) => name.at(-1 - tail) === first.at(-1 - tail))) tail += 1
  return all.map((name) => {
    const middle = name.slice(head, name.length - tail).join('')
    return `${head === 0 ? '' : '…'}${middle}${tail === 0 ? '' : '…'}`
  })
}
