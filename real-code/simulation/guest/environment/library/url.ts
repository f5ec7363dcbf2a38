/** `URL`, `URLSearchParams` and `node:url`, backed by Node's own. */
import type * as NodeUrl from 'node:url'
import { completeClass, lazyMember, running } from '../core.js'
import { bridgeFunctions, callHost, hostModule, tryHost } from './bridge.js'

const host = hostModule<typeof NodeUrl>('url')
/** The key of the wrapped object. It is not private, so that `deepStrictEqual` compares it. */
const NATIVE = Symbol('native')

type Members = Record<string, (...args: unknown[]) => Iterable<unknown>>

export class URLSearchParams {
  [NATIVE]: NodeUrl.URLSearchParams

  constructor(init?: string) {
    this[NATIVE] = tryHost(() => new host.URLSearchParams(init))
  }

  get size(): number {
    return this[NATIVE].size
  }

  get [Symbol.toStringTag](): string {
    return 'URLSearchParams'
  }

  *entries(): Generator<[string, string]> {
    for (const [name, value] of this[NATIVE]) yield [name, value]
  }

  *keys(): Generator<string> {
    for (const name of this[NATIVE].keys()) yield name
  }

  *values(): Generator<string> {
    for (const value of this[NATIVE].values()) yield value
  }

  [Symbol.iterator](): Generator<[string, string]> {
    return this.entries()
  }

  forEach(callback: (value: string, name: string, params: this) => void, self?: unknown): void {
    for (const [name, value] of this) callback.call(self, value, name, this)
  }
}

for (const name of ['append', 'delete', 'get', 'getAll', 'has', 'set', 'sort', 'toString'])
  Reflect.set(URLSearchParams.prototype, name, function (this: { [NATIVE]: Members }, ...args: unknown[]) {
    return callHost(() => this[NATIVE][name]!(...args))
  })

export class URL {
  readonly [NATIVE]: NodeUrl.URL
  #searchParams: URLSearchParams | undefined
  declare href: string
  declare protocol: string
  declare host: string
  declare hostname: string
  declare port: string
  declare username: string
  declare password: string
  declare origin: string
  declare hash: string

  constructor(input: unknown, base?: unknown) {
    this[NATIVE] = tryHost(() => new host.URL(input as string, base as string))
  }

  static canParse(input: unknown, base?: unknown): boolean {
    return URL.parse(input, base) !== null
  }

  static parse(input: unknown, base?: unknown): URL | null {
    try {
      return new URL(input, base)
    } catch {
      return null
    }
  }

  get searchParams(): URLSearchParams {
    this.#searchParams ??= Object.assign(new URLSearchParams(), { [NATIVE]: this[NATIVE].searchParams })
    return this.#searchParams
  }

  get [Symbol.toStringTag](): string {
    return 'URL'
  }

  toString(): string {
    return this.href
  }

  toJSON(): string {
    return this.href
  }
}

for (const name of 'href origin protocol username password host hostname port pathname search hash'.split(' '))
  Object.defineProperty(URL.prototype, name, {
    configurable: true,
    enumerable: true,
    get(this: URL) {
      return Reflect.get(this[NATIVE], name)
    },
    set(this: URL, value: unknown) {
      tryHost(() => Object.assign(this[NATIVE], { [name]: value }))
    },
  })

const unwrap = (url: unknown) => (url instanceof URL ? url[NATIVE] : url) as NodeUrl.URL

completeClass(URL, host.URL, 'URL')
completeClass(URLSearchParams, host.URLSearchParams, 'URLSearchParams')

const callLegacy = <T>(action: () => T): T => callHost(() => running.host.withoutDeprecationWarnings(action))

const HostUrl = Reflect.get(host, 'Url') as new () => Members

/** The class of the legacy API. */
function Url(this: object): void {
  Object.assign(this, new HostUrl())
}

const legacyUrlOf = (fields: unknown): object => Object.setPrototypeOf(fields, Url.prototype)

Object.assign(Url.prototype, {
  parse(this: object, ...args: unknown[]): object {
    return Object.assign(
      this,
      callLegacy(() => new HostUrl().parse!(...args)),
    )
  },
  format(this: NodeUrl.UrlObject): string {
    return callHost(() => host.format(this))
  },
  resolve(this: NodeUrl.UrlObject, relative: string): string {
    return callLegacy(() => host.resolve(host.format(this), relative))
  },
})

completeClass(Url, HostUrl, 'url.Url', 'url')

export const urlModule = {
  URL,
  URLSearchParams,
  Url,
  ...bridgeFunctions(host, ['domainToASCII', 'domainToUnicode']),
  resolve: (from: string, to: string) => callLegacy(() => host.resolve(from, to)),
  parse: (url: unknown, ...rest: [boolean]) =>
    url instanceof Url ? url : legacyUrlOf(callLegacy(() => host.parse(url as string, ...rest))),
  urlToHttpOptions: (url: unknown) => callHost(() => host.urlToHttpOptions(unwrap(url))),
  format: (url: unknown, options?: object) => callLegacy(() => host.format(unwrap(url), options)),
  // Paths are POSIX paths on every machine, and the working directory is the root.
  fileURLToPath: (url: unknown) => callHost(() => host.fileURLToPath(unwrap(url), { windows: false })),
  pathToFileURL: (path: string) =>
    new URL(tryHost(() => host.pathToFileURL(path.startsWith('/') ? path : `/${path}`, { windows: false }).href)),
}

Object.defineProperty(
  urlModule,
  'URLPattern',
  lazyMember('URLPattern', 'url.URLPattern', true, () => require('./url-pattern.js').URLPattern),
)
