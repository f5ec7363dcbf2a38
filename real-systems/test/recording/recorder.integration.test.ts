/** The recorder, with adapters for in-memory stores. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { fileWith, folder } from '../../../test/cli/run.js'
import type { Adapter, FaultContext, WorkloadName } from '../../recording/adapter.js'
import { Latch } from '../../recording/calls.js'
import { generateOperations, isReadOnly, WORKLOAD_NAMES } from '../../recording/workloads.js'
import { type Interceptor, memoryAdapter } from './memory-store.js'
import { checkLater, linesOfHistory, recordTrial } from './run.js'

const never = () => new Promise(() => {})
const boom = (): never => {
  throw new Error('boom')
}

/** Intercepts every `period`th write. */
function everyWrite(period: number, intercept: Interceptor): Interceptor {
  let writes = 0
  return (operation, apply) =>
    !isReadOnly(operation) && ++writes % period === 0 ? intercept(operation, apply) : apply()
}

describe.each(WORKLOAD_NAMES)('%s', (workload) => {
  test('passes on a correct store, also when replies are lost before or after the write', async () => {
    let lost = 0
    const adapter = memoryAdapter(everyWrite(23, (_, apply) => [++lost % 2 === 0 && apply(), boom()]))
    const { verdict, vacuous, recording } = await recordTrial(adapter, { workload })
    expect({ verdict, vacuous }).toEqual({ verdict: 'valid' })
    expect(recording.indeterminate).toBe(lost)
    expect(lost).toBeGreaterThan(2)
  })

  test('the seed determines the operations', () => {
    const first = (seed: number) => {
      const source = generateOperations(workload, seed)
      return Array.from({ length: 100 }, () => source.next())
    }
    expect(first(1)).toEqual(first(1))
    expect(first(1)).not.toEqual(first(2))
  })
})

test.each<[WorkloadName, Interceptor]>([
  ['register', everyWrite(5, () => ({ type: 'ok' }))],
  ['compare-and-set', (operation, apply) => (operation.f === 'cas' ? { type: 'ok', value: true } : apply())],
  ['list-append', everyWrite(5, (_, apply) => ({ type: apply() && 'fail' }))],
  ['phantom', everyWrite(5, (_, apply) => ({ type: apply() && 'fail' }))],
  ['set', everyWrite(50, () => ({ type: 'ok' }))],
  ['bank', (operation, apply) => (operation.final ? { type: 'ok', value: { 0: 800 } } : apply())],
])('%s finds a planted bug, and so does a later check of the file', async (workload, bug) => {
  const { verdict, file, checker } = await recordTrial(memoryAdapter(bug), { workload, clients: 2 })
  expect(verdict).toBe('invalid')
  expect(await checkLater(file)).toMatchObject({ verdict, checker })
})

test.each(['register', 'compare-and-set', 'list-append', 'set'] as const)(
  '%s writes no value twice, and retires its keys',
  (workload) => {
    const source = generateOperations(workload, 1)
    const writes = Array.from({ length: 5000 }, () => source.next()).flatMap((operation): number[][] => {
      if (operation.f === 'txn') return operation.value.flatMap(([f, key, value]) => (f === 'r' ? [] : [[key, value]]))
      if (operation.f === 'cas') return [[operation.key, operation.value[1]]]
      return operation.f === 'write' || operation.f === 'add' ? [[operation.key, operation.value]] : []
    })
    expect(new Set(writes.map(([, value]) => value)).size).toBe(writes.length)
    expect(new Set(writes.map(([key]) => key)).size).toBeGreaterThanOrEqual(writes.length / 512)
  },
)

test('an invocation is in the file before its operation is sent, and every prefix of the file checks', async () => {
  const history = join(folder(), 'history.jsonl')
  const unrecorded: unknown[] = []
  let sent = 0
  const adapter = memoryAdapter(async (operation, apply) => {
    const invoked = linesOfHistory(history).filter(({ type }) => type === 'invoke')
    // Operations are sent in the order of their invocations.
    if (JSON.stringify(invoked[sent++]?.value) !== JSON.stringify('value' in operation && operation.value))
      unrecorded.push(operation)
    return apply()
  })
  await recordTrial(adapter, { workload: 'list-append', history, operations: 60 })
  expect(unrecorded).toEqual([])
  const text = readFileSync(history, 'utf8')
  const reasons = new Set<string>()
  for (let end = text.indexOf('\n', text.indexOf('invoke')) + 1; end < text.length - 1; end += 601) {
    writeFileSync(history, text.slice(0, end))
    const { verdict, reason } = await checkLater(history)
    expect(verdict).toBe('unknown')
    reasons.add(reason!)
  }
  expect(reasons).toContain(
    'no violation was found, but the recording ends before its final reads, so durability was not checked',
  )
  writeFileSync(history, text)
  expect((await checkLater(history)).verdict).toBe('valid')
})

test('a final read that another client repeats is no unread replica', async () => {
  let reads = 0
  let hasWritten = false
  const adapter = memoryAdapter((operation, apply) => {
    hasWritten ||= !isReadOnly(operation)
    return hasWritten && isReadOnly(operation) && ++reads === 1 ? { type: 'fail' } : apply()
  })
  const { file, verdict } = await recordTrial(adapter, { workload: 'set', check: 'set' })
  expect(readFileSync(file, 'utf8')).toMatch(/"type":"fail".*"final":true/)
  expect([verdict, (await checkLater(file)).verdict]).toEqual(['valid', 'valid'])
})

test('a set that was cut off before its final reads is unknown', async () => {
  const { file } = await recordTrial(memoryAdapter(), { workload: 'set' })
  const text = readFileSync(file, 'utf8')
  writeFileSync(file, text.slice(0, text.indexOf('\n', text.indexOf('\n', text.indexOf('"final"')) + 1) + 1))
  expect(await checkLater(file)).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringContaining('ends before its final reads'),
  })
})

test('an operation that hangs is indeterminate, and its client gets a new process and a new connection', async () => {
  const [opened, closed] = [[] as object[], [] as object[]]
  const adapter: Adapter<object> = {
    ...memoryAdapter(everyWrite(40, (_, apply) => apply() && never())),
    open: () => opened[opened.push({}) - 1]!,
    close: (client) => closed.push(client),
  }
  const { verdict, lines, recording } = await recordTrial(adapter, { timeout: 20, clients: 1 })
  expect([verdict, recording.indeterminate]).toEqual(['valid', 2])
  expect(lines.filter(({ error }) => error).map(({ process, type, error }) => [process, type, error])).toEqual([
    [0, 'info', 'no response within 0.02 s'],
    [1, 'info', 'no response within 0.02 s'],
  ])
  // The last connection makes the final reads.
  expect([opened.length, new Set(closed).size]).toEqual([4, 4])
})

describe('a run that tested too little is unknown', () => {
  const refuse = () => ({ type: 'fail', error: 'refused' })
  let calls = 0
  test.each<[string, Interceptor, RegExp]>([
    ['nothing succeeds', refuse, /only 0 of 201 operations succeeded \(last error: refused\)/],
    ['no write succeeds', everyWrite(1, refuse), /no write succeeded/],
    [
      'only final reads succeed',
      (op, apply) => (isReadOnly(op) && !op.final ? refuse() : apply()),
      /no read succeeded/,
    ],
    ['the system dies', (_, apply) => (++calls > 100 ? refuse() : apply()), /did not answer the final reads/],
  ])('%s', async (_, intercept, reason) => {
    const result = await recordTrial(memoryAdapter(intercept), { timeout: 50 })
    expect(result.verdict).toBe('unknown')
    expect(result.reason).toMatch(reason)
    expect(await checkLater(result.file)).toMatchObject({ verdict: 'unknown', reason: result.reason })
  })

  test('a long run gives up on a dead system', async () => {
    let left = 100
    const adapter = memoryAdapter((_, apply) => (left-- > 0 ? apply() : boom()))
    const { recording, reason } = await recordTrial(adapter, { duration: 3_600_000, timeout: 10 })
    expect([recording.stopped, reason]).toEqual([
      'the system stopped answering',
      expect.stringContaining('last error: boom'),
    ])
  })

  test('writes stop early while reads go on', async () => {
    const { file, lines } = await recordTrial(
      memoryAdapter((op, apply) => (op.f === 'write' && op.value > 20 ? refuse() : apply())),
    )
    writeFileSync(
      file,
      lines.map((line, i) => `${JSON.stringify(i === 0 ? line : { ...line, time: i * 25 })}\n`).join(''),
    )
    expect((await checkLater(file)).reason).toMatch(/no write succeeded after the first [12]\.\d s of 10\.\d s/)
  })

  test('no read sees a write', async () => {
    const forgetful = memoryAdapter((op) => (op.f === 'read' ? { type: 'ok', value: null } : { type: 'ok' }))
    const { reason, file, lines } = await recordTrial(forgetful, { check: 'monotonic-reads' })
    expect(reason).toMatch(/acknowledged writes were lost/)
    writeFileSync(file, lines.flatMap((line) => (line.final ? [] : [`${JSON.stringify(line)}\n`])).join(''))
    expect((await checkLater(file)).reason).toMatch(/no read returned a written value/)
  })
})

describe("an adapter's mistake is reported after teardown, and its history cannot pass or fail", () => {
  /** The mistake starts after some correct operations. */
  function late(f: string, result: Interceptor): Interceptor {
    let calls = 0
    return (operation, apply) => (++calls > 50 && operation.f === f ? result(operation, apply) : apply())
  }
  const ok = (value: unknown) => () => ({ type: 'ok', value })
  test.each<[string, WorkloadName, Interceptor, RegExp]>([
    ['nothing', 'register', late('write', () => undefined), /return \{ type: 'ok', value \}, .* got undefined/],
    ['a bare value', 'register', late('read', () => 3), /got 3$/],
    ['undefined for a read', 'register', late('read', ok(undefined)), /a whole number, or null for an absent key/],
    ['a string for a number', 'register', late('read', ok('3')), /a whole number.*value: '3'/],
    ['a misspelt field', 'register', late('read', () => ({ type: 'ok', vaule: 1 })), /only the fields type, value/],
    ['a promise as the value', 'register', late('write', ok(never())), /with no value/],
    ['a count for a cas', 'compare-and-set', late('cas', ok(0)), /true or false/],
    ['unfilled reads', 'list-append', late('txn', (op) => ({ ...op, type: 'ok' })), /\[\] for an absent key/],
    ['missing steps', 'list-append', late('txn', ok([])), /the same steps/],
    ['a Set', 'set', late('read-set', ok(new Set([1]))), /an array of whole numbers/],
    ['a Map', 'bank', late('read-balances', ok(new Map())), /maps accounts to whole numbers/],
  ])('%s', async (name, workload, intercept, message) => {
    const history = join(folder(), 'history.jsonl')
    const teardown = vi.fn()
    // Unfilled steps without a read are well-formed, so they must be applied.
    const faithful: Interceptor = (op, apply) =>
      name === 'unfilled reads' && op.f === 'txn' && op.value.every(([f]) => f !== 'r') ? apply() : intercept(op, apply)
    await expect(recordTrial({ ...memoryAdapter(faithful), teardown }, { workload, history })).rejects.toThrow(message)
    expect(teardown).toHaveBeenCalledOnce()
    expect((await checkLater(history)).verdict).toBe('unknown')
  })
})

test.each<[string, object, object, RegExp]>([
  ['a misspelt member', { tearDown() {} }, {}, /no member 'tearDown' of the adapter: did you mean teardown\?/],
  ['no invoke', { invoke: undefined }, {}, /expected invoke of the adapter to be a function/],
  ['a misspelt workload', { workloads: ['regster'] }, {}, /did you mean register\?/],
  ['half a fault', { faults: { kill: { start() {} } } }, {}, /faults.kill .* start and stop/],
  ['a bare guarantee', { guarantee: () => 'sequential' }, {}, /expected guarantee to return \{ check, notes \}/],
  ['a failing setup', { setup: boom }, {}, /^setup failed: boom$/],
  ['a failing open', { open: boom }, {}, /^cannot open 8 of 8 clients: boom$/],
  ['no accounts', { setup() {} }, { workload: 'bank' }, /got \{\}: setup must create context.balances/],
  ['old data', { invoke: () => ({ type: 'ok', value: 7 }) }, {}, /before the first write, got 7: .*context.namespace/],
  ['a missing workload', { workloads: ['set'] }, { workload: 'CAS' }, /implements \(set\), got compare-and-set/],
  ['an unfit check', {}, { check: 'serializable' }, /which needs --workload list-append/],
  ['an isolation level', {}, { isolation: 'serializable' }, /expected an adapter or --isolation, got both/],
  ['an unknown fault', {}, { nemesis: ['kill'] }, /has no fault hooks/],
  ['a zero timeout', {}, { timeout: 0 }, /expected a timeout from 1 ms/],
])('refuses %s, and leaves no file', async (_, members, flags, message) => {
  const history = join(folder(), 'history.jsonl')
  await expect(recordTrial({ ...memoryAdapter(), ...members }, { ...flags, history })).rejects.toThrow(message)
  expect(existsSync(history)).toBe(false)
})

test('an instance of a class may have members of its own', async () => {
  class Store {
    readonly workloads = ['register']
    readonly inner = memoryAdapter()
    invoke(...args: Parameters<Adapter['invoke']>) {
      return this.inner.invoke(...args)
    }
  }
  expect((await recordTrial(new Store())).verdict).toBe('valid')
})

test('an existing file is left alone, and the system is not touched', async () => {
  const [history, setup] = [fileWith('precious', 'history.jsonl'), vi.fn()]
  await expect(recordTrial({ ...memoryAdapter(), setup }, { history })).rejects.toThrow(/already exists/)
  expect([readFileSync(history, 'utf8'), setup.mock.calls]).toEqual(['precious', []])
})

test('a failed teardown keeps the verdict, and says how to clean up', async () => {
  const storage = () => ({ location: 'the table t', removal: 'run DROP TABLE t' })
  const { verdict, recording, warnings } = await recordTrial({ ...memoryAdapter(), storage, teardown: boom })
  expect([verdict, recording.cleanedUp]).toEqual(['valid', false])
  expect(warnings).toEqual(['teardown failed: boom. To clean up, run DROP TABLE t'])
})

describe('faults', () => {
  /** `onStart` receives the number of faults so far. */
  function faulty(onStart: (count: number) => void = () => {}) {
    const calls: string[] = []
    let count = 0
    const hooks = (name: string) => ({
      start({ random }: FaultContext) {
        calls.push(`start-${name}`)
        onStart(++count)
        return `n${Math.floor(random() * 1000)}`
      },
      stop: () => void calls.push(`stop-${name}`),
    })
    const teardown = () => calls.push('teardown')
    return { calls, adapter: { ...memoryAdapter(), teardown, faults: { kill: hooks('kill'), pause: hooks('pause') } } }
  }
  const flags = { nemesis: ['kill', 'pause'], nemesisInterval: 2, duration: 600_000, rate: 20_000 }

  test('follow the seed, and an interrupted run heals and tears down', async () => {
    const schedule = async (seed: number) => {
      const controller = new AbortController()
      const { adapter, calls } = faulty((count) => count === 6 && controller.abort())
      const { lines, verdict, reason, recording } = await recordTrial(adapter, {
        ...flags,
        seed,
        signal: controller.signal,
      })
      const faults = lines.filter(({ process }) => process === 'nemesis')
      expect(calls).toEqual([...faults.map(({ f }) => f), 'teardown'])
      expect(calls.filter((call) => call === 'start-kill')).toHaveLength(3)
      expect(calls.at(-2)).toMatch(/^stop-/)
      expect([verdict, recording.faults]).toEqual(['unknown', { kill: expect.any(Number), pause: expect.any(Number) }])
      expect(reason).toMatch(/incomplete: interrupted/)
      return faults.map(({ f, value }) => [f, value])
    }
    expect(await schedule(1)).toEqual(await schedule(1))
    expect(await schedule(1)).not.toEqual(await schedule(2))
  })

  test('are healed before the final reads', async () => {
    const started = new Latch()
    let isActive = false
    const kill = {
      start() {
        isActive = true
        started.set()
      },
      stop() {
        isActive = false
      },
    }
    const adapter = memoryAdapter(async (op, apply) => {
      if (op.f === 'write') await started.wait()
      return op.final && isActive ? undefined : apply()
    })
    const { verdict, lines } = await recordTrial(
      { ...adapter, faults: { kill } },
      { nemesis: ['kill'], nemesisInterval: 50, operations: 50, rate: 1e6 },
    )
    expect(verdict).toBe('valid')
    // The fault may also end on schedule, just before the last ordinary operation does.
    const lastFault = lines.findLastIndex(({ f }) => /kill$/.test(String(f)))
    expect(lines[lastFault]!.f).toBe('stop-kill')
    expect(lastFault).toBeLessThan(lines.findIndex(({ final }) => final))
  })

  test('a fault that fails to start is stopped, and ends the run', async () => {
    const { adapter, calls } = faulty(boom)
    await expect(recordTrial(adapter, { ...flags, nemesis: ['kill'] })).rejects.toThrow(
      'cannot start the fault kill: boom',
    )
    expect(calls).toEqual(['start-kill', 'stop-kill', 'teardown'])
  })

  test('a run that ends before its first fault is unknown', async () => {
    const { reason } = await recordTrial(faulty().adapter, { nemesis: ['kill'], nemesisInterval: 600_000, rate: 1e6 })
    expect(reason).toMatch(/too short to inject kill/)
  })
})
