/**
 * Parses database URLs with one or more hosts: `scheme://user:password@host:port,host:port/database?name=value`.
 *
 * No message quotes any part of the URL, because in a mistyped one any part may be a password.
 */
import { percentDecoded, UsageError } from '../../../runner/platform/index.js'

export interface ServerAddress {
  /** A name, an IP address without brackets, or the folder of a Unix socket. */
  readonly host: string
  readonly port: number
}

export interface DatabaseUrl {
  readonly scheme: string
  readonly user: string | undefined
  readonly password: string | undefined
  readonly addresses: readonly ServerAddress[]
  /** Empty if the URL has no path. */
  readonly database: string
  /** By their spelling in `UrlSyntax.parameters`. */
  readonly parameters: Readonly<Record<string, string>>
}

export interface UrlSyntax {
  readonly defaultPort: number
  /** Accepted in addition to `user` and `password`. Others are refused: they could redirect or retry requests. */
  readonly parameters: readonly string[]
}

const ESCAPE_HINT = 'In a user name or password, write @ as %40, / as %2F, ? as %3F, # as %23 and & as %26'

export const formatAddress = ({ host, port }: ServerAddress): string =>
  `${host.includes(':') ? `[${host}]` : host}:${port}`

export const schemeOfUrl = (url: string): string | undefined =>
  /^\s*([a-z][a-z0-9+]*):\/\//i.exec(url)?.[1]?.toLowerCase()

export function parseDatabaseUrl(url: string, syntax: UrlSyntax): DatabaseUrl {
  const scheme = schemeOfUrl(url)!
  const malformed = (problem: string) =>
    new UsageError(`expected a URL like ${scheme}://user:password@host:port, but ${problem}. ${ESCAPE_HINT}`)
  const parts = /^([^/?#]*)(?:\/([^/?#@]*)\/?)?(?:\?([^#]*))?$/s.exec(url.trim().slice(scheme.length + 3))
  if (parts === null) throw malformed('it has a misplaced /, # or @')
  const [, authority = '', path = '', query = ''] = parts
  const at = authority.lastIndexOf('@')
  const [user, password] = at < 0 ? [] : splitOnce(authority.slice(0, at), ':').map(percentDecoded)
  const given = parseQuery(query, ['user', 'password', ...syntax.parameters], malformed)
  const { user: queryUser, password: queryPassword, host, port, ...parameters } = given
  const hosts = authority.slice(at + 1)
  if (hosts !== '' && (host ?? port) !== undefined) throw malformed('it names its host or port twice')
  if (hosts === '' && host === undefined) throw malformed('it has no host')
  const addresses = parseAddresses(hosts || `${encodeURIComponent(host!)}${port ? `:${port}` : ''}`, syntax.defaultPort)
  if (addresses === undefined) throw malformed('a host or port is malformed')
  return {
    scheme,
    user: queryUser || user || undefined,
    password: queryPassword || password || undefined,
    addresses,
    database: percentDecoded(path),
    parameters,
  }
}

/** Parses `host:port,host:port`, without duplicates. Returns undefined if it is malformed. */
export function parseAddresses(text: string, defaultPort: number): ServerAddress[] | undefined {
  const addresses = new Map<string, ServerAddress>()
  for (const each of text.split(',')) {
    const [, ipv6, name, digits] = /^(?:\[([0-9a-f:.]+)\]|([\p{L}\p{N}_.%-]+))(?::(\d+))?$/iu.exec(each) ?? []
    const [host, port] = [ipv6 ?? name, Number(digits ?? defaultPort)]
    if (host === undefined || port < 1 || port > 65_535) return undefined
    const address = { host: percentDecoded(host), port }
    addresses.set(formatAddress(address), address)
  }
  return [...addresses.values()]
}

function parseQuery(
  query: string,
  known: readonly string[],
  malformed: (problem: string) => UsageError,
): Record<string, string> {
  const pairs = query.split('&').filter((pair) => pair !== '')
  return Object.fromEntries(
    pairs.map((pair, i) => {
      const [given, value] = splitOnce(pair, '=')
      const name = known.find((each) => each.toLowerCase() === given!.toLowerCase())
      if (name === undefined || value === undefined)
        throw malformed(`its parameter number ${i + 1} is not one of ${known.join(', ')}`)
      return [name, percentDecoded(value)]
    }),
  )
}

function splitOnce(text: string, separator: string): string[] {
  const at = text.indexOf(separator)
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)]
}
