/** The modules that are not simulated as a whole: their members that need no machine, and the clients of `net`. */
import { copyData, lazyMember, refuseUse } from '../core.js'
import { bridgeFunctions, hostModule } from './bridge.js'
import { bridgeClass } from './bridged-class.js'
import type * as Sockets from './socket.js'

type Exports = Record<string, unknown>

const simulatedModule = (name: string): unknown => require(name)
const pure = (module: string, names: string) => bridgeFunctions(hostModule(module), names.split(' '))

const refuseHttp2 = (): never =>
  refuseUse(
    'HTTP/2 is not simulated. Turn it off in the settings of the server or client, or use a fake of a client that needs it',
    'http2',
  )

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
    workers: {},
    settings: {},
    schedulingPolicy: 2,
  }),
  console: () => ({ ...console }),
  dns: () => ({ ...require('./dns.js').dnsMembers, promises: simulatedModule('dns/promises') }),
  http2: () => ({
    ...pure('http2', 'getDefaultSettings getPackedSettings getUnpackedSettings'),
    connect: refuseHttp2,
    createServer: refuseHttp2,
    createSecureServer: refuseHttp2,
  }),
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
  v8: () => ({ ...pure('v8', 'deserialize serialize'), ...require('./metrics.js').v8Metrics }),
  worker_threads: () => ({ isMainThread: true, threadId: 0, parentPort: null, workerData: null, resourceLimits: {} }),
}

export const pureMembersOf = (module: string): Exports => (Object.hasOwn(MEMBERS, module) ? MEMBERS[module]!() : {})
