/** The globals that Node adds to the language. Each is simulated, or has a stand-in, and is created on first use by each node. */
import { loadPart, nodeSource } from './modules.js'
import { running } from './running.js'
import { globalStandIn } from './stand-ins.js'

/** The globals that each part of the library exports. */
const IN_LIBRARY: Readonly<Record<string, string>> = {
  buffer: 'Buffer atob btoa',
  fetch: 'fetch',
  headers: 'Headers',
  'http-classes': 'Request Response',
  metrics: 'PerformanceObserver',
  performance: 'performance',
  process: 'process',
  'structured-clone': 'structuredClone',
  text: 'TextDecoder TextEncoder',
  url: 'URL URLSearchParams',
  'url-pattern': 'URLPattern',
  'web-crypto': 'crypto',
  'web-storage': 'localStorage sessionStorage',
}

/** The globals that each module of Node's source exports. */
const IN_NODE_SOURCE: Readonly<Record<string, string>> = {
  'internal/abort_controller': 'AbortController AbortSignal',
  'internal/event_target': 'CustomEvent Event EventTarget',
  'internal/navigator': 'Navigator navigator',
  'internal/per_context/domexception': 'DOMException QuotaExceededError',
  'internal/webstreams/encoding': 'TextDecoderStream TextEncoderStream',
  'internal/webstreams/queuingstrategies': 'ByteLengthQueuingStrategy CountQueuingStrategy',
  'internal/webstreams/readablestream':
    'ReadableByteStreamController ReadableStream ReadableStreamBYOBReader ReadableStreamBYOBRequest ' +
    'ReadableStreamDefaultController ReadableStreamDefaultReader',
  'internal/webstreams/transformstream': 'TransformStream TransformStreamDefaultController',
  'internal/webstreams/writablestream': 'WritableStream WritableStreamDefaultController WritableStreamDefaultWriter',
}

function defineLazyGlobal(name: string, create: () => unknown): void {
  const key = `globalThis.${name}`
  Object.defineProperty(globalThis, name, {
    configurable: true,
    get() {
      const { modules } = running.scope
      return modules.get(key) ?? modules.set(key, create()).get(key)
    },
    set(value) {
      Object.defineProperty(globalThis, name, { value, writable: true })
    },
  })
}

export function installNodeGlobals(): void {
  for (const [part, names] of Object.entries(IN_LIBRARY))
    for (const name of names.split(' ')) defineLazyGlobal(name, () => loadPart(part)[name])
  for (const [id, names] of Object.entries(IN_NODE_SOURCE))
    for (const name of names.split(' ')) defineLazyGlobal(name, () => nodeSource.load(id)[name])
  for (const name of running.host.globalClassNames)
    if (!(name in globalThis)) defineLazyGlobal(name, () => globalStandIn(name))
}
