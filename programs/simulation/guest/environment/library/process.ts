/** A `process` that is the same on every machine. */
import type * as NodeModule from 'node:module'
import type * as NodeStream from 'node:stream'
import { addStandIns, createRefusingStub, lazyMember, nextTick, perNode, refuseApi, running } from '../core.js'
import { hostModule } from './bridge.js'
import { processMetrics } from './metrics.js'
import { ENV_PROPERTY } from './variables.js'

const USER_ID = 1000
const pid = perNode(() => 2 + (running.node.randomUint32() % 32_000))

function hrtime([seconds, nanoseconds]: [number, number] = [0, 0]): [number, number] {
  const elapsed = hrtime.bigint() - BigInt(seconds) * 1_000_000_000n - BigInt(nanoseconds)
  return [Number(elapsed / 1_000_000_000n), Number(elapsed % 1_000_000_000n)]
}
hrtime.bigint = (): bigint => BigInt(Math.round(running.node.uptime() * 1e6))

/** No signal or other process event ever occurs, so listeners are dropped. */
function ignoreListener<T>(this: T): T {
  return this
}
const LISTENER_METHODS = {
  on: ignoreListener,
  once: ignoreListener,
  off: ignoreListener,
  addListener: ignoreListener,
  prependListener: ignoreListener,
  prependOnceListener: ignoreListener,
  removeListener: ignoreListener,
  removeAllListeners: ignoreListener,
  setMaxListeners: ignoreListener,
  getMaxListeners: () => 10,
  eventNames: () => [],
  rawListeners: () => [],
  listeners: () => [],
  listenerCount: () => 0,
  emit: () => false,
}

function write(...args: unknown[]): boolean {
  running.node.reportLogged(args[0], false)
  const callback = args.at(-1)
  if (typeof callback === 'function') nextTick(callback as () => void)
  return true
}

/** A pipe that accepts everything at once, and stays open. */
function discardingStream(name: string, fd: number): object {
  const stream = {
    ...LISTENER_METHODS,
    fd,
    isTTY: false,
    closed: false,
    destroyed: false,
    errored: null,
    writable: true,
    writableAborted: false,
    writableCorked: 0,
    writableEnded: false,
    writableFinished: false,
    writableHighWaterMark: 16_384,
    writableLength: 0,
    writableNeedDrain: false,
    writableObjectMode: false,
    write,
    end(...args: unknown[]): unknown {
      write(...args)
      return this
    },
    cork(): void {},
    uncork(): void {},
    destroy: ignoreListener,
    setDefaultEncoding: ignoreListener,
  }
  return addStandIns(stream, hostModule<typeof NodeStream>('stream').Writable.prototype, `process.${name}`)
}

/** The components are those of a release of Node 20. */
// biome-ignore format: a table
const VERSIONS = {
  node: '20.19.0', acorn: '8.16.0', ada: '2.9.2', ares: '1.34.6', brotli: '1.1.0', cjs_module_lexer: '2.2.0', cldr: '48.0',
  icu: '78.2', llhttp: '9.3.1', modules: '115', napi: '9', nghttp2: '1.61.0', openssl: '3.0.19', simdutf: '6.4.2', tz: '2025c',
  undici: '6.24.1', unicode: '17.0', uv: '1.46.0', uvwasi: '0.0.23', v8: '11.3.244.8-node.38', zlib: '1.3.1-e00f703',
}
const DOWNLOADS = 'https://nodejs.org/download/release/v20.19.0/node-v20.19.0'

/** The options with which Node was built describe the host. */
function buildConfig(): object {
  const { target_defaults, variables } = hostModule<NodeJS.Process>('process').config
  return {
    target_defaults: addStandIns({}, target_defaults, 'process.config.target_defaults'),
    variables: addStandIns({}, variables, 'process.config.variables'),
  }
}

/** Older packages look here for Node's type tests and its terminal class while they load. */
function binding(name: string): unknown {
  if (name === 'util') return { ...require('./node-util.js').utilTypesModule }
  if (name === 'tty_wrap') return { TTY: createRefusingStub('tty_wrap.TTY'), isTTY: () => false }
  // Such a call is a probe, with a fallback for the versions of Node that lack the binding.
  running.host.noteAssumption(`the program asks for process.binding('${name}'), which counts as absent`)
  throw new Error(`No such module: ${name}`)
}

export const process = {
  ...LISTENER_METHODS,
  ...processMetrics,
  [Symbol.toStringTag]: 'process',
  argv: ['node', running.host.mainPath ?? 'faultline'],
  argv0: 'node',
  execArgv: [],
  // Packages detect the features of newer versions in it, and the sandbox takes no flags.
  allowedNodeEnvironmentFlags: new Set<string>(),
  execPath: '/usr/bin/node',
  exitCode: undefined,
  ppid: 1,
  domain: null,
  sourceMapsEnabled: false,
  features: {
    inspector: false,
    debug: false,
    uv: true,
    ipv6: true,
    tls: true,
    tls_alpn: true,
    tls_sni: true,
    tls_ocsp: true,
    cached_builtins: true,
    require_module: true,
    typescript: false,
  },
  title: 'node',
  platform: 'linux',
  arch: 'x64',
  release: { name: 'node', lts: 'Iron', sourceUrl: `${DOWNLOADS}.tar.gz`, headersUrl: `${DOWNLOADS}-headers.tar.gz` },
  version: 'v20.19.0',
  versions: VERSIONS,
  get pid(): number {
    return pid()
  },
  stdout: discardingStream('stdout', 1),
  stderr: discardingStream('stderr', 2),
  nextTick,
  hrtime,
  uptime: () => running.node.uptime() / 1000,
  cwd: () => '/',
  emitWarning: (warning: unknown): void => running.node.reportLogged(warning, false),
  getBuiltinModule: (id: string): unknown =>
    hostModule<typeof NodeModule>('module').isBuiltin(id) ? require(id) : undefined,
  binding,
  exit: (code?: unknown): never => running.node.exit(`process.exit(${String(code ?? process.exitCode ?? 0)})`),
  abort: (): never => running.node.exit('process.abort()'),
  setSourceMapsEnabled(): void {},
  getuid: () => USER_ID,
  geteuid: () => USER_ID,
  getgid: () => USER_ID,
  getegid: () => USER_ID,
  getgroups: () => [USER_ID],
  umask: (mask?: unknown) => (mask === undefined ? 0o022 : refuseApi('process.umask with a mask')),
  hasUncaughtExceptionCaptureCallback: () => false,
}

Object.defineProperty(process, 'env', ENV_PROPERTY)
Object.defineProperty(process, 'config', lazyMember('config', 'process.config', true, buildConfig))

// The host's `process` cannot serve as the list: its members depend on how it was started.
const REFUSED_FUNCTIONS = `assert chdir dlopen initgroups kill loadEnvFile openStdin reallyExit setegid seteuid setgid
  setgroups setuid setUncaughtExceptionCaptureCallback`
const REFUSED_VALUES = 'debugPort moduleLoadList report stdin'

for (const name of REFUSED_FUNCTIONS.split(/\s+/)) Reflect.set(process, name, createRefusingStub(`process.${name}`))
for (const name of REFUSED_VALUES.split(' '))
  Object.defineProperty(process, name, { configurable: true, get: () => refuseApi(`process.${name}`) })
