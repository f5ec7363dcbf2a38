/**
 * The summary of a step: its facts in order of importance, cut to the available space. Pages and SVG images
 * share this selection and differ only in how they measure space. Works on text alone, so the viewer can bundle it.
 */

export interface SummaryItem {
  readonly text: string
  /** `ending`: the violation. `end`: a client response. `read`: a change to a field that the property reads. */
  readonly kind: 'ending' | 'end' | 'note' | 'read' | 'effect'
}

export interface StepFacts {
  readonly ends: readonly string[]
  readonly notes: readonly string[]
  /** Changes to fields that the property reads. */
  readonly read: readonly string[]
  readonly effects: readonly string[]
  readonly changes: readonly { readonly path: readonly string[] }[]
}

/**
 * Orders the facts of a step by importance. Sends are left out.
 *
 * @param mentioned Words of the explanation. Fields among them precede other fields.
 */
export function summaryItems(facts: StepFacts, mentioned: ReadonlySet<string>): SummaryItem[] {
  const fields = new Set(facts.changes.flatMap(({ path }) => path.slice(0, 1)))
  const items = (kind: SummaryItem['kind'], texts: readonly string[]) => texts.map((text) => ({ text, kind }))
  const effects = facts.effects.filter((text) => !isSend(text)).map((text) => mentionedFirst(text, fields, mentioned))
  return [
    ...items('end', facts.ends),
    ...items('note', facts.notes),
    ...items('read', facts.read),
    ...items('effect', effects),
  ]
}

const isSend = (effect: string): boolean => /^(?:[^ ]+: )?sends /.test(effect)

/** Matches `… +2 more`, the count of changes that a phrase omits. */
const isOverflowCount = (text: string): boolean => /^… \+\d+ more$/.test(text)

/**
 * Returns the longest prefix of whole clauses that fits, and at least one clause. Each clause but the first starts with
 * its separator.
 */
export function fitSummary(
  items: readonly SummaryItem[],
  fits: (clauses: readonly SummaryItem[]) => boolean,
): readonly SummaryItem[] {
  const kept: SummaryItem[] = []
  for (const { text, kind } of items.filter((item) => !isOverflowCount(item.text))) {
    for (const [i, part] of splitClauses(text).entries()) {
      const clause = { text: kept.length === 0 ? part : `${i === 0 ? ';' : ','} ${part}`, kind }
      if (kept.length > 0 && !fits([...kept, clause])) return kept
      kept.push(clause)
    }
  }
  return kept
}

/** Moves the fields that the explanation names to the front of a list of changed fields. */
function mentionedFirst(text: string, fields: ReadonlySet<string>, mentioned: ReadonlySet<string>): string {
  const parts = splitClauses(text).map((part) => ({ part, field: /^(\w+)[^ :]* /.exec(part)?.[1] ?? '' }))
  if (!parts.every(({ field }) => fields.has(field))) return text
  parts.sort((a, b) => Number(mentioned.has(b.field)) - Number(mentioned.has(a.field)))
  return parts.map(({ part }) => part).join(', ')
}

/** Splits `role ∅→leader, votes {a, b}` at the commas outside brackets. */
export function splitClauses(text: string): readonly string[] {
  const parts: string[] = []
  let [depth, begin] = [0, 0]
  for (let i = 0; i < text.length; i += 1) {
    const character = text[i]!
    if ('([{'.includes(character)) depth += 1
    else if (')]}'.includes(character)) depth -= 1
    else if (depth === 0 && character === ',' && text[i + 1] === ' ') {
      parts.push(text.slice(begin, i))
      begin = i + 2
    }
  }
  return [...parts, text.slice(begin)]
}
