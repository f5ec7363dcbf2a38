/**
 * Runs modules from the JavaScript source of the host's Node inside the sandbox. Streams, events and signals decide the
 * order of ticks and promises, so only Node's own code behaves exactly like them. What that code needs from the rest of
 * Node comes from `surroundings.ts`, and anything that it lacks is refused by name.
 */
import { trackBuiltIn, withOriginalBuiltIns } from '../built-ins.js'
import { createRefusingStub, refuseApi } from '../refusals.js'
import { running } from '../running.js'
import { lazyMember } from '../stand-ins.js'
import { BINDINGS, createProcess, type Library, type NodeExports, REPLACED_MODULES } from './surroundings.js'

/** The public modules that run from Node's source, and so need no stand-ins. */
export const SOURCE_MODULES = /^(events|stream|stream\/(promises|web))$/
/** These hold no state of the program and are slow to evaluate, so all nodes share one copy. */
const STATELESS = /^internal\/(assert|errors|fixed_queue|util|util\/types|validators)$/

/** Node's modules import many functions that they call only for features outside the simulation. */
const withRefusals = (members: NodeExports, path: string): NodeExports =>
  new Proxy(members, {
    get: (_, key: string) => (key in members ? members[key] : createRefusingStub(`Node's internal ${path}.${key}`)),
  })

export class NodeSourceLoader {
  readonly #library: Library
  readonly #process: object
  readonly #sharedModules = new Map<string, unknown>()
  #primordials: object | undefined
  #exceptionClasses: NodeExports | undefined

  constructor(library: Library) {
    this.#library = library
    this.#process = createProcess(library)
  }

  /** Returns the exports of a module such as `events` or `internal/abort_controller`. */
  load(id: string): NodeExports {
    if (id === 'internal/per_context/domexception') return this.#loadExceptionClasses()
    const modules = STATELESS.test(id) ? this.#sharedModules : running.scope.modules
    const key = `source ${id}`
    if (!modules.has(key)) {
      const evaluate = running.host.nodeSource(id) ?? refuseApi(`Node's module ${id}`)
      const module = { exports: {} }
      // Node's modules import each other in cycles.
      modules.set(key, module)
      try {
        evaluate(module.exports, this.#loadPrimordials(), this.#require, module, this.#process, this.#binding)
      } catch (error) {
        modules.delete(key)
        throw error
      }
    }
    return (modules.get(key) as { exports: NodeExports }).exports
  }

  readonly #require = (id: string): unknown => {
    if (Object.hasOwn(REPLACED_MODULES, id)) return withRefusals(REPLACED_MODULES[id]!(this.#library), id)
    return id.startsWith('internal/') || SOURCE_MODULES.test(id) ? this.load(id) : this.#library.requireModule(id)
  }

  readonly #binding = (name: string): NodeExports => {
    const members = name === 'messaging' ? this.#loadExceptionClasses() : (BINDINGS[name]?.(this.#library) ?? {})
    return withRefusals(name === 'util' ? { ...members, defineLazyProperties: this.#defineLazily } : members, name)
  }

  /** `source` is the module that exports all `keys`, or else names the module whose export each of them is. */
  readonly #defineLazily = (
    target: object,
    source: string | NodeExports,
    keys: readonly string[],
    enumerable = true,
  ) => {
    for (const key of keys) {
      const id = typeof source === 'string' ? source : (source[key] as string)
      const create = () => (id === source ? this.load(id)[key] : this.load(id))
      Object.defineProperty(target, key, lazyMember(key, `${id}.${key}`, enumerable, create))
    }
  }

  /** The copies of the built-ins that Node's code uses. All nodes share them, so they must not hold one node's patches. */
  #loadPrimordials(): object {
    this.#primordials ??= withOriginalBuiltIns(() => {
      const copies = {}
      running.host.nodeSource('internal/per_context/primordials')!({}, copies)
      return copies
    })
    return this.#primordials
  }

  /** `DOMException` and its subclasses, which Node adds to a context as if they were part of the language. */
  #loadExceptionClasses(): NodeExports {
    if (this.#exceptionClasses !== undefined) return this.#exceptionClasses
    const classes: Record<string, typeof Error> = {}
    const transferMode = Symbol('transfer mode')
    const messaging = { messaging_clone_symbol: Symbol('clone'), messaging_deserialize_symbol: Symbol('deserialize') }
    const evaluate = running.host.nodeSource('internal/per_context/domexception')!
    evaluate(classes, this.#loadPrimordials(), { transfer_mode_private_symbol: transferMode }, messaging)
    // In Node, programs cannot see that symbol.
    Object.defineProperty(classes.DOMException!.prototype, transferMode, { set() {} })
    for (const [name, type] of Object.entries(classes)) trackBuiltIn(type, name)
    this.#exceptionClasses = classes
    return classes
  }
}
