/** Decodes the bytes of a history file. */
export { createUtf8Converter, decodeFile, decodeLeniently, decodeUtf8, MARK_BYTES_MAX } from './encoding.js'
export { eachLine } from './lines.js'
