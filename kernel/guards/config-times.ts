/** Refuses dates and Temporal values in a configuration. Traces and generated worlds hold it as JSON, where they would be `{}`. */
import { isSeq } from 'immutable'
import { describeValue } from '../base/describe.js'
import { ModelError } from '../base/errors.js'
import { findLostPart, isTime, type LossRule } from '../base/lost-parts.js'

/** `parts` are configurations, or the `fields` from which some are generated, by the name that a message gives them. */
export function expectNoTimes(model: string, parts: Readonly<Record<string, unknown>>): void {
  // A model may use any other object, even an endless Seq, or one that contains itself.
  const seen = new Set<unknown>()
  const rule: LossRule = (part) => {
    if (typeof part !== 'object' || seen.has(part) || isSeq(part)) return false
    seen.add(part)
    return isTime(part) ? describeValue(part) : undefined
  }
  for (const [name, part] of Object.entries(parts)) {
    const found = findLostPart(part, name, rule)
    if (found !== undefined)
      throw new ModelError(model, `${found}, which a trace cannot hold; use a number, such as milliseconds, or text`)
  }
}
