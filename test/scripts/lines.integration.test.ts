/** What each kind of line means, what is said about one that fails, and which mistakes are refused. */
import { List } from 'immutable'
import { describe, expect, test } from 'vitest'
import { Judge } from '../../explore/index.js'
import { followScript, type ScriptResult } from '../../explore/scripts/index.js'
import { System, vocabularyOf } from '../../kernel/index.js'
import { twoPhaseCommit } from '../../models/two-phase-commit/index.js'
import { type AnyScript, suiteOf } from '../../properties/internal.js'
import { machineSuite, script } from '../../properties/kinds/index.js'
import { erased } from '../protocols/minimal.js'
import { charges, type House, house, houseWith, payments, paymentsOn, type View } from './models.js'

type Lines<Of> = Parameters<typeof script<Of>>[1]

const OPTIONS = { states: 10_000, modelFile: null }

function follow(lines: Lines<View>, protocol = payments, config = 'careless', options = {}): ScriptResult {
  const judge = new Judge(new System(erased(protocol), { config }))
  return followScript(judge, script<View>('story', lines) as AnyScript, { ...OPTIONS, ...options })
}

function followActions(lines: Lines<House>, machine = house): ScriptResult {
  const { protocol, properties } = suiteOf(machineSuite(machine, [script<House>('story', lines)]))
  return followScript(new Judge(new System(protocol)), properties[0] as AnyScript, OPTIONS)
}

const summaryOf = ({ verdict }: ScriptResult): string =>
  'reason' in verdict ? `${verdict.verdict}: ${verdict.reason}` : 'followed'

const RETRY = { type: 'timeout', node: 'shop' } as const
const CRASH = { type: 'crash', node: 'bank' } as const
const delivery = (order: object) => ({ type: 'deliver', message: { type: 'charge', order } }) as const

describe('a line of a protocol', () => {
  test.each<[string, Lines<View>]>([
    ['names a part of a message', [RETRY, { type: 'deliver', message: { type: 'charge', attempt: 2 } }]],
    [
      'names a list by an array, or by its equal',
      [RETRY, delivery({ items: ['pen', 'ink'] }), delivery({ items: List(['pen', 'ink']) })],
    ],
    ['names a set in any order', [delivery({ tags: ['fragile', 'gift'] })]],
    ['names the sender as a handler sees it', [{ type: 'deliver', message: { from: 'shop' } as never }]],
    ['names a timer', [{ type: 'timeout', timer: 'retry' }]],
    ['names one side of a partition', [{ type: 'partition', groups: [['bank']] }, { type: 'heal' }]],
    ['takes no step if its condition holds already', [{ until: () => true }, { type: 'deliver' }]],
    ['takes the choice that a later line needs', [{ type: 'deliver' }, { until: (view) => charges(view) === 0 }]],
  ])('%s', (_, lines) => {
    expect(summaryOf(follow(lines))).toBe('followed')
  })

  test.each<[string, Lines<View>]>([
    [
      'line 1 is impossible: deliver charge {order {items [ink, pen]}} cannot happen there, because no such message is in flight',
      [delivery({ items: ['ink', 'pen'] })],
    ],
    [
      'line 1 is impossible: its condition holds in none of the 4 states that it can reach, if no timer fires (pending: retry at shop)',
      [{ until: (view) => charges(view) === 2 }],
    ],
    [
      'line 1 is impossible: its condition is false, and it allows no step that changes anything, if no timer fires (pending: retry at shop)',
      [{ among: ['shop'], until: (view) => charges(view) === 1 }],
    ],
    [
      'line 1 is impossible: its condition is false, and it allows no step that changes anything',
      [{ among: ['bank'], until: (view) => charges(view) === 1 }],
    ],
    [
      'line 2 is impossible: its condition is false, and it allows no step that changes anything, if no timer fires (pending: retry at shop)',
      [{ type: 'deliver', choice: 'declines' }, { until: (view) => charges(view) === 1 }],
    ],
    [
      'line 3 is impossible: crash at bank cannot happen there, because the budget faults.crash is 1, and is spent',
      [CRASH, { type: 'restart' }, CRASH],
    ],
    ['line 1 is impossible: lose cannot happen there, because the budget faults.loss is 0', [{ type: 'lose' }]],
    [
      'line 2 is impossible: deliver to bank cannot happen there, because bank is down',
      [CRASH, { type: 'deliver', to: 'bank' }],
    ],
    [
      'line 1 is impossible: timeout at bank cannot happen there, because bank has no timer set',
      [{ type: 'timeout', node: 'bank' }],
    ],
    [
      'line 2 is impossible: deliver cannot happen there, because the partition holds the message back',
      [{ type: 'partition' }, { type: 'deliver' }],
    ],
  ])('%s', (reason, lines) => {
    expect(summaryOf(follow(lines))).toBe(`invalid: ${reason}`)
  })

  test('cannot overtake on a FIFO link', () => {
    const lines: Lines<View> = [RETRY, { type: 'deliver', message: { type: 'charge', attempt: 2 } }]
    expect(summaryOf(follow(lines, paymentsOn({ order: 'fifo' })))).toMatch(/^invalid: line 2 .* FIFO link/)
  })

  test('drops a message only while its sender is down', () => {
    const judge = new Judge(new System(erased(payments), { faults: { unsent: Infinity } }))
    const outcomeOf = (lines: Lines<View>): string =>
      summaryOf(followScript(judge, script<View>('story', lines) as AnyScript, OPTIONS))
    const [crash, drop] = [
      { type: 'crash', node: 'shop' },
      { type: 'drop', message: { type: 'charge' } },
    ] as const
    expect(outcomeOf([crash, drop])).toBe('followed')
    expect(outcomeOf([crash, drop, { type: 'deliver' }])).toMatch(/^invalid: line 3 .* no such message is in flight/)
    expect(outcomeOf([drop])).toMatch(/^invalid: line 1 is impossible: drop/)
    expect(outcomeOf([CRASH, drop])).toMatch(/^invalid: line 2 is impossible: drop/)
    expect(summaryOf(follow([crash, drop]))).toMatch(/^invalid: line 2 .* faults.unsent is 0/)
  })

  test('may ask for an adjacent copy, even if nothing is behind the original', () => {
    const judge = new Judge(new System(erased(paymentsOn({ order: 'fifo' })), { faults: { duplication: 1 } }))
    const story = script<View>('story', [{ type: 'duplicate', choice: 'adjacent' }]) as AnyScript
    expect(summaryOf(followScript(judge, story, OPTIONS))).toBe('followed')
  })

  test.each([
    [[['participant1'], ['coordinator']], 'valid'],
    [[['participant1', 'participant2']], 'valid'],
  ])('names a partition by %j', (groups, verdict) => {
    const system = new System(erased(twoPhaseCommit), { faults: { partition: 1 } })
    const story = script<View>('story', [{ type: 'partition', groups }]) as AnyScript
    expect(followScript(new Judge(system), story, OPTIONS).verdict).toMatchObject({ verdict })
  })

  test.each([
    ['one-way', { oneWay: true }],
    ['bridge', { bridge: 'coordinator' }],
  ] as const)('takes a %s partition only if it says so', (shape, flag) => {
    const shaped = vocabularyOf(twoPhaseCommit).protocol({
      ...twoPhaseCommit.definition,
      network: { partitions: [shape] },
    })
    const judge = new Judge(new System(erased(shaped), { faults: { partition: 1 } }))
    const verdictOf = (fields: object): string =>
      followScript(judge, script<View>('story', [{ type: 'partition', ...fields }]) as AnyScript, OPTIONS).verdict
        .verdict
    expect([verdictOf({}), verdictOf(flag)]).toEqual(['invalid', 'valid'])
  })

  test.each<[Lines<View>]>([[[{ type: 'deliver', choice: 'postpones' }]], [[{ ...RETRY, choice: 'accepts' }]]])(
    'is undecided if its choice is never offered: %j',
    (lines) => expect(follow(lines).verdict.verdict).toBe('unknown'),
  )

  test('that fails says if the run shown is one of several', () => {
    const { trace } = follow([{ type: 'deliver' }, { until: (view) => charges(view) === 2 }])
    expect(trace.why).toContain('The other ways to follow those lines were tried too.')
  })

  test('may name a repeated delivery that the network omits, but not one that it postpones', () => {
    const lines: Lines<View> = [RETRY, { type: 'deliver', choice: 'accepts' }, { type: 'deliver', to: 'bank' }]
    const [repeating, keeping] = [
      paymentsOn({ delivery: 'repeated', ignored: 'kept' }),
      paymentsOn({ ignored: 'kept' }),
    ]
    expect(follow(lines, repeating, 'careful')).toMatchObject({ verdict: { verdict: 'valid' }, path: { length: 2 } })
    expect(summaryOf(follow(lines, keeping, 'careful'))).toMatch(/^invalid: line 3 .* the network keeps it/)
  })

  test('that fails comes with the run up to it, and with what was possible there', () => {
    const { trace } = follow([RETRY, { type: 'deliver', message: { type: 'paid' } }])
    expect(trace.steps.map(({ event }) => event.type)).toEqual(['timeout'])
    expect(trace.why.slice(1).join('\n')).toMatchInlineSnapshot(`
      "Line 1 ends @1.
      Possible there:
      - deliver charge {attempt 1, order {id 7, items [pen, ink], tags {gift, …}}} from shop to bank with the choice 'accepts' or 'declines'
      - deliver charge {attempt 2, order {id 7, items [pen, ink], tags {gift, …}}} from shop to bank with the choice 'accepts' or 'declines'
      Also possible: timeout retry at shop; tick; the faults crash and partition."
    `)
  })
})

describe('a search that was cut short never says "impossible"', () => {
  const never = { until: (view: View) => charges(view) > 9 }
  test.each<[string, () => ScriptResult]>([
    ['the search ended at 2 states', () => follow([RETRY, never], payments, 'careless', { states: 2 })],
    ['the search was stopped', () => follow([never], payments, 'careless', { shouldStop: () => true })],
    ["it lies beyond the clock's horizon, tick 1", () => follow([{ type: 'tick' }, { type: 'tick' }])],
    ['the budget bounds.timeout is 3, and is spent', () => follow([RETRY, RETRY, RETRY, RETRY])],
    ['the condition of line 1 gave no answer', () => follow([{ until: ({ nodes }) => nodes.bank[1]!.charges > 0 }])],
    ['the condition of line 1 gave no answer', () => follow([{ until: () => undefined as never }])],
    ['no such message has a field colour', () => follow([{ type: 'deliver', message: { colour: 'red' } as never }])],
    ['a value of type string in attempt', () => follow([{ type: 'deliver', message: { attempt: '1' } as never }])],
    ['no timer has the label', () => follow([{ type: 'timeout', timer: 'retry(n:1)' as never }])],
    ['a doubt', () => follow([never], payments, 'careless', { findDoubt: () => 'a doubt' })],
    ["the machine's constraint", () => followActions([{ until: ({ visitors }) => visitors === 3 }], houseWith(2))],
  ])('%s', (reason, attempt) => {
    const result = attempt()
    expect(summaryOf(result)).toMatch(/^unknown: line \d was not followed: /)
    expect(summaryOf(result)).toContain(reason)
    expect(result.trace.origin.script).toBe('undecided')
  })
})

describe('a line of a machine', () => {
  test.each<[string, Lines<House>, string[]]>([
    ['names an action', [{ action: 'Open' }, { action: 'Enter' }], ['Open(front)', 'Enter']],
    ['names its parameters', [{ action: 'Open', parameters: ['back'] }], ['Open(back)']],
    ['names an action that changes nothing', [{ action: 'Open(back)' }, { action: 'Open(back)' }], ['Open(back)']],
    ['starts in the state that suits it', [{ among: ['Open(back)'], until: ({ visitors }) => visitors === 1 }], []],
  ])('%s', (_, lines, labels) => {
    const { verdict, trace } = followActions(lines)
    expect(verdict).toEqual({ verdict: 'valid' })
    expect(trace.steps.map(({ event }) => event)).toMatchObject(labels.map((label) => ({ message: { label } })))
  })

  test('is impossible if its actions do not get there', () => {
    const lines: Lines<House> = [{ among: ['Enter', 'Open(back)'], until: ({ visitors }) => visitors === 2 }]
    expect(summaryOf(followActions(lines))).toMatch(/^invalid: line 1 .* none of the 4 states/)
    expect(followActions([{ action: 'Enter' }]).trace.why.at(-1)).toBe('Possible there: Open(back); Open(front).')
  })
})

describe('a mistake is an error', () => {
  test.each<[unknown, string]>([
    [{ type: 'crash', node: 'bnak' }, 'expected a node, got bnak; did you mean bank?'],
    [{ among: ['shpo'], until: () => true }, 'did you mean shop?'],
    [{ type: 'timout' }, 'did you mean timeout?'],
    [{ type: 'deliver', message: { type: 'chrage' } }, 'did you mean charge?'],
    [{ type: 'deliver', message: 'charge' }, 'expected message to be an object'],
    [{ type: 'deliver', message: { type: 'charge', atempt: 1 } }, 'did you mean attempt?'],
    [{ type: 'deliver', message: { order: { itmes: [] } } }, 'did you mean items?'],
    [{ type: 'deliver', choice: 'acepts' }, 'did you mean accepts?'],
    [{ type: 'timeout', timer: 'retyr' }, 'did you mean retry?'],
    [{ type: 'timeout', nod: 'shop' }, 'did you mean node?'],
    [{ type: 'partition', groups: [['banks']] }, 'did you mean bank?'],
    [{ type: 'invoke', operation: { f: 'pay' } }, 'the model has none'],
    [{ action: 'Open' }, 'only a machine has'],
    [{ type: 'crash', node: undefined }, 'expected a value for node'],
    [{ type: 'tick', until: () => true }, 'got both'],
    [{ untill: () => true }, 'did you mean until?'],
    [{ among: ['shop'] }, 'expected until to be a function'],
    [{ among: 'shop', until: () => true }, 'expected among to be an array'],
    [{ type: 'crash', unsynced: 'true' }, 'expected unsynced to be a boolean'],
    [{ type: 'deliver', message: { attempt: () => true } }, 'got a function'],
    [{ type: 'deliver', message: { from: 'shopp' } }, 'did you mean shop?'],
    [{ type: 'partition', groups: [] }, 'expected one or two groups'],
    [{ type: 'partition', groups: [['bank'], ['bank', 'shop']] }, 'got bank twice'],
    [[RETRY], 'spread it'],
  ])('%j', (line, message) => {
    const attempt = () => follow([RETRY, line] as never)
    expect(attempt).toThrow("script 'story', line 2: ")
    expect(attempt).toThrow(message)
  })

  test('even behind a line that is impossible', () => {
    expect(() => follow([{ type: 'heal' }, { type: 'crash', node: 'bnak' }])).toThrow('did you mean bank?')
  })

  test.each<[unknown, string]>([
    [{ action: 'Entre' }, 'did you mean Enter?'],
    [{ among: ['Open(frnt)'], until: () => true }, 'did you mean Open(front)?'],
    [{ action: 'Open', parameters: ['bakc'] }, 'did you mean Open(back)?'],
    [{ action: 'Open', parameters: 'back' }, 'got values of other types'],
    [RETRY, 'expected { action }'],
  ])('%j for a machine', (line, message) => {
    expect(() => followActions([line] as never)).toThrow(message)
  })

  test('a script without lines', () => {
    expect(() => script('story', [])).toThrow('at least one line')
  })
})
