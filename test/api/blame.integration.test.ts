/** The change at fault, and the other run that fails, through the library. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { check } from '../../api/index.js'
import { assert, sometimes, suite } from '../../index.js'
import { eventually, type Suite } from '../../properties/kinds/index.js'
import { blameNotes } from '../../runner/check/index.js'
import { parseTraceOfAny, replayTrace, systemOf } from '../../traces/index.js'
import { chargesOf, chargesOnce, type TillView, till, tillVocabulary, tillWith } from './till.js'

const { variant, next, send, complete } = tillVocabulary

const blameOf = async (checked: Suite, options: object = {}) => {
  const { targets } = await check(checked, { quick: true, database: false, ...options })
  expect(targets[0]!.verdict).toBe('invalid')
  return targets[0]!.properties.find(({ blame }) => blame !== undefined)?.blame
}

type TillState = TillView['nodes']['till'][number]
const chargesAgain = (state: TillState) => next(state.merge({ seen: true, charges: state.charges + 1 }))

test('a second bug is shown by a saved run of the unchanged design', async () => {
  const out = mkdtempSync(join(tmpdir(), 'blame-'))
  onTestFinished(() => rmSync(out, { recursive: true }))
  const twoBugs = variant(till, 'two-bugs', { till: { durable: ['charges'], receive: { charge: chargesAgain } } })
  const blame = await blameOf(suite(twoBugs, [chargesOnce]), { out })
  expect(blame).toMatchObject({ repairs: [], alsoFails: { change: { type: 'undo', entry: 'till.receive.charge' } } })
  const { takes, trace: file } = blame!.alsoFails!
  expect(takes).toContain('crash')
  const trace = parseTraceOfAny(readFileSync(file!, 'utf8'), file!)
  expect(replayTrace(trace, systemOf(trace, twoBugs)).length).toBe(blame!.alsoFails!.length)
})

test('a harmless change that triggers the bug is not blamed, and gives no second run', async () => {
  const doubled = variant(till, 'doubled', {
    shop: {
      invoke: {
        pay: (state, { id }) =>
          next(state, send('till', { type: 'charge' }), send('till', { type: 'charge' }), complete(id)),
      },
    },
    till: { receive: { charge: chargesAgain } },
  })
  expect(await blameOf(suite(doubled, [chargesOnce]))).toEqual({
    repairs: [expect.objectContaining({ change: { type: 'undo', entry: 'till.receive.charge' }, proved: true })],
  })
})

test('a violation that only the undoing creates is not reported', async () => {
  // The count takes the place of `seen`, so the original handler is wrong with these durable fields.
  const counting = variant(till, 'counting', {
    till: {
      durable: ['charges'],
      receive: {
        charge: (state) => next(state.charges > 0 ? state : state.set('charges', state.hasRestarted ? 2 : 1)),
      },
    },
  })
  expect(await blameOf(suite(counting, [chargesOnce]))).toBeUndefined()
})

test('a design without a base has its settings changed', async () => {
  const unchecked = { checksSeen: false }
  const change = { type: 'setting', field: 'checksSeen', value: true }
  expect(await blameOf(suite(tillWith(['seen', 'charges'], unchecked), [chargesOnce]))).toMatchObject({
    repairs: [{ change, proved: true }],
  })
  expect(await blameOf(suite(tillWith(['charges'], unchecked), [chargesOnce]))).toMatchObject({
    repairs: [],
    alsoFails: { change },
  })
})

test('a search that does not finish is no proof, and is not called enough', async () => {
  const oneBug = variant(till, 'one-bug', { till: { receive: { charge: chargesAgain } } })
  const blame = await blameOf(suite(oneBug, [chargesOnce]), { states: 5 })
  expect(blame).toMatchObject({ repairs: [{ proved: false }] })
  const notes = blameNotes({ target: { config: 'usual' }, blame: { ...blame!, property: 'p' } }, 'p')
  expect(notes.map(({ text }) => text)).toEqual([
    'undoing your change to till.receive.charge prevents it in a short search.',
  ])
})

test('a failed assertion and a violation of liveness have their changes at fault too', async () => {
  const repairs = [{ change: { type: 'undo', entry: 'till.receive.charge' }, proved: true }]
  const asserting = variant(till, 'asserting', {
    till: {
      receive: {
        charge(state) {
          assert(!state.seen, 'one request')
          return chargesAgain(state)
        },
      },
    },
  })
  expect(await blameOf(suite(asserting, [chargesOnce]))).toMatchObject({ repairs })
  const calm = tillWith(['seen', 'charges'], { faults: {} })
  const deaf = variant(calm, 'deaf', { till: { receive: { charge: (state) => next(state.set('seen', true)) } } })
  const charges = eventually<TillView>('charges', (view) => chargesOf(view) > 0)
  expect(await blameOf(suite(deaf, [charges]))).toMatchObject({ repairs })
})

test('a change that only stops the design from working is not called a cause', async () => {
  const isCharged = sometimes<TillView>('charged', (view) => chargesOf(view) > 0)
  const signing = variant(till, 'signing', {
    shop: {
      invoke: {
        pay: (state, { id }) => next(state, send('till', { type: 'charge', isSigned: true } as never), complete(id)),
      },
    },
    till: { receive: { charge: (state, message) => ('isSigned' in message ? chargesAgain(state) : next(state)) } },
  })
  const entriesBlamedWith = async (goals: (typeof isCharged)[]) =>
    (await blameOf(suite(signing, [chargesOnce, ...goals])))!.repairs.map(
      ({ change }) => 'entry' in change && change.entry,
    )
  expect(await entriesBlamedWith([])).toEqual(['shop.invoke.pay', 'till.receive.charge'])
  expect(await entriesBlamedWith([isCharged])).toEqual(['till.receive.charge'])
  const lossy = { change: { type: 'undo', entry: 'a' }, loses: 'charged', proved: true, runs: 0, states: 1 } as const
  expect(blameNotes({ target: { config: 'usual' }, blame: { property: 'p', repairs: [lossy] } }, 'p')).toEqual([
    { label: 'NOTE', text: expect.stringMatching(/may only stop the design from working.*'charged'/) },
  ])
})
