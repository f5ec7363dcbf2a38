/** Recent globals and modules of Node, for comparison with it. */
import assert from 'node:assert'
import { AsyncLocalStorage } from 'node:async_hooks'
import crypto from 'node:crypto'
import { tracingChannel } from 'node:diagnostics_channel'
import { createServer } from 'node:http'
import { availableParallelism } from 'node:os'
import { matchesGlob } from 'node:path'
import { scheduler } from 'node:timers/promises'
import url from 'node:url'
import util from 'node:util'
import zlib from 'node:zlib'
import { nextTurn, orderOf, outcomeOf } from './outcome.mjs'

const storage = {
  storageOptions() {
    const tenant = new AsyncLocalStorage({ defaultValue: 'public', name: 'tenant' })
    const read = () => String(tenant.getStore())
    return [tenant.name, read(), tenant.run('a', read), tenant.run('a', () => tenant.exit(read)), read()]
  },
  storageScope() {
    const tenant = new AsyncLocalStorage()
    const within = () => {
      using _ = tenant.withScope('a')
      return tenant.getStore()
    }
    return [within(), tenant.getStore()]
  },
  async storageEntered() {
    const [early, late] = [new AsyncLocalStorage(), new AsyncLocalStorage()]
    await (async () => {
      early.enterWith(1)
      await null
      late.enterWith(2)
    })()
    return [early.getStore(), late.getStore()]
  },
  async storageInThenable() {
    const tenant = new AsyncLocalStorage()
    // biome-ignore lint/suspicious/noThenProperty: the subject of the test
    const thenable = { then: (resolve) => resolve(tenant.getStore() ?? 'none') }
    return [await tenant.run('a', async () => await thenable), await tenant.run('a', () => thenable)]
  },
  storageDisabled() {
    const tenant = new AsyncLocalStorage()
    const later = tenant.run('a', () => nextTurn().then(() => tenant.getStore()))
    tenant.disable()
    return later
  },
}

const { locks } = navigator
const hold = (log, name, options) =>
  locks.request('l', options ?? {}, async (lock) => {
    log(`${name} ${lock?.mode}`)
    return await name
  })

const locking = {
  lockOfValue: () => orderOf((log) => locks.request('l', ({ name }) => log(name))),
  locksExclude: () =>
    orderOf((log) => Promise.all([hold(log, 'a'), hold(log, 'b'), locks.request('l', () => log('c')), hold(log, 'd')])),
  locksAreShared: () =>
    orderOf((log) => Promise.all(['shared', 'shared', 'exclusive', 'shared'].map((mode, i) => hold(log, i, { mode })))),
  lockIfAvailable: () => orderOf((log) => Promise.all([0, 1].map((i) => hold(log, i, { ifAvailable: true })))),
  lockOfFailure: async () => [
    await orderOf(() => locks.request('thrown', () => JSON.parse('{'))),
    await orderOf((log) =>
      Promise.all([outcomeOf(() => locks.request('l', async () => JSON.parse('{'))), hold(log, 'b')]),
    ),
  ],
  lockIsStolen: () =>
    orderOf((log) =>
      Promise.all([outcomeOf(() => locks.request('l', nextTurn)), hold(log, 'b'), hold(log, 'thief', { steal: true })]),
    ),
  lockIsAbandoned: () =>
    orderOf((log) => {
      const controller = new AbortController()
      const all = [hold(log, 'a'), outcomeOf(() => hold(log, 'b', { signal: controller.signal })), hold(log, 'c')]
      controller.abort()
      return Promise.all(all)
    }),
  async lockQuery() {
    const requests = [locks.request('l', nextTurn), locks.request('l', { mode: 'shared' }, () => {})]
    const { held, pending } = await locks.query()
    await Promise.all(requests)
    return [held, pending].map((list) => list.filter(({ name }) => name === 'l').map(({ mode }) => mode))
  },
}

const processAndTimers = {
  version: () => [process.version, process.versions.v8, process.release.name, navigator.userAgent],
  machine: () => [
    navigator.hardwareConcurrency === availableParallelism(),
    navigator.language,
    navigator instanceof Navigator,
  ],
  removedMembers: () =>
    [process.assert, util.isBuffer, util.isString, globalThis.EventSource].map((each) => typeof each),
  misspeltGlobal: () => outcomeOf(() => URLPatern),
  async timersAsResources() {
    let firings = 0
    {
      using _timeout = setTimeout(() => firings++, 1)
      using _interval = setInterval(() => firings++, 1)
      using _immediate = setImmediate(() => firings++)
    }
    await scheduler.wait(2)
    await scheduler.yield()
    return firings
  },
  references() {
    using timer = setTimeout(() => {}, 1)
    return ['unref', 'ref'].map((name) => process[name](timer) ?? timer.hasRef())
  },
  finalization: () => process.finalization.unregister({}),
  async serverAsResource() {
    const server = createServer()
    {
      await using _ = server
      await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
    }
    return server.listening
  },
  measures() {
    const marks = [performance.mark('a', { startTime: 2 }), performance.mark('b', { startTime: 7, detail: 1 })]
    const measures = [performance.measure('m', 'a', 'b'), performance.measure('n', { end: 'b', duration: 1 })]
    const names = performance.getEntries().map(({ name }) => name)
    performance.clearMarks('a')
    const classes = [
      marks[0] instanceof PerformanceMark,
      marks[0] instanceof PerformanceEntry,
      performance instanceof Performance,
    ]
    return [marks, measures, names, classes, performance.getEntriesByType('mark').length]
  },
}

const web = {
  urlPattern() {
    const pattern = new URLPattern({ pathname: '/orders/:id(\\d+)' })
    const match = pattern.exec(new URL('http://shop/orders/7?a'))
    return [
      match.pathname,
      match.search.input,
      pattern.test('/orders/x', 'http://shop'),
      pattern.pathname,
      url.URLPattern === URLPattern,
    ]
  },
  invalidUrlPattern: () => outcomeOf(() => new URLPattern('(')),
  urls() {
    const query = new URLSearchParams('k=1&k=2')
    query.delete('k', '2')
    return [URL.parse('/a'), URL.parse('/a', 'http://b'), URL.canParse('a:'), query.size, query.has('k', '2')]
  },
  responses: async () => [
    [...(await new Response('hi').bytes())],
    await Response.json([1]).json(),
    new Headers({ 'set-cookie': 'k=v' }).getSetCookie(),
  ],
  exceptions() {
    const error = new QuotaExceededError('full', { quota: 1 })
    return [error.name, error.quota, error instanceof DOMException, DOMException.ABORT_ERR, Reflect.ownKeys(error)]
  },
  clonedException() {
    const error = new DOMException('gone', 'AbortError')
    const [alone, { list }] = [structuredClone(error), structuredClone({ list: [error] })]
    return [alone, list[0]].map((copy) => [copy.name, copy.message, copy instanceof DOMException])
  },
  clonedQuota() {
    const { name, quota, requested } = structuredClone(new QuotaExceededError('full', { quota: 1 }))
    return [name, quota, requested]
  },
  optionsOfUuid: () => outcomeOf(() => crypto.randomUUIDv7(1).length),
  uncloneable() {
    const values = [
      Temporal.Duration.from('P1D'),
      new URL('a:'),
      { query: new URLSearchParams() },
      new Headers(),
      new Response(),
    ]
    values.push(new ReadableStream(), new AbortController().signal, new Event('a'), new TextEncoder(), new WeakRef({}))
    return Promise.all(values.map((value) => outcomeOf(() => typeof structuredClone(value))))
  },
  classesWithoutInstances: () => [
    WebSocket.CLOSED,
    typeof Blob.prototype.text,
    typeof FormData.prototype.nothing,
    {} instanceof File,
  ],
}

const functions = {
  uuidVersion7() {
    const id = crypto.randomUUIDv7()
    const ageMs = Date.now() - Number.parseInt(id.replace('-', '').slice(0, 12), 16)
    return [
      /^[\da-f]{8}-[\da-f]{4}-7[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/.test(id),
      ageMs >= 0 && ageMs < 60_000,
      id === crypto.randomUUIDv7(),
    ]
  },
  hashes() {
    const cost = { parallelism: 1, tagLength: 4, memory: 8, passes: 1 }
    return [crypto.hash('md5', 'k'), crypto.argon2Sync('argon2i', { message: 'k', nonce: 'eight by', ...cost }).toHex()]
  },
  async cryptoClasses() {
    const { subtle } = globalThis.crypto
    const key = await subtle.importKey('raw', Uint8Array.of(1), { name: 'HMAC', hash: 'SHA-1' }, true, ['verify'])
    return [key instanceof CryptoKey, String(key), subtle instanceof SubtleCrypto, globalThis.crypto instanceof Crypto]
  },
  assertions: async () => [
    await outcomeOf(() => assert.partialDeepStrictEqual([1, 2, 3], [2])),
    await outcomeOf(() => assert.partialDeepStrictEqual({}, { a: 1 })),
    await outcomeOf(() => assert.deepStrictEqual(Temporal.PlainTime.from('01:00'), Temporal.PlainTime.from('02:00'))),
  ],
  utilities: () => [
    util.diff(['a'], ['b']),
    new util.MIMEType('Text/HTML; a=1').params.get('a'),
    matchesGlob('x.ts', '*.{js,ts}'),
  ],
  callSites: () =>
    util
      .getCallSites(1)
      .map(({ functionName, lineNumber, scriptName }) => [functionName, lineNumber, scriptName.split('/').at(-1)]),
  compression: () => [String(zlib.zstdDecompressSync(zlib.zstdCompressSync('text'))), zlib.crc32('text')],
  tracing: () => tracingChannel('orders').traceSync((n) => n + 1, {}, undefined, 1),
}

export const main = () => ({ ...storage, ...locking, ...processAndTimers, ...web, ...functions })
