/** Suggestions for unknown names: the likely intended name, or a short list of candidates. */
import { distance } from 'fastest-levenshtein'

const SHOWN_MAX = 8
export const areFewNames = (names: readonly string[]): boolean => names.length <= SHOWN_MAX
const NEAREST_MAX = 3
/** Shorter substrings match too many names. */
const SUBSTRING_MIN = 3

/** Formats a list of names: `a, b, c`, or `a, b, …: 12 in all`. */
export const shownNames = (names: readonly string[]): string =>
  areFewNames(names)
    ? names.join(', ') || 'none'
    : `${names.slice(0, SHOWN_MAX - 1).join(', ')}, …: ${names.length} in all`

/** Edit distance that favours two common mistakes: a truncated name, and swapped letters. */
function typoDistance(got: string, name: string): number {
  const [typed, known] = [got.toLowerCase(), name.toLowerCase()]
  const isSwap = distance(typed, known) === 2 && [...typed].sort().join() === [...known].sort().join()
  return Math.min(isSwap ? 1 : distance(typed, known), 2 * distance(typed, known.slice(0, typed.length)))
}

const rankByDistance = (got: string, known: readonly string[]) =>
  known
    .map((name) => ({ name, far: typoDistance(got, name) }))
    .sort((a, b) => a.far - b.far || a.name.length - b.name.length)

/**
 * Returns the name that was probably intended: one slip away, or else with the input as a whole word, or else a misspelling,
 * or else containing the input. So `sink` suggests `idempotent-sink`, although `flink` is nearer.
 */
export function nearestName(got: string, known: readonly string[]): string | undefined {
  const ranked = rankByDistance(got, known)
  const costMax = Math.min(Math.max(2, Math.floor(got.length / 3)), got.length - 1)
  const isSubstring = (name: string) => got.length >= SUBSTRING_MIN && name.toLowerCase().includes(got.toLowerCase())
  const hasWord = (name: string) => isSubstring(name) && name.toLowerCase().split(/[\W_]/).includes(got.toLowerCase())
  const found =
    ranked.find(({ far }) => far <= Math.min(1, costMax)) ??
    ranked.find(({ name }) => hasWord(name)) ??
    ranked.find(({ far }) => far <= costMax) ??
    ranked.find(({ name }) => isSubstring(name))
  return found?.name
}

/** Returns `did you mean raft?`. If no name is close, lists all names if they are few, and otherwise the nearest. */
export function suggestName(got: string, known: readonly string[]): string {
  const suggestion = nearestName(got, known)
  if (suggestion !== undefined) return `did you mean ${suggestion}?`
  if (areFewNames(known)) return `expected ${shownNames(known)}`
  const nearest = rankByDistance(got, known).slice(0, NEAREST_MAX)
  return `the nearest are ${nearest.map(({ name }) => name).join(', ')}`
}

/** Words the error for an unknown option. A key that is no misspelling may be a note of the user's, which has to go. */
export function unknownOptionText(key: string, known: readonly string[]): string {
  const typo = findTypo(key, known)
  if (typo !== undefined) return `unknown option '${key}'; did you mean ${typo}?`
  return `unknown option '${key}'; delete it, or rename it (${suggestName(key, known)})`
}

interface Lookup {
  /** Text that follows the name, such as `of raft`. */
  readonly where?: string
  /** The command that lists all names. It is mentioned if they are many. */
  readonly listedBy?: string
}

/** Formats an error such as `no protocol 'rfat': did you mean raft? (faultline list shows all)`. */
export function noSuchName(
  kind: string,
  got: string,
  known: readonly string[],
  { where, listedBy }: Lookup = {},
): string {
  const location = where === undefined ? '' : ` ${where}`
  const all = listedBy === undefined || areFewNames(known) ? '' : ` (${listedBy} shows all)`
  return `no ${kind} '${got}'${location}: ${suggestName(got, known)}${all}`
}

/** Returns the name that `got` misspells: by case, one edit, one swap, or two edits in a long name. Stricter than `nearestName`. */
export function findTypo(got: string, known: readonly string[]): string | undefined {
  const typed = got.toLowerCase()
  const letters = (name: string): string => [...name].sort().join('')
  return known.find((name) => {
    const other = name.toLowerCase()
    const edits = distance(typed, other)
    if (edits <= 1) return edits === 0 || Math.max(typed.length, other.length) > SUBSTRING_MIN
    return edits === 2 && (letters(typed) === letters(other) || (typed.length >= 7 && typed[0] === other[0]))
  })
}
