import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { readHistory } from './read.js'
import { record } from './record.js'

class Store {
  readonly values = new Map<string, number>()
  name = 'store'
  pending: (() => void)[] = []

  async put(key: string, value: number): Promise<void> {
    if (value < 0) throw new Error('refused')
    if (value > 100) throw new Error('timeout')
    this.values.set(key, value)
  }

  async get(key: string): Promise<number | undefined> {
    return this.values.get(key)
  }

  wait(): Promise<void> {
    return new Promise((settle) => {
      this.pending.push(settle)
    })
  }

  size(): number {
    return this.values.size
  }
}

function recorded(classify?: (error: unknown) => 'fail' | 'info') {
  const lines: string[] = []
  const store = new Store()
  let [time, process] = [0, 0]
  const client = record(store, {
    to: (line) => lines.push(line),
    operations: {
      put: (key: string, value: number) => ({ f: 'put', key, value }),
      get: (key: string) => ({ f: 'get', key }),
      wait: () => ({ f: 'get', key: 'w' }),
    },
    now: () => time++,
    nextProcess: () => process++,
    node: 'n1',
    ...(classify ? { classify } : {}),
  })
  return { store, client, lines, history: () => readHistory(lines.join('')).history }
}

test('records arguments and results, and passes other members through', async () => {
  const { client, history } = recorded()
  await client.put('x', 1)
  expect(await client.get('x')).toBe(1)
  expect(await client.get('y')).toBeUndefined()
  expect([client.size(), client.name]).toEqual([1, 'store'])
  expect(history()).toEqual(
    [
      { type: 'invoke', f: 'put', key: 'x', value: 1 },
      { type: 'ok', f: 'put', key: 'x', value: 1 },
      { type: 'invoke', f: 'get', key: 'x' },
      { type: 'ok', f: 'get', key: 'x', value: 1 },
      { type: 'invoke', f: 'get', key: 'y' },
      { type: 'ok', f: 'get', key: 'y', value: null },
    ].map((event, time) => ({ process: 0, ...event, time, node: 'n1' })),
  )
})

test('records an error as info, and continues as a new process', async () => {
  const { client, history } = recorded()
  await expect(client.put('x', 101)).rejects.toThrow('timeout')
  await client.get('x')
  expect(history().map(({ process, type, error }) => [process, type, error])).toEqual([
    [0, 'invoke', undefined],
    [0, 'info', 'timeout'],
    [1, 'invoke', undefined],
    [1, 'ok', undefined],
  ])
})

test('records an error that is classified as definite as fail, and keeps the process', async () => {
  const { client, history } = recorded((error) => ((error as Error).message === 'refused' ? 'fail' : 'info'))
  await expect(client.put('x', -1)).rejects.toThrow('refused')
  await expect(client.put('x', 101)).rejects.toThrow('timeout')
  expect(history().map(({ process, type }) => [process, type])).toEqual([
    [0, 'invoke'],
    [0, 'fail'],
    [0, 'invoke'],
    [0, 'info'],
  ])
})

test('records overlapping calls as separate processes', async () => {
  const { client, store, history } = recorded()
  const [first, second] = [client.wait(), client.wait()]
  store.pending[1]!()
  await second
  store.pending[0]!()
  await first
  await client.get('x')
  expect(history().map(({ process, type }) => `${process} ${type}`)).toEqual([
    '0 invoke',
    '1 invoke',
    '1 ok',
    '0 ok',
    '0 invoke',
    '0 ok',
  ])
})

test('rejects a non-JSON value before calling the client', async () => {
  const { client, store, lines } = recorded()
  await expect(client.put('x', Number.NaN)).rejects.toThrow('expected a number that JSON can say, got NaN')
  expect([store.values.size, lines]).toEqual([0, []])
})

test('a program that is killed during an operation leaves only complete lines', () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const file = join(folder, 'run.jsonl')
  const source = new URL('./record.ts', import.meta.url).href
  const program = `
    import { record } from ${JSON.stringify(source)}
    const store = { put: async (key, value) => { if (value === 3) process.kill(process.pid, 'SIGKILL'); } }
    const client = record(store, { to: ${JSON.stringify(file)}, operations: { put: (key, value) => ({ f: 'put', key, value }) } })
    for (const value of [1, 2, 3, 4]) await client.put('é', value)
  `
  const ended = spawnSync(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', program])
  expect(ended.signal, String(ended.stderr)).toBe('SIGKILL')
  const text = readFileSync(file, 'utf8')
  expect(text.endsWith('}\n')).toBe(true)
  const { history } = readHistory(text)
  expect(history.map(({ type, value, key }) => `${type} ${key} ${value}`)).toEqual([
    'invoke é 1',
    'ok é 1',
    'invoke é 2',
    'ok é 2',
    'invoke é 3',
  ])
})

describe('a transaction without `result`', () => {
  type Steps = [string, string, unknown][]
  const steps = (): Steps => [
    ['append', 'x', 1],
    ['r', 'x', null],
  ]

  async function completions(run: (sent: Steps) => unknown, ...calls: Steps[]) {
    const lines: string[] = []
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    const client = record(
      { transact: async (sent: Steps) => run(sent) },
      { to: (line) => lines.push(line), operations: { transact: (value: never) => ({ f: 'txn', value }) } },
    )
    const answers = []
    for (const call of calls) answers.push(await client.transact(call))
    const events = readHistory(lines.join('')).history.filter(({ type }) => type !== 'invoke')
    return { events, answers, warnings: warn.mock.calls.length }
  }

  test('records the steps that the client returns', async () => {
    const { events, warnings } = await completions(([append]) => [append, ['r', 'x', [1]]], steps())
    expect(events).toMatchObject([{ type: 'ok', value: [steps()[0], ['r', 'x', [1]]] }])
    expect(warnings).toBe(0)
  })

  test('records the steps that the client fills in, also when a later read finds nothing', async () => {
    const fill = (sent: Steps) => {
      for (const step of sent) if (step[0] === 'r' && step[1] === 'x') step[2] = [1]
    }
    const { events } = await completions(fill, steps(), [['r', 'y', null]])
    expect(events).toMatchObject([
      { type: 'ok', value: [steps()[0], ['r', 'x', [1]]] },
      { type: 'ok', value: [['r', 'y', null]] },
    ])
  })

  test('is indeterminate if its reads are unknown, warns once, and still returns the response', async () => {
    const { events, answers, warnings } = await completions(() => ({ x: [1] }), steps(), steps(), [['append', 'x', 2]])
    expect(events.map(({ type }) => type)).toEqual(['info', 'info', 'ok'])
    expect(events[0]!.error).toContain('pass `result`')
    expect([answers[0], warnings]).toEqual([{ x: [1] }, 1])
  })
})

test('records the response of a read with the argument nil, and a refused compare-and-set', async () => {
  const lines: string[] = []
  const client = record(
    { read: async () => 3, cas: async () => false },
    {
      to: (line) => lines.push(line),
      operations: { read: () => ({ f: 'read', value: null }), cas: () => ({ f: 'cas', value: [1, 2] }) },
    },
  )
  await client.read()
  await client.cas()
  expect(readHistory(lines.join('')).history.map(({ value }) => value ?? null)).toEqual([null, 3, [1, 2], false])
})
