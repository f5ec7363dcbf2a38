/** Interns messages. An envelope is a message body with its sender and receiver. */

import { isImmutable } from 'immutable'
import { describeValue } from '../base/describe.js'
import { ModelError } from '../base/errors.js'
import { PairTable } from '../base/integers/index.js'
import { canonicalText, type Json } from '../base/json.js'
import { deepFreeze, findFlaw } from '../value/flaw.js'
import { TextInterner } from '../value/interner.js'
import { checkSameForm } from '../value/merged-values.js'
import type { Parts } from '../value/parts.js'

type Body = { readonly type: string }

/** Interned envelopes. Node arguments are indices into the cluster's nodes. */
export class Messages {
  readonly #bodies: TextInterner<Body>
  readonly #ids = new PairTable()
  /** Per envelope: `sender * 64 + receiver`. */
  readonly #links: number[] = []
  readonly #bodyOf: number[] = []
  readonly #types: string[] = []
  /** Per envelope: the body with its `from` field, as handlers receive it. */
  readonly #received: object[] = []

  constructor(
    readonly nodeIds: readonly string[],
    parts: Parts,
  ) {
    this.#bodies = new TextInterner(parts)
  }

  get size(): number {
    return this.#bodyOf.length
  }

  envelopeOf(from: number, to: number, message: unknown, location: string): number {
    return this.envelopeWith(from, to, this.bodyIdOf(message, location))
  }

  envelopeWith(from: number, to: number, body: number): number {
    const ends = from * 64 + to
    const known = this.#ids.get(ends, body)
    if (known >= 0) return known
    const id = this.#bodyOf.push(body) - 1
    const message = this.#bodies.valueOf(body)
    this.#links.push(ends)
    this.#types.push(message.type)
    this.#received.push(Object.freeze({ ...message, from: this.nodeIds[from] }))
    this.#ids.set(ends, body, id)
    return id
  }

  /** Interns a message body, which many envelopes may share. Throws `ModelError` if it is not a valid message. */
  bodyIdOf(message: unknown, location: string): number {
    const known = this.#bodies.known(message)
    if (known >= 0) return known
    // Validate before interning: JSON text does not distinguish NaN from null, or a Date from an empty object.
    check(message, location)
    const { parts } = this.#bodies
    return this.#bodies.idOf(
      message,
      (given) => deepFreeze(given as Body),
      (kept) => checkSameForm(kept, message, location, `message '${kept.type}'`, parts.diagnostics),
    )
  }

  /** Returns the envelope with these endpoints and this body, or -1 if no handler has sent it. */
  find(from: number, to: number, body: Json): number {
    const id = this.#bodies.find(canonicalText(body))
    return id < 0 ? -1 : this.#ids.get(from * 64 + to, id)
  }

  senderOf(envelope: number): number {
    return this.#links[envelope]! >> 6
  }

  receiverOf(envelope: number): number {
    return this.#links[envelope]! & 63
  }

  /** Returns both endpoints as one integer, which identifies the link. */
  linkOf(envelope: number): number {
    return this.#links[envelope]!
  }

  typeOf(envelope: number): string {
    return this.#types[envelope]!
  }

  bodyOf(envelope: number): Body {
    return this.#bodies.valueOf(this.#bodyOf[envelope]!)
  }

  jsonOf(envelope: number): Json {
    return this.#bodies.jsonOf(this.#bodyOf[envelope]!)
  }

  textOf(envelope: number): string {
    return this.#bodies.textOf(this.#bodyOf[envelope]!)
  }

  receivedForm(envelope: number): object {
    return this.#received[envelope]!
  }

  /** Orders envelopes by receiver and then by content, independently of their ids. */
  compare(a: number, b: number): number {
    const receivers = this.receiverOf(a) - this.receiverOf(b)
    if (receivers !== 0) return receivers
    const [left, right] = [this.textOf(a), this.textOf(b)]
    return left < right ? -1 : left > right ? 1 : 0
  }
}

function check(message: unknown, location: string): void {
  if (message === null || typeof message !== 'object' || (message as Partial<Body>).type === undefined)
    throw new ModelError(location, 'expected a message with a `type`')
  const { type } = message as { readonly type: unknown }
  if (typeof type !== 'string') {
    const hint = typeof type === 'number' ? "; give the members of an enum string values, as in Ping = 'ping'" : ''
    throw new ModelError(
      location,
      `expected a message with a \`type\` that is a string, got ${describeValue(type)}${hint}`,
    )
  }
  if (isImmutable(message)) throw new ModelError(location, 'expected a message that is a plain object, got a Record')
  if ('from' in message)
    throw new ModelError(location, 'expected a message without a field `from`: the network adds it')
  const flaw = findFlaw(message, 'message', true)
  if (flaw) throw new ModelError(location, `${flaw.path}: ${flaw.problem}`)
}
