/** Records where a role, protocol, machine, property or suite was declared, and checks the names of its options. */

import { describeValue } from '../../base/describe.js'
import type { SourceLocation } from '../../base/errors.js'
import { ModelError } from '../../base/errors.js'
import { findTypo, unknownOptionText } from '../../base/nearest.js'
import { type ModelWarning, makeWarning, type WarningCode } from '../diagnostics.js'
import {
  type Callee,
  captureStack,
  findUserCaller,
  listUserCallers,
  locationSuffix,
  type StackHolder,
} from '../location.js'
import { findKeyInCall, findKeyInFile } from './file.js'

/** An enumerable symbol key survives object spread, and stays out of JSON. */
const DECLARATION = Symbol.for('faultline.declaration')

const CALLERS_MAX = 8

export class Declaration {
  readonly #site: StackHolder
  /** Kept apart from the site, because it is seldom needed, and each frame is slow to read. */
  readonly #stack: StackHolder
  readonly #warnings: ModelWarning[] = []
  readonly #base: Declaration | undefined

  /** `callee` is the function that the user called; `base` is the object that the new one derives from. */
  constructor(callee: Callee, base?: object) {
    this.#site = captureStack(callee, 1)
    this.#stack = captureStack(callee, CALLERS_MAX)
    this.#base = base && declarationOf(base)
  }

  /** Undefined for Faultline's own declarations. */
  get location(): SourceLocation | undefined {
    return findUserCaller(this.#site)
  }

  /** @internal The calls of the user's functions around `location`, innermost first. */
  get callers(): readonly SourceLocation[] {
    return listUserCallers(this.#stack).slice(1)
  }

  get warnings(): readonly ModelWarning[] {
    return [...(this.#base?.warnings ?? []), ...this.#warnings]
  }

  /** Throws `ModelError` for a non-object, or for an unknown option in the user's code: ignoring one would check something else. */
  checkOptions(location: string, given: unknown, known: readonly string[]): this {
    if (!given) return this
    // Anything else would be read as an object without options.
    if (typeof given !== 'object' || (Array.isArray(given) && given.length > 0))
      throw new ModelError(
        location,
        `expected an object of options, got ${describeValue(given)}${locationSuffix(this.location)}`,
      )
    for (const key of Object.keys(given)) {
      if (known.includes(key)) continue
      const call = this.location
      // Faultline's own declarations may spread further fields into their options.
      if (call === undefined && findTypo(key, known) === undefined) continue
      const keyLocation = call && (findKeyInCall(call, key) ?? findKeyInFile(call.file, key) ?? call)
      throw new ModelError(location, unknownOptionText(key, known) + locationSuffix(keyLocation))
    }
    return this
  }

  /** Records a warning at the declaration, unless it is Faultline's own. */
  warn(code: WarningCode, message: string): void {
    const { location } = this
    if (location !== undefined) this.#warnings.push(makeWarning(code, message, location))
  }

  attachTo<T extends object>(target: T): T {
    return { ...target, [DECLARATION]: this }
  }
}

export const declarationOf = (target: object): Declaration | undefined =>
  (target as { [DECLARATION]?: Declaration })[DECLARATION]

/** Lists the keys of an options type. The compiler rejects a list that is incomplete. */
export const optionNames = <Options>(names: Record<keyof Options, 0>): readonly string[] => Object.keys(names)
