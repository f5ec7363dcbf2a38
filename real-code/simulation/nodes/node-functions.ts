/** The functions that a service can reach after its start, with the variables that they capture. */
import type { ProgramBundle } from '../sandbox/bundle.js'
import { Opaque, type Scope, scopesOf } from './closure-scopes.js'

/** Each function costs a read through the inspector. The states of a service with more are not merged, which is slower but sound. */
const FUNCTIONS_MAX = 64
const NATIVE = /\{\s*\[native code\]\s*\}$/
/** Matches source that can keep state outside its closure: private fields, globals and eval. */
const HIDES_STATE = /\.#|\b(globalThis|global|self\s*[.[]|process|performance|eval|Function|super)\b/
const ARROW = /^(async\s*)?(\(|[\w$]+\s*=>)/

export type CapturedVariables = readonly (readonly (readonly [name: string, value: unknown])[])[]

interface KnownFunction {
  readonly number: number
  readonly source: string
  /** Every word of the source may name a variable. */
  readonly words: ReadonlySet<string>
  /** The captured variables, cached if none can be reassigned. */
  constants?: CapturedVariables
}

const sourceOf = (closure: object): string => Function.prototype.toString.call(closure)
export const isNative = (closure: object): boolean => NATIVE.test(sourceOf(closure))

/** Newer versions of V8 throw for a variable that is not initialised yet. */
function readVariable(scope: Scope, name: string): unknown {
  try {
    return scope[name]
  } catch {
    throw new Opaque()
  }
}

/** The inspector does not tell which closures share a variable, so functions that are created later are not accepted. */
export class NodeFunctions {
  private readonly known = new Map<object, KnownFunction>()

  constructor(private readonly bundle: ProgramBundle) {}

  /** Throws `Opaque` if the function may keep state elsewhere. */
  add(closure: object): void {
    const source = sourceOf(closure)
    if (this.known.size >= FUNCTIONS_MAX || NATIVE.test(source) || HIDES_STATE.test(source)) throw new Opaque()
    const words = new Set(source.match(/[\p{ID_Continue}$]+/gu))
    // An arrow function also captures `this`, which scopes do not list.
    if ((words.has('this') || words.has('arguments')) && ARROW.test(source)) throw new Opaque()
    this.known.set(closure, { number: this.known.size, source, words })
  }

  /** `ownGlobals` are the globals of which the node has its own copy. Throws `Opaque` for an unknown function. */
  describe(closure: object, ownGlobals: readonly string[]): { number: number; variables: CapturedVariables } {
    const known = this.known.get(closure)
    if (known === undefined) throw new Opaque()
    const { number, source, words } = known
    // Calling such a global stores nothing in it; any other use might.
    if (ownGlobals.some((name) => words.has(name) && new RegExp(`\\b${name}\\b(?!\\()`).test(source)))
      throw new Opaque()
    return { number, variables: known.constants ?? this.read(closure, known) }
  }

  private read(closure: object, known: KnownFunction): CapturedVariables {
    const { code, hasOpaqueCode, mutableNames } = this.bundle
    const variables = scopesOf(closure).map((scope) =>
      Object.keys(scope).flatMap((name) => (known.words.has(name) ? [[name, readVariable(scope, name)] as const] : [])),
    )
    const areConstant = variables.every((scope) => scope.every(([name]) => !mutableNames.has(name)))
    // The analysis covers neither generated code nor the functions of the sandbox's library.
    if (areConstant && !hasOpaqueCode && code.includes(known.source)) known.constants = variables
    return variables
  }
}
