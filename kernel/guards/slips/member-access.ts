/** How the source spells the read of a missing member, which tells a slip from a deliberate test. */
import type { SourceLocation } from '../location.js'
import { splitCode } from '../source.js'

export interface MemberAccess {
  /** The name is written out, as in `a.name`, `a['name']`, `a.get('name')` or a destructuring pattern. */
  readonly isLiteral: boolean
  /** The code asks what kind of value it has: `typeof a.name`, `a.name?.()`, `a.name ? a.name() : …`, `a.size ?? a.length`. */
  readonly isProbe: boolean
  /** The code provides for `undefined`: with `??`, `||` and a constant, `?.`, a default or a comparison. */
  readonly hasFallback: boolean
  /** The value is a condition: `a.name && …`, `a.name ? …`, `if (a.name)`, `!a.name`. */
  readonly isCondition: boolean
}

const COMPUTED: MemberAccess = { isLiteral: false, isProbe: false, hasFallback: false, isCondition: false }
const CONTEXT_LENGTH = 160
const UNDEFINED_TEST = /^([!=]==?\s*undefined|[!=]=\s*null)\b/

/** `location` is that of the read, as V8 and the source map give it. */
export function describeAccess(location: SourceLocation, name: string): MemberAccess {
  const [head, tail] = splitCode(location)
  const word = `${name.replace(/[^\w]/g, '\\$&')}(?![\\w$])`
  const quoted = `['"\`]${word}['"\`]`
  const lookup = `get(In)?\\([^()]*?${quoted}(?<default>(\\s*\\])?\\s*,)?[^()]*\\)`
  const direct = head.endsWith('[') ? `${quoted}\\]` : `(\\??\\.)?(${word}|\\[${quoted}\\]|${lookup})`
  // A source map may place the read at the last token before it.
  const indirect = `(return )?[\\w$.!?'"\\])\\s]*?(\\.${word}|\\[${quoted}\\])`
  const match = new RegExp(`^(?:${direct}|${indirect})(?!\\[)`).exec(tail)
  if (match === null) return COMPUTED
  const lead = (head.slice(-CONTEXT_LENGTH) + tail.slice(0, match[0].length)).replace(
    /([\w$.?]|(?<=[\w$\])])!|\[[^[\]]*\]|(?<=[\w$])\([^()]*\))*$/,
    '',
  )
  const rest = tail.slice(match[0].length, match[0].length + CONTEXT_LENGTH).replace(/^!(?!=)/, '')
  // A type assertion is often needed to read a field that only some message types have.
  const after = rest.replace(/^(\s+as [^()\n]*\))?\s*/, '')
  const isGuard = /^(&&|\?(?![.?]))/.test(after)
  const isSizeTest = /^(size|length)$/.test(name) && (/^(\?\?|\|\|)/.test(after) || UNDEFINED_TEST.test(after))
  const isProbe =
    /\btypeof\s*$/.test(lead) ||
    after.startsWith('?.(') ||
    ((isGuard || /\bif\s*\($/.test(lead)) && after.includes(`.${name}(`)) ||
    (isSizeTest && new RegExp(`\\.(count\\(|${name === 'size' ? 'length' : 'size'}\\b)`).test(after))
  return {
    isLiteral: true,
    isProbe,
    hasFallback:
      match.groups?.default !== undefined ||
      /^(\?\?|\?\.|\|\|\s*[\d'"[{]|(:\s*[\w$]+\s*)?=(?![=>]))/.test(after) ||
      UNDEFINED_TEST.test(after) ||
      /\bundefined\s*[!=]==?\s*$/.test(lead) ||
      isTestedLater(head, after, name),
    isCondition: isGuard || after.startsWith('||') || /!$/.test(lead) || (/\bif\s*\($/.test(lead) && after[0] === ')'),
  }
}

/** Recognises `const { limit } = config` or `const most = config.limit`, followed by a fallback for that variable. */
function isTestedLater(head: string, after: string, name: string): boolean {
  const assigned = /\b(?:const|let)\s+([\w$]+)\s*=[\w$.?\s]*$/.exec(head.slice(-CONTEXT_LENGTH))?.[1]
  const variable = (assigned ?? /^:\s*([\w$]+)/.exec(after)?.[1] ?? name).replace(/[^\w]/g, '\\$&')
  return new RegExp(`(?<![\\w$.])${variable}\\s*(\\?\\?|\\?\\.|[!=]==?\\s*undefined|[!=]=\\s*null)`).test(after)
}
