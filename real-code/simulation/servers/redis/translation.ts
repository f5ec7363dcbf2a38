/** Translates a client's command into one whose reply is deterministic, and that reply back. */
import { handshakeEffect, handshakeReply, protocolAfter } from '../../guest/environment/redis-handshake.js'
import { parseResp } from '../../guest/environment/resp.js'
import {
  expectSupported,
  isRandomMember,
  isScan,
  isUnordered,
  refusedCommand,
  sortPatternOf,
  timeoutOf,
} from './command-rules.js'
import { COMMAND_SCRIPT, type ScriptTable } from './scripts.js'

export interface Translation {
  /** The name of the command, in upper case. */
  readonly name: string
  readonly original: readonly string[]
  readonly sent: readonly string[]
  /** Converts the server's reply, unless that is an error. */
  readonly convert?: (reply: string) => string
  /** Present if the command may block: its timeout, or `Infinity`. The server gets none, so that the search decides. */
  readonly timeoutMs?: number
}

export interface TranslationContext {
  readonly scripts: ScriptTable
  readonly version: string
  /** The commands that the server has. A negative arity is the least number of words. */
  readonly commands: ReadonlyMap<string, { readonly isReadOnly: boolean; readonly arity: number }>
}

export const NOTIFICATION_SETTING = 'notify-keyspace-events'

function sortMembers(reply: string): string {
  const { items = [] } = parseResp(reply)!
  const sorted = items.toSorted((a, b) => (a.text! < b.text! ? -1 : 1))
  return reply.slice(0, items[0]?.start) + sorted.map((item) => reply.slice(item.start, item.end)).join('')
}

/** A script returns a list where the command returns a set. */
const asSet = (reply: string): string => reply.replace(/^\*/, '~')

type Change = Partial<Pick<Translation, 'sent' | 'convert' | 'timeoutMs'>>

function changeOfScript(words: readonly string[], name: string, scripts: ScriptTable): Change {
  const [, first = '', ...rest] = words
  if (name.startsWith('EVALSHA')) return { sent: [name, scripts.toServer(first), ...rest] }
  if (name !== 'SCRIPT') return { sent: [name, scripts.add(first), ...rest] }
  if (/^exists$/i.test(first)) return { sent: [name, first, ...rest.map((digest) => scripts.toServer(digest))] }
  if (/^flush$/i.test(first)) return {}
  if (!/^load$/i.test(first)) throw refusedCommand(`SCRIPT ${first.toUpperCase()}`, 'only LOAD, EXISTS and FLUSH are')
  return {
    sent: [name, first, ...rest.map((source) => scripts.add(source))],
    convert: (reply) => scripts.toClient(reply),
  }
}

function changeOf(words: readonly string[], name: string, context: TranslationContext, protocol: number): Change {
  const handshake = handshakeReply(words, context.version, protocolAfter(words, protocol))
  if (handshake !== undefined) return { sent: handshakeEffect(words) ?? ['PING'], convert: () => handshake }
  const subcommand = words[1]?.toUpperCase() ?? ''
  expectSupported(name)
  if (name === 'QUIT') return { sent: ['PING'], convert: () => '+OK\r\n' }
  if (!context.commands.has(name))
    throw refusedCommand(name, `Redis ${context.version}, the installed server, does not have it`)
  const { arity } = context.commands.get(name)!
  // The server rejects it at once, which also aborts an open transaction.
  if (arity < 0 ? words.length < -arity : words.length !== arity) return {}
  if (name === 'CLIENT' && subcommand !== 'GETNAME')
    throw refusedCommand(`CLIENT ${subcommand}`, 'only SETNAME, GETNAME and SETINFO are')
  if (name === 'CONFIG') {
    const isRead =
      subcommand === 'GET' && words.length === 3 && /^(maxmemory(-policy)?|notify-keyspace-events)$/i.test(words[2]!)
    const isWrite = subcommand === 'SET' && words.length === 4 && words[2]!.toLowerCase() === NOTIFICATION_SETTING
    if (!isRead && !isWrite) throw refusedCommand(`CONFIG ${subcommand}`, `only the setting ${NOTIFICATION_SETTING} is`)
  }
  if (/^(EVAL|SCRIPT$)/.test(name)) return changeOfScript(words, name, context.scripts)
  if (name === 'XADD' && words.slice(2, 5).some((word) => /^idmp(auto)?$/i.test(word)))
    throw refusedCommand('XADD IDMP', 'the server forgets its ids in the background')
  const sortPattern = sortPatternOf(name, words.slice(1))
  if (sortPattern?.includes('*') && words.slice(2).some((word) => /^alpha$/i.test(word)))
    throw refusedCommand(`${name} BY … ALPHA`, 'members with equal weights come in a random order. Sort in the program')
  // In a script, the server itself sorts a set for `BY nosort`.
  if (isRandomMember(name) || isScan(name) || name === 'TIME' || sortPattern?.includes('*') === false)
    return {
      sent: ['EVAL', COMMAND_SCRIPT, '0', ...words],
      ...(name === 'SPOP' && protocol === 3 && { convert: asSet }),
    }
  if (isUnordered(name) || (name === 'PUBSUB' && subcommand.endsWith('CHANNELS'))) return { convert: sortMembers }
  const timeout = timeoutOf(name, words)
  if (timeout === undefined) return {}
  const text = words[timeout.index] ?? ''
  const isValid = (timeout.unitMs === 1 ? /^\d+$/ : /^\+?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i).test(text)
  const timeoutMs = Math.ceil(Number(text) * timeout.unitMs) || Infinity
  return isValid ? { sent: words.with(timeout.index, '0'), timeoutMs } : { timeoutMs }
}

/** `protocol` is the connection's version of RESP. Throws `ServerRefusal` for a command that is not simulated. */
export function translateCommand(words: readonly string[], context: TranslationContext, protocol: number): Translation {
  const name = words[0]?.toUpperCase() ?? ''
  return { name, original: words, sent: words, ...changeOf(words, name, context, protocol) }
}
