/** `Buffer` as a subclass of this context's `Uint8Array`, with the methods of Node's own. */
import type * as NodeBuffer from 'node:buffer'
import { addStandIns } from '../core.js'
import { bridgeFunctions, callHost, hostModule, tryHost } from './bridge.js'

const host = hostModule<typeof NodeBuffer>('buffer')

class Bytes extends Uint8Array {
  override slice(start?: number, end?: number): Bytes {
    return this.subarray(start, end) as Bytes
  }

  get parent(): ArrayBuffer {
    return this.buffer
  }

  get offset(): number {
    return this.byteOffset
  }

  override subarray(start?: number, end?: number): Bytes {
    const view = new Uint8Array(this.buffer, this.byteOffset, this.length).subarray(start, end)
    return new Bytes(view.buffer, view.byteOffset, view.length)
  }
}

function from(value: unknown, offsetOrEncoding?: number | string, length?: number): Bytes {
  if (value instanceof ArrayBuffer || value instanceof SharedArrayBuffer)
    return new Bytes(value as ArrayBuffer, offsetOrEncoding as number, length)
  return new Bytes(tryHost(() => host.Buffer.from(value as string, offsetOrEncoding as BufferEncoding)))
}

const alloc = (size: number, fill?: string, encoding?: BufferEncoding): Bytes =>
  new Bytes(tryHost(() => host.Buffer.alloc(size, fill, encoding)))

/** Callable without `new`, as older packages expect. */
export function Buffer(value: unknown, offsetOrEncoding?: number | string, length?: number): Bytes {
  return typeof value === 'number' ? alloc(value) : from(value, offsetOrEncoding, length)
}

const methods = Bytes.prototype as unknown as Record<PropertyKey, unknown>
const INSPECT = Symbol.for('nodejs.util.inspect.custom')
for (const key of [...Object.keys(host.Buffer.prototype), INSPECT]) {
  if (key === 'slice' || key === 'subarray' || key === 'parent' || key === 'offset') continue
  const native = host.Buffer.prototype[key]
  methods[key] = function (this: Bytes, ...args: unknown[]) {
    return callHost(() => native.apply(this, args))
  }
}
methods.constructor = Buffer
Object.setPrototypeOf(Buffer, Uint8Array)
Object.assign(Buffer, bridgeFunctions(host.Buffer, ['byteLength', 'compare', 'isEncoding']), {
  prototype: methods,
  poolSize: 8192,
  from,
  of: (...bytes: number[]) => from(bytes),
  alloc,
  // Uninitialised memory would differ between replays.
  allocUnsafe: (size: number) => alloc(size),
  allocUnsafeSlow: (size: number) => alloc(size),
  concat: (list: Uint8Array[], length?: number) => new Bytes(tryHost(() => host.Buffer.concat(list, length))),
  isBuffer: (value: unknown) => value instanceof Bytes,
})
addStandIns(Buffer, host.Buffer, 'Buffer', 'buffer')
Object.defineProperty(Buffer, Symbol.species, { value: Bytes })

const functions = bridgeFunctions(host, ['atob', 'btoa', 'isAscii', 'isUtf8', 'transcode'])
export const { atob, btoa } = functions

export const bufferModule = { ...functions, Buffer, INSPECT_MAX_BYTES: 50 }
