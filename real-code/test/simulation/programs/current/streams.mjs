/** Streams, events and signals, for comparison with Node. */
import { AsyncLocalStorage } from 'node:async_hooks'
import events, { EventEmitter } from 'node:events'
import stream, { Duplex, PassThrough, Readable, Transform, Writable } from 'node:stream'
import * as consumers from 'node:stream/consumers'
import { finished, pipeline } from 'node:stream/promises'
import { aborted } from 'node:util'
import { nextTurn, orderOf, outcomeOf } from './outcome.mjs'

const sinkOf = (log) => new Writable({ objectMode: true, write: (chunk, _, done) => done(log(String(chunk))) })

function filled(...chunks) {
  const source = new Readable({ read() {} })
  for (const chunk of chunks) source.push(chunk)
  return source
}

const nodeStreams = {
  readTakesOneChunk: () => [filled('ab', 'cd').read(), filled('ab', 'cd').read(3)].map(String),
  readOfText: () => filled('ab', 'cd').setEncoding('utf8').read(),
  iterationOfChunks: () => orderOf(() => Array.fromAsync(filled('ab', 'cd', null), String)),
  highWaterMarks: () => [
    stream.getDefaultHighWaterMark(false),
    new PassThrough().readableHighWaterMark,
    [60_000, 70_000].map((size) => new Writable({ write() {} }).write(new Uint8Array(size))),
  ],
  lifeCycle: () =>
    orderOf((log) => {
      const through = new PassThrough()
      for (const name of ['data', 'end', 'finish', 'close']) through.on(name, () => log(name))
      return finished(through.end('a'))
    }),
  pipeline: () => orderOf((log) => pipeline(Readable.from(['a', 'b']), new PassThrough(), sinkOf(log))),
  pipelineThatFails: async () => [
    await orderOf((log) =>
      pipeline(['a'], new Transform({ transform: (_, __, done) => done(new URIError()) }), sinkOf(log)),
    ),
    await orderOf((log) => pipeline([Promise.reject(new URIError())], sinkOf(log))),
    await orderOf((log) => pipeline(filled('a'), sinkOf(log), { signal: AbortSignal.abort() })),
  ],
  operators: () =>
    orderOf(() =>
      Readable.from([1, 2, 3])
        .filter((n) => n > 1)
        .map((n) => n * 2)
        .toArray(),
    ),
  compose: () => consumers.text(stream.compose(new PassThrough(), new PassThrough()).end('a')),
  duplexPair() {
    const [near, far] = stream.duplexPair()
    near.end('a')
    return consumers.text(far)
  },
  disposal: () =>
    orderOf(async (log) => {
      await using _source = filled('a').on('error', ({ code }) => log(code))
      await using _sink = sinkOf(log).on('error', ({ code }) => log(code))
    }),
  misuse: async () => [
    await outcomeOf(() => new Writable().write('a')),
    await outcomeOf(() => new PassThrough().write(1)),
    await outcomeOf(() => new Readable({ highWaterMark: -1 })),
  ],
  consumeBytes: async () => [...(await consumers.bytes(filled('a', null)))],
  chunksAreBuffers: () => filled(Uint8Array.of(1)).read() instanceof Buffer,
}

const webStreams = {
  readerClasses: () => [
    new ReadableStream().getReader() instanceof ReadableStreamDefaultReader,
    new WritableStream().getWriter() instanceof WritableStreamDefaultWriter,
  ],
  pipeThrough: () =>
    orderOf((log) => {
      const double = new TransformStream({ transform: (n, controller) => controller.enqueue(2 * n) })
      return ReadableStream.from([1, 2])
        .pipeThrough(double)
        .pipeTo(new WritableStream({ write: (n) => log(`got ${n}`) }))
    }),
  sinkThatFails: () =>
    orderOf(() => ReadableStream.from([1]).pipeTo(new WritableStream({ write: () => Promise.reject(new URIError()) }))),
  async releasedWriter() {
    const writer = new WritableStream().getWriter()
    const { closed, ready } = writer
    writer.releaseLock()
    return Promise.all([closed, ready, writer.ready].map((promise) => outcomeOf(() => promise)))
  },
  textStreams: () =>
    Array.fromAsync(
      new Response('é').body.pipeThrough(new TextDecoderStream()).pipeThrough(new TextEncoderStream()),
      String,
    ),
  async ownBuffer() {
    const source = new ReadableStream({
      type: 'bytes',
      start: (controller) => controller.enqueue(Uint8Array.of(1, 2, 3)),
    })
    return [...(await source.getReader({ mode: 'byob' }).read(new Uint8Array(2))).value]
  },
  adapters: async () => [
    await consumers.text(Readable.fromWeb(Readable.toWeb(filled('a', 'b', null)))),
    await consumers.text(Duplex.fromWeb(new TransformStream()).end('c')),
    await orderOf((log) => ReadableStream.from(['d']).pipeTo(Writable.toWeb(sinkOf(log)))),
  ],
  async bodyUsed() {
    const response = new Response(ReadableStream.from([Uint8Array.of(1)]))
    const before = response.bodyUsed
    await response.body.getReader().read()
    return [before, response.bodyUsed]
  },
  async streamsKeepContext() {
    const storage = new AsyncLocalStorage()
    const pull = (controller) => controller.enqueue(storage.getStore() ?? 'none')
    const source = storage.run('maker', () => new ReadableStream({ pull }, { highWaterMark: 0 }))
    return (await storage.run('reader', () => source.getReader().read())).value
  },
}

const emitters = {
  captureRejections: () =>
    orderOf((log) => {
      const emitter = new EventEmitter({ captureRejections: true }).on('error', ({ name }) => log(name))
      return emitter.on('job', () => Promise.reject(new URIError())).emit('job')
    }),
  rejectionMethod: () =>
    orderOf((log) => {
      const emitter = new EventEmitter({ captureRejections: true })
      emitter[events.captureRejectionSymbol] = (_, name, argument) => log([name, argument])
      return emitter.on('job', () => Promise.reject(new URIError())).emit('job', 1)
    }),
  rejectionThatIsNotCaptured: () =>
    nextTurn(new EventEmitter().on('job', () => Promise.reject(new URIError('a'))).emit('job')),
  countOfOneListener: () => new EventEmitter().on('a', String).on('a', Number).listenerCount('a', String),
  unhandledErrorEvent: () => outcomeOf(() => new EventEmitter().emit('error', 'text')),
  iteratorOfEvents: () =>
    orderOf(async (log) => {
      const emitter = new EventEmitter()
      {
        await using values = events.on(emitter, 'a')
        emitter.emit('a', 1)
        log(await values.next())
      }
      return emitter.listenerCount('a')
    }),
  listenerAsResource() {
    const controller = new AbortController()
    const countWithin = () => {
      using _ = events.addAbortListener(controller.signal, () => {})
      return events.getEventListeners(controller.signal, 'abort').length
    }
    return [countWithin(), events.getEventListeners(controller.signal, 'abort').length]
  },
  rejectionInEventTarget() {
    const target = new EventTarget()
    target.addEventListener('a', () => Promise.reject(new URIError('a')))
    return nextTurn(target.dispatchEvent(new CustomEvent('a')))
  },
  dependentSignal() {
    const [first, second, seen] = [new AbortController(), new AbortController(), []]
    const either = AbortSignal.any([first.signal, second.signal])
    first.signal.onabort = () => second.abort(seen.push(either.aborted))
    either.onabort = ({ isTrusted }) => seen.push(either.reason, isTrusted)
    first.abort('first')
    return seen
  },
  waitForAbort: () => orderOf(() => aborted(AbortSignal.abort(), {})),
  processEvents() {
    const seen = []
    process.once('ready', (value) => seen.push(value))
    return [process.emit('ready', 1), process.emit('ready', 2), seen]
  },
}

export const main = () => ({ ...nodeStreams, ...webStreams, ...emitters })
