// Uses of the globals whose results must be the same in the sandbox and in Node.
// biome-ignore-all lint/suspicious/useIsArray: checks that an array belongs to this context
const failure = async (action) => {
  try {
    return ['no error', await action()]
  } catch (error) {
    return [error.name, error.code ?? null, error instanceof Error]
  }
}
const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
const hex = (bytes) => Buffer.from(bytes).toString('hex')

class Conflict extends Error {
  static of = () => new Conflict()
}

export const main = () => ({
  async 'ticks run before microtasks'() {
    const log = []
    Promise.resolve().then(() => {
      process.nextTick(() => log.push('tick from a microtask'))
      queueMicrotask(() => log.push('second microtask'))
    })
    process.nextTick((word) => process.nextTick(() => log.push(word)), 'nested tick')
    await wait(1)
    return log
  },
  async timers() {
    const log = []
    clearTimeout(+setTimeout(() => log.push('cleared by number'), 1))
    clearImmediate(setImmediate(() => log.push('cleared immediate')))
    const cleared = setTimeout(() => log.push('refreshed after clear'), 1)
    clearTimeout(cleared)
    cleared.refresh()
    await new Promise((resolve) => {
      const timer = setTimeout((word) => (log.push(word) < 2 ? timer.refresh() : resolve()), -5, 'timeout')
    })
    await new Promise((resolve) => {
      setInterval(function () {
        if (log.push('interval') < 4) return
        clearInterval(this)
        resolve()
      }, 1)
    })
    return [
      log,
      setTimeout(() => {})
        .unref()
        .hasRef(),
      await failure(() => setTimeout('code')),
    ]
  },
  'dates are in UTC'() {
    class Deadline extends Date {}
    const date = new Deadline(2021, 2, 28, 2, 30)
    const texts = ['2020-05-06', '2020-05-06T07:08', '2020-05-06 07:08:09', 'May 6, 2020', '5/6/2020 7:08 PM', 'soon']
    const zoned = ['2020-05-06T07:08+02:00', '6 May 2020 07:08 EST', '2020-05-06T07:08:09.1Z', String(date)]
    return [
      [date instanceof Deadline, date instanceof Date, new Date(0).constructor === Date, Date.name, Date.length],
      [date.toISOString(), `${date}`, date.toDateString(), date.getHours(), date.getDay(), date.getTimezoneOffset()],
      [date.setHours(25), `${new Date(Number.NaN)}`, typeof Date(), +new Date(date)],
      [...texts, ...zoned].map((text) => [Date.parse(text), +new Date(text)]),
    ]
  },
  'the locale is en-US': () => [
    [new Date(1e12).toLocaleString(), new Date(1e12).toLocaleTimeString('de', { timeZone: 'Asia/Tokyo' })],
    [(1234.5).toLocaleString(), (1234.5).toLocaleString('zz'), [1e6, 2000n].toLocaleString(), 'ä'.localeCompare('z')],
    [new Intl.DateTimeFormat().resolvedOptions(), Intl.NumberFormat().format(1e6), 'i'.toLocaleUpperCase()],
    [new Intl.Collator() instanceof Intl.Collator, new Intl.ListFormat().format(['a', 'b', 'c'])],
  ],
  async 'abort signals'() {
    const log = []
    const [controller, other] = [new AbortController(), new AbortController()]
    const any = AbortSignal.any([other.signal, controller.signal])
    any.addEventListener('abort', () => log.push('any'))
    controller.signal.onabort = (event) => log.push([event.type, event.target === controller.signal])
    controller.abort()
    controller.abort('again')
    const timeout = AbortSignal.timeout(1)
    await wait(20)
    const reasons = [any.reason, timeout.reason].map((e) => [e.name, e.message, e.code, e instanceof DOMException])
    return [
      log,
      reasons,
      AbortSignal.abort(null).reason,
      any.constructor.name,
      await failure(() => any.throwIfAborted()),
    ]
  },
  'event targets'() {
    const [target, controller, log] = [new EventTarget(), new AbortController(), []]
    const removed = () => log.push('removed')
    const twice = (event) => log.push(event.detail)
    target.addEventListener('x', () => target.removeEventListener('x', removed))
    for (const listener of [removed, twice, twice]) target.addEventListener('x', listener)
    target.addEventListener('x', { handleEvent: (event) => event.preventDefault() }, { once: true })
    target.addEventListener('x', (event) => event.stopImmediatePropagation(), { signal: controller.signal })
    target.addEventListener('x', () => log.push('last'))
    log.push(target.dispatchEvent(new CustomEvent('x', { detail: 1, cancelable: true })))
    controller.abort()
    log.push(target.dispatchEvent(new CustomEvent('x', { detail: 2, cancelable: true })))
    return log
  },
  'a listener that throws'() {
    const target = new EventTarget()
    target.addEventListener('x', () => null.field)
    return target.dispatchEvent(new Event('x'))
  },
  async structuredClone() {
    const value = { map: new Map([[{}, new Set([new Date(5)])]]), bytes: Buffer.from('a'), error: new RangeError('r') }
    const copy = structuredClone(Object.assign(value, { self: value, list: [/x/g] }))
    const [[key, set]] = copy.map
    return [
      [copy !== value, copy.self === copy, key.constructor === Object, set instanceof Set, [...set][0] instanceof Date],
      [copy.bytes.constructor === Uint8Array, copy.bytes.buffer instanceof ArrayBuffer, copy.list[0] instanceof RegExp],
      [copy.error instanceof RangeError, copy.list instanceof Array, await failure(() => structuredClone(() => {}))],
    ]
  },
  async buffers() {
    const buffer = Buffer.from('héllo ~~~?')
    buffer.slice(0, 1).write('H')
    const shared = new Uint8Array(8)
    Buffer.from(shared.buffer, 4).writeUInt32BE(0xdeadbeef)
    return [
      ['utf8', 'hex', 'base64', 'base64url', 'latin1'].map((encoding) => buffer.toString(encoding)),
      [buffer instanceof Uint8Array, buffer instanceof Buffer, Buffer.isBuffer(buffer.map((x) => x)), buffer.toJSON()],
      [buffer.buffer instanceof ArrayBuffer, buffer.indexOf('llo'), `${buffer.subarray(-4)}`, buffer.constructor.name],
      [hex(shared), hex(Buffer.concat([shared, Buffer.alloc(2, 1)])), Buffer.byteLength('é'), btoa(atob('aGk='))],
      [await failure(() => buffer.readUInt8(99)), await failure(() => Buffer.from(1)), await failure(() => atob('*'))],
    ]
  },
  async text() {
    const bytes = new TextEncoder().encode('€1')
    const decoder = new TextDecoder()
    const pieces = [decoder.decode(bytes.subarray(0, 1), { stream: true }), decoder.decode(bytes.subarray(1))]
    const strict = new TextDecoder('utf-8', { fatal: true })
    return [bytes instanceof Uint8Array, pieces, await failure(() => strict.decode(bytes.subarray(1)))]
  },
  async urls() {
    const url = new URL('../b c?x=1&x=2#top', new URL('http://Bücher.example:80/a/'))
    url.searchParams.append('y', 'a&b')
    url.port = '8080'
    const params = new URLSearchParams(url.searchParams)
    params.delete('y')
    return [
      [url, url.origin, [...url.searchParams], url.searchParams.getAll('x') instanceof Array, url instanceof URL],
      [
        `${params}`,
        params.size,
        `${new URLSearchParams({ a: 1 })}`,
        URL.canParse('x'),
        await failure(() => new URL('x')),
      ],
    ]
  },
  async 'web crypto'() {
    const data = new TextEncoder().encode('data')
    const key = await crypto.subtle.importKey('raw', data, { name: 'HMAC', hash: 'SHA-256' }, false, ['sign', 'verify'])
    const signature = await crypto.subtle.sign('HMAC', key, data)
    const verify = (bytes) => crypto.subtle.verify('HMAC', key, signature, bytes)
    return [
      [hex(await crypto.subtle.digest('SHA-1', data)), hex(signature), await verify(data), await verify(signature)],
      /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/.test(crypto.randomUUID()),
      await failure(() => crypto.getRandomValues(new Float32Array(1))),
    ]
  },
  async headers() {
    const headers = new Headers({ B: ' 1 ', 'Set-Cookie': 'x=1' })
    for (const name of ['b', 'set-cookie', 'a']) headers.append(name, '2')
    return [
      [...new Headers(headers)],
      headers.get('B'),
      headers.getSetCookie(),
      await failure(() => headers.get('a b')),
    ]
  },
  async requests() {
    const request = new Request('http://a/x', { method: 'post', body: new URLSearchParams({ a: 1 }) })
    const [clone, moved] = [request.clone(), new Request(request, { headers: { x: '1' } })]
    return [
      [
        request.method,
        request.bodyUsed,
        [...clone.headers],
        await clone.text(),
        [...moved.headers],
        await moved.text(),
      ],
      await failure(() => request.text()),
      await failure(() => new Request('http://a', { body: 'x' })),
      await failure(() => new Request('/relative')),
    ]
  },
  async responses() {
    const json = Response.json({ a: 1 }, { status: 201 })
    const streamed = new Response(json.body.pipeThrough(new TransformStream()), json)
    const clone = streamed.clone()
    const redirect = Response.redirect('http://a/b', 307)
    return [
      [clone.status, clone.ok, [...clone.headers], await clone.json(), await streamed.text(), json.bodyUsed],
      [redirect.status, [...redirect.headers], redirect.body, Response.error().status, await new Response().text()],
      [await failure(() => new Response('x', { status: 204 })), await failure(() => new Response('', { status: 99 }))],
    ]
  },
  async WebAssembly() {
    const { instance } = await WebAssembly.instantiate(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]))
    return [instance instanceof WebAssembly.Instance, await failure(() => WebAssembly.compile(new Uint8Array(1)))]
  },
  'names of classes and functions': () => [Conflict.of().constructor.name, wait.name],
})
