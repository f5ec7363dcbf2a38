/** What the source text of a step predicate shows. Each test errs on the side of accepting the predicate. */
import { parseFunction } from '../../../kernel/guards/index.js'
import { ModelError, unknownNameError } from '../../../kernel/index.js'
import { findUnknownName } from '../../../kernel/internal.js'
import type { StepSource } from './step-source.js'

/** Defined in the bundle of a page, whose model has been checked already, and which should carry no parser. */
declare const FAULTLINE_PAGE: true | undefined

type Predicate = (...args: never[]) => unknown

/** Returns the parameters, also as text, and the text after them. A pattern such as `{ nodes }` is returned as `{}`. */
function splitFunction(predicate: Predicate): { parameters: string[]; list: string; body: string } {
  const [, list = '', body = ''] = /^[^(=]*\(([^()]*)\)(.*)$/s.exec(String(predicate)) ?? []
  let flat = list
  while (/[{[][^{}[\]]*[}\]]/.test(flat)) flat = flat.replace(/[{[][^{}[\]]*[}\]]/g, '…')
  return { parameters: flat.split(',').map((each) => each.trim().replace('…', '{}')), list, body }
}

const patternOf = (name: string): string => `(?<![\\w$.])${RegExp.escape(name)}(?![\\w$])`
const isName = (text: string | undefined): text is string => /^[\w$]+$/.test(text ?? '')

/** Whether the predicate refers to `before` or `after`, as opposed to the event alone. */
export function usesStates(predicate: Predicate): boolean {
  const { parameters, body } = splitFunction(predicate)
  return parameters.slice(0, 2).some((name) => !isName(name) || new RegExp(patternOf(name)).test(body))
}

/**
 * Returns a test for the events that a predicate accepts at once, because it starts with `event.type !== 'crash' ||` or the
 * like. Its reads do not show that if it destructures its states, since they then come first.
 */
export function skippedEventsOf(predicate: Predicate): (event: object) => boolean {
  const { parameters, body } = splitFunction(predicate)
  if (!isName(parameters[2]) || !usesStates(predicate)) return () => false
  const test = `${patternOf(parameters[2])}\\.(type|action)\\s*!==?\\s*['"]([^'"]*)['"]`
  const [, member, name] =
    new RegExp(`^\\s*=>\\s*${test}\\s*\\|\\|`).exec(body) ??
    new RegExp(`^\\s*(?:=>)?\\s*\\{\\s*if\\s*\\(${test}\\)[\\s{]*return true\\s*[;}\\n]`).exec(body) ??
    []
  return (event) => member !== undefined && Reflect.get(event, member) !== name
}

/** Throws `ModelError` if the predicate compares the type of its event with one that no event has. */
export function checkEventNames(predicate: Predicate, source: StepSource, location: string, where: string): void {
  if (typeof FAULTLINE_PAGE !== 'undefined') return
  const code = parseFunction(String(predicate))
  for (const [member, known] of Object.entries(source.eventNames)) {
    const unknown = findUnknownName(code, 2, [member], known)
    if (unknown !== undefined) throw unknownNameError(location, `an event ${member}`, unknown.name, known, where)
  }
}

/** Maps the names that the first two parameters bind to their view (0 or 1) and their path in it. Skips nested patterns. */
function bindingsOf(list: string): Map<string, { readonly side: number; readonly path: readonly string[] }> {
  const parameters = /^\s*([\w$]+|\{[^{}]*\})\s*,\s*([\w$]+|\{[^{}]*\})/.exec(list)?.slice(1) ?? []
  return new Map(
    parameters.flatMap((parameter, side): [string, { side: number; path: string[] }][] => {
      if (isName(parameter)) return [[parameter, { side, path: [] }]]
      const members = [...String(parameter).matchAll(/([\w$]+)(?:\s*:\s*([\w$]+))?/g)]
      return members.map(([, member, alias]) => [alias ?? member!, { side, path: [member!] }])
    }),
  )
}

const PATH = String.raw`(?<![\w$.])([\w$]+(?:\.[\w$]+)*)(?![\w$.[(?])`
const IDENTITY_TESTS = [String.raw`${PATH}\s*[!=]==?\s*${PATH}`, String.raw`\bis\)?\(${PATH},\s*${PATH}\)`]

/** Throws `ModelError` if the predicate compares a collection of its two views by identity, which is always false. */
export function checkComparisons(predicate: Predicate, source: StepSource, location: string, where: string): void {
  const { list, body } = splitFunction(predicate)
  const bindings = bindingsOf(list)
  const resolve = (operand: string) => {
    const [name, ...members] = operand.split('.')
    const bound = bindings.get(name!)
    return bound && { side: bound.side, path: [...bound.path, ...members].join('.') }
  }
  for (const test of IDENTITY_TESTS)
    for (const [, left, right] of body.matchAll(new RegExp(test, 'g'))) {
      const [a, b] = [resolve(left!), resolve(right!)]
      if (a === undefined || b === undefined || a.side === b.side || a.path !== b.path) continue
      const advice = source.collections.get(a.path)
      if (advice === undefined) continue
      throw new ModelError(
        location,
        `it compares ${a.path} before and after the step by identity, so they differ even if nothing changed; use ${advice}${where}`,
      )
    }
}
