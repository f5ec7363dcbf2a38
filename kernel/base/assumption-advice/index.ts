/**
 * The one form of all advice that silences a violation or a doubt. No check can tell a bug from an assumption that the model
 * leaves unsaid, so the advice asks about the real system, and says what the answer costs.
 */

/** Advice to state an assumption. A check has already been made with it, and has found no violation. */
export interface AssumptionAdvice {
  /** A question about the real system, such as `Does the real system have at most 3 replicas?` */
  readonly question: string
  /** What to do if the answer is yes. It ends with the code to paste, or else with a full stop. */
  readonly edit: string
  /** What is no longer checked after the edit, as a noun phrase. */
  readonly unchecked: string
}

export const assumptionAdviceLines = ({ question, edit, unchecked }: AssumptionAdvice): [string, string] => [
  `${question} If so, ${edit}`,
  `That stops checking ${unchecked}.`,
]

export const assumptionAdviceText = (advice: AssumptionAdvice): string =>
  assumptionAdviceLines(advice)
    .map((line) => (line.endsWith('.') ? line : `${line}.`))
    .join(' ')

/** A string as a literal in the user's source. */
export const stringLiteral = (text: string): string => (/['\\\n\r]/.test(text) ? JSON.stringify(text) : `'${text}'`)

/** A JSON value as a literal in the user's source, on one line. */
export function valueLiteral(value: unknown): string {
  if (typeof value === 'string') return stringLiteral(value)
  if (Array.isArray(value)) return `[${value.map(valueLiteral).join(', ')}]`
  if (typeof value !== 'object' || value === null) return String(value)
  const entries = Object.entries(value).map(
    ([key, each]) => `${/^[a-z_]\w*$/i.test(key) ? key : stringLiteral(key)}: ${valueLiteral(each)}`,
  )
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`
}
