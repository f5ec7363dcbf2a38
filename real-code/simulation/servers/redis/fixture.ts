/** Runs the commands of the options `setup` and `watch`. */
import type { Json } from '../../../../kernel/index.js'
import { parseResp, type RespValue } from '../../guest/environment/resp.js'
import { ServerRefusal } from '../driver.js'
import { observesTime } from './command-rules.js'
import { isErrorReply } from './resp-link.js'
import type { RedisSession } from './session.js'
import type { SessionPool } from './session-pool.js'
import { describeCommand, toLatin1 } from './text.js'
import type { Translation, TranslationContext } from './translation.js'
import { watchedReplyOf } from './watch-replies.js'

/** The options of `redis`, with each command as a list of words. */
export type RedisSpec = {
  readonly database: number
  readonly setup: readonly (readonly string[])[]
  readonly watch: { readonly [name: string]: readonly string[] }
}

type Run = (session: RedisSession, command: Translation) => Promise<string | undefined>

function expectSuccess(option: string, { original }: Translation, reply: string | undefined): RespValue {
  const value = reply === undefined ? undefined : parseResp(reply)
  if (value !== undefined && !isErrorReply(value)) return value
  throw new ServerRefusal(`${option} failed at ${describeCommand(original)}: ${value?.text ?? 'the command blocks'}`)
}

export class Fixture {
  private reader: RedisSession | undefined

  constructor(
    private readonly spec: RedisSpec,
    private readonly pool: SessionPool,
    private readonly context: TranslationContext,
  ) {}

  async setUp(run: Run): Promise<void> {
    if (this.spec.setup.length === 0) return
    const session = await this.open()
    for (const words of this.spec.setup) {
      const command = session.translate(words.map(toLatin1))
      expectSuccess('setup', command, await run(session, command))
    }
    await this.pool.release(session)
  }

  /** Whether `watch` may read a key. */
  isWatched(database: string, key: string): boolean {
    const reads = ([name = '', ...args]: readonly string[]) =>
      /^(keys|scan|dbsize|sort_ro)$/i.test(name) || args.map(toLatin1).includes(key)
    return database === String(this.spec.database) && Object.values(this.spec.watch).some(reads)
  }

  /** Whether the results of `watch` can differ for equal keys. */
  get showsTime(): boolean {
    return Object.values(this.spec.watch).some(([name = '']) => observesTime(name.toUpperCase(), []))
  }

  async watch(): Promise<Record<string, Json>> {
    const data: [string, Json][] = []
    for (const [name, words] of Object.entries(this.spec.watch)) {
      this.reader ??= await this.open()
      const command = this.reader.translate(words.map(toLatin1))
      // The server has flags only for the subcommands of XINFO.
      const isReadOnly = this.context.commands.get(command.name)?.isReadOnly || command.name === 'XINFO'
      if (!isReadOnly || command.name.startsWith('EVAL'))
        throw new ServerRefusal(`expected watch.${name} to be a command that only reads keys, got ${command.name}`)
      data.push([name, watchedReplyOf(expectSuccess(`watch.${name}`, command, await this.reader.run(command)))])
    }
    return Object.fromEntries(data)
  }

  /** RESP3 tells maps and scores from lists and strings. */
  private async open(): Promise<RedisSession> {
    const session = await this.pool.create()
    await session.run(session.translate(['HELLO', '3']))
    const select = session.translate(['SELECT', String(this.spec.database)])
    expectSuccess('the option database', select, await session.run(select))
    return session
  }
}
