/** The body of a request or response. It becomes a stream only if the program asks for one, which is much slower. */
import { refuseUse } from '../core.js'
import { TextDecoder, TextEncoder } from './text.js'

type Content = Uint8Array | ReadableStream<Uint8Array>

const tagOf = (value: unknown): unknown => (value as { [Symbol.toStringTag]?: string })[Symbol.toStringTag]

async function readAll(stream: ReadableStream<Uint8Array>): Promise<Uint8Array> {
  const reader = stream.getReader()
  const chunks: Uint8Array[] = []
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    if (!(next.value instanceof Uint8Array)) throw new TypeError('Received non-Uint8Array chunk')
    chunks.push(next.value)
  }
  return new Uint8Array(Buffer.concat(chunks))
}

export class BodyContent {
  #content: Content
  #isRead = false

  constructor(
    content: Content,
    /** The default for the header `content-type`. */
    readonly type?: string,
  ) {
    this.#content = content
  }

  static from(source: unknown): BodyContent | null {
    if (source === null || source === undefined) return null
    if (source instanceof ArrayBuffer) return new BodyContent(new Uint8Array(source.slice(0)))
    if (ArrayBuffer.isView(source))
      return new BodyContent(new Uint8Array(source.buffer, source.byteOffset, source.byteLength).slice())
    if (tagOf(source) === 'ReadableStream') return new BodyContent(source as Content)
    if (Object(source)[Symbol.asyncIterator] !== undefined)
      return refuseUse('an async iterable as an HTTP body is not simulated: use a ReadableStream')
    const type = tagOf(source) === 'URLSearchParams' ? 'application/x-www-form-urlencoded' : 'text/plain'
    return new BodyContent(new TextEncoder().encode(String(source)), `${type};charset=UTF-8`)
  }

  get isUsed(): boolean {
    // The polyfill has no public way to tell whether a stream has been read.
    return this.#isRead || Reflect.get(this.#content, '_disturbed') === true
  }

  get stream(): ReadableStream<Uint8Array> {
    const content = this.#content
    if (!(content instanceof Uint8Array)) return content
    const hasData = !this.#isRead && content.length > 0
    this.#content = new ReadableStream({
      start(controller) {
        if (hasData) controller.enqueue(content)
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
    const content = this.#take()
    return content instanceof Uint8Array ? content : readAll(content)
  }

  transfer(): BodyContent {
    return new BodyContent(this.#take())
  }

  clone(): BodyContent {
    this.#expectUsable()
    if (this.#content instanceof Uint8Array) return new BodyContent(this.#content.slice())
    const [kept, copy] = this.#content.tee()
    this.#content = kept
    return new BodyContent(copy)
  }

  #take(): Content {
    this.#expectUsable()
    this.#isRead = true
    return this.#content
  }

  #expectUsable(): void {
    if (this.isUsed || (this.#content as ReadableStream).locked)
      throw new TypeError('Body is unusable: Body has already been read')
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
