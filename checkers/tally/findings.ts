/** Findings of the counting checkers: counts, examples and their wording. */
import { showValue, type Value } from '../history/index.js'
import type { Evidence } from '../verdict.js'
import type { Mention, MentionFormatter } from './mention.js'

/** One occurrence of a violation. */
export interface Example {
  /** The element, message or account concerned. */
  readonly value?: Value
  /** The operations involved, in explanation order. */
  readonly operations: readonly Mention[]
  /** Extra values for the explanation. */
  readonly detail?: Readonly<Record<string, Value>>
}

export interface Finding {
  /** Kind of violation, such as `lost` or `unexpected`. Each checker documents its own. */
  readonly what: string
  readonly count: number
  /** The first few occurrences. */
  readonly examples: readonly Example[]
  /** The positions at which the first operations of further occurrences were invoked, for at most 200 of them. */
  readonly further?: readonly number[]
}

/** Evidence from the delivery, convergence and workload checkers. */
export interface TallyEvidence extends Evidence {
  /** The name of the checker. */
  readonly type: string
  /** Key of the first violating object, if operations have keys. */
  readonly key?: Value
  /** Keys of all violating objects, if there are several. */
  readonly keys?: readonly Value[]
  /** Totals by category: for the only violating object, or else summed over all objects. */
  readonly counts: Readonly<Record<string, number>>
  /** Empty unless the history is invalid. */
  readonly findings: readonly Finding[]
}

export const isTallyEvidence = (evidence: Evidence | undefined): evidence is TallyEvidence =>
  evidence !== undefined && 'findings' in evidence && 'counts' in evidence

export interface FindingPhrase {
  /** Returns a summary clause, such as `2 elements were lost: 1, 2`. */
  reason(finding: Finding): string
  /** A sentence about one example, without its full stop. */
  sentence(example: Example, format: MentionFormatter): string
  /** A shorter sentence for an example that has the same last operation as the one before it. */
  repeated?(example: Example, format: MentionFormatter): string
}

/** Sentences about an acknowledged write and the final read that lacks it. */
export const lostSentences: Pick<FindingPhrase, 'sentence' | 'repeated'> = {
  sentence: ({ operations: [write, read] }, format) =>
    `${format.operation(write!)} was acknowledged, but ${format.operation(read!)} did not find it`,
  repeated: ({ operations: [write] }, format) => `Nor did it find ${format.operation(write!)}`,
}

/** A sentence such as `read() found 1, which was never added`, or one that dismisses the attempt to add it. */
export const unexpectedSentence =
  (found: string, added: string): FindingPhrase['sentence'] =>
  ({ value, operations: [read, attempt] }, format) => {
    const why = attempt ? `but ${format.attempt(attempt)}` : `which was never ${added}`
    return `${format.operation(read!)} ${found} ${showValue(value!)}, ${why}`
  }

/** A reason such as `2 elements were lost: 1, 2`. */
export const listingReason =
  (noun: string, predicate: string, verb?: 'was'): FindingPhrase['reason'] =>
  (finding) =>
    `${plural(finding.count, noun, verb)} ${predicate}: ${exampleValues(finding)}`

/** Wording by kind of finding, most severe first. */
export type FindingPhrases = Readonly<Record<string, FindingPhrase>>

const EXAMPLES_MAX = 8
/** Maximum further occurrences that are located, so that a page can mark them. */
const LOCATED_OCCURRENCES_MAX = 200
const NAMED_MAX = 5

export class Findings {
  readonly #found = new Map<string, { count: number; occurrences: Example[] }>()
  readonly #subjects = new Map<string, Set<unknown>>()

  /** @param example called only for the occurrences that are kept */
  add(what: string, example: () => Example): void {
    const finding = this.#findingOf(what)
    finding.count += 1
    if (finding.occurrences.length < EXAMPLES_MAX + LOCATED_OCCURRENCES_MAX) finding.occurrences.push(example())
  }

  /** Like `add`, for a finding that counts elements or messages, however often each of them occurs. */
  addOnce(what: string, subject: unknown, example: () => Example): void {
    const subjects = this.#subjects.getOrInsertComputed(what, () => new Set())
    if (subjects.has(subject)) return
    subjects.add(subject)
    this.add(what, example)
  }

  merge(other: Findings): void {
    for (const [what, { count, occurrences }] of other.#found) {
      const finding = this.#findingOf(what)
      finding.count += count
      finding.occurrences.push(
        ...occurrences.slice(0, EXAMPLES_MAX + LOCATED_OCCURRENCES_MAX - finding.occurrences.length),
      )
    }
  }

  #findingOf(what: string): { count: number; occurrences: Example[] } {
    return this.#found.getOrInsertComputed(what, () => ({ count: 0, occurrences: [] }))
  }

  get isEmpty(): boolean {
    return this.#found.size === 0
  }

  count(what: string): number {
    return this.#found.get(what)?.count ?? 0
  }

  /** Returns the findings in the key order of `phrases`. */
  inOrder(phrases: FindingPhrases): readonly Finding[] {
    return Object.keys(phrases).flatMap((what) => {
      const finding = this.#found.get(what)
      if (finding === undefined) return []
      const { count, occurrences } = finding
      const further = occurrences.slice(EXAMPLES_MAX).flatMap(({ operations: [first] }) => first?.invoked ?? [])
      return [{ what, count, examples: occurrences.slice(0, EXAMPLES_MAX), ...(further.length > 0 && { further }) }]
    })
  }
}

/** Lists the example values: `1, 2, 3, …`. */
export function exampleValues({ count, examples }: Finding): string {
  const named = examples.slice(0, NAMED_MAX).map(({ value }) => showValue(value ?? null))
  return `${named.join(', ')}${count > named.length ? ', …' : ''}`
}

/** Formats a count with its noun and verb: `1 element was`, `2 elements were`. */
export function plural(count: number, noun: string, verb?: 'was' | 'has' | 'does'): string {
  const verbs = { was: 'were', has: 'have', does: 'do' } as const
  const end = verb === undefined ? '' : ` ${count === 1 ? verb : verbs[verb]}`
  return `${count} ${noun}${count === 1 ? '' : 's'}${end}`
}

export const missingResultsReason = (count: number, operation: string): string =>
  `${plural(count, `successful ${operation}`, 'has')} no recorded result`
