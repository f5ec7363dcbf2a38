/** The body of a response of `fetch`, while its bytes arrive. */
import type * as NodeZlib from 'node:zlib'
import { codingsOf, decodeContent } from '../content-coding.js'
import { finishInPool } from '../core.js'
import type { HttpResponseData } from '../http-message.js'
import { BodyContent } from './body.js'
import { hostModule, tryHost } from './bridge.js'
import { fromWireBody, readsOf } from './http-wire.js'

export const closedSocketError = (): Error =>
  Object.assign(new Error('other side closed'), { name: 'SocketError', code: 'UND_ERR_SOCKET' })

export class FetchedBody {
  readonly content: BodyContent
  readonly #codings: readonly string[]
  /** Absent once the stream has ended, and for a body that needs no stream. */
  #controller: ReadableStreamDefaultController<Uint8Array> | undefined
  #latest!: { readonly response: HttpResponseData; readonly isFinal: boolean }
  #deliveredLength = 0

  /** `cancel` closes the connection. */
  constructor(response: HttpResponseData, isFinal: boolean, cancel: () => void) {
    this.#codings = codingsOf(response.headers)
    if (isFinal && !response.isTruncated && this.#codings.length === 0) {
      this.content = new BodyContent(fromWireBody(response.body))
      return
    }
    const stream = new ReadableStream<Uint8Array>({
      start: (controller) => {
        this.#controller = controller
      },
      cancel: () => {
        this.#controller = undefined
        cancel()
      },
    })
    this.content = new BodyContent(stream)
    this.update(response, isFinal)
  }

  /** `response` has all bytes so far. Node decompresses them on its thread pool. */
  update(response: HttpResponseData, isFinal: boolean): void {
    this.#latest = { response, isFinal }
    if (this.#codings.length > 0) finishInPool(() => this.#deliver())
    else this.#deliver()
  }

  terminate(cause: unknown): void {
    this.#fail(new TypeError('terminated', { cause }))
  }

  abort(reason: unknown): void {
    this.content.abort()
    this.#fail(reason)
  }

  #fail(error: unknown): void {
    this.#controller?.error(error)
    this.#controller = undefined
  }

  #deliver(): void {
    const { response, isFinal } = this.#latest
    if (this.#controller === undefined) return
    try {
      const zlib = hostModule<typeof NodeZlib>('zlib')
      const bytes = new Uint8Array(tryHost(() => decodeContent(zlib, this.#codings, fromWireBody(response.body))))
      for (const chunk of readsOf(bytes.subarray(this.#deliveredLength))) this.#controller.enqueue(chunk)
      this.#deliveredLength = bytes.length
    } catch (error) {
      this.terminate(error)
      return
    }
    // The reader gets the bytes before it learns of the break.
    if (response.isTruncated) finishInPool(() => this.terminate(closedSocketError()))
    else if (isFinal) {
      this.#controller.close()
      this.#controller = undefined
    }
  }
}
