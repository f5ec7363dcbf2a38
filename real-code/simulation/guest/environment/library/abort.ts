/** Node's own signals, for the other parts. A program may have replaced the globals. */

export const { AbortController, AbortSignal }: typeof globalThis = require('node:internal/abort_controller')
export type AbortController = globalThis.AbortController
export type AbortSignal = globalThis.AbortSignal
