/** Specifications that rely on how the readers name operations and unwrap their values. */
import { expect, test } from 'vitest'
import type { Value } from '../../checkers/history/index.js'
import { casRegister, type OperationSpecification, reject } from '../../checkers/index.js'
import { porcupineLog, timedLog, verdictAgainst } from '../../test/histories/own-specification.js'

type Rules = OperationSpecification<Value>

const write: Rules = { kind: 'write', step: (_, { input }) => input }
const read: Rules = {
  kind: 'read',
  step: (state, { output }) => (output === state ? state : reject(`it is not ${JSON.stringify(output)}`)),
}
const cas: Rules = {
  kind: 'update',
  step: (state, { input, output }) => {
    const [from, to] = input as [Value, Value]
    if (output !== undefined && (output !== false) !== (state === from)) return reject('the comparison differs')
    return state === from ? to : state
  },
}
const writeField: Rules = { kind: 'write', step: (_, { input }) => (input as { Value: Value }).Value }
const etcdOutput = (fields: object) => ({ Ok: false, Exists: false, Value: 0, Unknown: false, ...fields })

// Each history is valid if its last read finds 1, and invalid if that finds 9.
test.each<[string, Record<string, Rules>, (found: number) => string]>([
  [
    'lower-case names',
    { storeone: write, lookup: read },
    (value) => timedLog({ op: 'StoreOne', value: 1 }, { op: 'lookUp', value }),
  ],
  ['lower-case names in CSV', { put: write, get: read }, (found) => `op,value,start,end\nPUT,1,1,2\nGet,${found},3,4`],
  ['read and write without a key', { write, read }, (value) => timedLog({ op: 'set', value: 1 }, { op: 'get', value })],
  [
    'codes and unwrapped values',
    { put: write, get: read },
    (Value) => porcupineLog([{ Op: 1, Key: 'k', Value: 1 }, { Value: 0 }], [{ Op: 0, Key: 'k', Value: 0 }, { Value }]),
  ],
  [
    'an unwrapped value with a field of the same name',
    { write: writeField, read },
    (Value) => porcupineLog([{ Op: 'write', Value: { Value: 1 } }, {}], [{ Op: 'read' }, { Value }]),
  ],
  [
    'a whole input beside an unwrapped result',
    { write: writeField, read },
    (Value) => porcupineLog([{ Op: 'write', Value: 1, Ttl: 5 }, {}], [{ Op: 'read' }, { Value }]),
  ],
  [
    'flags for absence, swaps and unknown outcomes',
    { write, read, cas },
    (Value) =>
      porcupineLog(
        [{ Op: 0, Arg1: 0, Arg2: 0 }, etcdOutput({})],
        [{ Op: 1, Arg1: 2, Arg2: 0 }, etcdOutput({})],
        [{ Op: 2, Arg1: 7, Arg2: 9 }, etcdOutput({})],
        [{ Op: 2, Arg1: 2, Arg2: 1 }, etcdOutput({ Unknown: true })],
        [{ Op: 0, Arg1: 0, Arg2: 0 }, etcdOutput({ Exists: true, Value })],
      ),
  ],
  [
    'a result column that only cas uses',
    { write, read, cas },
    (found) => `op,value,result,start,end\nwrite,2,,1,2\ncas,"[7,9]",0,3,4\ncas,"[2,1]",1,5,6\nread,${found},,7,8`,
  ],
  [
    'operations of a built-in specification',
    { ...casRegister().operations, peek: read },
    (value) => timedLog({ op: 'write', value: 1 }, { op: 'cas', from: 7, to: 9, ok: false }, { op: 'peek', value }),
  ],
  [
    'a timeout as an unknown outcome',
    { write, read },
    (Value) =>
      porcupineLog(
        [{ Op: 'write', Value: 1 }, { Err: '' }],
        [
          { Op: 'write', Value: 2 },
          { Err: 'context deadline exceeded', Attempts: 3 },
        ],
        [{ Op: 'read' }, { Value, Err: '' }],
      ),
  ],
  [
    'an argument that only the completion has',
    { write, read },
    (found) => `{:process 0 :type :invoke :f :write :value nil} {:process 0 :type :ok :f :write :value 1}
      {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value ${found}}`,
  ],
])('a specification may rely on %s', async (_, operations, run) => {
  const specification = { name: 'cell', initial: null, operations }
  expect(await verdictAgainst(specification, run(1))).toBe('valid')
  expect(await verdictAgainst(specification, run(9))).toBe('invalid')
})
