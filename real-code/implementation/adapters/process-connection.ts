/** Exchanges lines with an adapter process, under a time limit. The process starts on demand, and ends when idle. */
import { AdapterFailure, type Connection } from './adapter.js'
import { AdapterProcess, type Command } from './adapter-process.js'
import type { ExitReport } from './supervision.js'

/** Characters of events per write. They fit into the socket's buffer, so neither side blocks the other by writing. */
const WINDOW_MAX = 8192
const LINE_LENGTH_MAX = 64 * 2 ** 20
const IDLE_MS = 5000

// A test may replace the clocks with fake ones.
const readNanoseconds = process.hrtime.bigint

export class ProcessConnection implements Connection {
  generation = 0
  private process: AdapterProcess | undefined
  private idleTimer: NodeJS.Timeout | undefined
  private isUsed = false
  private stderr = ''
  /** Set at the first wait without progress, so that a prompt reply does not read the clock. */
  private silentSince: bigint | undefined

  constructor(
    private readonly command: Command,
    private readonly timeoutMs: number,
  ) {}

  exchange(events: readonly string[]): string[] {
    this.isUsed = true
    const adapter = this.process ?? this.start()
    const replies: string[] = []
    while (replies.length < events.length) {
      let [text, end] = ['', replies.length]
      do text += `${events[end++]}\n`
      while (end < events.length && text.length + events[end]!.length < WINDOW_MAX)
      this.silentSince = undefined
      if (!adapter.write(text, this.isLate)) throw this.timeout(adapter, replies)
      while (replies.length < end) this.receive(adapter, replies)
      if (replies.length > end) {
        const problem = `wrote more lines than it got events; the last is ${replies.at(-1)!.slice(0, 200)}`
        throw new AdapterFailure(problem, replies.slice(0, end))
      }
    }
    return replies
  }

  close(): string {
    this.stop()
    return this.stderr
  }

  private receive(adapter: AdapterProcess, replies: string[]): void {
    const count = replies.length
    if (!adapter.read(replies)) throw new AdapterFailure(describeExit(this.stop()!, this.command), replies)
    if (replies.length > count) this.silentSince = undefined
    else if (this.isLate()) throw this.timeout(adapter, replies)
    if (adapter.partialLine.length > LINE_LENGTH_MAX) throw new AdapterFailure('wrote a line of over 64 MB', replies)
  }

  private readonly isLate = (): boolean => {
    const now = readNanoseconds()
    this.silentSince ??= now
    return Number(now - this.silentSince) / 1e6 > this.timeoutMs
  }

  private timeout({ partialLine }: AdapterProcess, replies: readonly string[]): AdapterFailure {
    const advice =
      partialLine === ''
        ? 'flush standard output after each reply, and look for an endless loop or a wait'
        : `its output does not end in a newline: ${Buffer.from(partialLine.slice(0, 200), 'latin1')}`
    return new AdapterFailure(`did not reply within ${this.timeoutMs} ms (timeoutMs); ${advice}`, replies, true)
  }

  private start(): AdapterProcess {
    this.process = new AdapterProcess(this.command)
    this.idleTimer = setInterval(() => {
      if (!this.isUsed) this.detach()?.release()
      this.isUsed = false
    }, IDLE_MS)
    this.idleTimer.unref()
    return this.process
  }

  private stop(): ExitReport | undefined {
    const report = this.detach()?.stop()
    if (report !== undefined) this.stderr = report.stderr
    return report
  }

  private detach(): AdapterProcess | undefined {
    const { process } = this
    clearInterval(this.idleTimer)
    this.process = undefined
    this.generation++
    return process
  }
}

function describeExit({ startError, code, signal }: ExitReport, { file, cwd }: Command): string {
  if (startError === 'ENOENT') {
    const where = file.includes('/') ? `from ${cwd}` : 'on the PATH (write ./ before a file of this folder)'
    return `could not be started: ${file} was not found ${where}; build or install it`
  }
  if (startError === 'EACCES') return `could not be started: ${file} is not executable`
  if (startError !== undefined) return `could not be started (${startError})`
  if (signal != null) return `was ended by ${signal} before it replied`
  return code == null ? 'ended before it replied' : `exited with code ${code} before it replied`
}
