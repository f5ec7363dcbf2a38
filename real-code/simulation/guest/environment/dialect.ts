/** What a socket must know about the protocol of its server. Bytes are Latin-1 text. */

/** The unit at the start of what a client has written. With neither `reply` nor `isRequest`, it is dropped. */
export interface ClientUnit {
  readonly length: number
  /** For a part of the handshake: the reply, which the socket gives itself. */
  readonly reply?: string
  /** Whether the server must see this part of the handshake too. */
  readonly isForwarded?: boolean
  /** The bytes that the server sees in that case, if they differ. */
  readonly forwarded?: string
  readonly isRequest?: boolean
  /** Whether it asks the server to close the connection. */
  readonly isLast?: boolean
}

export interface Dialect {
  /** Returns `undefined` if the first unit is incomplete. */
  next(bytes: string): ClientUnit | undefined
  /** The bytes with which a server would reject a request. */
  rejectionOf(request: string): string
  /** Receives the bytes that the client gets. */
  observe?(bytes: string): void
}
