/** Searches for a renaming of the generated values under which a template equals an observed outcome. */
import { Map as ImmutableMap } from 'immutable'
import { type ClockReadings, latestReadingOf, SECOND_MS, timesAgree } from './clock-readings.js'
import { FIELD } from './entries.js'
import type { GeneratedValue } from './generated-values.js'
import { UndecidedComparison } from './stored-data.js'
import type { OutcomeTree, Template } from './template.js'
import { isNumber, parseTime, TOKEN_CHARACTER } from './text-changes.js'
import {
  BAG,
  commonEndsOf,
  isLeaf,
  leavesOf,
  type ValueBranch,
  type ValueLeaf,
  type ValueTree,
  withoutEqual,
} from './value-tree.js'

/**
 * - `strict`: a match shows that the outcomes are equivalent.
 * - `form`: like `strict`, but a value of chance may be any of its form.
 * - `lenient`: what is ambiguous matches anything, so that no match shows a real difference.
 * - `loose`: whatever varies matches anything.
 */
export type Strictness = 'strict' | 'form' | 'lenient' | 'loose'

export interface ValueRenaming {
  /** Both directions, by the side, the source and the value. */
  readonly pairs: ImmutableMap<string, string>
  /** The names of the ambiguous values that differ. */
  readonly doubts: readonly string[]
  /** The names of the codes that were renamed, or that differ. */
  readonly codes: readonly string[]
}

/** The replies to the attempts of one request. */
export interface ObservedReplies {
  /** One of these must match. If there is none, any reply will do. */
  readonly compared: readonly ValueTree[]
  /** None of these may contradict what is stored. */
  readonly successes: readonly ValueTree[]
}

type Renamings = Generator<ValueRenaming, void>

const NO_RENAMING: ValueRenaming = { pairs: ImmutableMap(), doubts: [], codes: [] }
const ATTEMPTS_MAX = 2_000_000

const firstOf = (renamings: Renamings): ValueRenaming | undefined => renamings.next().value ?? undefined
const keyOf = ({ source, text }: GeneratedValue): string => `<${source} ${text}`

/** Whether the generator could have given this text. Many vary a little in length. */
function hasFormOf({ samples, source }: GeneratedValue, text: string): boolean {
  const isNumeric = samples.every(isNumber)
  if (isNumeric && (!isNumber(text) || source.startsWith('sequence'))) return isNumber(text)
  const lengths = samples.map(({ length }) => length)
  const slack = Math.floor(lengths[0]! / (isNumeric ? 6 : 4)) + Number(source === 'sequences')
  if (text.length < Math.min(...lengths) - slack || text.length > Math.max(...lengths) + slack) return false
  const isOfToken = (character: string) => TOKEN_CHARACTER.test(character)
  return [...text].every(isOfToken) || samples.some((sample) => ![...sample].every(isOfToken))
}

/**
 * The ends of a random token that no experiment has changed may be data, such as a counter before a random suffix.
 * A single character at the edge of a word is too often equal by chance.
 */
function keepsConstantEnds(leaf: ValueLeaf, value: GeneratedValue, text: string): boolean {
  const { samples, source, kind, start, end } = value
  if (source !== 'randomness' || kind === 'stamp' || kind === 'chance') return true
  const ends = samples.slice(1).map((sample) => commonEndsOf(value.text, sample))
  const [head, tail] = [leaf.text[start - 1], leaf.text[end]].map((neighbour = '', side) => {
    const length = Math.min(...ends.map((each) => each[side]!))
    return length > 1 || /[a-z\d]/i.test(neighbour) ? length : 0
  })
  return text.startsWith(value.text.slice(0, head)) && text.endsWith(value.text.slice(value.text.length - tail!))
}

/** Whether each list can get a member of its own (Kuhn's algorithm). */
function hasMatching(lists: readonly (readonly number[])[]): boolean {
  const owners = new Map<number, number>()
  const assign = (list: number, seen: Set<number>): boolean => {
    const free = lists[list]!.find((member) => !owners.has(member))
    const taken =
      free ?? lists[list]!.find((member) => !seen.has(member) && assign(owners.get(member)!, seen.add(member)))
    if (taken !== undefined) owners.set(taken, list)
    return taken !== undefined
  }
  return lists.every((_, list) => assign(list, new Set()))
}

export class Matcher {
  private attemptCount = 0
  private readonly chanceValues: ReadonlySet<string>
  private readonly isTolerant: boolean

  constructor(
    private readonly template: Template,
    private readonly strictness: Strictness,
    private readonly serialClock: ClockReadings,
    private readonly observedClock: ClockReadings,
  ) {
    this.chanceValues = new Set(template.allValues().flatMap(([, { kind, text }]) => (kind === 'chance' ? text : [])))
    this.isTolerant = strictness === 'lenient' || strictness === 'loose'
  }

  get outcome(): OutcomeTree {
    return this.template.outcome
  }

  /** @throws UndecidedComparison if there are too many renamings to try */
  matchOutcome(replies: readonly ObservedReplies[], data: ValueBranch): ValueRenaming | undefined {
    const { outcome, isIncomplete } = this.template
    if (this.isTolerant && isIncomplete) return { ...NO_RENAMING, doubts: ['whether the requests end'] }
    for (const partial of this.matchReplies(replies, 0, NO_RENAMING))
      for (const renaming of this.match(outcome.data, data, partial))
        if (this.strictness === 'loose' || this.agreeWithStored(replies, renaming)) return renaming
    return undefined
  }

  matchesAlone(own: ValueTree, other: ValueTree): boolean {
    return firstOf(this.match(own, other, NO_RENAMING)) !== undefined
  }

  /** Whether the reply has another value of the same form where the serial one has a stored id. */
  private contradicts(own: ValueTree, other: ValueTree, stored: ValueRenaming): boolean {
    if (isLeaf(own)) return this.matchesAlone(own, other) && firstOf(this.match(own, other, stored)) === undefined
    if (isLeaf(other)) return false
    const nameOf = (item: ValueTree) => (!isLeaf(item) && item.tag === FIELD ? item.items[0]!.key : undefined)
    return own.items.some((item, i) => {
      const counterpart = own.tag === BAG ? other.items.find((each) => nameOf(each) === nameOf(item)) : other.items[i]
      return counterpart !== undefined && this.template.varies(item) && this.contradicts(item, counterpart, stored)
    })
  }

  private agreeWithStored(replies: readonly ObservedReplies[], { pairs }: ValueRenaming): boolean {
    if (replies.every(({ successes }) => successes.length < 2)) return true
    const { template, serialClock, observedClock } = this
    const keys = new Set(leavesOf(template.outcome.data).flatMap((leaf) => template.valuesOf(leaf).map(keyOf)))
    const stored = { ...NO_RENAMING, pairs: pairs.filter((_, key) => keys.has(key)) }
    const matcher = new Matcher(template, 'form', serialClock, observedClock)
    return replies.every(({ successes }, i) =>
      successes.every((reply) => !matcher.contradicts(template.outcome.replies[i]!, reply, stored)),
    )
  }

  private *matchReplies(replies: readonly ObservedReplies[], i: number, renaming: ValueRenaming): Renamings {
    if (i === replies.length) return yield renaming
    const { compared } = replies[i]!
    if (compared.length === 0) yield* this.matchReplies(replies, i + 1, renaming)
    for (const reply of compared)
      for (const next of this.match(this.template.outcome.replies[i]!, reply, renaming))
        yield* this.matchReplies(replies, i + 1, next)
  }

  private *match(own: ValueTree, other: ValueTree, renaming: ValueRenaming): Renamings {
    const { template } = this
    if (++this.attemptCount > ATTEMPTS_MAX)
      throw new UndecidedComparison(
        `${own.name} has too many generated values to compare; name it in the option ignore`,
      )
    const isBag = (tree: ValueTree): tree is ValueBranch => !isLeaf(tree) && tree.tag === BAG
    if (!template.varies(own)) {
      if (own.key === other.key) yield renaming
    } else if (isBag(own) && isBag(other)) yield* this.matchBags(own, other, renaming)
    else if (this.isTolerant && (template.isUnclear(own) || (isLeaf(own) && this.strictness === 'loose')))
      yield own.key === other.key ? renaming : { ...renaming, doubts: [...renaming.doubts, own.name] }
    else if (isLeaf(own) && isLeaf(other)) yield* this.matchText(own, other.text, 0, 0, renaming)
    else if (!isLeaf(own) && !isLeaf(other) && own.tag === other.tag && own.items.length === other.items.length)
      yield* this.matchLists(own.items, other.items, 0, renaming)
  }

  private *matchLists(
    own: readonly ValueTree[],
    other: readonly ValueTree[],
    from: number,
    renaming: ValueRenaming,
  ): Renamings {
    let i = from
    for (; i < own.length && !this.template.varies(own[i]!); i++) if (own[i]!.key !== other[i]!.key) return
    if (i === own.length) return yield renaming
    for (const next of this.match(own[i]!, other[i]!, renaming)) yield* this.matchLists(own, other, i + 1, next)
  }

  /** A bag whose size is unclear may lack its unclear items, and have any others. */
  private *matchBags(own: ValueBranch, other: ValueBranch, renaming: ValueRenaming): Renamings {
    const { template } = this
    const isOpen = this.isTolerant && template.isUnclear(own)
    if (!isOpen && own.items.length !== other.items.length) return
    const fixed = own.items.filter((item) => !template.varies(item))
    const rest = withoutEqual(other.items, fixed)
    if (rest.length !== other.items.length - fixed.length) return
    const optional = own.items.filter((item) => isOpen && template.isUnclear(item))
    const required = own.items.filter((item) => template.varies(item) && !optional.includes(item))
    const differs = optional.length > 0 || rest.length > required.length
    const doubts = differs ? [...renaming.doubts, optional[0]?.name ?? own.name] : renaming.doubts
    const choices = required.map((item) => ({ item, partners: [...rest.keys()] }))
    yield* this.pair(choices, rest, { ...renaming, doubts })
  }

  /** Backtracks over the item with the fewest possible partners. */
  private *pair(
    given: readonly { readonly item: ValueTree; readonly partners: readonly number[] }[],
    others: readonly ValueTree[],
    renaming: ValueRenaming,
  ): Renamings {
    if (given.length === 0) return yield renaming
    const choices = given.map(({ item, partners }) => ({
      item,
      partners: partners.filter((i) => firstOf(this.match(item, others[i]!, renaming)) !== undefined),
    }))
    if (!hasMatching(choices.map(({ partners }) => partners))) return
    const chosen = choices.reduce((a, b) => (b.partners.length < a.partners.length ? b : a))
    for (const partner of chosen.partners) {
      const remaining = choices.flatMap((each) =>
        each === chosen ? [] : { item: each.item, partners: each.partners.filter((i) => i !== partner) },
      )
      for (const next of this.match(chosen.item, others[partner]!, renaming)) yield* this.pair(remaining, others, next)
    }
  }

  /** Matches the text from `at` on with the leaf from the end of its previous generated value on. */
  private *matchText(own: ValueLeaf, text: string, index: number, at: number, renaming: ValueRenaming): Renamings {
    const values = this.template.valuesOf(own)
    const value = values[index]
    const literal = own.text.slice(values[index - 1]?.end ?? 0, value?.start)
    if (!text.startsWith(literal, at)) return
    const start = at + literal.length
    if (value === undefined) return start === text.length ? yield renaming : undefined
    const next = values[index + 1]
    const following = own.text.slice(value.end, next?.start)
    for (
      let end = next === undefined ? Math.max(start, text.length - following.length) : start;
      end <= text.length;
      end++
    ) {
      const bound = text.startsWith(following, end) && this.bind(own, value, text.slice(start, end), renaming)
      if (bound) yield* this.matchText(own, text, index + 1, end, bound)
    }
  }

  /**
   * Times that the experiments move alike come from one reading, whatever their format and offset, so their counterparts
   * must too. Rounded times may move alike by coincidence.
   */
  private bindTime(value: GeneratedValue, text: string, renaming: ValueRenaming): ValueRenaming | undefined {
    const { serialClock, observedClock } = this
    const [timeMs, ownMs] = [parseTime(text), parseTime(value.text)!]
    if (timeMs === undefined || !timesAgree(timeMs, observedClock, ownMs, serialClock)) return undefined
    const shifts = value.samples.map((sample) => parseTime(sample)! - ownMs)
    if (!shifts.some((shift) => shift % SECOND_MS)) return renaming
    const { pairs } = renaming
    const [copy, reading] = [`copy ${value.samples}`, `reading ${shifts}`]
    const movedMs = Number(pairs.get(reading) ?? timeMs - ownMs)
    // A server's clock also moves within a step, and formats round differently.
    const slackMs = serialClock.leadMs + observedClock.leadMs + 1
    if ((pairs.get(copy) ?? text) !== text || Math.abs(timeMs - ownMs - movedMs) > slackMs) return undefined
    return { ...renaming, pairs: pairs.set(copy, text).set(reading, String(movedMs)) }
  }

  private bind(
    own: ValueLeaf,
    value: GeneratedValue,
    text: string,
    renaming: ValueRenaming,
  ): ValueRenaming | undefined {
    const [{ name }, { kind }] = [own, value]
    const { serialClock, observedClock, strictness } = this
    if (kind === 'time') return this.bindTime(value, text, renaming)
    const [isSame, { pairs }] = [text === value.text, renaming]
    const [forward, backward] = [keyOf(value), `>${value.source} ${text}`]
    const noted = (list: 'doubts' | 'codes') => (isSame ? renaming : { ...renaming, [list]: [...renaming[list], name] })
    const isPossible = kind === 'chance' && strictness !== 'form' ? this.chanceValues.has(text) : hasFormOf(value, text)
    // The pair is kept for the replies to other attempts.
    if (this.isTolerant && (kind === 'chance' || (kind === 'code' && isPossible)))
      return { ...noted(kind === 'code' ? 'codes' : 'doubts'), pairs: pairs.set(forward, text) }
    if (!isSame && !isPossible) return undefined
    if (strictness !== 'form' && !keepsConstantEnds(own, value, text))
      return this.isTolerant ? noted('doubts') : undefined
    if (kind === 'stamp' && latestReadingOf(serialClock) + latestReadingOf(observedClock) > 0) return renaming
    // A value that was there from the start has not been generated since.
    const mustBeFresh = !isSame && kind !== 'chance' && value.source === 'randomness' && strictness !== 'form'
    if (mustBeFresh && this.template.wasStored(text)) return undefined
    if ((pairs.get(forward) ?? text) !== text || (pairs.get(backward) ?? value.text) !== value.text) return undefined
    const base = kind === 'code' && isNumber(text) ? noted('codes') : renaming
    return { ...base, pairs: pairs.set(forward, text).set(backward, value.text) }
  }
}
