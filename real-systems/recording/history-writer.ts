/**
 * Streams a history to a new file.
 *
 * An invocation reaches the operating system before its operation is sent, so a killed recorder leaves no write that
 * the history does not know. All events of one turn of the event loop share a system call. Losing a completion only
 * leaves its operation indeterminate.
 */
import { closeSync, openSync, rmSync, writeSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { formatSettingsLine, stoppedLine } from '../../checkers/history/formats/index.js'
import type { FormatDefaults } from '../../checkers/history/index.js'
import type { EventType, Value } from '../../kernel/base/index.js'
import { makeFolder, UsageError } from '../../runner/platform/index.js'
import type { RecorderOperation } from './adapter.js'

const DEFAULT_FOLDER = 'faultline-traces'

export interface OperationEvent {
  readonly process: number
  readonly type: EventType
  readonly operation: RecorderOperation
  readonly value: Value | undefined
  readonly node: string | undefined
  readonly error?: string | undefined
}

export class HistoryWriter {
  #buffer = ''
  #hasEvents = false
  #pendingWrite: Promise<void> | undefined
  #failure: UsageError | undefined
  readonly #startedAt = performance.now()

  private constructor(
    readonly file: string,
    private readonly descriptor: number,
  ) {}

  /** Creates `file`, or else the first free file named after `stem`. Throws `UsageError` if `file` exists. */
  static create(file: string | undefined, stem: string, settings: FormatDefaults): HistoryWriter {
    for (let number = 1; ; number += 1) {
      const path = file ?? join(DEFAULT_FOLDER, `${stem}${number === 1 ? '' : `-${number}`}.jsonl`)
      try {
        makeFolder(dirname(resolve(path)))
        const writer = new HistoryWriter(path, openSync(path, 'wx'))
        writer.#buffer = formatSettingsLine(settings)
        return writer
      } catch (error) {
        const { code, message } = error as NodeJS.ErrnoException
        if (code !== 'EEXIST') throw new UsageError(`cannot write ${path}: ${message}`)
        if (file !== undefined) throw new UsageError(`${file} already exists: remove it, or name another history file`)
      }
    }
  }

  /** Buffers the event. An invocation must be `written` before its operation is sent. */
  event({ process, type, operation, value, node, error }: OperationEvent): void {
    const f = operation.f.startsWith('read') ? 'read' : operation.f === 'row-txn' ? 'txn' : operation.f
    // Assembled by hand, because this is the recorder's hot path.
    let line = `{"process":${process},"type":"${type}","f":"${f}"`
    if ('key' in operation) line += `,"key":${operation.key}`
    if (value !== undefined) line += `,"value":${typeof value === 'number' ? value : JSON.stringify(value)}`
    line += `,"time":${this.#now()}`
    if (node !== undefined) line += `,"node":${JSON.stringify(node)}`
    if (error !== undefined) line += `,"error":${JSON.stringify(error)}`
    this.#buffer += operation.final ? `${line},"final":true}\n` : `${line}}\n`
    this.#hasEvents = true
  }

  /** Resolves when all events so far are in the file. Rejects with `UsageError` if they cannot be written. */
  written(): Promise<void> {
    this.#pendingWrite ??= setImmediate().then(() => {
      this.#pendingWrite = undefined
      this.flush()
    })
    return this.#pendingWrite
  }

  fault(f: string, value: Value | undefined): void {
    this.#buffer += `${JSON.stringify({ process: 'nemesis', type: 'info', f, value, time: this.#now() })}\n`
    this.flush()
  }

  /** Records why the run is incomplete, so that checking the file later cannot pass either. */
  recordStop(reason: string): void {
    this.#buffer += stoppedLine(reason)
  }

  flush(): void {
    // Nothing may follow a torn line.
    if (this.#failure !== undefined) throw this.#failure
    const text = this.#buffer
    if (text === '') return
    this.#buffer = ''
    try {
      let written = writeSync(this.descriptor, text)
      if (written === Buffer.byteLength(text)) return
      for (const bytes = Buffer.from(text); written < bytes.length;)
        written += writeSync(this.descriptor, bytes, written)
    } catch (error) {
      this.#failure = new UsageError(`cannot write ${this.file}: ${(error as Error).message}`)
      throw this.#failure
    }
  }

  /** Makes `close` remove the file, because checking it would blame the system for a mistake in the setup. */
  discard(): void {
    this.#hasEvents = false
  }

  /** Returns whether there is a history. A file without operations is removed. */
  close(): boolean {
    try {
      if (this.#hasEvents) this.flush()
    } finally {
      closeSync(this.descriptor)
      if (!this.#hasEvents) rmSync(this.file, { force: true })
    }
    return this.#hasEvents
  }

  /** Milliseconds since the file was created, to the microsecond. */
  #now(): number {
    return Math.round((performance.now() - this.#startedAt) * 1000) / 1000
  }
}
