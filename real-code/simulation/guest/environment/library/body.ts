/** The body of a request or response. It becomes a stream only if the program asks for one, which is much slower. */
import { refuseUse } from '../core.js'
import { createDomException } from './dom-exception.js'
import { readsOf } from './http-wire.js'
import { TextDecoder, TextEncoder } from './text.js'

type Content = Uint8Array | ReadableStream<Uint8Array>

/** What `stream.isDisturbed` reads. */
const IS_DISTURBED = Symbol.for('nodejs.stream.disturbed')

const tagOf = (value: unknown): unknown => (value as { [Symbol.toStringTag]?: string })[Symbol.toStringTag]

/** `onWait` gets the chunks so far before each read. */
export async function readAll(
  reader: ReadableStreamDefaultReader<Uint8Array>,
  onWait?: (chunks: readonly Uint8Array[]) => void,
): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  for (;;) {
    onWait?.(chunks)
    const { done, value } = await reader.read()
    if (done) return new Uint8Array(Buffer.concat(chunks))
    if (!(value instanceof Uint8Array)) throw new TypeError('Received non-Uint8Array chunk')
    chunks.push(value)
  }
}

function streamOf(source: AsyncIterable<string | Uint8Array>): ReadableStream<Uint8Array> {
  const chunks = source[Symbol.asyncIterator]()
  const pull = async (controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    const { done, value } = await chunks.next()
    if (done) controller.close()
    else controller.enqueue(new Uint8Array(Buffer.from(value)))
  }
  return new ReadableStream({ pull, cancel: async () => void (await chunks.return?.()) }, { highWaterMark: 0 })
}

export class BodyContent {
  #content: Content
  #isRead = false
  #isAborted = false

  constructor(
    content: Content,
    /** The default for the header `content-type`. */
    readonly type?: string,
    /** Whether the program gave a stream, which has no length and cannot be sent twice. */
    readonly isStream = !(content instanceof Uint8Array),
  ) {
    this.#content = content
  }

  static from(source: unknown): BodyContent | null {
    if (source === null || source === undefined) return null
    if (source instanceof ArrayBuffer) return new BodyContent(new Uint8Array(source.slice(0)))
    if (ArrayBuffer.isView(source))
      return new BodyContent(new Uint8Array(source.buffer, source.byteOffset, source.byteLength).slice())
    if (tagOf(source) === 'ReadableStream') {
      const content = new BodyContent(source as Content)
      if (content.#isUnusable) throw new TypeError('Response body object should not be disturbed or locked')
      return content
    }
    if (Object(source)[Symbol.asyncIterator] !== undefined)
      return new BodyContent(streamOf(source as AsyncIterable<Uint8Array>))
    const type = tagOf(source) === 'URLSearchParams' ? 'application/x-www-form-urlencoded' : 'text/plain'
    return new BodyContent(new TextEncoder().encode(String(source)), `${type};charset=UTF-8`)
  }

  get isUsed(): boolean {
    return this.#isRead || Reflect.get(this.#content, IS_DISTURBED) === true
  }

  get stream(): ReadableStream<Uint8Array> {
    const content = this.#content
    if (!(content instanceof Uint8Array)) return content
    const chunks = this.#isRead ? [] : readsOf(content)
    this.#content = new ReadableStream({
      start(controller) {
        for (const chunk of chunks) controller.enqueue(chunk)
        controller.close()
      },
    })
    return this.#content
  }

  /** The text, without consuming it. Empty for a stream. */
  peek(): string {
    return this.#content instanceof Uint8Array ? new TextDecoder().decode(this.#content) : ''
  }

  /** Consumes the body. The result is a promise only for a stream. */
  read(): Uint8Array | Promise<Uint8Array> {
    const content = this.take()
    return content instanceof Uint8Array ? content : readAll(content.getReader())
  }

  /** After an abort of its `fetch`, a body cannot be read, even if all of it has arrived. */
  abort(): void {
    this.#isAborted = true
  }

  transfer(): BodyContent {
    return new BodyContent(this.take(), undefined, this.isStream)
  }

  clone(): BodyContent {
    this.#expectUsable()
    if (this.#content instanceof Uint8Array) return new BodyContent(this.#content.slice())
    const [kept, copy] = this.#content.tee()
    this.#content = kept
    return new BodyContent(copy, undefined, this.isStream)
  }

  take(): Content {
    this.#expectUsable()
    if (this.#isAborted) throw createDomException('The operation was aborted.', 'AbortError')
    this.#isRead = true
    return this.#content
  }

  get #isUnusable(): boolean {
    return this.isUsed || (this.#content as ReadableStream).locked
  }

  #expectUsable(): void {
    if (this.#isUnusable) throw new TypeError('Body is unusable: Body has already been read')
  }
}

export const CONTENT = Symbol('content')

export class BodyOwner {
  [CONTENT]: BodyContent | null = null

  get body(): ReadableStream<Uint8Array> | null {
    return this[CONTENT]?.stream ?? null
  }

  get bodyUsed(): boolean {
    return this[CONTENT]?.isUsed ?? false
  }

  async bytes(): Promise<Uint8Array> {
    return this[CONTENT]?.read() ?? new Uint8Array()
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    return (await this.bytes()).buffer
  }

  async text(): Promise<string> {
    return new TextDecoder().decode(await this.bytes())
  }

  textStream(): ReadableStream<string> {
    const content = new BodyContent(this[CONTENT]?.take() ?? new Uint8Array())
    return content.stream.pipeThrough(new TextDecoderStream() as never)
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text())
  }

  async blob(): Promise<never> {
    return refuseUse('Blob is not simulated')
  }

  async formData(): Promise<never> {
    return refuseUse('FormData is not simulated')
  }
}
