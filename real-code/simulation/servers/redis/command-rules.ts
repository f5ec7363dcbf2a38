/** Which commands of Redis are refused, depend on the clock, or are made deterministic. Names are in upper case. */
import { ServerRefusal } from '../driver.js'

const REFUSED: readonly (readonly [names: RegExp, reason: string])[] = [
  [/^(RANDOMKEY|HRANDFIELD|ZRANDMEMBER)$/, 'its result is random. Read the members, and choose one in the program'],
  [/^(FUNCTION|FCALL|FCALL_RO)$/, 'use a script with EVAL in place of a function'],
  [/^(HP?EXPIRE(AT)?|HGETEX|HSETEX|XCFGSET|XIDMPRECORD)$/, 'only whole keys can expire'],
  [/^V[A-Z]+$/, 'the index of a vector set is random'],
  [
    /^(CLUSTER(SCAN)?|SENTINEL|ASKING|READONLY|READWRITE|TRIMSLOTS)$/,
    'the role is a single server. Use a client without Cluster or Sentinel',
  ],
  [
    /^(ACL|BGREWRITEAOF|BGSAVE|COMMAND(LOG)?|DEBUG|DUMP|FAILOVER|HOTKEYS|LASTSAVE|LATENCY|LOLWUT|MEMORY|MIGRATE|MODULE|MONITOR|OBJECT|PFDEBUG|PFSELFTEST|P?SYNC|REPLCONF|REPLICAOF|RESET|RESTORE(-ASKING)?|SAVE|SHUTDOWN|SLAVEOF|SLOWLOG|WAITAOF)$/,
    'it inspects or administers the server. Leave it out when the program is simulated',
  ],
]

export const refusedCommand = (name: string, reason: string): ServerRefusal =>
  new ServerRefusal(`the Redis command ${name} is not simulated: ${reason}`, { isUnsupported: true })

export function expectSupported(name: string): void {
  const reason = REFUSED.find(([names]) => names.test(name))?.[1]
  if (reason !== undefined) throw refusedCommand(name, reason)
}

/** Rejects a blocked command that only a real-time timer of the server could wake. @throws ServerRefusal */
export function expectWakeable([name = '', ...args]: readonly string[]): void {
  // The group and the consumer come first, and may have any name.
  const options = args.slice(
    3,
    args.findIndex((word, i) => i >= 3 && /^streams$/i.test(word)),
  )
  if (/^xreadgroup$/i.test(name) && options.some((word) => /^claim$/i.test(word)))
    throw refusedCommand(
      'XREADGROUP … BLOCK … CLAIM',
      'the server ends its wait by a timer of its own. Claim in a call without BLOCK',
    )
}

/** Whether the effect or the reply may depend on the time. The arguments of a command in a script are unknown. */
export function dependsOnClock(name: string, args: readonly string[] | undefined): boolean {
  if (name === 'SET') return args?.slice(2).some((word) => /^[EP]X(AT)?$/i.test(word)) ?? false
  if (name === 'XADD') return args?.includes('*') ?? true
  return /^(P?EXPIRE(AT)?|[MP]?SETEX|GETEX|INCREX|TIME|XREADGROUP|XNACK|XCLAIM|XAUTOCLAIM|XPENDING|XINFO|XGROUP)$/.test(
    name,
  )
}

/** Whether the reply shows how much time has passed. */
export const observesTime = (name: string, args: readonly string[] | undefined): boolean =>
  /^(TIME|P?TTL|P?EXPIRETIME|XREADGROUP|XCLAIM|XAUTOCLAIM|XPENDING|XINFO)$/.test(name) ||
  (name === 'XADD' && dependsOnClock(name, args)) ||
  (/^P?EXPIRE(AT)?$/.test(name) && (args?.some((word) => /^[GL]T$/i.test(word)) ?? false))

export const isScan = (name: string): boolean => /^[HSZ]?SCAN$/.test(name)

/** The pattern after `BY`, if the command is a `SORT` with one. */
export function sortPatternOf(name: string, args: readonly string[]): string | undefined {
  const at = name.startsWith('SORT') ? args.findIndex((word, i) => i > 0 && /^by$/i.test(word)) : -1
  return at < 0 ? undefined : args[at + 1]
}

export const isUnordered = (name: string): boolean => /^(KEYS|SMEMBERS|SINTER|SUNION|SDIFF)$/.test(name)

export const isRandomMember = (name: string): boolean => name === 'SPOP' || name === 'SRANDMEMBER'

/** What a result takes for granted if the command has run. */
export function assumptionOf(name: string, args: readonly string[] | undefined): string | undefined {
  if (isRandomMember(name)) return `answers ${name} with the smallest members; other choices are not explored`
  if (isScan(name))
    return `answers ${name} in one fixed order, COUNT elements at a time; other orders and repeated elements are not explored`
  if (name.startsWith('SORT') && (args === undefined || sortPatternOf(name, args)?.includes('*') === false))
    return `sorts a set for ${name} BY nosort; other orders are not explored`
  return isUnordered(name) ? `sorts the result of ${name}; other orders are not explored` : undefined
}

/** The position of a blocking command's timeout among its words, and its unit. */
export function timeoutOf(name: string, words: readonly string[]): { index: number; unitMs: number } | undefined {
  if (/^(B[LR]POP|BRPOPLPUSH|BLMOVE|BZPOPM(IN|AX))$/.test(name)) return { index: words.length - 1, unitMs: 1000 }
  if (name === 'BLMPOP' || name === 'BZMPOP') return { index: 1, unitMs: 1000 }
  if (name === 'WAIT') return { index: 2, unitMs: 1 }
  if (name !== 'XREAD' && name !== 'XREADGROUP') return undefined
  for (let i = 1; i < words.length && !/^streams$/i.test(words[i]!); i += /^group$/i.test(words[i]!) ? 3 : 1)
    if (/^block$/i.test(words[i]!)) return { index: i + 1, unitMs: 1 }
  return undefined
}
