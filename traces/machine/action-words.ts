/** Formats the label of an action for display. Traces and JSON keep the label, because it identifies the action. */
import type { Json } from '../../kernel/index.js'
import { valueWords } from '../render/words/value.js'

/** A parameter that is a JSON array or object. Canonical JSON has no white space outside strings. */
const COMPOSITE_PARAMETER = /(?<=\(|, )[[{](?:"(?:[^"\\]|\\.)*"|[^"\s()])*[\]}](?=, |\)$)/g

/** Shows parameters as states show values: `Choose({"$set":["a","b"]})` becomes `Choose({a, b})`. */
export const actionWords = (label: string): string =>
  label.replace(COMPOSITE_PARAMETER, (text) => {
    try {
      return valueWords(JSON.parse(text) as Json)
    } catch {
      // A string parameter, such as `[x]`.
      return text
    }
  })
