/** The services of the environment that the runtime of a node uses. */
import { type Encoded, EncodingError, encodeValue } from './codec.js'
import { isHttpRequestData } from './http-message.js'
import type * as HandlerPart from './library/fetch-handler.js'
import { loadPart, requireModule } from './modules.js'
import type { HttpExchange, NodePort } from './port.js'
import { createRandomStream } from './random.js'
import { refuseUse } from './refusals.js'
import { type ProgramExports, running } from './running.js'

/** Stands in for the node while shared modules load, so that they do not depend on which node starts first. */
function createLoadingPort(node: NodePort): NodePort {
  const refuse = (what: string) => () => refuseUse(`with sharedModules, a module cannot ${what} while it loads`)
  return Object.assign(Object.create(node), {
    now: () => Date.UTC(2024, 0, 1),
    uptime: () => 0,
    reportCaught() {},
    reportLogged() {},
    keepLog() {},
    reportReply() {},
    randomUint32: createRandomStream('shared modules'),
    setTimer: refuse('set a timer'),
    http: { listen: refuse('listen'), freePort: refuse('listen') },
    request: refuse('call a node'),
    connect: refuse('open a connection'),
  })
}

export function loadProgram(): ProgramExports | Promise<ProgramExports> {
  const { scope, host, node } = running
  if (scope.program === undefined) {
    const module = {
      exports: {},
      loading: undefined as Promise<void> | undefined,
      provideImports: (imports: object) => Object.assign(scope, { imports }),
    }
    if (host.sharedModules) running.node = createLoadingPort(node)
    try {
      host.program(module, requireModule)
    } finally {
      running.node = node
    }
    if (module.loading !== undefined && host.sharedModules)
      refuseUse('with sharedModules, a module cannot await while it loads')
    scope.program = module.loading?.then(() => module.exports) ?? module.exports
  }
  return scope.program
}

/** Fails the step if `value` cannot be encoded. `path` names the value in the message. */
export function encodeOrRefuse(value: unknown, path: string): Encoded {
  try {
    return encodeValue(value, path)
  } catch (error) {
    return refuseUse(error instanceof EncodingError ? error.message : `${path} cannot be read: ${String(error)}`)
  }
}

export function methodNamesOf(methods: unknown): string[] {
  // The other methods of a router, such as `get` and `use` in Hono, define routes and handle no messages.
  const { fetch, routes } = Object(methods) as { fetch?: unknown; routes?: unknown }
  if (typeof fetch === 'function' && Array.isArray(routes)) return ['fetch']
  const names = new Set<string>()
  for (let at = methods; at && at !== Object.prototype && at !== Function.prototype; at = Object.getPrototypeOf(at))
    for (const name of Object.getOwnPropertyNames(at))
      if (name !== 'constructor' && typeof Object.getOwnPropertyDescriptor(at, name)!.value === 'function')
        names.add(name)
  return [...names]
}

export function callMethod(methods: object, name: string, args: readonly unknown[], exchange?: HttpExchange): unknown {
  const method = (methods as Record<string, unknown>)[name]
  if (typeof method !== 'function') throw new TypeError(`the node has no method named ${name}`)
  if (name === 'fetch' && exchange !== undefined && isHttpRequestData(args[0]))
    return (loadPart('fetch-handler') as typeof HandlerPart).serveRequest(args[0], exchange, method.bind(methods))
  return method.apply(methods, args)
}
