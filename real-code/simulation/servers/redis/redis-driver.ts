/**
 * Operates a private Redis server, one input at a time. The server does nothing by itself: timeouts of blocking commands
 * and expiries happen when the simulation says so.
 *
 * Two states merge only if no transaction is open, and they have equal keys, expiries, cached scripts, subscriptions, watched
 * keys and blocked commands.
 */

import { parseResp, parseRespValues, wordsOfCommand } from '../../guest/environment/resp.js'
import { missingClock, type ServerClock } from '../clock.js'
import type {
  ServerAction,
  ServerContents,
  ServerDriver,
  ServerEffects,
  ServerInput,
  ServerRecords,
  ServerStep,
} from '../driver.js'
import { REDIS_NEVER_FAILS, REDIS_SCRIPT_DRAWS } from '../standing-assumptions.js'
import { type Aging, agingActions, agingOf } from './aging.js'
import { expectSupported, expectWakeable, refusedCommand } from './command-rules.js'
import type { Expiry } from './deadline-order.js'
import type { Fixture } from './fixture.js'
import { contentsOfKeyspace, isLargeHash, keyspaceText, readKeyspace, recordsOfKeyspace } from './keyspace.js'
import type { RedisSession } from './session.js'
import type { SessionPool } from './session-pool.js'
import { StepRecord } from './step-record.js'
import { describeCommand, describeKey, describeReply, describeWord } from './text.js'
import { NOTIFICATION_SETTING, type Translation, type TranslationContext } from './translation.js'

interface Wait {
  readonly dueMs: number
  /** The last entries of the streams for which `$` stood when the command arrived. */
  readonly positions: readonly string[]
}

const WATCHED_KEY_EXPIRES =
  'lets every key with a deadline expire before finally is checked; to see such a key there, set the option clock'

/** The runs of scripts after which one stream of seeds would reach the next. */
const SEEDS_PER_STREAM = 10_000

const LAST_ID = `redis.call('select', ARGV[1]) local info = redis.pcall('xinfo', 'stream', ARGV[2])
for i, field in ipairs(info) do if field == 'last-generated-id' then return info[i + 1] end end return ''`

/** The last value is the one that matters: the result of `EXEC`, or the last subscription. */
const outcomeOf = (reply: string): string => describeReply(parseRespValues(reply).at(-1) ?? parseResp(reply)!)

export class RedisDriver implements ServerDriver {
  readonly version: string
  initial!: ServerStep
  private nowMs = 0
  private aging: Aging = { expiries: [], idlings: [], order: {}, reachedMs: 0 }
  private seedCount = 0
  private initialKeys: string | undefined
  /** The blocked connections, in the order in which the server will serve them. */
  private readonly waits = new Map<string, Wait>()

  constructor(
    private readonly pool: SessionPool,
    private readonly context: TranslationContext,
    private readonly fixture: Fixture,
    private readonly clock: Pick<ServerClock, 'set'> | undefined,
    private readonly isTimed: boolean,
  ) {
    this.version = `Redis ${context.version}`
  }

  async start(): Promise<void> {
    const record = this.newRecord(false)
    record.assumptions.add(REDIS_NEVER_FAILS)
    await this.restore(record)
    this.initial = await this.observe(record, 0)
  }

  async reset(): Promise<void> {
    await this.restore(this.newRecord(true))
    this.aging = this.initial.memo as Aging
  }

  async apply(input: ServerInput): Promise<ServerStep> {
    return this.observe(await this.perform(input, this.newRecord(false)), input.nowMs)
  }

  async replay(input: ServerInput, { memo, actions }: ServerStep): Promise<ServerEffects> {
    const { outputs, activity } = await this.perform(input, this.newRecord(true))
    this.aging = memo as Aging
    return {
      outputs,
      activity,
      actions: [...this.timeouts(), ...actions.filter(({ id }) => !id.startsWith('timeout '))],
    }
  }

  async contents(): Promise<ServerContents> {
    return contentsOfKeyspace(await readKeyspace(this.pool.control, this.nowMs))
  }

  async records(): Promise<ServerRecords> {
    return recordsOfKeyspace(await readKeyspace(this.pool.control, this.nowMs))
  }

  private newRecord(isReplay: boolean): StepRecord {
    return new StepRecord(isReplay, this.clock !== undefined, this.isTimed)
  }

  private async restore(record: StepRecord): Promise<void> {
    const { pool } = this
    this.waits.clear()
    this.seedCount = 0
    await Promise.all([...pool.sessions].flatMap(([name, { blockedOn }]) => (blockedOn ? [] : pool.close(name))))
    for (const connection of [...pool.sessions.keys()]) await pool.close(connection)
    this.setTime(0)
    const flushScripts = this.context.scripts.digests.size > 0 ? [['SCRIPT', 'FLUSH']] : []
    await pool.control.ask(['FLUSHALL'], ['CONFIG', 'SET', NOTIFICATION_SETTING, ''], ...flushScripts)
    await this.fixture.setUp((session, command) => this.run(session, command, record))
  }

  private setTime(nowMs: number): void {
    this.nowMs = nowMs
    this.clock?.set(nowMs)
  }

  private async perform(input: ServerInput, record: StepRecord): Promise<StepRecord> {
    const { expiries, idlings, order, reachedMs } = this.aging
    record.readsClock = expiries.length > 0 || reachedMs > 0
    const chosen = input.kind === 'action' ? input.id : ''
    const chosenMs = this.isTimed ? expiries.find(({ id }) => id === chosen)?.atMs : undefined
    const delayedMs = input.kind === 'request' ? input.atMs : undefined
    this.setTime(Math.max(input.nowMs, reachedMs, chosenMs ?? delayedMs ?? 0))
    if (delayedMs !== undefined) record.activity.push({ connection: '', text: `the time is ${delayedMs} ms` })
    const expiring = expiries.filter(
      ({ id, atMs }) => atMs <= this.nowMs || id === chosen || order[chosen]?.includes(id),
    )
    for (const expiry of expiring) await this.expire(expiry, record)
    // Notifications must not be taken for the reply to the request.
    if (expiring.length > 0) await this.collect(record)
    const idling = idlings.find(({ id }) => id === chosen)
    if (idling !== undefined) {
      await this.pool.control.ask(...idling.commands)
      record.activity.push({ connection: '', text: idling.label })
      record.readsClock = true
    }
    if (input.kind === 'request') await this.serve(input, record)
    else if (input.kind === 'close') for (const connection of input.connections) await this.close(connection)
    else if (input.id === 'mirror-draws') this.seedCount += SEEDS_PER_STREAM
    else if (input.id.startsWith('reseed ')) this.seedCount = (Number(input.id.split(' ')[1]) + 1) * SEEDS_PER_STREAM
    else if (input.id.startsWith('timeout '))
      await this.pool.timeOut(this.pool.sessions.get(input.id.slice('timeout '.length))!)
    await this.collect(record)
    return record
  }

  /** The server removes a key when it is touched after its deadline, and then notifies as for any expiry. */
  private async expire({ database, key, atMs }: Expiry, record: StepRecord): Promise<void> {
    this.clock!.set(atMs + 1)
    await this.pool.control.ask(['SELECT', database], ['EXISTS', key])
    this.clock!.set(this.nowMs)
    record.activity.push({ connection: '', text: `the key ${describeKey(database, key)} expires` })
    record.expiredRows.push(describeKey(database, key))
  }

  private async close(connection: string): Promise<void> {
    this.waits.delete(connection)
    await this.pool.close(connection)
  }

  private async serve(input: Extract<ServerInput, { kind: 'request' }>, record: StepRecord): Promise<void> {
    const { connection, opening = '', bytes } = input
    const session = await this.pool.sessionOf(connection)
    for (const words of parseRespValues(opening).map(wordsOfCommand)) await session.run(session.translate(words))
    const commands = parseRespValues(bytes).map(wordsOfCommand)
    const text = commands.map(describeCommand).join('; ')
    let replies = ''
    for (const words of commands) {
      const reply = await this.run(session, session.translate(words), record)
      if (reply === undefined) {
        if (commands.length > 1) throw refusedCommand(words[0]!, 'it blocks after a MULTI that failed')
        expectWakeable(words)
        await this.noteWait(connection, session, record)
        record.activity.push({ connection, text, outcome: 'waits' })
        return
      }
      replies += reply
    }
    const closes = commands.some(([name]) => /^quit$/i.test(name!))
    record.outputs.push({ connection, bytes: replies, isReply: true, ...(closes && { closes }) })
    record.activity.push({ connection, text, outcome: outcomeOf(replies) })
    if (closes) await this.close(connection)
  }

  /** Runs a command, and records what it and the commands of its scripts depend on. */
  private async run(session: RedisSession, command: Translation, record: StepRecord): Promise<string | undefined> {
    const { control } = this.pool
    const executed = command.name === 'EXEC' ? (session.queued ?? []) : [command]
    const scripts = executed.filter(({ name }) => name.startsWith('EVAL'))
    if (scripts.some(({ name, original }) => this.context.scripts.drawsRandom(name, original[1] ?? ''))) {
      record.assumptions.add(REDIS_SCRIPT_DRAWS)
      await this.seedScripts()
    }
    if (record.isReplay) return session.run(command)
    for (const { name, original } of executed) record.noteCommand(name, original.slice(1))
    if (scripts.length > 0) await control.ask(['CONFIG', 'RESETSTAT'])
    const reply = await session.run(command)
    const value = reply === undefined ? undefined : parseResp(reply)
    const results = command.name === 'EXEC' ? value?.items : [value]
    record.noteReply(command.original, value)
    if (command.name === 'EXEC' && results !== undefined)
      for (const [i, { original }] of executed.entries()) record.noteReply(original, results[i])
    // A command that is only queued has no effect yet, and a SELECT may come after it.
    const isCertain = session.queued === undefined && executed.every(({ name }) => name !== 'SELECT')
    for (const [i, { original }] of executed.entries())
      record.deadlineWrites.noteCommand(original, isCertain ? session.database : undefined, results?.[i])
    if (scripts.length === 0) return reply
    const mayBeAbsolute = scripts.some(({ original }) => this.context.scripts.mayUseAbsoluteTime(original))
    const [statistics] = await control.ask(['INFO', 'commandstats'])
    for (const [, name] of statistics!.text!.toUpperCase().matchAll(/^CMDSTAT_(\w+)/gm)) {
      expectSupported(name!)
      record.noteCommand(name!, undefined)
      record.deadlineWrites.noteScriptCommand(name!, mayBeAbsolute)
    }
    return reply
  }

  /** Each run of a script gets other numbers. Redis 6 overrides the seed, and gives every run the same ones. */
  private async seedScripts(): Promise<void> {
    await this.pool.control.ask(['EVAL', 'math.randomseed(ARGV[1])', '0', String(++this.seedCount)])
  }

  private async noteWait(connection: string, { blockedOn, database }: RedisSession, record: StepRecord): Promise<void> {
    const { timeoutMs, original, name } = blockedOn!
    const streams = name === 'XREAD' ? original.slice(original.findIndex((word) => /^streams$/i.test(word)) + 1) : []
    const lookups = streams.slice(0, streams.length / 2).map((key) => ['EVAL', LAST_ID, '0', database, key])
    const positions = lookups.length === 0 ? [] : (await this.pool.control.ask(...lookups)).map(({ text }) => text!)
    this.waits.set(connection, { dueMs: this.nowMs + timeoutMs!, positions })
    record.deadlineWrites.noteWait(`timeout ${connection}`)
    record.readsClock ||= timeoutMs !== Infinity
  }

  /** Collects the replies of the commands that the step has unblocked, and the messages that it has published. */
  private async collect(record: StepRecord): Promise<void> {
    const { outputs, activity } = record
    for (const connection of [...this.waits.keys()]) {
      const session = this.pool.sessions.get(connection)!
      if ((await this.pool.flagsOf(session.link)).includes('b')) continue
      const text = describeCommand(session.blockedOn!.original)
      // A group records when it delivered an entry.
      record.readsClock ||= session.blockedOn!.name === 'XREADGROUP'
      const bytes = await session.resume()
      this.waits.delete(connection)
      outputs.push({ connection, bytes, isReply: true })
      activity.push({ connection, text, outcome: outcomeOf(bytes) })
    }
    for (const [connection, session] of this.pool.sorted())
      for (const push of await session.takePushes()) {
        outputs.push({ connection, bytes: push.bytes, isReply: false })
        const [channel, message] = push.items!.slice(-2).map((item) => describeReply(item))
        activity.push({ connection, text: `is sent ${message} on the channel ${channel}` })
      }
  }

  private timeouts(): ServerAction[] {
    return [...this.waits].flatMap(([connection, { dueMs }]) => {
      const label = `${this.pool.sessions.get(connection)!.blockedOn!.name} of ${connection} times out`
      return dueMs === Infinity ? [] : { id: `timeout ${connection}`, label, dueMs }
    })
  }

  /** `tickStartMs` is the time of the input, which the server may be ahead of. */
  private async observe(record: StepRecord, tickStartMs: number): Promise<ServerStep> {
    const { outputs, activity, assumptions, untimedAssumptions, commandNames } = record
    const entries = await readKeyspace(this.pool.control, this.nowMs)
    const { expiries, idlings } = agingOf(entries)
    const waits = this.timeouts().map(({ id, dueMs }) => ({ id, atMs: dueMs! }))
    const order = this.isTimed ? {} : record.deadlineWrites.orderAfter(this.aging, expiries, waits)
    const laterTimesMs = this.isTimed
      ? record.deadlineWrites.reorderingTimes(this.aging.expiries, expiries, this.nowMs)
      : []
    const reachedMs = this.nowMs > tickStartMs ? this.nowMs : 0
    this.aging = { expiries, idlings, order, reachedMs }
    if (expiries.length > 0 && this.clock === undefined)
      throw missingClock(`the expiry of the key ${describeWord(expiries[0]!.key)}`)
    const isWatched = ({ database, key }: Expiry) => this.fixture.isWatched(database, key)
    if (expiries.some(isWatched)) untimedAssumptions.add(WATCHED_KEY_EXPIRES)
    if (['HGETALL', 'HKEYS', 'HVALS'].some((name) => commandNames.has(name)) && entries.some(isLargeHash))
      assumptions.add('keeps the fields of a large hash in the order of their insertion; other orders are not explored')
    const [setting] = await this.pool.control.ask(['CONFIG', 'GET', NOTIFICATION_SETTING])
    const notifications = setting!.items![1]!.text!
    const hasSubscribers = this.pool.sorted().some(([, { isSubscribed }]) => isSubscribed)
    if (commandNames.has('SPOP') && /[sA]/.test(notifications) && hasSubscribers)
      throw refusedCommand(
        'SPOP',
        `subscribers would be notified of srem. Leave the events of sets out of ${NOTIFICATION_SETTING}`,
      )
    const sessions = await this.describeSessions()
    const data = await this.fixture.watch()
    const { showsTime } = this.fixture
    const keys = keyspaceText(entries)
    this.initialKeys ??= keys
    const others = [
      notifications,
      sessions,
      await this.cachedScripts(),
      this.seedCount,
      showsTime && data,
      order,
      reachedMs,
    ]
    return {
      outputs,
      activity,
      actions: [...this.timeouts(), ...agingActions(this.aging, notifications !== '', isWatched)],
      data,
      fingerprint: sessions && JSON.stringify(others) + keys,
      results: record.results,
      hasChanged: keys !== this.initialKeys,
      readsClock: record.readsClock || expiries.length > 0 || showsTime,
      assumptions: [...assumptions],
      untimedAssumptions: [...untimedAssumptions],
      ...(record.expiredRows.length > 0 && { expiredRows: record.expiredRows }),
      ...(laterTimesMs.length > 0 && { laterTimesMs }),
      memo: this.aging,
    }
  }

  /** Returns `undefined` while a transaction is open. */
  private async describeSessions(): Promise<unknown[] | undefined> {
    const described: unknown[] = [[...this.waits]]
    for (const [connection, session] of this.pool.sorted()) {
      if (session.queued !== undefined) return undefined
      const state = session.describe()
      const isDirty = session.isWatching && (await this.pool.flagsOf(session.link)).includes('d')
      if (state !== undefined) described.push([connection, state, isDirty])
    }
    return described
  }

  private async cachedScripts(): Promise<string[]> {
    const digests = [...this.context.scripts.digests.values()].sort()
    if (digests.length === 0) return []
    const [cached] = await this.pool.control.ask(['SCRIPT', 'EXISTS', ...digests])
    return digests.filter((_, i) => cached!.items![i]!.text === '1')
  }
}
