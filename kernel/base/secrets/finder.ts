/** Finds given secrets in text, whole or cut short. The time does not grow with their number: a history may have one in each operation. */
import { spellingsOf } from './redactor.js'
import { DISTINCTIVE_LENGTH_MIN } from './rule.js'

/** `secret` is undefined for a fragment that several secrets share. */
export type SecretReplacer = (secret: string | undefined) => string

/** With more prefixes, a pattern of them is slower than a look-up at every position. */
const PATTERN_PREFIXES_MAX = 500
/** No report keeps more of a value that it shortens. */
const FRAGMENT_LENGTH_MAX = 1_000

const reverse = (text: string): string => text.split('').reverse().join('')

export class SecretFinder {
  /** The secret of each spelling. Null for a name that stays visible. */
  readonly #secrets = new Map<string, string | null>()
  /** In descending order, so that the longest spelling at a position wins. */
  readonly #lengths: readonly number[]
  readonly #prefixes: ReadonlySet<string>
  readonly #candidates: RegExp
  #sorted: { readonly forward: readonly string[]; readonly backward: readonly string[] } | undefined

  constructor(secrets: Iterable<string>, visibleNames: Iterable<string>) {
    for (const secret of secrets) {
      for (const spelling of spellingsOf(secret)) if (!this.#secrets.has(spelling)) this.#secrets.set(spelling, secret)
      this.#secrets.set(secret, secret)
    }
    for (const name of visibleNames) this.#secrets.set(name, null)
    const texts = [...this.#secrets.keys()].filter(({ length }) => length >= DISTINCTIVE_LENGTH_MIN)
    this.#lengths = [...new Set(texts.map(({ length }) => length))].sort((a, b) => b - a)
    this.#prefixes = new Set(texts.map((text) => text.slice(0, DISTINCTIVE_LENGTH_MIN)))
    const hasPattern = this.#prefixes.size > 0 && this.#prefixes.size <= PATTERN_PREFIXES_MAX
    this.#candidates = hasPattern ? new RegExp([...this.#prefixes].map(RegExp.escape).join('|'), 'g') : /./gs
  }

  replace(text: string, replacer: SecretReplacer): string {
    if (text.length < DISTINCTIVE_LENGTH_MIN) return text
    const whole = this.#replaceWhole(text, replacer)
    if (!whole.includes('…')) return whole
    const parts = whole.split('…').map((part, i, all) => {
      const rest = i === 0 ? part : this.#replaceFragment(part, 'backward', replacer)
      return i === all.length - 1 ? rest : this.#replaceFragment(rest, 'forward', replacer)
    })
    return parts.join('…')
  }

  #replaceWhole(text: string, replacer: SecretReplacer): string {
    const candidates = this.#candidates
    let [result, copied, nameEnd] = ['', 0, 0]
    candidates.lastIndex = 0
    for (let match = candidates.exec(text); match !== null; match = candidates.exec(text)) {
      const start = match.index
      const spelling = this.#spellingAt(text, start)
      candidates.lastIndex = start + 1
      if (spelling === undefined || start + spelling.length <= nameEnd) continue
      const secret = this.#secrets.get(spelling)
      if (secret === null) nameEnd = start + spelling.length
      else {
        result += text.slice(copied, start) + replacer(secret)
        copied = start + spelling.length
        candidates.lastIndex = copied
      }
    }
    return result + text.slice(copied)
  }

  #spellingAt(text: string, start: number): string | undefined {
    if (!this.#prefixes.has(text.slice(start, start + DISTINCTIVE_LENGTH_MIN))) return undefined
    const length = this.#lengths.find((each) => this.#secrets.has(text.slice(start, start + each)))
    return length === undefined ? undefined : text.slice(start, start + length)
  }

  /** Forward, replaces the start of a secret at the end of `part`. Backward is the mirror image. */
  #replaceFragment(part: string, direction: 'forward' | 'backward', replacer: SecretReplacer): string {
    this.#sorted ??= {
      forward: [...this.#secrets.keys()].sort(),
      backward: Array.from(this.#secrets.keys(), reverse).sort(),
    }
    const sorted = this.#sorted[direction]
    const isForward = direction === 'forward'
    const lengthMax = Math.min(this.#lengths[0] ?? 0, FRAGMENT_LENGTH_MAX)
    const edge = isForward ? part.slice(-lengthMax) : reverse(part.slice(0, lengthMax))
    for (let length = edge.length; length >= DISTINCTIVE_LENGTH_MIN; length--) {
      const fragment = edge.slice(-length)
      const owners = new Set<string | null | undefined>()
      for (let i = firstNotBefore(sorted, fragment); owners.size < 2 && sorted[i]?.startsWith(fragment); i++)
        owners.add(this.#secrets.get(isForward ? sorted[i]! : reverse(sorted[i]!)))
      if (owners.size === 0) continue
      if (owners.has(null)) return part
      const mask = replacer(owners.size === 1 ? [...owners][0]! : undefined)
      return isForward ? part.slice(0, -length) + mask : mask + part.slice(length)
    }
    return part
  }
}

function firstNotBefore(sorted: readonly string[], text: string): number {
  let [low, high] = [0, sorted.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (sorted[middle]! < text) low = middle + 1
    else high = middle
  }
  return low
}
