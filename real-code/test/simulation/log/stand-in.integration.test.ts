/** The expected offsets are those that kafkajs 2.2.4 handled and committed on a real broker. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { AnyView } from '../../../../kernel/index.js'
import { finallyHolds } from '../../../../properties/kinds/index.js'
import { partitionedLog } from '../../../simulation/index.js'
import { fieldIn, observedValues, searchSimulation, simulateSource } from '../inline-program.js'

const kafkajs = join(import.meta.dirname, '../../../../examples/pipelines/kafkajs-stand-in.js')

const protocolOf = (options: string, handler: string, faults = {}, values = 'abc') =>
  simulateSource(
    `import { attach, Kafka } from 'kafkajs'
    export async function app({ call, show }) {
      attach(call)
      show.seen = ''
      const producer = new Kafka({}).producer()
      const consumer = new Kafka({}).consumer({ groupId: 'g' })
      await consumer.subscribe({ topic: 't', fromBeginning: true })
      const eachMessage = async ({ topic, partition, message: { offset } }) => { show.seen += offset; ${handler} }
      consumer.run({ eachMessage, ${options} }).catch(() => {})
    }`,
    {
      alias: { kafkajs },
      cluster: { app: 1 },
      roles: { kafka: partitionedLog({ t: [[...values].map((value) => ({ value }))], out: [[]] }) },
      faults: { eviction: 0, ...faults },
    },
  )

const offsetIn = (view: AnyView) => fieldIn<{ g?: Record<string, number> }>(view, 'kafka', 'committed').g?.['t/0']

const FAILS_ONCE = "if (show.seen === '01') throw new Error('failed')"

test.each([
  ['', '', '012', 3],
  ['', FAILS_ONCE, '0112', 3],
  ['autoCommit: false', FAILS_ONCE, '0112', undefined],
  ['autoCommit: false', 'await consumer.commitOffsets([{ topic, partition, offset }])', '012', 2],
])('it handles and commits what kafkajs does: %#', (options, handler, seen, committed) => {
  const same = finallyHolds<AnyView>(
    'same',
    (view) => fieldIn(view, 'app').seen === seen && offsetIn(view) === committed,
  )
  expect(searchSimulation(protocolOf(options, handler), [same]).verdicts.same).toBe('valid')
})

const COMMIT = 'await consumer.commitOffsets([{ topic, partition, offset: String(+offset + 1) }])'

test('after a refused commit it rejoins, and repeats that record once', () => {
  const protocol = protocolOf('autoCommit: false', COMMIT, { eviction: 1 }, 'ab')
  const ends = observedValues(protocol, (view) => /.*1$/.exec(fieldIn<{ seen: string }>(view, 'app').seen)?.[0])
  expect(ends).toEqual(['001', '01', '011'])
  expect(searchSimulation(protocol).verdicts['no error is uncaught']).toBe('valid')
})

test.each([
  ['automatic', '', ''],
  ['caught', 'autoCommit: false', `try { ${COMMIT} } catch {}`],
  ['background', 'autoCommit: false', `void (async () => { ${COMMIT} })().catch(() => {})`],
])('a refused %s commit leaves no lag', (_, options, handler) => {
  const noLag = finallyHolds<AnyView>('no lag', (view) => offsetIn(view) === 1)
  const { verdicts, isComplete } = searchSimulation(protocolOf(options, handler, { eviction: 1 }, 'a'), [noLag])
  expect({ ...verdicts, isComplete }).toEqual({ 'no lag': 'valid', 'no error is uncaught': 'valid', isComplete: true })
})

test('send rejects if its call fails', () => {
  const handler =
    "await producer.send({ topic: 'out', messages: [{ value: 'x' }] }).catch(({ code }) => { show.code = code })"
  const codes = observedValues(protocolOf('', handler, { callFailure: 1 }, 'a'), (view) => fieldIn(view, 'app').code)
  expect(codes).toEqual(['ECONNREFUSED', 'ECONNRESET'])
})

test.each([
  ['the option eachBatch', 'eachBatch() {}', ''],
  ['pause', '', 'try { consumer.pause() } catch {}'],
  ['the crash of the consumer', '', "JSON.parse('')"],
])('it refuses %s', (what, options, handler) => {
  const errors = observedValues(protocolOf(options, handler), (view) => Object(view.stateOf('app')).uncaught)
  expect(errors.join()).toContain(`does not model ${what}`)
})
