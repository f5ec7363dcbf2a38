/** Converts the values that cross worker threads to JSON and back, with the paths of model files made portable. */
import { gunzipSync, gzipSync } from 'node:zlib'

/** Translates between local paths and names that are the same on every machine. Both return undefined for other text. */
export interface PathNames {
  readonly nameOf: (path: string) => string | undefined
  readonly pathOf: (name: string) => string | undefined
}

export const NO_PATHS: PathNames = { nameOf: () => undefined, pathOf: () => undefined }

/** Fields of jobs, traces and warnings that hold the path of a model's source. */
const PATH_FIELDS: readonly string[] = ['file', 'modelFile']
const TYPED_ARRAYS = { Float64Array, Int32Array, Uint8Array } as const
/** V8's limit on the length of a string. It also bounds what a hostile file can inflate to. */
const TEXT_BYTES_MAX = 2 ** 29 - 24

/** An array is tagged too, so every array in the encoded form is `[tag, content]`. */
export function toPortable(value: unknown, paths: PathNames): unknown {
  const encodeAll = (values: Iterable<unknown>): unknown[] => Array.from(values, (each) => toPortable(each, paths))
  if (value === undefined) return ['undefined']
  if (typeof value === 'bigint') return ['bigint', String(value)]
  if (typeof value === 'number' && !Number.isFinite(value)) return ['number', String(value)]
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return ['', encodeAll(value)]
  if (value instanceof Map) return ['Map', encodeAll(value)]
  if (value instanceof Set) return ['Set', encodeAll(value)]
  if (ArrayBuffer.isView(value))
    return [value.constructor.name, Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('base64')]
  const fields = Object.entries(value).map(([key, field]) => {
    const name = typeof field === 'string' && PATH_FIELDS.includes(key) ? paths.nameOf(field) : undefined
    return [key, name === undefined ? toPortable(field, paths) : ['path', name]]
  })
  return Object.fromEntries(fields)
}

export function fromPortable(encoded: unknown, paths: PathNames): unknown {
  if (typeof encoded !== 'object' || encoded === null) return encoded
  if (!Array.isArray(encoded))
    return Object.fromEntries(Object.entries(encoded).map(([key, field]) => [key, fromPortable(field, paths)]))
  const [tag, content] = encoded as [string, unknown]
  const items = (): unknown[] => (content as unknown[]).map((each) => fromPortable(each, paths))
  if (tag === '') return items()
  if (tag === 'undefined') return undefined
  if (tag === 'bigint') return BigInt(content as string)
  if (tag === 'number') return Number(content)
  if (tag === 'path') return paths.pathOf(content as string)
  if (tag === 'Map') return new Map(items() as [unknown, unknown][])
  if (tag === 'Set') return new Set(items())
  if (!Object.hasOwn(TYPED_ARRAYS, tag)) throw new Error(`expected a known type in the data of a shard, got ${tag}`)
  // Copied, because a small Buffer is an unaligned view of a shared pool.
  const { buffer } = new Uint8Array(Buffer.from(content as string, 'base64'))
  return new TYPED_ARRAYS[tag as keyof typeof TYPED_ARRAYS](buffer)
}

export const compressJson = (json: unknown): string => gzipSync(JSON.stringify(json)).toString('base64')

export const decompressJson = (data: string): unknown =>
  JSON.parse(gunzipSync(Buffer.from(data, 'base64'), { maxOutputLength: TEXT_BYTES_MAX }).toString())
