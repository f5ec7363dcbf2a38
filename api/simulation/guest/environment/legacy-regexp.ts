/**
 * `RegExp.$1` and its relatives describe the last match in the whole context. That is state outside any node, so a
 * program may read them only after a match in the same step.
 */
import { refuseUse } from './refusals.js'

const NO_MATCH = '\0no match in this step'
const ANYTHING = /^/
// The program may replace these.
const { exec } = RegExp.prototype
const { apply } = Reflect

export function clearLastMatch(): void {
  apply(exec, ANYTHING, [NO_MATCH])
}

export function guardLegacyRegExp(): void {
  const descriptors = Object.getOwnPropertyDescriptors(RegExp) as Record<string, PropertyDescriptor>
  const lastInput = descriptors.input!.get!
  for (const [name, { get }] of Object.entries(descriptors)) {
    if (get === undefined) continue
    const message = `RegExp.${name} was read without a match in the same step: keep the result of the match in a variable`
    Object.defineProperty(RegExp, name, {
      get: () => (apply(lastInput, RegExp, []) === NO_MATCH ? refuseUse(message) : apply(get, RegExp, [])),
    })
  }
}
