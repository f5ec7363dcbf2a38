/**
 * The replies to the commands with which clients of Redis open a connection. The real replies hold process ids and
 * counters, and depend on the server's users.
 */
import { encodeBulk } from './resp.js'

export const REDIS_DATABASE_COUNT = 256

function helloReply(version: string, protocol: number): string {
  const fields = [
    ['server', encodeBulk('redis')],
    ['version', encodeBulk(version)],
    ['proto', `:${protocol}\r\n`],
    ['id', ':1\r\n'],
    ['mode', encodeBulk('standalone')],
    ['role', encodeBulk('master')],
    ['modules', '*0\r\n'],
  ] as const
  const header = protocol === 3 ? `%${fields.length}` : `*${2 * fields.length}`
  return `${header}\r\n${fields.map(([name, value]) => encodeBulk(name) + value).join('')}`
}

function infoReply(version: string, protocol: number): string {
  const text = [
    `# Server\r\nredis_version:${version}\r\nredis_mode:standalone\r\n`,
    '# Memory\r\nmaxmemory:0\r\nmaxmemory_policy:noeviction\r\n',
    '# Persistence\r\nloading:0\r\n',
    '# Replication\r\nrole:master\r\nconnected_slaves:0\r\n',
    '# Cluster\r\ncluster_enabled:0\r\n',
  ].join('\r\n')
  return protocol === 3 ? `=${text.length + 4}\r\ntxt:${text}\r\n` : encodeBulk(text)
}

/** The version of RESP that a connection speaks after a command. */
export const protocolAfter = ([name = '', version]: readonly string[], protocol: number): number =>
  /^hello$/i.test(name) && /^[23]$/.test(version ?? '') ? Number(version) : protocol

/** The part of such a command that changes the connection, if any. It has no password, which must stay out of traces. */
export function handshakeEffect(words: readonly string[]): readonly string[] | undefined {
  const setName = words.findLastIndex((word) => /^setname$/i.test(word))
  if (/^hello$/i.test(words[0]!))
    return [...words.slice(0, 2), ...(setName < 0 ? [] : words.slice(setName, setName + 2))]
  return /^select$/i.test(words[0]!) || (/^client$/i.test(words[0]!) && setName > 0) ? words : undefined
}

/** Returns `undefined` for any other command. `protocol` is the version of RESP after the command. */
export function handshakeReply(words: readonly string[], version: string, protocol: number): string | undefined {
  const [name, argument = ''] = words.slice(0, 2).map((word) => word.toUpperCase())
  if (name === 'HELLO' && /^[23]?$/.test(argument)) return helloReply(version, protocol)
  if (name === 'INFO') return infoReply(version, protocol)
  if (name === 'AUTH') return '+OK\r\n'
  if (name === 'SELECT' && /^(0|[1-9]\d*)$/.test(argument) && Number(argument) < REDIS_DATABASE_COUNT) return '+OK\r\n'
  if (name !== 'CLIENT') return undefined
  if (argument === 'MAINT_NOTIFICATIONS') return `-ERR unknown subcommand '${words[1]}'. Try CLIENT HELP.\r\n`
  return argument === 'SETINFO' || argument === 'SETNAME' ? '+OK\r\n' : undefined
}
