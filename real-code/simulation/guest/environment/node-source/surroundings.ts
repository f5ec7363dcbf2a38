/** What the modules of Node's source get in place of its native bindings, and of its modules that reach the machine. */
import type * as NodeOs from 'node:os'
import type * as NodeUtil from 'node:util'
import type * as NodeZlib from 'node:zlib'
import { isPromisePending } from '../promises.js'
import { createRefusingStub } from '../refusals.js'
import { type AsyncContext, running } from '../running.js'
import { globalStandIn } from '../stand-ins.js'
import { enqueueMicrotask, nextTick } from '../tasks.js'
import { TIMER_FUNCTIONS } from '../timers.js'

export type NodeExports = Record<string, unknown>

/** The simulated modules, which in turn import modules of Node's source. */
export interface Library {
  loadPart(name: string): NodeExports
  requireModule(id: string): unknown
}

type Providers = Readonly<Record<string, (library: Library) => NodeExports>>

const hostUtil = () => running.host.builtin('util') as typeof NodeUtil
const hostProcess = () => running.host.builtin('process') as NodeJS.Process
const inspect = (...args: [unknown]): string => hostUtil().inspect(...args)

// The program may replace this.
const NativeRegExp = RegExp
const PENDING = 0
const TRANSFER_SYMBOLS = { kDeserialize: Symbol(), kTransfer: Symbol(), kTransferList: Symbol() }

/** Streams need only `nextTick`, so the whole simulated `process` is loaded on demand. */
export function createProcess({ loadPart }: Library): object {
  return {
    __proto__: new Proxy({}, { get: (_, key: string) => (loadPart('process').process as NodeExports)[key] }),
    nextTick,
    platform: 'linux',
    get versions() {
      return hostProcess().versions
    },
  }
}

export const REPLACED_MODULES: Providers = {
  'internal/async_hooks': () => ({ enabledHooksExist: () => false }),
  'internal/blob': () => ({ Blob: globalStandIn('Blob'), isBlob: () => false }),
  'internal/buffer': ({ loadPart }) => ({
    FastBuffer: Reflect.get(loadPart('buffer').Buffer as object, Symbol.species),
  }),
  'internal/encoding': ({ loadPart }) => loadPart('text'),
  'internal/options': () => ({ getOptionValue: (flag: string) => flag === '--async-context-frame' }),
  'internal/perf/utils': () => ({ now: () => running.node.uptime() }),
  'internal/process/per_thread': () => ({ platform: 'linux', arch: 'x64', version: hostProcess().version }),
  'internal/process/task_queues': () => ({ queueMicrotask: enqueueMicrotask }),
  'internal/util/debuglog': () => ({ debuglog: () => () => {} }),
  'internal/util/inspect': () => ({ inspect, format: (...args: unknown[]) => hostUtil().format(...args) }),
  'internal/v8/startup_snapshot': () => ({ namespace: { isBuildingSnapshot: () => false } }),
  'internal/worker': () => ({ threadId: 0 }),
  'internal/worker/io': () => ({ MessageChannel: createRefusingStub('MessageChannel') }),
  'internal/worker/js_transferable': () => ({
    ...TRANSFER_SYMBOLS,
    markTransferMode() {},
    structuredClone: (value: unknown) => structuredClone(value),
  }),
  timers: () => TIMER_FUNCTIONS,
  util: () => ({ inspect }),
  // Node matches some patterns in a second context, so that they do not change `RegExp.$1`.
  vm: () => ({ runInNewContext: () => ({ RegExp: NativeRegExp }) }),
}

export const BINDINGS: Providers = {
  async_context_frame: () => ({
    getContinuationPreservedEmbedderData: () => running.context,
    setContinuationPreservedEmbedderData(context: AsyncContext) {
      running.context = context
    },
  }),
  buffer: () => ({
    copyArrayBuffer: (to: ArrayBuffer, toOffset: number, from: ArrayBuffer, fromOffset: number, length: number) =>
      new Uint8Array(to).set(new Uint8Array(from, fromOffset, length), toOffset),
  }),
  config: () => ({ getDefaultLocale: () => 'en-US' }),
  constants: () => ({
    os: (running.host.builtin('os') as typeof NodeOs).constants,
    get zlib() {
      return (running.host.builtin('zlib') as typeof NodeZlib).constants
    },
  }),
  locks: ({ loadPart }) => loadPart('locks'),
  os: () => ({ getAvailableParallelism: () => 1 }),
  string_decoder: () => ({ encodings: [] }),
  types: () => ({ ...hostUtil().types }),
  util: () => ({
    constants: { kPending: PENDING },
    privateSymbols: {},
    getPromiseDetails: (promise: Promise<unknown>) => (isPromisePending(promise) ? [PENDING] : []),
    getSharedArrayBufferGrowable: (buffer: SharedArrayBuffer) => buffer.growable,
  }),
}
