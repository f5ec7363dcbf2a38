/** Explains the failure of a handler that expects a role which the cluster lacks, as a shipped role does under another name. */
import { catchModelError } from '../base/catch-model-error.js'
import { ModelError } from '../base/errors.js'
import { findUserFrame, locationSuffix } from '../user-code/location.js'

interface NodeContext {
  readonly nodes: Readonly<Record<string, readonly string[]>>
}

/**
 * Returns a clearer error if a missing role is the cause, and otherwise the given one. A handler may ask whether a role exists, so
 * the read alone shows nothing: the call is repeated with an empty role in its place, and must then not fail in the same way.
 */
export function explainMissingRole(
  error: unknown,
  args: readonly unknown[],
  repeat: (args: readonly unknown[]) => unknown,
): unknown {
  const context = args.at(-1) as NodeContext | undefined
  if (!(error instanceof ModelError && error.cause instanceof TypeError) || context?.nodes === undefined) return error
  let missing: string | undefined
  const get = (roles: NodeContext['nodes'], role: string | symbol): unknown => {
    if (typeof role === 'symbol' || role in roles) return Reflect.get(roles, role)
    missing ??= role
    return []
  }
  const nodes = { value: new Proxy(context.nodes, { get }), enumerable: true }
  const lenient: object = Object.create(Object.getPrototypeOf(context), {
    ...Object.getOwnPropertyDescriptors(context),
    nodes,
  })
  const second = catchModelError(() => repeat([...args.slice(0, -1), lenient]))
  if (missing === undefined || (second instanceof ModelError && second.message === error.message)) return error
  const roles = Object.keys(context.nodes).join(', ')
  const problem = `expected a role named ${missing}, since the handler reads nodes.${missing}, got the roles ${roles}`
  const advice =
    'a shipped or reused role must keep the names of its protocol; to depend on a whole system, model only its guarantee'
  return new ModelError(error.place, `${problem}; ${advice}${locationSuffix(findUserFrame(error.cause))}`)
}
