/** One connection of a client: runs its commands, and knows the state that the server keeps for it. */
import { protocolAfter } from '../../guest/environment/redis-handshake.js'
import { parseResp } from '../../guest/environment/resp.js'
import { refusedCommand } from './command-rules.js'
import { isErrorReply, type RespLink, type RespReply } from './resp-link.js'
import { type Translation, type TranslationContext, translateCommand } from './translation.js'

const SUBSCRIPTION = /^([PS]?)(UN)?SUBSCRIBE$/
const MARKER = 'faultline:end-of-pushes'

const isMarker = ({ text, items }: RespReply): boolean => (items?.length === 2 ? items[1]!.text : text) === MARKER

/** The server goes through the patterns that match one message in a random order. */
function sortPatternMessages(pushes: readonly RespReply[]): RespReply[] {
  const messageOf = ({ items }: RespReply) =>
    items?.[0]?.text === 'pmessage' ? JSON.stringify([items[2]!.text, items[3]!.text]) : undefined
  const groups: RespReply[][] = []
  for (const push of pushes) {
    const last = groups.at(-1)
    if (last !== undefined && messageOf(push) !== undefined && messageOf(push) === messageOf(last[0]!)) last.push(push)
    else groups.push([push])
  }
  return groups.flatMap((group) => group.sort((a, b) => (a.bytes < b.bytes ? -1 : 1)))
}

export class RedisSession {
  /** The command that waits for data. */
  blockedOn: Translation | undefined
  /** The commands of an open transaction. */
  queued: Translation[] | undefined
  database = '0'
  private protocol = 2
  private clientName = ''
  /** The keys of `WATCH`, each with its database. */
  private readonly watched = new Set<string>()
  /** Channels, patterns and shard channels, by the prefix of their command. */
  private readonly subscriptions = new Map<string, Set<string>>()
  private pushes: RespReply[] = []

  constructor(
    readonly link: RespLink,
    private readonly context: TranslationContext,
    /** Asks the server whether the connection is blocked. */
    private readonly isBlocked: () => Promise<boolean>,
  ) {}

  get isSubscribed(): boolean {
    return [...this.subscriptions.values()].some(({ size }) => size > 0)
  }

  get isWatching(): boolean {
    return this.watched.size > 0
  }

  /** Describes the session for a fingerprint, without the server's flags. Returns `undefined` if it equals a new session. */
  describe(): unknown[] | undefined {
    const { protocol, database, clientName, watched, blockedOn } = this
    const subscriptions = [...this.subscriptions].flatMap(([kind, names]) =>
      [...names].map((name) => `${kind} ${name}`),
    )
    const isNew = protocol === 2 && database === '0' && clientName === '' && !this.isWatching && !this.isSubscribed
    if (isNew && blockedOn === undefined) return undefined
    return [protocol, database, clientName, [...watched].sort(), subscriptions.sort(), blockedOn?.original]
  }

  translate(words: readonly string[]): Translation {
    const command = translateCommand(words, this.context, this.protocol)
    // A subscribed connection of RESP2 rejects every replaced command but QUIT, with an error that names it.
    const isRejected = this.isSubscribed && this.protocol === 2 && command.name !== 'QUIT'
    return isRejected ? { name: command.name, original: words, sent: words } : command
  }

  /** Returns the reply for the client, or `undefined` if the command blocks. */
  async run(command: Translation): Promise<string | undefined> {
    if (SUBSCRIPTION.test(command.name)) return this.changeSubscriptions(command)
    this.link.send(command.sent)
    if (command.timeoutMs === undefined || this.queued !== undefined)
      return this.finish(command, await this.readReply())
    for (;;) {
      const reply = this.link.poll()
      if (reply?.type === '>') this.pushes.push(reply)
      else if (reply !== undefined) return this.finish(command, reply)
      else if (await this.isBlocked()) break
    }
    this.blockedOn = command
    return undefined
  }

  /** Returns the reply to the blocked command, once the server has unblocked it. */
  async resume(): Promise<string> {
    const command = this.blockedOn!
    this.blockedOn = undefined
    return this.finish(command, await this.readReply())
  }

  /** The messages that the server has published to this connection since the last call. */
  async takePushes(): Promise<RespReply[]> {
    if (this.isSubscribed) {
      if (this.blockedOn !== undefined || this.queued !== undefined)
        throw refusedCommand(
          this.blockedOn?.name ?? 'MULTI',
          'the connection has subscriptions. Give it a connection of its own',
        )
      this.pushes.push(...(await this.readUpToMarker()))
    }
    return sortPatternMessages(this.pushes.splice(0))
  }

  private async readReply(): Promise<RespReply> {
    for (;;) {
      const reply = await this.link.read()
      if (reply.type !== '>') return reply
      this.pushes.push(reply)
    }
  }

  private async readUpToMarker(): Promise<RespReply[]> {
    this.link.send(['PING', MARKER])
    const values: RespReply[] = []
    for (let value = await this.link.read(); !isMarker(value); value = await this.link.read()) values.push(value)
    return values
  }

  private async changeSubscriptions({ name, original: [, ...given] }: Translation): Promise<string> {
    if (this.queued !== undefined) throw refusedCommand(name, 'it is inside a transaction')
    const [, kind = '', removes] = SUBSCRIPTION.exec(name)!
    const current = this.subscriptions.get(kind) ?? new Set()
    this.subscriptions.set(kind, current)
    // Without arguments, the server would go through the subscriptions in a random order.
    const names = removes && given.length === 0 ? [...current].sort() : given
    this.link.send([name, ...names])
    for (const each of names) current[removes ? 'delete' : 'add'](each)
    return (await this.readUpToMarker()).map(({ bytes }) => bytes).join('')
  }

  private finish(command: Translation, reply: RespReply): string {
    const { name } = command
    const { queued } = this
    if (queued !== undefined && reply.bytes === '+QUEUED\r\n') {
      queued.push(command)
      return reply.bytes
    }
    const endsTransaction = queued !== undefined && (name === 'EXEC' || (name === 'DISCARD' && !isErrorReply(reply)))
    if (endsTransaction) {
      this.queued = undefined
      this.watched.clear()
    }
    if (isErrorReply(reply)) return this.context.scripts.toClient(reply.bytes)
    if (!endsTransaction || reply.items === undefined) {
      this.track(command)
      return command.convert?.(reply.bytes) ?? reply.bytes
    }
    const results = reply.items.map(({ start, end }, i) => {
      const bytes = reply.bytes.slice(start, end)
      return this.finish(queued[i]!, { ...parseResp(bytes)!, bytes })
    })
    return reply.bytes.slice(0, reply.items[0]?.start) + results.join('')
  }

  /** Records the effect of a command that has succeeded. */
  private track({ name, sent }: Translation): void {
    this.protocol = protocolAfter(sent, this.protocol)
    if (name === 'MULTI') this.queued = []
    else if (name === 'SELECT') this.database = sent[1]!
    else if (name === 'UNWATCH') this.watched.clear()
    else if (name === 'WATCH') for (const key of sent.slice(1)) this.watched.add(`${this.database} ${key}`)
    else if ((name === 'CLIENT' || name === 'HELLO') && /^setname$/i.test(sent.at(-2) ?? ''))
      this.clientName = sent.at(-1)!
  }
}
