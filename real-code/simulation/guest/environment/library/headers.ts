/** `Headers`, as the Fetch standard defines it. */

export type HeadersSource = Iterable<readonly string[]> | Readonly<Record<string, string>>

function toName(name: unknown): string {
  if (/^[\w!#$%&'*+.^`|~-]+$/.test(String(name))) return String(name).toLowerCase()
  throw new TypeError(`"${String(name)}" is an invalid header name.`)
}

function toValue(value: unknown): string {
  const text = String(value).replace(/^[\t\n\r ]+|[\t\n\r ]+$/g, '')
  if (/[\0\n\r\u0100-\uffff]/.test(text)) throw new TypeError(`"${text}" is an invalid header value.`)
  return text
}

let sealHeaders: (headers: Headers, date: (() => string) | undefined) => void

/** Makes the headers immutable. `date` gives the value of that header if there is none; iteration leaves it out. */
export function seal(headers: Headers, date?: () => string): Headers {
  sealHeaders(headers, date)
  return headers
}

export class Headers {
  readonly #values = new Map<string, string[]>()
  #isSealed = false
  #date: (() => string) | undefined

  static {
    sealHeaders = (headers, date) => {
      headers.#isSealed = true
      headers.#date = date
    }
  }

  constructor(init: HeadersSource = []) {
    for (const pair of Symbol.iterator in init ? init : Object.entries(init)) {
      if (pair.length !== 2) throw new TypeError('expected a header to be a pair of a name and a value')
      this.append(pair[0]!, pair[1]!)
    }
  }

  append(name: string, value: string): void {
    this.#mutable().set(toName(name), [...(this.#values.get(toName(name)) ?? []), toValue(value)])
  }

  set(name: string, value: string): void {
    this.#mutable().set(toName(name), [toValue(value)])
  }

  get(name: string): string | null {
    const key = toName(name)
    return (
      this.#values.get(key)?.join(key === 'cookie' ? '; ' : ', ') ?? (key === 'date' ? this.#date?.() : null) ?? null
    )
  }

  getSetCookie(): string[] {
    return [...(this.#values.get('set-cookie') ?? [])]
  }

  has(name: string): boolean {
    return this.get(name) !== null
  }

  delete(name: string): void {
    this.#mutable().delete(toName(name))
  }

  *entries(): Generator<[string, string]> {
    for (const name of [...this.#values.keys()].sort())
      for (const value of name === 'set-cookie' ? this.getSetCookie() : [this.get(name)])
        if (value !== null) yield [name, value]
  }

  *keys(): Generator<string> {
    for (const [name] of this) yield name
  }

  *values(): Generator<string> {
    for (const [, value] of this) yield value
  }

  forEach(callback: (value: string, name: string, headers: this) => void, self?: unknown): void {
    for (const [name, value] of this) callback.call(self, value, name, this)
  }

  [Symbol.iterator](): Generator<[string, string]> {
    return this.entries()
  }

  get [Symbol.toStringTag](): string {
    return 'Headers'
  }

  #mutable(): Map<string, string[]> {
    if (this.#isSealed) throw new TypeError('immutable')
    return this.#values
  }
}
