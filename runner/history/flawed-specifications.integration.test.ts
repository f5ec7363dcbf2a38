/** A history does not pass because a user's specification was unable to reject it. */
import { expect, test } from 'vitest'
import { type Operation, readHistory, type Value } from '../../checkers/history/index.js'
import { linearizable, type OperationSpecification, reject } from '../../checkers/index.js'
import { judgeAgainst, timedLog } from '../../test/histories/own-specification.js'

type Rules = OperationSpecification<Value>

const update = (step: Rules['step']): Rules => ({ kind: 'update', step })
const put: Rules = { kind: 'write', step: (_, { input }) => input }
const get: Rules = { kind: 'read', step: (state, { output }) => (output === state ? state : reject('no')) }
const store = (operations: Record<string, Rules>) => ({
  name: 'store',
  initial: 0 as Value,
  partition: ({ key }: Operation) => key,
  operations: { put, get, ...operations },
})

const row = (op: string, fields = {}) => ({ op, key: 'k', status: 'ok', ...fields })
const missing = (op: string, key = 'k') => row(op, { key, status: 'fail', error: 'key not found' })
const [put0, put1] = [row('put', { input: 0 }), row('put', { input: 1 })]
const [got1, got2] = [row('get', { output: 1 }), row('get', { output: 2 })]
const keyless = (op: string, output?: number) => row(op, { key: undefined, output })

const lookup = update(get.step)
const lenient = update((state, { output }) => (Number(state) === (output ?? state) ? state : reject('no')))
const forgetful = update((state, call) => {
  get.step(state, call)
  return state
})
const eager = update((state, { output }) => {
  const rejection = reject('no')
  return output === state ? state : rejection
})
const next = update((state, { output }) => (output === state ? Number(state) + 1 : reject('no')))

test.each<[string, string, Record<string, Rules>, object[]]>([
  ['an update that finds no key', 'unknown', { lookup }, [put1, got1, missing('lookup')]],
  ['a failure that is ignored', 'valid', { lookup: { ...lookup, failed: 'ignored' } }, [put1, got1, missing('lookup')]],
  ['a cas that finds no key', 'valid', { cas: lookup }, [missing('cas'), put1, got1]],
  ['a lost key where nil is any value', 'invalid', { get: lenient }, [put1, missing('get')]],
  ['a new key where nil is any value', 'valid', { get: lenient }, [missing('get'), put1]],
  ['a missing key after a write of 0', 'unknown', {}, [put0, missing('get')]],
  ['a missing key before a write of 0', 'valid', {}, [missing('get'), put0, missing('get', 'other')]],
  ['a pair for a state', 'unknown', { get: update((state, { output }) => [state === output, state]) }, [put1, got2]],
  ['a boolean for a state', 'unknown', { get: update((state, { output }) => state === output) }, [put1, got2]],
  [
    'a stored boolean',
    'valid',
    { put: update(put.step) },
    [row('put', { input: false }), row('get', { output: false })],
  ],
  ['a rejection that is not returned', 'unknown', { get: forgetful }, [put1, got2]],
  ['a rejection that is built in advance', 'valid', { get: eager }, [put1, got1]],
  ['an update of all keys', 'unknown', { clear: update(() => 0) }, [put1, keyless('clear'), got1]],
  ['an object without a key', 'valid', { next }, [put1, keyless('next', 0), got1]],
  ['a keyless call without effect', 'valid', { ping: update((state) => state) }, [put1, keyless('ping'), got1]],
])('%s is %s', async (_, verdict, operations, rows) => {
  const [specification, text] = [store(operations), timedLog(...rows)]
  expect((await judgeAgainst(specification, text)).result.verdict).toBe(verdict)
  expect(linearizable(specification).check(readHistory(text, { specification }).history).verdict).toBe(verdict)
})

test.each([
  ['remove partition', timedLog(put1, keyless('clear'), row('get', { output: 0 }))],
  ['asRecorded: true', 'op,value,result,start,end\nget,5,,1,2'],
])('a violation that may be due to the specification advises %s', async (advice, text) => {
  const { notes } = await judgeAgainst(store({ clear: update(() => 0) }), text)
  expect(notes).toContainEqual(expect.stringContaining(advice))
})

const inMemory = (...rows: object[]) =>
  structuredClone(readHistory(timedLog(...rows), { specification: store({}) }).history)

const checkBound = (output: Value | undefined) => (output === 99 ? reject('too large') : undefined)
const STEPS: Record<string, Rules['step']> = {
  'a branch': (state, { output }) => {
    if (typeof output !== 'number') return reject('no number')
    if (output !== state) reject('stale')
    return state
  },
  'a branch that the sample does not reach': (state, { output }) => {
    if (output === 99) reject('too large')
    return output === null ? reject('nothing') : state
  },
  'the call of a helper': (state, { output }) => {
    checkBound(output)
    return output === null ? reject('nothing') : state
  },
}

test.each(Object.keys(STEPS))('a return that is missing from %s withholds a pass', async (name) => {
  const specification = store({ get: update(STEPS[name]!) })
  const expected = { verdict: 'unknown', reason: expect.stringMatching(/without returning it \(\S+test.ts:\d+\)/) }
  expect((await judgeAgainst(specification, timedLog(put1, got2))).result).toMatchObject(expected)
  expect(linearizable(specification).check(inMemory(put1, got2))).toMatchObject(expected)
})

const either = update((state, call) =>
  [state, 2].some((each) => get.step(each, call) === each) ? state : reject('no'),
)
const bounded = update((state) => {
  const full = reject('full')
  return state === 99 ? full : Number(state) + 1
})

test.each<[string, string, Record<string, Rules>, object[]]>([
  ['a boolean for a state', 'unknown', { get: update((state, { output }) => state === output) }, [put1, got2]],
  ['a rejection that is not returned', 'unknown', { get: forgetful }, [put1, got2]],
  ['an update of all keys', 'unknown', { clear: update(() => 0), lookup }, [put1, keyless('clear'), got1]],
  ['a rejected alternative', 'valid', { get: either }, [put1, got2]],
  ['a rejection that is never needed', 'valid', { bounded }, [row('bounded')]],
  ['a stored boolean that is not read yet', 'valid', { put: update(put.step) }, [row('put', { input: false })]],
  ['a keyless object that is not read yet', 'valid', { seed: put, next }, [put1, keyless('seed'), got1]],
])('in a history that a program built, %s is %s', (_, verdict, operations, rows) => {
  expect(linearizable(store(operations)).check(inMemory(...rows)).verdict).toBe(verdict)
})
