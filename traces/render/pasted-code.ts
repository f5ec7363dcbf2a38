/** Finds the code in a sentence that a reader may paste into a program or a shell. No wrapper breaks a line inside it. */

const STRING = String.raw`'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"`
const NESTING_MAX = 3

const objectLiteral = (depth: number): string =>
  String.raw`\{(?:${STRING}|[^{}'"]${depth === 0 ? '' : `|${objectLiteral(depth - 1)}`})*\}`

const FORMS = [
  '`[^`]+`',
  // An option, as in `checks: { programmingErrors: false }`. The values of a run are printed without a space after the brace.
  String.raw`(?:\w+: (?:\(\) => \()?)?(?=\{ (?:\w+|${STRING}): )${objectLiteral(NESTING_MAX)}`,
  String.raw`\b[a-z]\w*: (?:\d+|true|false)\b`,
  // A command ends its sentence, since nothing else would show where it stops.
  String.raw`(?<=: |\()(?:\w+ ){0,2}faultline [a-z].*`,
  String.raw`--config [\w-]+|--[a-z-]+ (?:${STRING}|\d+)`,
]

/** It captures whole words, so that punctuation stays with the code. */
const CODE = new RegExp(String.raw` ?(?<!\S)(\S*?(?:${FORMS.join('|')})\S*) ?`)

interface SentencePiece {
  readonly text: string
  readonly isCode: boolean
}

/** Splits a text at the spaces before and after each piece of code. */
export function splitAroundCode(text: string): SentencePiece[] {
  const parts = text.split(CODE).map((part, i) => ({ text: part, isCode: i % 2 === 1 }))
  return parts.length === 1 ? parts : parts.filter((part) => part.text !== '')
}
