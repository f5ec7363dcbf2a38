/** Decompresses the body of a response as Node's `fetch` does. */
import type * as NodeZlib from 'node:zlib'
import { type HeaderLines, valuesOfHeader } from './http-message.js'

type Zlib = typeof NodeZlib
type Decoder = (zlib: Zlib, bytes: Uint8Array) => Uint8Array

const gunzip: Decoder = (zlib, bytes) => zlib.gunzipSync(bytes, { finishFlush: zlib.constants.Z_SYNC_FLUSH })

/** The compression method in the first byte of a zlib header. Some servers omit that header. */
const DEFLATE_METHOD = 8

const DECODERS = new Map<string, Decoder>([
  ['gzip', gunzip],
  ['x-gzip', gunzip],
  [
    'deflate',
    (zlib, bytes) =>
      zlib[(bytes[0]! & 0x0f) === DEFLATE_METHOD ? 'inflateSync' : 'inflateRawSync'](bytes, {
        finishFlush: zlib.constants.Z_SYNC_FLUSH,
      }),
  ],
  ['br', (zlib, bytes) => zlib.brotliDecompressSync(bytes, { finishFlush: zlib.constants.BROTLI_OPERATION_FLUSH })],
])

/** The codings in the order of their removal. With an unknown one, the body stays as it is, and none is returned. */
export function codingsOf(headers: HeaderLines): string[] {
  const listed = valuesOfHeader(headers, 'content-encoding').join().toLowerCase().split(',')
  const codings = listed.map((coding) => coding.trim()).reverse()
  return codings.every((coding) => DECODERS.has(coding)) ? codings : []
}

/** A prefix of a body gives a prefix of its content. Throws zlib's error for invalid bytes. */
export const decodeContent = (zlib: Zlib, codings: readonly string[], bytes: Uint8Array): Uint8Array =>
  codings.reduce((rest, coding) => (rest.length === 0 ? rest : DECODERS.get(coding)!(zlib, rest)), bytes)
