/** What a program that calls the checkers can rely on: its data stays its own, and it can say what the command's flags say. */
import { describe, expect, test } from 'vitest'
import { isolationLattice } from '../properties/oracles/lattices/index.js'
import {
  type History,
  type HistoryEvent,
  readHistory,
  readTransactions,
  type Value,
  writeJsonLines,
} from './history/index.js'
import {
  checkHistory,
  consistency,
  explainIsolation,
  historyMatchers,
  isolation,
  linearizable,
  register,
  reject,
  type SequentialSpecification,
  specifications,
} from './index.js'

type Step = readonly [kind: string, key: string, value: Value]

const call = (process: number, f: string, input: Value, output = input): HistoryEvent[] => [
  { process, type: 'invoke', f, value: input },
  { process, type: 'ok', f, value: output },
]
const txn = (process: number, ...steps: Step[]): HistoryEvent[] =>
  call(
    process,
    'txn',
    steps.map(([kind, key, value]) => [kind, key, kind === 'r' ? null : value]),
    steps,
  )
const serial = (): HistoryEvent[] => [...txn(0, ['w', 'x', 1]), ...txn(0, ['r', 'x', 1])]
const lostUpdate = [...txn(1, ['r', 'x', 1], ['w', 'x', 2]), ...txn(2, ['r', 'x', 1], ['w', 'x', 3])]
const latticeChecker = (options = {}) => {
  const [property] = isolationLattice({ only: ['serializable'] }, ['serializable'], options)
  return (property as Extract<typeof property, { kind: 'history' }>).checker
}

describe('a second check sees what the caller has changed', () => {
  const checker = latticeChecker()
  test.each<[string, (history: History) => boolean]>([
    ['checkHistory', (history) => checkHistory(history, 'serializable').verdict === 'valid'],
    ['toBeIsolated', (history) => historyMatchers.toBeIsolated(history, 'serializable').pass],
    ['a checker of isolationLattice', (history) => checker.check(history).verdict === 'valid'],
  ])('in an array, with %s', (_, passes) => {
    const history = serial()
    expect(passes(history)).toBe(true)
    history.push(...lostUpdate)
    expect(passes(history)).toBe(false)
  })

  test('in recorded transactions', () => {
    const recorded = readTransactions(writeJsonLines(serial()))
    expect(checkHistory(recorded, 'serializable').verdict).toBe('valid')
    Object.assign(recorded.transactions[1]!.accesses[0]!, { value: 7 })
    expect(checkHistory(recorded, 'serializable').verdict).toBe('invalid')
  })

  test('in the operations of a built-in specification', () => {
    const specification = register()
    const history = [...call(0, 'write', 1), ...call(0, 'read', null, 1)]
    expect(linearizable(specification).check(history)).toMatchObject({ verdict: 'valid', algorithm: 'zones' })
    Object.assign(specification.operations, { read: { kind: 'read', step: () => reject('it is closed') } })
    expect(linearizable(specification).check(history).verdict).toBe('invalid')
  })

  test('inside a value that was read from a file', () => {
    const list: SequentialSpecification = {
      name: 'list',
      initial: null,
      operations: {
        get: {
          kind: 'read',
          step: (state, { output }) => ((output as Value[])[0] === 1 ? state : reject('it holds 1')),
        },
      },
    }
    const { history } = readHistory('{"client":0,"op":"get","key":"x","value":[1],"start":1,"end":2}')
    expect(linearizable(list).check(history).verdict).toBe('valid')
    ;(history[1]!.value as number[])[0] = 2
    expect(linearizable(list).check(history).verdict).toBe('invalid')
  })
})

describe('initial values', () => {
  const history = [...txn(0, ['r', 'x', 0], ['r', 'y', 5], ['w', 'x', 1]), ...txn(0, ['r', 'x', 1])]
  const initial = { x: 0, y: 5 }

  test('can be given to each way of checking isolation', () => {
    const verdictsWith = (options: { initial?: Value }) => [
      checkHistory(history, 'serializable', options).verdict,
      checkHistory(history, 'all', options).verdict,
      checkHistory(readTransactions(writeJsonLines(history)), 'serializable', options).verdict,
      isolation('serializable', options).check(history).verdict,
      latticeChecker(options).check(history).verdict,
    ]
    expect(new Set(verdictsWith({ initial }))).toEqual(new Set(['valid']))
    expect(new Set([...verdictsWith({}), ...verdictsWith({ initial: 0 })])).toEqual(new Set(['invalid']))
  })

  test('are refused for a list, unless it is empty', () => {
    const appends = [...txn(0, ['append', 'x', 2]), ...txn(0, ['r', 'x', [2]])]
    expect(() => checkHistory(appends, 'serializable', { initial: { x: [1] } })).toThrow('lists that start empty')
    expect(checkHistory(appends, 'serializable', { initial: [] }).verdict).toBe('valid')
  })

  test('may be lists in registers', () => {
    const writes = [...txn(0, ['r', 'x', [1]], ['w', 'x', [1, 2]]), ...txn(0, ['r', 'x', [1, 2]])]
    expect(checkHistory(writes, 'serializable', { initial: { x: [1] } }).verdict).toBe('valid')
  })

  test('are suggested if they remove the violation', () => {
    const hint = '0 was read, before any write (if it was there from the start, judge with { initial: {"x":0,"y":5} })'
    const result = checkHistory(history, 'serializable')
    expect(result).toMatchObject({ notes: [hint] })
    expect(explainIsolation(result.evidence!).at(-1)).toBe(`${hint}.`)
    expect(checkHistory(history, 'all').notes).toEqual([hint])
  })

  test('are not suggested for a violation that remains', () => {
    const result = checkHistory([...history, ...lostUpdate], 'serializable')
    expect(result.verdict).toBe('invalid')
    expect(result).not.toHaveProperty('notes')
    expect(checkHistory([...serial(), ...lostUpdate], 'serializable')).not.toHaveProperty('notes')
  })
})

test('a pass is vacuous if a reader missed a committed write, and no read saw one', () => {
  const missed = [...txn(0, ['w', 'x', 1]), ...txn(1, ['r', 'x', null])]
  expect(checkHistory(missed, 'serializable')).toMatchObject({ vacuous: expect.stringContaining('no read returned') })
  expect(checkHistory([...missed, ...txn(2, ['r', 'x', 1])], 'serializable')).not.toHaveProperty('vacuous')
  expect(checkHistory([...missed.slice(2), ...missed.slice(0, 2)], 'serializable')).not.toHaveProperty('vacuous')
})

test('a reader that also writes is a test only if it overwrote what another had read', () => {
  const check = (key: string) =>
    checkHistory(
      [...txn(0, ['r', 'y', null], ['w', 'x', 1]), ...txn(1, ['r', 'x', null], ['w', key, 1])],
      'snapshot-isolation',
    )
  expect(check('z')).toHaveProperty('vacuous')
  expect(check('y')).toEqual({ verdict: 'valid', algorithm: expect.any(String) })
})

test('a violation by reads that are all nil names the likely slip', () => {
  const notesOf = (history: History) => checkHistory(history, 'serializable', { initial: 0 }).evidence!.notes
  expect(notesOf(txn(0, ['r', 'x', null]))).toEqual([expect.stringContaining('Every read returned nil')])
  expect(notesOf(txn(0, ['r', 'x', null], ['r', 'y', 0]))).toBeUndefined()
})

test('the checker of a model names the anomaly', () => {
  const checker = isolation('serializable')
  expect(checker.explain!(checker.check([...serial(), ...lostUpdate]).evidence!)[0]).toBe('The anomaly is lost update.')
})

test('a pass has a note on the results that its specification ignores', () => {
  const check = (result: number) =>
    linearizable(specifications.counter()).check([...call(0, 'add', 3, result), ...call(0, 'read', null, 3)])
  expect(check(6)).toMatchObject({ verdict: 'valid', notes: ['results of add are not judged, such as 6 in event 1'] })
  expect(check(3)).not.toHaveProperty('notes')
})

describe('a specification with one operation', () => {
  const once = (isPassive: boolean): SequentialSpecification<boolean> => ({
    name: 'one-time code',
    asRecorded: true,
    initial: false,
    operations: {
      consume: {
        kind: 'update',
        step: (used, { output }) =>
          output === undefined || output === !used ? true : reject(`it would return ${!used}`),
        ...(isPassive && { isPassive: ({ output }) => output === false }),
      },
    },
  })
  const race = Array.from({ length: 32 }, (_, i) =>
    JSON.stringify({ ClientId: i, Input: {}, Call: i, Output: i === 5 || i === 9, Return: 32 + i }),
  ).join('\n')
  const check = (specification: SequentialSpecification<boolean>) =>
    linearizable(specification).check(readHistory(race, { specification }).history, { configurations: 2_000 })

  test('needs no input, and the advice for a long search decides it', () => {
    expect(check(once(false))).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining('isPassive') })
    expect(check(once(true)).verdict).toBe('invalid')
  })

  test('is refused an empty input whose fields it reads', () => {
    const consume = {
      kind: 'update',
      step: (_, { input }) => (input as { Code: boolean }).Code,
    } satisfies SequentialSpecification<boolean>['operations'][string]
    expect(() => check({ ...once(false), operations: { consume } })).toThrow('Go writes only exported fields')
  })
})

describe('a wrong call names the right one', () => {
  test.each([
    ['linearizable', 'use linearizable(register()).check(history)'],
    ['Sequential', 'use sequential(register()).check(history)'],
    ['read your writes', "use consistency('read-your-writes').check(history)"],
    ['serialisable', 'did you mean serializable?'],
  ])('checkHistory with the level %s', (level, advice) => {
    expect(() => checkHistory(serial(), level as never)).toThrow(advice)
  })

  test('consistency with an isolation level', () => {
    expect(() => consistency('serializable' as never)).toThrow("use isolation('serializable')")
  })

  test('causal is a level of both kinds', () => {
    expect(checkHistory(serial(), 'causal').verdict).toBe('valid')
    expect(consistency('causal').check(call(0, 'read', null, null)).verdict).toBe('valid')
  })

  test('an object in place of its history', () => {
    const view = { history: serial() } as never
    expect(() => checkHistory(view, 'serializable')).toThrow('such as run.view.history, got an object')
    expect(() => linearizable(register()).check(view)).toThrow('such as run.view.history, got an object')
  })
})
