/** Divides the bytes of a Redis client into requests: one command, or a transaction that is written at once. */
import { refuseUse } from '../core.js'
import type { ClientUnit, Dialect } from '../dialect.js'
import { handshakeEffect, handshakeReply, protocolAfter } from '../redis-handshake.js'
import { encodeCommand, parseResp, parseRespValues, type RespValue, wordsOfCommand } from '../resp.js'

const isNamed = (command: RespValue, name: RegExp): boolean => name.test(command.items?.[0]?.text ?? '')

export class RedisDialect implements Dialect {
  private isOpening = true
  private protocol = 2

  constructor(
    private readonly host: string,
    private readonly version: string,
  ) {}

  next(bytes: string): ClientUnit | undefined {
    if (bytes[0] !== '*')
      refuseUse(
        `${this.host} is a Redis server, but the program sends it something other than an array of RESP. ` +
          'Check the host in the settings of this client; inline commands are not simulated',
      )
    const command = parseResp(bytes)
    if (command === undefined) return undefined
    if (this.isOpening) {
      const words = wordsOfCommand(command)
      this.protocol = protocolAfter(words, this.protocol)
      const reply = handshakeReply(words, this.version, this.protocol)
      const effect = handshakeEffect(words)
      if (reply !== undefined)
        return { length: command.end, reply, ...(effect && { isForwarded: true, forwarded: encodeCommand(effect) }) }
    }
    this.isOpening = false
    // The commands of a transaction are only queued, so nothing that comes between them matters.
    const last = isNamed(command, /^multi$/i)
      ? parseRespValues(bytes).find((each) => isNamed(each, /^(exec|discard)$/i))
      : undefined
    return { length: (last ?? command).end, isRequest: true }
  }

  rejectionOf(request: string): string {
    return '-ERR rejected\r\n'.repeat(parseRespValues(request).length)
  }
}
