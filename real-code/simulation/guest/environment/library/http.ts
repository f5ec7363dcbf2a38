/** `node:http` and `node:https`. Their classes load on first use, because they need streams. */
import { completeClass, copyData, lazyMember, running, STANDING_NOTES } from '../core.js'
import { bridgeFunctions, hostModule } from './bridge.js'
import type * as Client from './http-client.js'
import type * as Server from './http-server.js'

type Exports = Record<string, unknown>
type ModuleName = 'http' | 'https'

const client = (): typeof Client => require('./http-client.js')
const server = (): typeof Server => require('./http-server.js')

/** An agent only holds its options, of which `http-agent.ts` applies the limits. */
function agentClass(module: ModuleName): new (options?: object) => Exports {
  const { Agent: HostAgent } = hostModule<{ Agent: new (options?: object) => Exports }>(module)
  const EventEmitter = require('node:events')
  // Subclasses may call it without `new`.
  function Agent(this: Exports | undefined, options?: object): Exports {
    const agent: Exports = this instanceof Agent ? this : Object.create(Agent.prototype)
    EventEmitter.call(agent)
    for (const [key, value] of Object.entries(new HostAgent(options)))
      if (!key.startsWith('_')) agent[key] = key === 'options' ? { ...(value as object) } : copyData(value)
    return agent
  }
  Object.setPrototypeOf(Agent.prototype, EventEmitter.prototype)
  Object.assign(Agent.prototype, { destroy() {} })
  return completeClass(Agent, HostAgent, `${module}.Agent`, module) as never
}

function moduleOf(name: ModuleName, lazy: Readonly<Record<string, () => unknown>>): Exports {
  function noteTls(): void {
    if (name === 'https') running.host.noteAssumption(STANDING_NOTES.TLS)
  }
  function request(...args: unknown[]) {
    noteTls()
    return client().createClientRequest(`${name}:`, members.globalAgent as object, args)
  }
  const members: Exports = {
    request,
    get: (...args: unknown[]) => request(...args).end(),
    createServer(...args: unknown[]) {
      noteTls()
      return new (server().SERVER_CLASSES[name])(...args)
    },
  }
  const all = {
    Agent: () => agentClass(name),
    globalAgent: () =>
      new (members.Agent as ReturnType<typeof agentClass>)({ keepAlive: true, scheduling: 'lifo', timeout: 5_000 }),
    Server: () =>
      completeClass(server().SERVER_CLASSES[name], hostModule(name).Server as typeof Object, `${name}.Server`, name),
    ...lazy,
  }
  for (const [key, create] of Object.entries(all))
    Object.defineProperty(members, key, lazyMember(key, `${name}.${key}`, true, create))
  return members
}

export const httpModule = Object.assign(
  moduleOf('http', {
    ClientRequest: () => client().ClientRequest,
    IncomingMessage: () => require('./http-incoming.js').IncomingMessage,
    OutgoingMessage: () => require('./http-outgoing.js').OutgoingMessage,
    ServerResponse: () => require('./http-response.js').ServerResponse,
  }),
  bridgeFunctions(hostModule('http'), ['validateHeaderName', 'validateHeaderValue']),
  { maxHeaderSize: 16_384, setMaxIdleHTTPParsers(): void {} },
)

export const httpsModule = moduleOf('https', {})
