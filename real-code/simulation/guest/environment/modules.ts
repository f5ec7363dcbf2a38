/**
 * Lazy access to the library of web APIs and `node:` modules. Each node evaluates the parts that it uses for itself, so
 * their classes and state are its own.
 */
import type NodePath from 'node:path'
import * as core from './core.js'
import type * as PureModules from './library/pure-modules.js'
import { exportsOfNative } from './native-package.js'
import { NodeSourceLoader, SOURCE_MODULES } from './node-source/loader.js'
import { refuseNative, refuseUnbundled, refuseUse } from './refusals.js'
import { running } from './running.js'
import { captureFrames } from './stack.js'
import { addStandIns, refuseOtherMembers } from './stand-ins.js'

type Exports = Record<string, unknown>

/** For each simulated `node:` module, the part and the export that implement it. */
const MODULES: Readonly<Record<string, readonly [part: string, name: string]>> = {
  assert: ['assert', 'assertModule'],
  'assert/strict': ['assert', 'strictAssertModule'],
  async_hooks: ['async-hooks', 'asyncHooksModule'],
  buffer: ['buffer', 'bufferModule'],
  crypto: ['crypto', 'cryptoModule'],
  diagnostics_channel: ['diagnostics-channel', 'diagnosticsChannelModule'],
  'dns/promises': ['dns', 'dnsPromisesModule'],
  fs: ['fs', 'fsModule'],
  'fs/promises': ['fs', 'fsPromisesModule'],
  http: ['http', 'httpModule'],
  https: ['http', 'httpsModule'],
  os: ['os', 'osModule'],
  path: ['path', 'pathModule'],
  'path/posix': ['path', 'pathModule'],
  'path/win32': ['path', 'win32PathModule'],
  perf_hooks: ['performance', 'perfHooksModule'],
  process: ['process', 'process'],
  querystring: ['querystring', 'querystringModule'],
  'stream/consumers': ['stream-consumers', 'streamConsumersModule'],
  string_decoder: ['string-decoder', 'stringDecoderModule'],
  timers: ['timers', 'timersModule'],
  'timers/promises': ['timers', 'timersPromisesModule'],
  url: ['url', 'urlModule'],
  util: ['node-util', 'utilModule'],
  'util/types': ['node-util', 'utilTypesModule'],
  zlib: ['zlib', 'zlibModule'],
}

/** Loading these would change the host, print a warning or fail in a thread, so their members are unknown. */
const UNINSPECTED = /^(_|(domain|ffi|inspector|repl|sea|sqlite|test|trace_events|wasi)\b)/
/** Modules whose part adds the stand-ins itself. */
const COMPLETE = new Set(['fs/promises', 'process'])

export const nodeSource = new NodeSourceLoader({ loadPart, requireModule })

export function loadPart(name: string): Exports {
  const id = `./${name}.js`
  const { scope, host } = running
  if (!scope.modules.has(id)) {
    const module = { exports: {} as Exports }
    host.libraryPart(name)(module, requireFromPart)
    // The bundler renames some classes, to `_URL` or `Buffer2` for example.
    for (const [key, value] of Object.entries(module.exports))
      if (typeof value === 'function' && value.name !== key && value.name.includes(key))
        Object.defineProperty(value, 'name', { value: key })
    scope.modules.set(id, module.exports)
  }
  return scope.modules.get(id) as Exports
}

/** Besides its own parts, the library imports built-in modules and the internal modules of Node's source. */
function requireFromPart(id: string): unknown {
  if (id === '../core.js') return core
  if (id.startsWith('node:internal/')) return nodeSource.load(id.slice('node:'.length))
  return id.startsWith('./') ? loadPart(id.slice(2, -3)) : requireModule(id)
}

function createModule(name: string): unknown {
  if (SOURCE_MODULES.test(name)) return nodeSource.load(name)
  if (name === 'sys') return requireModule('util')
  if (UNINSPECTED.test(name)) return refuseOtherMembers(name === 'domain' ? { active: null } : {}, name)
  const members = Object.hasOwn(MODULES, name)
    ? (loadPart(MODULES[name]![0])[MODULES[name]![1]] as object)
    : (loadPart('pure-modules') as typeof PureModules).pureMembersOf(name)
  if (name === 'module') Object.assign(members, { createRequire: () => requireModule })
  return COMPLETE.has(name) ? members : addStandIns(members, running.host.builtin(name) as object, name, name)
}

const moduleNotFound = (id: string): Error =>
  Object.assign(new Error(`Cannot find module '${id}'`), { code: 'MODULE_NOT_FOUND' })

/** A JSON file, such as the manifest in which one package looks up the version of another. */
function packageDataOf(id: string): unknown {
  if (!id.endsWith('.json') || id.startsWith('.')) return undefined
  const { host, scope } = running
  const path = id.startsWith('/') ? id : `/node_modules/${id}`
  const entry = host.readFile(path)
  // Packages find the manifest of a module by trying each folder above it.
  if (
    path === id &&
    (entry === undefined ? host.probeFile(path, captureFrames()) === undefined : entry.kind === 'missing')
  )
    throw moduleNotFound(id)
  if (entry?.kind !== 'file') return undefined
  if (!scope.modules.has(path)) scope.modules.set(path, JSON.parse(Buffer.from(entry.bytes, 'latin1').toString()))
  return scope.modules.get(path)
}

function hasherNamed(id: string): unknown {
  const { host, scope } = running
  const key = `native ${id}`
  const native = scope.modules.has(key) ? undefined : host.findHasher(id, captureFrames)
  if (native !== undefined) scope.modules.set(key, exportsOfNative(native, id))
  return scope.modules.get(key)
}

/** The `require` of the program, for the imports that the bundler left external. */
export function requireModule(id: string): unknown {
  const { imports = {} } = running.scope
  const path = String(id).startsWith('file:///') ? decodeURIComponent(String(id).slice('file://'.length)) : String(id)
  const key = path.startsWith('/') ? (running.host.builtin('path') as typeof NodePath).posix.normalize(path) : id
  if (Object.hasOwn(imports, key)) return imports[key]!()
  const data = packageDataOf(String(id))
  if (data !== undefined) return data
  const kind = running.host.classifyImport(id, captureFrames)
  const hasher = kind === 'builtin' || kind.startsWith('missing') ? undefined : hasherNamed(String(id))
  if (hasher !== undefined) return hasher
  const own = kind === 'computed' ? running.host.findProjectModule(String(id), captureFrames) : undefined
  if (own !== undefined && Object.hasOwn(imports, own)) return imports[own]!()
  switch (kind) {
    case 'missing':
      throw moduleNotFound(id)
    case 'missing-esm':
      throw Object.assign(new Error(`Cannot find package '${id}'`), { code: 'ERR_MODULE_NOT_FOUND' })
    case 'ambiguous':
      return refuseUse(`${id} is installed, but the bundler cannot resolve it for every file that imports it`, id)
    case 'native':
      return refuseNative(`the native module ${id} is not simulated`, id)
    case 'computed':
      return refuseUnbundled(id)
    case 'builtin': {
      const [name, { modules }] = [id.replace(/^node:/, ''), running.scope]
      if (!modules.has(name)) modules.set(name, createModule(name))
      return modules.get(name)
    }
  }
}
requireModule.resolve = (id: string) => {
  const kind = running.host.classifyImport(id, captureFrames)
  if (kind === 'builtin') return id
  const folder = running.host.readFile(`/node_modules/${id}`)
  // Packages test whether an optional one is installed in this way.
  if (kind !== 'missing' && folder?.kind === 'folder' && folder.names !== undefined) return `/node_modules/${id}`
  // Loggers name their transports in this way. Loading a package that is not bundled is still refused.
  if (kind === 'computed' && /^[@\w]/.test(id)) return `/node_modules/${id}`
  return kind === 'missing' ? requireModule(id) : refuseUse('require.resolve is not simulated', id)
}
Object.defineProperty(requireModule, 'main', {
  get() {
    // Roles have no main module, but code still reads its path to find the root of the project.
    const filename = running.host.mainPath ?? `${process.cwd().replace(/\/$/, '')}/faultline`
    const path = (running.host.builtin('path') as typeof NodePath).posix.dirname(filename)
    return { id: '.', path, filename, children: [], paths: ['/node_modules'], parent: null }
  },
})
Object.freeze(requireModule)
