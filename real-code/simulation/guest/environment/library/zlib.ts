/** `node:zlib`, backed by Node's own. A stream gives all of its output when its input ends. */
import { running } from '../core.js'
import { bridgeFunctions, hostModule } from './bridge.js'
import { finishInStep, withCallback } from './thread-pool.js'

const host = hostModule<Record<string, () => unknown>>('zlib')
const members: Record<string, unknown> = bridgeFunctions(host, ['crc32'])

function createStream(convert: (bytes: Uint8Array, options: unknown) => unknown, options: unknown): object {
  const chunks: Uint8Array[] = []
  const stream = new (require('./stream.js').streamModule.Transform)({
    transform: (chunk: Uint8Array, _: unknown, done: () => void) => chunks.push(chunk) && done(),
    flush: (done: () => void) => withCallback(convert)(Buffer.concat(chunks), options, done),
  })
  const flush = (...args: unknown[]) => {
    running.host.noteAssumption('the program flushes a zlib stream, whose output still waits for the end of its input')
    withCallback(() => {}, finishInStep)(args.find((arg) => typeof arg === 'function') ?? (() => {}))
  }
  return Object.assign(stream, { flush, close: () => stream.destroy() })
}

const CONVERSIONS =
  'brotliCompress brotliDecompress deflate deflateRaw gunzip gzip inflate inflateRaw unzip zstdCompress zstdDecompress'

for (const name of CONVERSIONS.split(' ')) {
  const convert = bridgeFunctions(host, [`${name}Sync`])[`${name}Sync`]!
  members[`${name}Sync`] = convert
  members[name] = withCallback(convert)
  members[`create${name[0]!.toUpperCase()}${name.slice(1)}`] = (options: unknown) => createStream(convert, options)
}

export const zlibModule: object = members
