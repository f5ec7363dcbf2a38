/** The verdicts on logs, and their reports, in both directions. */
import { describe, expect, test } from 'vitest'
import { System } from '../../../kernel/index.js'
import { catalogue } from '../../../properties/index.js'
import { type LogLine, logFormat } from '../../../properties/kinds/logs/index.js'
import { PLAIN_RENDERING } from '../../../traces/render/index.js'
import { reportHeadline } from '../../../traces/report/headline.js'
import { reportOf } from '../../../traces/report/index.js'
import { conformText, pageTrace } from '../../logs/index.js'
import { conformFiles } from '../../logs/run.js'
import { checkRecords } from './generate.js'
import {
  accountSuite,
  counterSuite,
  leaseSuite,
  queueSuite,
  relayHistory,
  relayInFlight,
  relaySuite,
} from './models.js'

const write = (serial: number): LogLine => ({
  node: 'front',
  operation: { f: 'write', value: 10 * serial },
  state: { serial },
})
const put = (serial: number, value = 10 * serial): LogLine => ({
  node: 'cache',
  from: 'front',
  message: { serial, value },
})
const done = (serial: number): LogLine => ({ node: 'front', from: 'cache', message: { value: 10 * serial } })
const read = (value: number): LogLine => ({ node: 'cache', operation: { f: 'read' }, completed: [{ value }] })
const writes = (count: number, first = 1): LogLine[] =>
  Array.from({ length: count }, (_, i) => [write(first + i), put(first + i), done(first + i)]).flat()
const byNode = (log: readonly LogLine[]) => Object.groupBy(log, ({ node }) => node) as Record<string, LogLine[]>

async function check(...given: Parameters<typeof checkRecords>) {
  const run = await checkRecords(...given)
  return { ...run.output, run, text: conformText(run, PLAIN_RENDERING) }
}

const plain = logFormat(relaySuite)

describe('matching', () => {
  test('supplies only the steps that unlogged names', async () => {
    const log = writes(2).filter(({ node }) => node === 'front')
    const refused = { verdict: 'invalid', stuck: { line: 2 } }
    expect(await check(logFormat(relaySuite, { complete: true }), { log })).toMatchObject(refused)
    expect(await check(plain, { log: [...log, read(20)] })).toMatchObject(refused)
    expect(await check(logFormat(relaySuite, { unlogged: [{ node: 'cache' }] }), { log })).toMatchObject({
      verdict: 'valid',
      unloggedSteps: 2,
    })
  })

  test('names a node without lines, and refuses the log only if no step of that node could explain it', async () => {
    const { front } = byNode(writes(2))
    for (const files of [{ front: front! }, { front: front!, cache: [] }])
      expect(await check(plain, files)).toMatchObject({
        verdict: 'unknown',
        reason: expect.stringContaining('no line of cache'),
      })
    expect(await check(plain, { front: [write(1), write(3)] })).toMatchObject({
      verdict: 'invalid',
      stuck: { line: 2 },
    })
  })

  test('says that a message is not in flight, and compares the line only with one that resembles it', async () => {
    const { stuck, text } = await check(plain, { log: [write(1), write(2), put(2), put(3)] })
    expect(stuck).toMatchObject({ nearest: null, differences: [] })
    expect(text).toMatch(/No such message to cache is in flight.\n +Possible +deliver put/)
  })

  test('suggests start only where a log is stuck at its beginning, and has none', async () => {
    const log = writes(2, 8)
    expect((await check(plain, { log })).text).toContain('begins in mid-run')
    expect((await check(logFormat(relaySuite, { start: {} }), { log })).text).not.toContain('mid-run')
    expect((await check(plain, { log: [...writes(1), ...log] })).text).not.toContain('mid-run')
  })

  test('draws only the clients that the log names, and numbers the steps that it cites', async () => {
    const log = [write(1), write(2), { ...write(3), client: 'ann' }, put(1), put(2, 7)]
    const { text, run } = await check(plain, { log })
    expect(pageTrace(run)!.clients.toSorted()).toEqual(['ann', 'client'])
    expect(text).toMatch(/log:1 +1 .*front ← client: write 10[\s\S]*front ← ann[\s\S]*sent in step 1/)
  })

  test('names the line, the nearest step and the field, and draws the last steps of a long log with their lines', async () => {
    const { stuck, text, run } = await check(plain, { log: [...writes(400), write(401), put(401, 7)] })
    expect(stuck).toMatchObject({ line: 1202, differences: [{ field: 'message.value', log: 7, model: 4010 }] })
    expect(text).toMatch(/Nearest +deliver put .* from front to cache[\s\S]*log:1201 .*front ← client: write 4010/)
    expect(pageTrace(run)!.steps.at(-1)!.details).toEqual(['log:1201'])
    expect(reportHeadline(reportOf(pageTrace(run)!))).toContain('The log does not conform')
  })

  test('lets a node run on after its file ends, unless the files are complete', async () => {
    const { front, cache } = byNode(writes(4))
    const cut = [
      { front: front!, cache: cache!.slice(0, 2) },
      { front: front!.slice(0, 4), cache: cache! },
    ]
    for (const files of cut) {
      expect(await check(plain, files)).toMatchObject({ verdict: 'valid' })
      expect(await check(logFormat(relaySuite, { complete: true }), files)).toMatchObject({ verdict: 'invalid' })
    }
  })

  test('does not refuse a log whose missing operations it cannot guess', async () => {
    const files = { front: [write(1)], cache: [put(1), put(9, 5)] }
    expect(await check(plain, files, { states: 500 })).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('complete: true'),
    })
  })

  test('begins in mid-run, where only properties of the present state can be judged', async () => {
    const start = {
      state: { front: { serial: 7 }, cache: { serial: 6, seen: 6 } },
      inFlight: [{ from: 'front', to: 'cache', message: { type: 'put', serial: 7, value: 70, op: 'old' } }],
      pending: [{ f: 'write', value: 70, id: 'old' }],
    } as const
    const log = [put(7), done(7), ...writes(2, 8)]
    expect(await check(plain, { log })).toMatchObject({ verdict: 'invalid' })
    expect(await check(logFormat(relaySuite, { start }), { log })).toMatchObject({ verdict: 'valid' })
    expect(await check(logFormat(relayHistory, { start }), { log })).toMatchObject({
      conformance: 'valid',
      verdict: 'unknown',
    })
    const late = await check(logFormat(relaySuite, { start }), { log: [...writes(2, 8), put(7)] })
    expect(late.text).toMatch(/violated at log:7[\s\S]*begin in the state before log:1/)
  })

  test('joins the records of one step, of which the last may be missing', async () => {
    const sent = (serial: number): LogLine => ({ node: 'front', sameStep: true, sent: [{ message: { serial } }] })
    const log = [{ ...write(1), sent: [] }, sent(1), { ...write(2), sent: [] }]
    expect(await check(plain, { log })).toMatchObject({ verdict: 'valid', lines: 2 })
    expect(await check(plain, { log: log.toSpliced(1, 1).concat(sent(2)) })).toMatchObject({ verdict: 'invalid' })
  })

  test('reads the times of a model with a clock, far beyond its horizon', async () => {
    const at = (time: number, timer: string, state: object) => ({ node: 'holder', timer, time, state })
    const log = (isValid: boolean) => [at(5_000, 'renew', { until: 5_010 }), at(5_010, 'check', { isValid })]
    expect(await check(logFormat(leaseSuite), { log: log(false) })).toMatchObject({ verdict: 'valid' })
    expect(await check(logFormat(leaseSuite), { log: log(true) })).toMatchObject({ verdict: 'invalid' })
    const renewing = logFormat(leaseSuite, { unlogged: [{ timer: 'renew' }] })
    const checks = [at(3, 'check', { until: 0 }), at(30, 'check', { until: 17 })]
    expect(await check(renewing, { log: checks })).toMatchObject({ verdict: 'valid' })
  })

  test('refuses Byzantine messages', async () => {
    const configsOf = ({ protocol }: (typeof catalogue)[number]) =>
      Object.keys(protocol.definition.configs).filter(
        (config) => new System(protocol, { config }).cluster.budgets.byzantine > 0,
      )
    const lying = catalogue.find(
      (each) => each.protocol.definition.byzantine !== undefined && configsOf(each).length > 0,
    )!
    await expect(check(logFormat(lying, { config: configsOf(lying)[0]! }), { log: [{ node: 'x' }] })).rejects.toThrow(
      /without Byzantine messages/,
    )
  })

  test('is unknown where a step of the model fails', async () => {
    const log = [{ node: 'front', operation: { f: 'write', value: -1 } }, put(1, -1)]
    expect(await check(plain, { log })).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('a negative value'),
      stuck: { line: 2 },
    })
  })
})

describe('a mapping that checks nothing', () => {
  test.each([
    [{ node: 'cache', state: { serail: 1 } }, /log:1: expected a field of cache, got serail; did you mean serial/],
    [{ node: 'cach' }, /expected a node, got cach/],
    [{ node: 'cache', mesage: {} }, /did you mean message/],
    [{ node: 'cache', message: { serial: undefined } }, /message.serial, got undefined/],
    [{ node: 'cache', message: { serial: 2 ** 60 } }, /beyond 2\^53/],
    [{ node: 'cache', time: 3 }, /no clock/],
    [{ ...write(1), sent: [{ message: { serail: 1 } }] }, /a field of sent.message, got serail; did you mean serial/],
    [undefined, /to return a line/],
  ])('is an error for %o', (line, error) =>
    expect(check(logFormat(relaySuite, { line: () => line as never }), { log: [{}] })).rejects.toThrow(error),
  )

  test('is unknown if it skips everything, or if every altered log conforms too', async () => {
    const log = writes(3)
    expect(await check(logFormat(relaySuite, { line: () => 'noise' }), { log })).toMatchObject({
      verdict: 'unknown',
      skipped: { noise: 9 },
    })
    const constant = { node: 'cache', operation: { f: 'read' }, state: { serial: 0 } } as const
    expect((await check(logFormat(relaySuite, { line: () => constant }), { log })).reason).toContain('checks nothing')
  })

  test.each([{}, { type: 'deliver' }, { from: 'front' }, { message: {}, state: {} }])(
    'is unknown if some lines have only a node and %o, however strict the others are',
    async (fields) => {
      const log = [...writes(30), write(31), { node: 'cache', ...fields }]
      expect(await check(plain, { log })).toMatchObject({
        verdict: 'unknown',
        reason: expect.stringContaining('checks nothing in 1 line of 92, first at log:92'),
      })
    },
  )

  test('counts the lines that name no event, and is unknown if they are most lines and cannot be refused', async () => {
    const strict = [1, 2].map((count) => ({ action: 'Count', state: { count } }))
    const checkWith = (state: (count: number) => object) =>
      check(logFormat(counterSuite), { log: [...strict, ...[3, 4, 5].map((count) => ({ state: state(count) }))] })
    expect(await checkWith((count) => ({ count }))).toMatchObject({
      verdict: 'valid',
      text: expect.stringContaining('3 lines without an event'),
    })
    const { reason } = await checkWith(() => ({ isOn: true }))
    expect(reason).toContain('checks nothing in them')
  })
})

describe('safety', () => {
  const incident = (after: number) => [
    ...writes(after),
    write(after + 1),
    write(after + 2),
    put(after + 2),
    put(after + 1),
  ]

  test.each([3, 400])('shrinks an incident after %i writes to four steps', async (after) => {
    const { run, text, properties, conformance } = await check(plain, { log: incident(after) })
    expect({ conformance, properties }).toMatchObject({
      conformance: 'valid',
      properties: [{ verdict: 'invalid', at: `log:${3 * after + 4}` }],
    })
    expect(run.counterexamples[0]).toMatchObject({ trace: { steps: { length: 4 } } })
    for (const report of [text, pageTrace(run)!.why.join()]) expect(report).toContain('a shortened run of the model')
  })

  test('can be turned off, which the report says', async () => {
    expect(await check(plain, { log: incident(1) }, { safety: false })).toMatchObject({
      verdict: 'valid',
      text: expect.stringContaining('turned off'),
    })
  })

  test('is unknown if it is stopped, at whatever point', async () => {
    const texts = incident(30).map((line) => JSON.stringify(line))
    const files = [{ name: 'log', texts, numbers: texts.map((_, i) => i + 1) }]
    const verdicts = new Set<string>()
    for (let allowed = 0; allowed < 6; allowed++) {
      let asked = 0
      const stop = { reason: () => (asked++ < allowed ? undefined : 'interrupted') }
      verdicts.add((await conformFiles(plain, files, { safety: true, states: 100 }, stop)).output.verdict)
    }
    expect([...verdicts]).toEqual(['unknown', 'invalid'])
  })

  test('judges the whole history of a run of many windows', async () => {
    const format = logFormat(relayHistory)
    const restart = [
      { node: 'cache', type: 'crash' },
      { node: 'cache', type: 'restart' },
    ]
    expect(await check(format, { log: [...writes(300), read(3_000)] })).toMatchObject({ verdict: 'valid' })
    const { properties, run } = await check(format, { log: [...writes(300), ...restart, read(0), ...writes(50, 301)] })
    expect(properties).toMatchObject([{ verdict: 'invalid', at: 'log:903' }])
    expect(run.counterexamples[0]!.trace.steps).toHaveLength(6)
  })

  test('shows a property all messages in flight, also those that are never delivered', async () => {
    const log = Array.from({ length: 100 }, (_, i) => write(i + 1))
    expect(await check(logFormat(relayInFlight), { log })).toMatchObject({ verdict: 'valid' })
    const { properties } = await check(logFormat(relayInFlight), { log: [...log, put(1), done(1)] })
    expect(properties).toMatchObject([{ verdict: 'invalid', at: 'log:102' }])
  })
})

describe('machines', () => {
  const account = logFormat(accountSuite)
  const deposit = { action: 'Deposit', choices: { amount: 123_456_789 } }

  test('takes the options that a line fixes, beyond the constraint', async () => {
    const withdraw = (balance: number) => ({ action: 'Withdraw', state: { balance } })
    expect(await check(account, { log: [deposit, withdraw(123_456_786)] })).toMatchObject({ verdict: 'valid' })
    expect(await check(account, { log: [deposit, withdraw(3)] })).toMatchObject({
      verdict: 'invalid',
      stuck: { line: 2 },
    })
  })

  test('says which options a choice has, and takes a misspelt label for a mistake of the mapping', async () => {
    const withdraw = (fields: object) => check(account, { log: [deposit, { action: 'Withdraw', ...fields }] })
    expect((await withdraw({ choices: { amount: 6 } })).text).toContain('the log has 6, the model allows 1 to 5')
    expect((await withdraw({ state: { balance: 3 } })).text).toContain('in one of its outcomes')
    await expect(withdraw({ choices: { amout: 5 } })).rejects.toThrow(/log:2: .*got amout; did you mean amount/)
    expect(await check(account, { log: [{ action: 'Withdraw', choices: { amount: 1 } }] })).toMatchObject({
      verdict: 'invalid',
    })
  })

  test('is unknown where a choice is too wide to try, or a value leaves its domain', async () => {
    expect((await check(account, { log: [{ action: 'Deposit', state: { balance: 1e8 } }] })).reason).toContain(
      'as choices',
    )
    expect(await check(account, { log: Array(4).fill({ action: 'Issue' }) })).toMatchObject({
      verdict: 'unknown',
      stuck: { line: 4 },
    })
  })

  test('begins in mid-run, and judges the run', async () => {
    const format = logFormat(accountSuite, { start: { state: { balance: 4 } } })
    const log = (amount: number) => [{ action: 'Withdraw', choices: { amount }, state: { balance: 4 - amount } }]
    expect(await check(format, { log: log(4) })).toMatchObject({ verdict: 'valid' })
    expect(await check(format, { log: log(5) })).toMatchObject({ conformance: 'valid', verdict: 'invalid' })
  })

  const [producer, job] = [
    ['producer.First', 'producer.Second'],
    ['consumer.Take', 'consumer.Finish'],
  ].map((actions) => actions.map((action) => ({ action })))

  test('lets a process wait only where mayWait allows it', async () => {
    const log = [...producer!, ...job!, ...job!]
    expect(await check(logFormat(queueSuite(true)), { log })).toMatchObject({ verdict: 'valid' })
    expect(await check(logFormat(queueSuite(false)), { log })).toMatchObject({
      conformance: 'valid',
      verdict: 'invalid',
    })
  })

  test('names a process without lines, unless it cannot explain the log', async () => {
    const format = logFormat(queueSuite(true))
    expect((await check(format, { consumer: job! })).reason).toContain('no line of producer')
    expect(await check(format, { consumer: job!.toReversed() })).toMatchObject({ verdict: 'invalid' })
    const advised = logFormat(queueSuite(true), { unlogged: [{ action: 'producer' }] })
    expect(await check(advised, { consumer: job! })).toMatchObject({ verdict: 'valid' })
  })

  test('lets a process run on after its file ends', async () => {
    const files = { producer: producer!.slice(0, 1), consumer: [...job!, ...job!] }
    expect(await check(logFormat(queueSuite(true)), files)).toMatchObject({ verdict: 'valid', unloggedSteps: 1 })
    expect(await check(logFormat(queueSuite(true), { complete: true }), files)).toMatchObject({ verdict: 'invalid' })
  })
})
