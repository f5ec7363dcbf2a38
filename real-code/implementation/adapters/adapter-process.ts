/** Blocking reads and writes on the standard streams of a supervised adapter process. */
import { spawn } from 'node:child_process'
import { readSync, writeSync } from 'node:fs'
import type { Socket } from 'node:net'
import { fileURLToPath } from 'node:url'
import { decodeUtf8 } from '../../../checkers/history/bytes/index.js'
import { expectNodeInternals, programUrl } from '../../../runner/platform/index.js'
import { AdapterFailure } from './adapter.js'
import { CONTROL_FD, type ExitReport, TICK } from './supervision.js'

export interface Command {
  readonly file: string
  readonly args: readonly string[]
  readonly cwd: string
  readonly env: Readonly<Record<string, string>>
}

/** Node has no public access to the descriptor of a child's stream. A closed stream has no handle. */
type RawSocket = Socket & {
  readonly _handle: { readonly fd: number; setBlocking(isBlocking: boolean): void; readStop(): void } | null
}

const buffer = Buffer.allocUnsafe(1 << 16)
const sleeper = new Int32Array(new SharedArrayBuffer(4))
const RETRY_MS = 1

export class AdapterProcess {
  /** Output that does not end in a newline yet. */
  partialLine = ''
  private readonly input: RawSocket
  private readonly output: RawSocket
  private readonly control: RawSocket

  constructor({ file, args, cwd, env }: Command) {
    const supervisor = fileURLToPath(programUrl('real-code/implementation/adapters/supervisor-main'))
    // In a session of its own, the supervisor outlives Ctrl-C and a kill of the checker's group, and can clean up.
    const child = spawn(process.execPath, [supervisor, file, ...args], {
      cwd,
      env: { ...process.env, ...env },
      stdio: ['pipe', 'pipe', 'ignore', 'pipe'],
      detached: true,
    })
    child.on('error', () => {}).unref()
    this.input = child.stdin as RawSocket
    this.output = child.stdout as RawSocket
    this.control = child.stdio[CONTROL_FD] as RawSocket
    for (const socket of [this.input, this.output, this.control]) socket.on('error', () => {}).unref()
    try {
      for (const socket of [this.input, this.output, this.control]) expectRawSocket(socket)
    } catch (error) {
      this.release()
      throw error
    }
    for (const socket of [this.output, this.control]) {
      socket._handle?.readStop()
      socket._handle?.setBlocking(true)
    }
  }

  /** Returns false if `isLate` became true while the adapter did not read. An adapter that has ended shows in `read`. */
  write(text: string, isLate: () => boolean): boolean {
    const bytes = Buffer.from(text)
    for (let offset = 0; offset < bytes.length && this.input._handle !== null;)
      try {
        offset += writeSync(this.input._handle.fd, bytes, offset)
      } catch (error) {
        if (!isTransient(error)) break
        if (isLate()) return false
        Atomics.wait(sleeper, 0, 0, RETRY_MS)
      }
    return true
  }

  /** Waits for output or a tick, and appends the complete lines that are not blank. Returns false at the end of the output. */
  read(lines: string[]): boolean {
    const length = readFrom(this.output)
    if (length === 0) return false
    const bytes = buffer.subarray(0, length)
    const output = bytes.includes(0) ? Buffer.from(bytes.filter((byte) => byte !== TICK_BYTE)) : bytes
    // Latin-1 keeps every byte until its line is complete.
    const pieces = output.toString('latin1').split('\n')
    pieces[0] = this.partialLine + pieces[0]
    this.partialLine = pieces.pop()!
    for (const piece of pieces) {
      const line = decodeLine(piece, lines).trim()
      if (line !== '') lines.push(line)
    }
    return true
  }

  /** Kills the adapter if it still runs, and waits for its end. */
  stop(): ExitReport {
    try {
      if (this.control._handle !== null) writeSync(this.control._handle.fd, '\n')
    } catch {} // The supervisor has ended, and its report is waiting.
    const chunks: Buffer[] = []
    for (let length = readFrom(this.control); length > 0; length = readFrom(this.control))
      chunks.push(Buffer.from(buffer.subarray(0, length)))
    this.release()
    return chunks.length === 0 ? { stderr: '' } : JSON.parse(Buffer.concat(chunks).toString())
  }

  /** Closes the streams, upon which the adapter ends. */
  release(): void {
    for (const socket of [this.input, this.output, this.control]) socket.destroy()
  }
}

export function expectRawSocket({ _handle: handle }: RawSocket): void {
  if (handle === null) return
  expectNodeInternals('run an adapter process', {
    'socket._handle.fd': handle?.fd >= 0,
    'socket._handle.readStop': typeof handle?.readStop === 'function',
    'socket._handle.setBlocking': typeof handle?.setBlocking === 'function',
  })
}

const TICK_BYTE = TICK.charCodeAt(0)

const isTransient = (error: unknown): boolean => ['EAGAIN', 'EINTR'].includes((error as NodeJS.ErrnoException).code!)

/** Fills `buffer`. Returns 0 at the end of the stream. */
function readFrom({ _handle: handle }: RawSocket): number {
  while (handle !== null)
    try {
      return readSync(handle.fd, buffer, 0, buffer.length, null)
    } catch (error) {
      if (!isTransient(error)) break
    }
  return 0
}

function decodeLine(latin1: string, replies: readonly string[]): string {
  try {
    return decodeUtf8(Buffer.from(latin1, 'latin1'))
  } catch {
    throw new AdapterFailure('wrote a line that is not UTF-8; set the encoding of its output to UTF-8', replies)
  }
}
