/** A pass names the lines of a user's handlers that never ran, and no line that did. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folder, quickly } from '../run.js'

const SOURCE = `import { always, suite, vocabulary } from 'faultline'
import { Record, Set } from 'immutable'
const { role, next, send, protocol } = vocabulary<any>()
const Bank = Record({ total: 0, seen: Set<number>() })
function isSmall(n: number) {
  if (n === 0) {
    return true // only the property gets here
  }
  return n < 9
}
const shop = role({
  init: ({ config }) => next(Record({})(), ...config.ids.map((id) => send('bank', { type: 'charge', id }))),
})
const bank = role({
  init: () => Bank(),
  receive: {
    charge: (state, { id }) => {
      if (state.seen.has(id)) {
        const again = state.set('total', state.total + 1)
        return next(again)
      }
      if (!isSmall(id)) return next(state)
      if (id < 0) throw new Error('negative')
      if (id === 3) {
        return next(state)
      }
      return next(Bank({ total: state.total + 1, seen: state.seen.add(id) }))
    },
  },
})
const configs = { two: { ids: [1, 2] }, three: { ids: [1, 3] } }
const payments = protocol({ name: 'payments', roles: { shop, bank }, cluster: () => ({ shop: 1, bank: 1 }), configs, workload: () => [] })
export const checks = suite(payments, [always('it is small', ({ nodes }) => isSmall(nodes.bank[0].total))])
`

async function neverRan(command: string, source = SOURCE): Promise<string | undefined> {
  const cwd = folder()
  writeFileSync(join(cwd, 'model.ts'), source)
  const { code, stdout, stderr } = await quickly(command, { cwd })
  expect(code, stdout + stderr).toBe(0)
  return /Never ran: (.*)/m.exec(stdout)?.[1]
}

test('over all configurations, a branch is listed only if none reaches it', async () => {
  expect(await neverRan('check model.ts')).toBe('model.ts:19-20, part of 22')
  expect(await neverRan('check model.ts --config two')).toBe('model.ts:19-20, part of 22, 25')
  expect(await neverRan('check model.ts --config two --verbose')).toBe('model.ts:19-20, part of 22, 25')
})

test('a fault that reaches a branch removes it from the list', async () => {
  expect(await neverRan('check model.ts --config two --faults {"duplication":1}')).toBe('part of model.ts:22, 25')
})

test('a search counts like the runs', async () => {
  expect(await neverRan('exhaust model.ts --config three')).toBe('model.ts:19-20, part of 22')
  const ordered = SOURCE.replace('id === 3', 'state.total === 3 && id === 1 && state.seen.has(4)').replace(
    '[1, 2]',
    '[1, 2, 3, 4]',
  )
  const reversed = ordered.replace('id === 1 &&', 'id === 2 &&')
  // One run delivers only one of the two messages last.
  const byRun = await Promise.all(
    [ordered, reversed].map((each) => neverRan('check model.ts --config two --runs 1 --states 0', each)),
  )
  expect(byRun.join()).toContain('25')
  for (const each of [ordered, reversed])
    expect(await neverRan('exhaust model.ts --config two', each)).not.toContain('25')
})

test('no line is listed if the copy of the model behaves differently', async () => {
  const byIdentity = SOURCE.replace('!isSmall(id)', 'state.constructor !== Bank().constructor')
  expect(await neverRan('check model.ts', byIdentity)).toBeUndefined()
})

test.each([
  ['a class', 'state.phase instanceof Busy'],
  ['a constant', 'state.phase === BUSY'],
  ['the members of an array', '[BUSY].includes(state.phase)'],
  ['the keys of a table', 'new Map([[BUSY, 1]]).get(state.phase)'],
])(
  'no line is listed if a handler compares by identity with %s, even where the result is the same',
  async (_, test) => {
    const source = SOURCE.replace(
      'const Bank = Record({',
      'const Busy = Record({}); const BUSY = Busy(); const Bank = Record({ phase: BUSY,',
    )
      .replace('if (id === 3) {\n        return next(state)', `if (${test} && id === 3) {\n        return next(state)`)
      .replace('      return next(Bank({', '      if (id === 3) return next(state)\n      return next(Bank({')
    expect(await neverRan('check model.ts', source)).toBeUndefined()
  },
)

test('a line that another suite reaches is not listed, and no line is listed twice', async () => {
  const source = `${SOURCE.replace(', three: { ids: [1, 3] }', '')}
const other = protocol({ ...payments.definition, name: 'other', configs: { three: { ids: [1, 3] } } })
export const more = suite(other, checks.properties)`
  const cwd = folder()
  writeFileSync(join(cwd, 'model.ts'), source)
  const { stdout } = await quickly('check model.ts', { cwd })
  expect(stdout.match(/Never ran.*/gm)).toEqual(['Never ran in payments: model.ts:19-20, part of 22'])
})

const COUNTING = `${SOURCE.replace('vocabulary }', 'vocabulary, vocabularyOf }').replace('export const checks', 'const own')}
const words = vocabularyOf(payments, { state: { bank: { charges: 0 } } })
const counting = words.variant(payments, 'counting', (original) => ({
  bank: {
    receive: {
      charge(state, message, context) {
        if (state.charges >= 5) return next(state.set('total', 0))
        return original.bank.receive.charge(state.set('charges', state.charges + 1), message, context)
      },
    },
  },
}))
export const checks = suite(counting, own.properties)
`

test('a variant with added state has its lines measured', async () => {
  expect(await neverRan('check model.ts', COUNTING)).toBe('model.ts:19-20, part of 22, part of 40')
  const derived = COUNTING.replace(
    'suite(counting,',
    "suite(words.variant(counting, 'derived', { bank: { durable: ['total', 'charges'] } }),",
  )
  expect(await neverRan('check model.ts', derived)).toBe('model.ts:19-20, part of 22, part of 40')
})

const asking = (attemptsMax: number): string => `import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'
const { variant } = vocabularyOf(twoPhaseCommit, { state: { participant: { attempts: 0 } } })
const changed = variant(twoPhaseCommit, 'counts', (original) => ({
  participant: {
    timeout: {
      decision(state, context) {
        if (state.attempts >= ${attemptsMax}) {
          return original.participant.timeout.decision(state, context)
        }
        return original.participant.timeout.decision(state.set('attempts', state.attempts + 1), context)
      },
    },
  },
}))
export const checks = suite(changed, propertiesOf(twoPhaseCommit), { worlds: false })
`

test('a branch is listed if only steps beyond the bound on timeouts reach it, where no safety property is judged', async () => {
  const command = 'check model.ts --config general --expected --runs 100 --states 500'
  expect(await neverRan(command, asking(10))).toBe('model.ts:10')
  expect(await neverRan(command, asking(1))).toBeUndefined()
})
