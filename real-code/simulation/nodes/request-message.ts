/** Turns a program's request into a message of the kernel. */
import { suggestName } from '../../../kernel/base/index.js'
import { SandboxError } from '../sandbox/errors.js'
import type { WireRequest } from '../wire.js'
import { callMessageOf } from './messages.js'
import { type LoadedProgram, type NodeContext, roleOfNode } from './program.js'
import { callText, shownValue } from './values.js'

/** Throws `SandboxError` if the receiver or its method does not exist. */
export function requestMessageOf(
  program: LoadedProgram,
  request: WireRequest,
  context: NodeContext,
): { readonly type: string } {
  const { to, id, method, args } = request
  const refuse = (problem: string) => new SandboxError(`${context.self} calls ${callText(request)}, but ${problem}`)
  const isBalanced = method === 'fetch' && Object.hasOwn(context.nodes, to) && context.nodes[to]!.length > 0
  const role = isBalanced ? to : roleOfNode(context, to)
  if (role === undefined) {
    const { nodes } = context
    const hint = Object.hasOwn(nodes, to)
      ? `use one of nodes.${to}`
      : suggestName(String(to), Object.values(nodes).flat())
    throw refuse(`no node is named ${to}; ${hint}`)
  }
  if (program.servers.has(role))
    throw refuse(`${to} is a real server; connect to it with a driver, using the host ${to}`)
  const handlers = program.roles.get(role)
  // A role that was added to the protocol after `simulation` is unknown here. The kernel checks its messages on delivery.
  if (handlers === undefined) return callMessageOf(request)
  const { receive = {}, invoke = {} } = handlers
  const isModel = program.modelRoles.has(role)
  const methods = Object.keys(isModel && id !== undefined ? invoke : receive)
  if (!methods.includes(method))
    throw refuse(
      `${to} has no ${isModel ? (id ? 'operation' : 'message') : 'method'} ${method}; ${suggestName(method, methods)}`,
    )
  if (!isModel) return callMessageOf(request)
  const fields = args.length === 0 ? {} : shownValue(args[0]!)
  if (args.length > 1 || typeof fields !== 'object' || fields === null || Array.isArray(fields))
    throw refuse(`${to} is a pure role, which takes one object with the fields of its ${id ? 'operation' : 'message'}`)
  return id === undefined ? { ...fields, type: method } : callMessageOf(request)
}
