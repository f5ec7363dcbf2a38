/** The modules that are not simulated as a whole: their members that need no machine, and the clients of `net`. */
import { copyData, lazyMember } from '../core.js'
import { bridgeFunctions, completeClass, hostModule } from './bridge.js'
import { bridgeClass } from './bridged-class.js'
import type * as Sockets from './socket.js'

type Exports = Record<string, unknown>

const simulatedModule = (name: string): unknown => require(name)
const pure = (module: string, names: string) => bridgeFunctions(hostModule(module), names.split(' '))

/** An agent only holds options until a request uses it, and requests are refused. */
function httpAgent(module: string): Exports {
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
  return { Agent: completeClass(Agent, HostAgent, `${module}.Agent`, module) }
}

/** Sockets load on first use, because they need streams. */
const sockets = (): typeof Sockets => require('./socket.js')

function netMembers(): Exports {
  const connect = (...args: unknown[]) => sockets().connectSocket(...args)
  const HostBlockList = hostModule('net').BlockList as typeof Object
  const [BlockList] = bridgeClass('net', HostBlockList, 'addAddress addRange addSubnet check', 'rules')
  const members = { ...pure('net', 'isIP isIPv4 isIPv6'), BlockList, connect, createConnection: connect }
  for (const key of ['Socket', 'Stream'])
    Object.defineProperty(
      members,
      key,
      lazyMember(key, `net.${key}`, true, () => sockets().Socket),
    )
  return members
}

const MEMBERS: Readonly<Record<string, () => Exports>> = {
  cluster: () => ({
    isPrimary: true,
    isMaster: true,
    isWorker: false,
    worker: undefined,
    workers: {},
    settings: {},
    schedulingPolicy: 2,
  }),
  console: () => ({ ...console }),
  dns: () => ({ ...require('./dns.js').dnsMembers, promises: simulatedModule('dns/promises') }),
  http: () => ({
    ...pure('http', 'validateHeaderName validateHeaderValue'),
    ...httpAgent('http'),
    maxHeaderSize: 16_384,
  }),
  http2: () => pure('http2', 'getDefaultSettings getPackedSettings getUnpackedSettings'),
  https: () => httpAgent('https'),
  module: () => ({
    ...pure('module', 'isBuiltin'),
    globalPaths: [],
    builtinModules: copyData(hostModule('module').builtinModules),
  }),
  net: netMembers,
  punycode: () => ({
    ...pure('punycode', 'decode encode toASCII toUnicode'),
    ucs2: bridgeFunctions(hostModule('punycode').ucs2 as Exports, ['decode', 'encode']),
    version: hostModule('punycode').version,
  }),
  tls: () => ({ ...pure('tls', 'getCiphers'), connect: (...args: unknown[]) => sockets().connectSecurely(...args) }),
  tty: () => ({ isatty: () => false }),
  v8: () => pure('v8', 'deserialize serialize'),
  worker_threads: () => ({ isMainThread: true, threadId: 0, parentPort: null, workerData: null, resourceLimits: {} }),
}

export const pureMembersOf = (module: string): Exports => (Object.hasOwn(MEMBERS, module) ? MEMBERS[module]!() : {})
