/** Records operations that a test interleaves by hand, and judges them and the shipped models. */
import { expect } from 'vitest'
import type { Value } from '../../../kernel/base/history-event.js'
import type { ExhaustOutput } from '../../../runner/exhaust/result.js'
import type { HistoryFileOutput, HistoryOutput } from '../../../runner/history/result.js'
import { fileWith, quickly } from '../../../test/cli/run.js'

interface Call {
  readonly f: string
  readonly value?: Value
  readonly final?: true
}

export class ScriptedHistory {
  readonly #lines: string[] = []

  /** Logs an invocation, and returns the function that logs its completion. */
  invoke(process: number, call: Call): (type: 'ok' | 'fail' | 'info', value?: Value) => void {
    this.#lines.push(JSON.stringify({ process, type: 'invoke', ...call }))
    return (type, value = call.value) => this.#lines.push(JSON.stringify({ process, type, ...call, value }))
  }

  async write(process: number, value: number, send: () => Promise<unknown>, f = 'write'): Promise<void> {
    const complete = this.invoke(process, { f, value })
    await send()
    complete('ok')
  }

  async read<T extends Value>(process: number, send: () => Promise<T>, more: Pick<Call, 'final'> = {}): Promise<T> {
    const complete = this.invoke(process, { f: 'read', ...more })
    const value = await send()
    complete('ok', value)
    return value
  }

  /** Also checks that a pass is not vacuous. */
  async judge(check: string): Promise<HistoryFileOutput> {
    const file = fileWith(`${this.#lines.join('\n')}\n`, 'history.jsonl')
    const { stdout, stderr } = await quickly(['history', file, '--check', check, '--json'])
    expect(stdout, stderr).not.toBe('')
    const [result] = (JSON.parse(stdout) as HistoryOutput).files
    expect(result!.vacuous).toBeUndefined()
    return result!
  }
}

/** Searches a shipped model exhaustively, and returns its verdict on one property. */
export async function predict(target: string, config: string, property: string): Promise<string> {
  const flags = ['--config', config, '--property', property, '--no-database', '--workers', '1', '--json']
  const { stdout, stderr } = await quickly(['exhaust', target, ...flags])
  expect(stdout, stderr).not.toBe('')
  const { verdict, complete } = JSON.parse(stdout) as ExhaustOutput
  return verdict === 'valid' && !complete ? 'unknown' : verdict
}
