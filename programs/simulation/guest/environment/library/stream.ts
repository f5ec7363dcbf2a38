/** `node:stream`, from the package `readable-stream`. */
import { createRefusingStub } from '../core.js'

// The package's own export is `Readable`, whereas Node's is the base class.
export const streamModule = require('readable-stream').Stream
export const streamPromisesModule = streamModule.promises

// The package omits the adapters to web streams.
for (const type of ['Readable', 'Writable', 'Duplex'])
  for (const name of ['fromWeb', 'toWeb'])
    streamModule[type][name] = createRefusingStub(`stream.${type}.${name}`, 'stream')

streamModule.Readable.fromWeb = (source: ReadableStream, { objectMode = false } = {}) =>
  streamModule.Readable.from(source, { objectMode })

streamModule.Readable.toWeb = (source: Source) => {
  const chunks = source[Symbol.asyncIterator]()
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await chunks.next()
      if (done) controller.close()
      else controller.enqueue(value instanceof Uint8Array ? new Uint8Array(value) : value)
    },
    cancel: async () => void (await chunks.return?.()),
  })
}

type Source = AsyncIterable<string | Uint8Array>

async function buffer(source: Source): Promise<Buffer> {
  const chunks: Uint8Array[] = []
  for await (const chunk of source) chunks.push(typeof chunk === 'string' ? Buffer.from(chunk) : chunk)
  return Buffer.concat(chunks)
}

async function text(source: Source): Promise<string> {
  const decoder = new TextDecoder()
  let result = ''
  for await (const chunk of source)
    result += typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true })
  return result + decoder.decode()
}

export const streamConsumersModule = {
  arrayBuffer: async (source: Source): Promise<ArrayBuffer> => new Uint8Array(await buffer(source)).buffer,
  buffer,
  json: async (source: Source): Promise<unknown> => JSON.parse(await text(source)),
  text,
}
