/** The ways in which a check of an implementation could pass without meaning anything. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import { type ViewOf, vocabulary } from '../../../kernel/index.js'
import { twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { always, type Property, suite } from '../../../properties/kinds/index.js'
import { type AdapterEvent, compared, implemented, inProcess } from '../../implementation/index.js'
import { deferrals, drawRandom, readAmbientInputs, startTimer } from './fixtures/ambient.js'
import { gossip } from './gossip.js'

type View = ViewOf<typeof gossip>
type Event = AdapterEvent<{ type: 'gossip'; value: number }>

/** A correct implementation, whose replies `change` may alter. `count` is the number of the node's earlier events. */
const adapterWith = (change: (event: Event, count: number, value: number) => object = () => ({})) =>
  inProcess<{ value: number }, { type: 'gossip'; value: number }>(({ node, nodes, disk }) => {
    let [value, count] = [Number(disk), 0]
    const to = nodes.replica!.find((id) => id !== node)!
    return (event) => {
      if (event.type === 'invoke') value = Math.max(value, Number(event.operation.value))
      if (event.type === 'receive') value = Math.max(value, event.message.value)
      const sent = event.type === 'timeout' ? [{ to, message: { type: 'gossip' as const, value } }] : []
      const done = event.type === 'invoke' ? [{ id: event.operation.id }] : []
      return { state: { value }, sent, done, disk: value, ...change(event, count++, value) }
    }
  })

const respondTwice = (event: Event) =>
  event.type === 'invoke' ? { done: [{ id: event.operation.id }, { id: event.operation.id, error: 'refused' }] } : {}

const monotonic = always<View>('monotonic', ({ observers }) => !observers.hasDecreased)

function suiteOf(adapter = adapterWith(), property: Property<View> = monotonic, mapping = {}) {
  const replica = { adapter, state: (real: { value: number }) => real, timers: () => ['gossip'], ...mapping }
  return suite(implemented(gossip, { replica }), [property])
}

/** The verdict or the error, with everything else that the result says. */
const outcomeOf = (result: Promise<{ verdict: string; traces: unknown }>) =>
  result.then(
    (output) => `${output.verdict} ${JSON.stringify([output, output.traces])}`,
    (error) => `error ${error.message}`,
  )
const search = (...args: Parameters<typeof suiteOf>) => outcomeOf(exhaust(suiteOf(...args)))

describe('a hosted role', () => {
  test('is proved with its assumptions, although an observer that no property reads needs an unmapped field', async () => {
    expect(await search(undefined, undefined, { assumes: ['values are small'] })).toMatch(
      /^valid .*assumes that.*elapsed time.*values are small/,
    )
  })

  test('states that only the first response counts', async () => {
    expect(await search(adapterWith(respondTwice))).toMatch(/^valid .*ignores all but the first response/)
  })

  test('states that translated messages are taken to be complete', async () => {
    const messages = { toModel: ({ type }: { type: string }) => ({ type }) }
    expect(await search(undefined, undefined, { messages })).toMatch(/^valid .*with all their fields/)
    expect(await search()).not.toMatch(/with all their fields/)
  })

  test('states that the model exempts it from crashes', async () => {
    const { role, protocol } = vocabulary<{ role: 'replica' }>()
    const roles = { replica: role({ ...gossip.definition.roles.replica!.definition, reliable: true } as never) }
    const model = protocol({ ...gossip.definition, roles, faults: {} } as never) as never as typeof gossip
    const replica = { adapter: adapterWith(), timers: () => ['gossip'] }
    expect(await outcomeOf(exhaust(suite(implemented(model, { replica }), [])))).toMatch(/^valid .*nodes never crash/)
    expect(await search()).not.toMatch(/nodes never crash/)
  })

  test('restarts with nothing but its disk', async () => {
    expect(await search(adapterWith(() => ({ disk: null })))).toMatch(/^invalid /)
  })

  test.each<[string, (view: View) => boolean, RegExp]>([
    ['a field', ({ nodes }) => nodes.replica[0]!.writes < 9, /reads replica.writes, which the mapping does not fill/],
    ['a field by get', ({ nodes }) => nodes.replica[0]!.get('writes') < 9, /reads replica.writes/],
    ['a field of a copy', ({ nodes }) => !nodes.replica[0]!.toObject().writes, /reads replica.writes/],
    ['an observer', ({ observers }) => observers.writes < 9, /reads replica.writes/],
    ['a message', ({ inFlight }) => inFlight.every(({ message }) => message.value < 9), /the real message gossip/],
  ])('refuses to read %s that is not mapped', async (_, holds, message) => {
    const outcome = await search(undefined, always('reads', holds))
    expect(outcome).toMatch(message)
    expect(outcome).not.toMatch(/^(in)?valid/)
  })

  test('shows translated messages to properties', async () => {
    const small = always<View>('small', ({ inFlight }) => inFlight.every(({ message }) => message.value < 2))
    expect(await search(undefined, small, { messages: { toModel: (message: object) => message } })).toMatch(/^invalid /)
  })

  test('refuses a mapping that returns undefined', async () => {
    expect(await search(undefined, undefined, { state: () => ({ value: undefined }) })).toMatch(/no value for value/)
  })

  test('needs timers if the model has some', () => {
    expect(() => suiteOf(undefined, undefined, { timers: undefined })).toThrow(/expected timers/)
  })

  test.each([
    ['does nothing', { state: { value: 0 }, sent: [] }],
    ['never responds', { done: [] }],
    ['never sends', { sent: [] }],
  ])('does not pass if it %s', async (_, reply) => {
    expect(await search(adapterWith(() => reply))).toMatch(/^(invalid|unknown) /)
  })

  test('does not pass if an operation always fails, unless that is declared', async () => {
    const adapter = adapterWith((event) =>
      event.type === 'invoke' ? { done: [{ id: event.operation.id, error: 'read-only' }] } : {},
    )
    expect(await search(adapter)).toMatch(/^unknown .*write failed with .*read-only.*expectedFailures: \['write'\]/)
    const replica = { adapter, state: (real: { value: number }) => real, timers: () => ['gossip' as const] }
    const declared = implemented(gossip, { replica }, { checks: { expectedFailures: ['write'] } })
    expect((await exhaust(suite(declared, [monotonic]))).verdict).toBe('valid')
  })

  test('does not pass if the timer that sends is never offered', async () => {
    expect(await search(undefined, undefined, { timers: () => [] })).toMatch(/^unknown .*role replica sent no message/)
  })

  test('gets a warning if only modelled roles send', async () => {
    const adapter = inProcess<{ vote: 'yes' | null }>(() => ({ type }) => ({
      state: { vote: type === 'receive' ? 'yes' : null },
    }))
    const same = (value: unknown) => value as never
    const participant = { adapter, state: same, timers: () => [], messages: { toModel: same, fromModel: same } }
    const configs = { two: { participants: 2, unwilling: [], crash: 'recovers' } } as const
    const protocol = implemented(twoPhaseCommit, { participant }, { configs })
    expect(await outcomeOf(check(suite(protocol, []), { runs: 20 }))).toMatch(/role participant sent no message/)
  })

  test('refuses a null disk after a write', async () => {
    const adapter = adapterWith(({ type }) => (type === 'timeout' ? { disk: null } : {}))
    expect(await search(adapter)).toMatch(/^error .*null as disk after an earlier write/)
  })

  test('reports an exception as a violation, with the log lines', async () => {
    const adapter = adapterWith(({ type }) => {
      console.log(`handling ${type}`)
      if (type === 'receive') throw new TypeError('no such key')
      return {}
    })
    expect(await search(adapter)).toMatch(/^invalid (?=.*raised TypeError: no such key)(?=.*handling receive)/)
  })

  test('reports the first event that differs in a replay', async () => {
    let calls = 0
    const adapter = adapterWith(({ type }) => (type === 'receive' ? { disk: calls++ } : {}))
    expect(await search(adapter)).toMatch(
      /\(receive gossip from replica\d\): the inProcess adapter is not deterministic/,
    )
  })

  test('gets seeded randomness and time, but no timers', async () => {
    expect(await search(adapterWith(() => ({ fingerprint: readAmbientInputs() })))).toMatch(/^valid /)
    expect(await search(adapterWith(() => ({ log: [startTimer()] })))).toMatch(/calls setTimeout/)
  })

  test.each(Object.entries(deferrals))('refuses work that is left to %s', async (_, defer) => {
    const adapter = adapterWith(({ type }) => {
      if (type === 'receive') defer()
      return {}
    })
    expect(await search(adapter)).toMatch(/^error .*receive gossip.*with jsonLines/)
  })

  test('may create promises that nothing waits for', async () => {
    const adapter = adapterWith(() => ({ log: [String([new Promise(() => {}), Promise.resolve('<rejected> ')])] }))
    expect(await search(adapter)).toMatch(/^valid /)
  })

  test('gets other random numbers for another seed in the configuration', async () => {
    const drawn = async (seed: number) => {
      const numbers = new Set<number>()
      const adapter = adapterWith(({ type }) => (type === 'init' ? { log: [String(numbers.add(drawRandom()))] } : {}))
      const configs = { seeded: { ...Object.values(gossip.definition.configs)[0]!, seed } }
      await check(suite(implemented(gossip, { replica: { adapter, timers: () => [] } }, { configs }), []), { runs: 1 })
      return [...numbers][0]
    }
    expect(await drawn(1)).toBe(await drawn(1))
    expect(await drawn(1)).not.toBe(await drawn(2))
  })

  test('refuses a mapped field of another type than in the model', async () => {
    const state = ({ value }: { value: number }) => ({ value: String(value) })
    expect(await search(undefined, undefined, { state })).toMatch(/^error .*as value, but the model starts with/)
  })

  test.each([
    ['state', { state: { decision: 'ABORT' } }, /'ABORT' as decision, but the model writes 'abort'/],
    ['message', { sent: [{ to: 'coordinator', message: { type: 'vote', vote: 'Yes' } }] }, /'Yes' as vote/],
  ])('refuses a %s with a word that the model spells differently', async (_, reply, message) => {
    const same = (value: unknown) => value as never
    const adapter = inProcess<object>(() => () => ({ state: { decision: null }, ...reply }))
    const participant = { adapter, state: same, timers: () => [], messages: { toModel: same, fromModel: same } }
    const configs = { two: { participants: 2, unwilling: [], crash: 'recovers' } } as const
    const protocol = implemented(twoPhaseCommit, { participant }, { configs })
    expect(await outcomeOf(check(suite(protocol, []), { runs: 1 }))).toMatch(message)
  })

  test('merges states by fingerprint, and notices one that hides a counter', async () => {
    const states = async (adapter: ReturnType<typeof adapterWith>) =>
      Number(/"distinct":(\d+)/.exec(await search(adapter))![1])
    expect(await states(adapterWith(() => ({ fingerprint: '' })))).toBeLessThan(await states(adapterWith()))
    const hiding = adapterWith((_, count) => ({ fingerprint: '', ...(count === 4 && { disk: 0 }) }))
    expect(await search(hiding)).toMatch(/has the same fingerprint in two states that differ/)
  })
})

test('an implementation whose states never merge is refused on a network that repeats messages', async () => {
  const network = { delivery: 'repeated', ignored: 'kept' } as const
  const protocol = implemented(gossip, { replica: { adapter: adapterWith(), timers: () => ['gossip'] } }, { network })
  expect(await outcomeOf(check(suite(protocol, []), { runs: 5 }))).toMatch(/keeps reaching new states/)
})

describe('an observer that compares whole states', () => {
  const { role, protocol, next } = vocabulary<{ role: 'sink'; timer: 'write' }>()
  const Sink = Record({ role: 'sink', rows: 0, total: 0 })
  const sink = role({ init: () => Sink(), timeout: { write: (state) => next(state) } })
  type Sink = ReturnType<typeof Sink>
  type IsSame = (before: Sink, after: Sink) => boolean
  const atMostOnce = always<{ observers: { changes: number } }>('once', ({ observers }) => observers.changes <= 1)

  /** The implementation has no fingerprint, and applies up to `limit` of two writes to `total`. */
  function searchSink(isSame: IsSame, limit: number, state = (real: { rows: number }) => real) {
    const observe = (count: number, { before, after }: { before: Sink; after: Sink }) =>
      count + (isSame(before, after) ? 0 : 1)
    const model = protocol({
      name: 'sink',
      roles: { sink },
      cluster: () => ({ sink: 1 }),
      configs: { only: {} },
      workload: () => [],
      bounds: { timeout: 2 },
      observers: { changes: { init: () => 0, observe } },
    } as never) as never as typeof gossip
    const adapter = inProcess(() => {
      let writes = 0
      return ({ type }) => {
        if (type === 'timeout') writes++
        return { state: { rows: Math.min(writes, 1), total: Math.min(writes, limit) } }
      }
    })
    const real = implemented(model, { sink: { adapter, state, timers: () => ['write'] } } as never)
    return outcomeOf(exhaust(suite(real, [atMostOnce as never])))
  }
  const byValue: IsSame = (before, after) => before.equals(after)

  test.each<[string, IsSame]>([
    ['value', byValue],
    ['identity', (before, after) => before === after],
  ])('by %s sees only changes of the mapped fields', async (_, isSame) => {
    expect(await searchSink(isSame, 1)).toMatch(/^valid /)
    expect(await searchSink(isSame, 2)).toMatch(/^invalid /)
  })

  test('is an error if the answer depends on an unmapped field', async () => {
    expect(await searchSink(byValue, 2, ({ rows }) => ({ rows }))).toMatch(/^error .*reads sink\.total/)
  })
})

describe('a compared role', () => {
  const compare = (adapter: ReturnType<typeof adapterWith>) =>
    outcomeOf(
      check(suite(compared(gossip, { replica: { adapter, value: ({ value }) => ({ value }) } }), []), { runs: 50 }),
    )

  test('states that further messages are not checked', async () => {
    const extra = adapterWith(({ type }) =>
      type === 'invoke' ? { sent: [{ to: 'replica1', message: { type: 'gossip', value: 9 } }] } : {},
    )
    expect(await compare(extra)).toMatch(/^valid .*they count as lost/)
    expect(await compare(adapterWith())).not.toMatch(/they count as lost/)
  })

  test('passes if it agrees', async () => expect(await compare(adapterWith())).toMatch(/^valid /))

  test.each<[string, (event: Event) => object, RegExp]>([
    ['value', ({ type }) => (type === 'receive' ? { state: { value: 7 } } : {}), /7}, but the model shows/],
    ['response', () => ({ done: [] }), /with nothing, but the model with ok/],
    ['second response', respondTwice, /again with fail, but the model with ok/],
    ['message', () => ({ sent: [] }), /sends no gossip to replica\d, but the model does/],
  ])('is violated by another %s', async (_, change, message) => {
    expect(await compare(adapterWith(change))).toMatch(new RegExp(`^invalid .*${message.source}`))
  })
})
