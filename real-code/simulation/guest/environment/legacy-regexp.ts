/**
 * `RegExp.$1` and its relatives describe the last match in the whole context. That is state outside any node, so a
 * program may read them only after a match of its own in the same step. The matches of simulated APIs do not count.
 */
import { refuseUse } from './refusals.js'
import { running } from './running.js'
import { isCalledByProgram } from './stack.js'

// The program may replace these.
const NativeRegExp = RegExp
const { exec } = RegExp.prototype
const { apply } = Reflect

let lastMatch: { readonly pattern: RegExp; readonly input: string; readonly index: number } | undefined

export function clearLastMatch(): void {
  lastMatch = undefined
}

/** Every method that matches calls `exec` once it is replaced, at the cost of the engine's fast paths. */
function recordMatches(): void {
  const patch = {
    exec(this: RegExp, text: string) {
      const match: RegExpExecArray | null = apply(exec, this, [text])
      // A look at the stack takes much longer than a match.
      if (match !== null && (!running.host.isEnvironmentPattern(this.source) || isCalledByProgram(patch.exec)))
        lastMatch = { pattern: this, input: match.input, index: match.index }
      return match
    },
  }
  Object.assign(RegExp.prototype, patch)
}

/** Makes the program's last match the engine's again. */
function repeatLastMatch(name: string): void {
  if (lastMatch === undefined)
    refuseUse(`RegExp.${name} was read without a match in the same step: keep the result of the match in a variable`)
  const { pattern, input, index } = lastMatch
  const copy = new NativeRegExp(pattern, pattern.sticky ? pattern.flags : `${pattern.flags}y`)
  copy.lastIndex = index
  apply(exec, copy, [input])
}

/** `isUsed` is whether the program's code names these properties. If it reads them nevertheless, that is refused. */
export function guardLegacyRegExp(isUsed: boolean): void {
  if (isUsed) recordMatches()
  const descriptors = Object.getOwnPropertyDescriptors(RegExp) as Record<string, PropertyDescriptor>
  for (const [name, { get }] of Object.entries(descriptors)) {
    if (get === undefined) continue
    const refuse = () =>
      refuseUse(`this use of RegExp.${name} is not simulated: keep the result of the match in a variable`)
    Object.defineProperty(RegExp, name, {
      get() {
        if (!isUsed) refuse()
        repeatLastMatch(name)
        return apply(get, RegExp, [])
      },
      set: refuse,
    })
  }
}
