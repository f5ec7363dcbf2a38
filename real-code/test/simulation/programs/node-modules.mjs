// Uses of `node:` modules whose results must be the same in the sandbox and in Node.
// biome-ignore-all lint/suspicious/useIsArray: checks that an array belongs to this context
import assert from 'node:assert'
import strict from 'node:assert/strict'
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'
import * as crypto from 'node:crypto'
import { channel, tracingChannel } from 'node:diagnostics_channel'
import EventEmitter, { errorMonitor, on, once } from 'node:events'
import path from 'node:path'
import { performance as hooksPerformance } from 'node:perf_hooks'
import querystring from 'node:querystring'
import { Readable, Transform, Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { StringDecoder } from 'node:string_decoder'
import timers from 'node:timers'
import { setInterval as every, setImmediate as nextTurn, setTimeout as wait } from 'node:timers/promises'
import url from 'node:url'
import util from 'node:util'
import { gunzip, gzipSync } from 'node:zlib'

const failure = async (action) => {
  try {
    return ['no error', await action()]
  } catch (error) {
    return [error.name, error.code ?? null, error instanceof Error, error instanceof assert.AssertionError]
  }
}

export const main = () => ({
  async timers() {
    const controller = new AbortController()
    const aborted = failure(() => wait(60_000, 'late', { signal: controller.signal }))
    const ticks = []
    for await (const tick of every(1, 'tick')) if (ticks.push(tick) === 2) break
    controller.abort()
    const promisified = await util.promisify(setTimeout)(1, 'promisified')
    return [
      await wait(1, 'value'),
      await nextTurn('turn'),
      await aborted,
      ticks,
      promisified,
      timers.setTimeout === setTimeout,
    ]
  },
  async AsyncLocalStorage() {
    const [storage, other, log] = [new AsyncLocalStorage(), new AsyncLocalStorage(), []]
    const note = (where) => log.push([where, storage.getStore() ?? null, other.getStore() ?? null])
    const shared = wait(1)
    const task = async () => {
      process.nextTick(note, 'tick')
      queueMicrotask(() => note('microtask'))
      await shared
      note('shared promise')
      // biome-ignore lint/suspicious/noThenProperty: a thenable
      await { then: (resolve) => resolve(note('thenable')) }
      await new Promise((resolve) => setImmediate(() => resolve(note('immediate'))))
      storage.exit(note, 'exit')
      return AsyncResource.bind(() => note('bound'))
    }
    const bound = await Promise.all([storage.run('a', task), other.run('o', () => storage.run('b', task))])
    note('outside')
    for (const callback of bound) callback()
    return log
  },
  async events() {
    const [emitter, log] = [new EventEmitter(), []]
    emitter.on(errorMonitor, (error) => log.push(`monitor ${error.message}`))
    const [first, iterator] = [once(emitter, 'x'), on(emitter, 'x')]
    emitter.emit('x', 1, 2)
    emitter.emit('x', 3)
    emitter.emit('error', new RangeError('broken'))
    const ending = await failure(async () => {
      for await (const args of iterator) log.push(args)
    })
    const aborted = await failure(() => once(emitter, 'x', { signal: AbortSignal.abort() }))
    const unheard = await failure(() => emitter.emit('error', new TypeError('unheard')))
    return [await first, log, ending, aborted, unheard, emitter.listenerCount('x'), emitter.constructor.name]
  },
  async util() {
    function Legacy() {
      EventEmitter.call(this)
    }
    util.inherits(Legacy, EventEmitter)
    const double = util.promisify(util.callbackify(async (x) => 2 * x))
    const custom = { [util.inspect.custom]: () => 'custom' }
    return [
      util.format('%s has %d %j', 'a', 2, { b: 1 }, new Map([[1, new Set([2n])]]), Buffer.from('hi')),
      [util.inspect({ custom, date: new Date(0) }), util.isDeepStrictEqual([new Map()], [new Map()])],
      [await double(2), new Legacy() instanceof EventEmitter, util.types.isPromise(double(1))],
    ]
  },
  assert: () =>
    Promise.all(
      [
        () => assert(0),
        () => assert.equal(1, '1'),
        () => strict.equal(1, '1'),
        () => strict.deepEqual({ a: [new Set([1])] }, { a: [new Set([1])] }),
        () => strict.deepEqual(new URL('http://a'), new URL('http://b')),
        () => assert.ok(false, new RangeError('own')),
        () => assert.throws(() => null.field, TypeError),
        () => assert.throws(() => null.field, RangeError),
        () => assert.throws(() => {}),
        () => assert.rejects(Promise.reject(new Error('a')), { message: 'a' }),
        () => assert.rejects(async () => {}),
        () => assert.doesNotReject(Promise.reject(new Error('a'))),
      ].map(failure),
    ),
  'paths and URLs': async () => [
    [path.posix.join('a', '..', 'b/'), path.posix.relative('/a/b', '/a/c'), path.posix.parse('/a/b.ts')],
    [path.posix.parse('a') instanceof Object, await failure(() => path.join(1))],
    [
      querystring.parse('a=1&a=2&b=%20'),
      querystring.parse('a&a').a instanceof Array,
      querystring.stringify({ a: [1] }),
    ],
    [url.parse('http://u:p@a:1/b?c=1', true), url.format(new URL('http://a/#b'), { fragment: false }), url.URL === URL],
  ],
  string_decoder() {
    const decoder = new StringDecoder('utf8')
    return [decoder.write(Buffer.from([0xe2, 0x82])), decoder.write(Buffer.from([0xac, 0xe2])), decoder.end()]
  },
  async streams() {
    const log = []
    const upper = new Transform({ transform: (chunk, _, done) => done(null, `${chunk}`.toUpperCase()) })
    const sink = new Writable({ write: (chunk, _, done) => setImmediate(done, void log.push(`${chunk}`)) })
    await pipeline(Readable.from(['a', Buffer.from('b')]), upper, sink)
    const broken = new Readable({ read: () => broken.destroy(new RangeError('broken')) })
    return [log, sink instanceof EventEmitter, await failure(() => broken.toArray())]
  },
  async crypto() {
    const hash = crypto.createHash('sha256').update('a')
    return [
      [hash.copy().update(Buffer.from('b')).digest('hex'), Buffer.isBuffer(hash.digest())],
      [crypto.createHmac('sha1', 'key').update('a').digest('base64url'), await failure(() => crypto.createHash('x'))],
      (await util.promisify(crypto.pbkdf2)('a', 'b', 2, 8, 'sha1')).toString('hex'),
      [crypto.randomBytes(3).length, crypto.randomInt(4, 5), await failure(() => crypto.randomInt(0))],
      crypto.randomFillSync(Buffer.alloc(4), 1, 2).filter((_, i) => i % 3 === 0),
    ]
  },
  'other modules': async () => [
    `${await util.promisify(gunzip)(gzipSync('text'))}`,
    [
      hooksPerformance === performance,
      channel('a').hasSubscribers,
      tracingChannel('a').traceSync((x) => x, {}, null, 1),
    ],
    (await import('node:buffer')).Buffer === Buffer,
  ],
})
