/** A `process` that is the same on every machine. */
import type * as NodeModule from 'node:module'
import type * as NodeStream from 'node:stream'
import {
  addStandIn,
  addStandIns,
  copyData,
  createRefusingStub,
  lazyMember,
  nextTick,
  perNode,
  refuseApi,
  running,
} from '../core.js'
import { hostModule } from './bridge.js'
import { processMetrics } from './metrics.js'
import { ENV_PROPERTY } from './variables.js'

const host = hostModule<NodeJS.Process>('process')

const USER_ID = 1000
const pid = perNode(() => 2 + (running.node.randomUint32() % 32_000))

function hrtime([seconds, nanoseconds]: [number, number] = [0, 0]): [number, number] {
  const elapsed = hrtime.bigint() - BigInt(seconds) * 1_000_000_000n - BigInt(nanoseconds)
  return [Number(elapsed / 1_000_000_000n), Number(elapsed % 1_000_000_000n)]
}
hrtime.bigint = (): bigint => BigInt(Math.round(running.node.uptime() * 1e6))

const EMITTER_METHODS = `addListener emit eventNames getMaxListeners listenerCount listeners off on once prependListener
  prependOnceListener rawListeners removeAllListeners removeListener setMaxListeners`

/** Only the program emits events here. Most programs never listen, and so need not load `node:events`. */
const LISTENER_METHODS = Object.fromEntries(
  EMITTER_METHODS.split(/\s+/).map((name) => [
    name,
    function (this: object | undefined, ...args: unknown[]): unknown {
      return Reflect.apply(require('node:events').prototype[name], this ?? process, args)
    },
  ]),
)

function returnThis<T>(this: T): T {
  return this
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
    writableHighWaterMark: 65_536,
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
    destroy: returnThis,
    setDefaultEncoding: returnThis,
  }
  return addStandIns(stream, hostModule<typeof NodeStream>('stream').Writable.prototype, `process.${name}`)
}

/** The options with which Node was built describe the host. */
function buildConfig(): object {
  const { target_defaults, variables } = host.config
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

function changeReference(target: unknown, method: 'ref' | 'unref'): void {
  const change: unknown = Object(target)[Symbol.for(`nodejs.${method}`)] ?? Object(target)[method]
  if (typeof change === 'function') change.call(target)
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
  features: { ...copyData(host.features), inspector: false, typescript: false },
  title: 'node',
  platform: 'linux',
  arch: 'x64',
  // The engine and much of the library are the host's.
  release: copyData(host.release),
  version: host.version,
  versions: copyData(host.versions),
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
  ref: (target: unknown) => changeReference(target, 'ref'),
  unref: (target: unknown) => changeReference(target, 'unref'),
  // Nothing is ever collected, and a process ends only in a crash.
  finalization: { register(): void {}, registerBeforeExit(): void {}, unregister(): void {} },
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

/** Private members, and those that the host has only because of how it was started. */
const NOT_SIMULATED =
  /^(_|(channel|connected|disconnect|mainModule|permission|send|\w+Deprecation|\w+ProcessWarnings)$)/
/** Reading these on the host would open its standard input, or load its reporter. */
for (const name of ['report', 'stdin'])
  Object.defineProperty(process, name, { configurable: true, get: () => refuseApi(`process.${name}`) })

for (const name of Object.keys(host))
  if (!(name in process || NOT_SIMULATED.test(name))) addStandIn(process, host, name, `process.${name}`)
