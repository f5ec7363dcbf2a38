/** One connection to the private PostgreSQL, and the server process behind it. */
import { ServerRefusal } from '../driver.js'
import { Link } from '../link.js'
import {
  decodeFrames,
  type ErrorFields,
  encodeBind,
  encodeFrame,
  encodeQuery,
  encodeStartup,
  type Frame,
  readErrorFields,
  readValues,
  SYNC,
} from './wire.js'

export interface PostgresAddress {
  readonly port: number
  readonly password: string
}

export type TextRow = (string | null)[]

/** Whether the messages received so far are all that a request causes. */
export type CompletionTest = (frames: readonly Frame[]) => boolean

export const afterReady =
  (count = 1): CompletionTest =>
  (frames) =>
    frames.filter(({ type }) => type === 'Z').length >= count

export class SqlError extends ServerRefusal {
  constructor(readonly fields: ErrorFields) {
    super(`${fields.M} (SQLSTATE ${fields.C})`)
  }
}

export function resultRowsOf(frames: readonly Frame[]): TextRow[] {
  const error = frames.find(({ type }) => type === 'E')
  if (error !== undefined) throw new SqlError(readErrorFields(error))
  return frames
    .filter(({ type }) => type === 'D')
    .map(({ body }) => readValues(body).map((value) => value?.toString() ?? null))
}

export class Backend {
  pid = 0
  private frames: Frame[] = []
  private readonly statementNames = new Map<string, string>()

  private constructor(private readonly link: Link) {}

  /** @throws SqlError if the server refuses the parameters */
  static async open({ port, password }: PostgresAddress, parameters: Record<string, string>): Promise<Backend> {
    const backend = new Backend(await Link.open(port))
    const isAnswered: CompletionTest = (frames) => frames.some(({ type }) => type === 'Z' || type === 'E')
    // The server asks for the password in clear text, so it need not be awaited.
    backend.write(Buffer.concat([encodeStartup(parameters), encodeFrame('p', `${password}\0`)]))
    const frames = await backend.receive(isAnswered)
    resultRowsOf(frames)
    backend.pid = frames.find(({ type }) => type === 'K')!.body.readInt32BE(0)
    return backend
  }

  write(bytes: Buffer): void {
    this.link.write(bytes)
  }

  /** Resolves with `undefined` if nothing arrives for `timeoutMs`; the messages so far then stay. */
  async poll(isComplete: CompletionTest, timeoutMs?: number): Promise<Frame[] | undefined> {
    for (;;) {
      const arrived = decodeFrames(this.link.bytes)
      this.link.take(arrived.reduce((length, { bytes }) => length + bytes.length, 0))
      this.frames = this.frames.concat(arrived)
      if (isComplete(this.frames)) return this.frames.splice(0)
      if (!(await this.link.arrival(timeoutMs))) return undefined
    }
  }

  /** Returns messages to the front of those that have arrived. */
  putBack(frames: readonly Frame[]): void {
    this.frames = frames.concat(this.frames)
  }

  async receive(isComplete: CompletionTest): Promise<Frame[]> {
    return (await this.poll(isComplete))!
  }

  /** Runs any number of statements, and returns the rows of all. */
  async run(sql: string): Promise<TextRow[]> {
    this.write(encodeQuery(sql))
    return resultRowsOf(await this.receive(afterReady()))
  }

  /** Runs one statement that is repeated often, and so is prepared. It must not fail to parse. `value` is its `$1`. */
  async query(sql: string, value?: string): Promise<TextRow[]> {
    const known = this.statementNames.get(sql)
    const name = known ?? `faultline_${this.statementNames.size}`
    this.statementNames.set(sql, name)
    const parse = known === undefined ? [encodeFrame('P', `${name}\0${sql}\0\0\0`)] : []
    this.write(Buffer.concat([...parse, encodeBind(name, value), encodeFrame('E', '\0\0\0\0\0'), SYNC]))
    return resultRowsOf(await this.receive(afterReady()))
  }

  signal(name: 'SIGSTOP' | 'SIGCONT' | 'SIGINT' | 'SIGALRM'): void {
    // After its connection has closed, the process id may belong to another process.
    if (!this.link.isClosed) process.kill(this.pid, name)
  }

  close(): void {
    this.link.write(encodeFrame('X'))
    this.link.close()
  }
}
