/** What the source text of a step predicate shows. Each test errs on the side of accepting the predicate. */
import { unknownNameError } from '../../kernel/index.js'
import type { StepSource } from './step-source.js'

type Predicate = (...args: never[]) => unknown

/** Returns the parameters, and the text after them. A pattern such as `{ nodes }` is returned as `{}`. */
function splitFunction(predicate: Predicate): { parameters: string[]; body: string } {
  const [, list = '', body = ''] = /^[^(=]*\(([^()]*)\)(.*)$/s.exec(String(predicate)) ?? []
  let flat = list
  while (/[{[][^{}[\]]*[}\]]/.test(flat)) flat = flat.replace(/[{[][^{}[\]]*[}\]]/g, '…')
  return { parameters: flat.split(',').map((each) => each.trim().replace('…', '{}')), body }
}

const patternOf = (name: string): string => `(?<![\\w$.])${name.replaceAll('$', '\\$&')}(?![\\w$])`
const isName = (text: string | undefined): text is string => /^[\w$]+$/.test(text ?? '')

/** Whether the predicate refers to `before` or `after`, as opposed to the event alone. */
export function usesStates(predicate: Predicate): boolean {
  const { parameters, body } = splitFunction(predicate)
  return parameters.slice(0, 2).some((name) => !isName(name) || new RegExp(patternOf(name)).test(body))
}

/** Throws `ModelError` if the predicate compares the type of its event with one that no event has. */
export function checkEventNames(predicate: Predicate, source: StepSource, location: string, where: string): void {
  const { parameters, body } = splitFunction(predicate)
  if (!isName(parameters[2])) return
  for (const [member, known] of Object.entries(source.eventNames)) {
    const comparison = new RegExp(`${patternOf(parameters[2])}\\.${member}\\s*[!=]==?\\s*(['"])(.*?)\\1`, 'g')
    for (const [, , name] of body.matchAll(comparison))
      if (!known.includes(name!)) throw unknownNameError(location, `an event ${member}`, name!, known, where)
  }
}
