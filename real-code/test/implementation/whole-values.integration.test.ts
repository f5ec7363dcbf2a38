/** A value reaches real code whole, or is refused by its path. */
/// <reference lib="esnext.temporal" />
import { randomUUIDv7 } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import { always, suite } from '../../../properties/kinds/index.js'
import { faultline, fileWith } from '../../../test/cli/run.js'
import { implemented, inProcess, replicated } from '../../implementation/index.js'
import { request } from '../../simulation/index.js'
import { observedValues, outcomesAfter, simulateSource } from '../simulation/inline-program.js'
import { gossip } from './gossip.js'

const lease = Temporal.Duration.from({ seconds: 30 })

describe('a simulation', () => {
  const simulate = (options: object, body = 'return config', value: unknown = 1) => {
    const source = `export const app = ({ config, disk }) => ({ async run() { ${body} } })`
    const protocol = simulateSource(source, {
      cluster: { app: 1 },
      workload: [[{ f: 'run', value }]],
      ...options,
    } as never)
    return observedValues(protocol, outcomesAfter(1))
  }

  test('gets a plain configuration', () => {
    expect(simulate({ config: { lease: { seconds: 30 } } })).toEqual(['ok {"lease":{"seconds":30}}'])
  })

  test.each<[object, string]>([
    [{ config: { lease } }, 'config.lease is a Temporal.Duration'],
    [{ configs: { first: {}, second: { admins: [new Set(['ann'])] } } }, 'config.admins[0] is a native Set'],
    [{ config: { retries: Infinity } }, 'config.retries is Infinity'],
    [{ config: { id: 1 }, fields: { id: { about: 'id', values: [1, 2n] } } }, 'fields.id.values[1] is a bigint'],
  ])('refuses %o', (options, message) => expect(() => simulate(options)).toThrow(message))

  test('refuses an argument, a result, a write to disk and a body', () => {
    expect(() => simulate({}, '', { lease })).toThrow(/value\.lease.*Temporal\.Duration/)
    expect(() => simulate({}, "return [Temporal.Duration.from('PT1S')]")).toThrow(
      'run.result[0] is an instance of Duration',
    )
    expect(() => simulate({}, 'disk.pattern = /a/')).toThrow('disk.pattern is an instance of RegExp')
    expect(() => request('POST /a', { body: { tags: new Set(['a']) } })).toThrow('body.tags is a Set')
    expect(request('POST /a', { body: { lease } }).value).toEqual({ body: { lease: 'PT30S' } })
  })
})

describe('an adapter', () => {
  function search(reply: object, configs?: object) {
    const adapter = inProcess(() => (event) => ({
      state: {},
      done: event.type === 'invoke' ? [{ id: event.operation.id }] : [],
      ...reply,
    }))
    const protocol = implemented(gossip, { replica: { adapter, timers: () => [] } } as never, { configs } as never)
    return exhaust(suite(protocol, [always('holds', () => true)]))
  }

  test.each<[object, string]>([
    [{ disk: { lease } }, 'reply.disk.lease is a Temporal.Duration'],
    [{ disk: [Buffer.from('a')] }, 'reply.disk[0] is a Buffer'],
    [{ state: { rows: [new Map()] } }, 'reply.state.rows[0] is a Map'],
    [{ sent: [{ to: 'replica1', message: { type: 'a', key: /a/ } }] }, 'reply.sent[0].message.key is a RegExp'],
  ])('may not reply with %o', (reply, message) => expect(search(reply)).rejects.toThrow(message))

  test('may show a time in its state, which it never gets back', async () => {
    await expect(search({ state: { lease, at: new Date(0) } })).resolves.toHaveProperty('verdict')
  })

  test('gets no configuration that would arrive empty', async () => {
    const [first] = Object.values(gossip.definition.configs)
    await expect(search({}, { only: { ...first, key: /a/ } })).rejects.toThrow('config.key is a RegExp')
  })
})

describe('a replicated type', () => {
  type Entry = readonly [id: string, value: unknown]
  function checkEntries(entryOf: (fresh: string) => Entry) {
    const type = replicated<{ rows: Map<string, unknown>; emit(entry: Entry): void }, Entry>({
      name: 'entries',
      create: (_, emit) => ({ rows: new Map(), emit }),
      updates: ({ rows, emit }, fresh) => ({
        add() {
          const entry = entryOf(fresh)
          rows.set(...entry)
          emit(entry)
        },
      }),
      read: ({ rows }) =>
        new Map(rows.entries().map(([id, value]) => [id, (value as Temporal.Instant).epochMilliseconds])),
      apply: ({ rows }, entry: Entry) => void rows.set(...entry),
    })
    return check(type, { runs: 10, states: 0, guided: 0, workers: 1 })
  }

  test('has a seeded UUIDv7 and a Temporal.Now on the same clock, and sends a Temporal value whole', async () => {
    const entries: Entry[] = []
    const { verdict } = await checkEntries(() => entries[entries.push([randomUUIDv7(), Temporal.Now.instant()]) - 1]!)
    expect(verdict).toBe('valid')
    const [id, now] = entries[0] as [string, Temporal.Instant]
    expect(id).toMatch(/^[\da-f]{8}-[\da-f]{4}-7[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/)
    expect(Number.parseInt(id.replace('-', '').slice(0, 12), 16)).toBe(now.epochMilliseconds)
  })

  test('may not send a value that would arrive empty, even if it catches the error', async () => {
    const text = `import { replicated } from 'faultline/implementation'
      export const type = replicated({ name: 'patterns', create: (_, emit) => ({ emit }), read: () => 0, apply() {},
        updates: ({ emit }) => ({ add() { try { emit({ key: /a/ }) } catch {} } }) })`
    const { code, stderr } = await faultline([
      'check',
      fileWith(text, 'type.ts'),
      '--quick',
      '--workers',
      '1',
      '--no-database',
    ])
    expect([code, stderr]).toEqual([254, expect.stringContaining('update.key is a RegExp')])
  })
})
