/** A mistake that Faultline can name prevents a pass, in every command and in the library, and hides no violation. */
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { type CheckOutput, check } from '../../../api/index.js'
import { oneOf, variables } from '../../../kernel/machine/index.js'
import { always, machineSuite } from '../../../properties/kinds/index.js'
import { fileWith, quickly } from '../run.js'

const LIBRARY = `export const Status = { reserved: 'reserved', reversed: 'reversed' }
export const isRefunded = ({ status }) => status === 'refnuded'`

interface Parts {
  readonly top?: string
  readonly actions?: string
  readonly options?: string
}

/** A booking that is reserved and then refunded. Its suite has one further property, which holds. */
const booking = (property: string, { top = '', actions = '', options = '' }: Parts = {}) => `
import { always, eventually } from 'faultline'
import { anyValue, choose, subsetOf, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
import { isRefunded, Status } from './library.js'
${top}
const { machine } = variables(() => ({ status: anyValue(), seats: subsetOf([1]), paid: subsetOf([1]) }))
const booking = machine({
  name: 'booking', configs: { only: {} }, init: () => ({ status: 'open', seats: [], paid: [] }), ${options}
  actions: () => ({
    Reserve: ({ status }) => status === 'open' && { status: Status.reserved, seats: [1], paid: [1] },
    Refund: ({ status }) => status === Status.reserved && { status: 'refunded' }, ${actions}
  }),
})
export const checks = machineSuite(booking, [${property}, always('other', ({ seats }) => seats.size < 2)])`

function run(command: string, source: string) {
  const cwd = dirname(fileWith(source, 'model.ts'))
  writeFileSync(join(cwd, 'library.ts'), LIBRARY)
  return quickly(`${command} model.ts --workers 1 --no-database --json`, { cwd })
}

const HOLDS = "always('p', ({ status }) => status !== 'reversed')"
const endsWith = (status: string, options = '{}') =>
  `eventually('p', ({ status }) => status === '${status}', ${options})`
const OWNER = 'await 0; let owner; const ownerAfter = (node) => (owner ??= node)'
const TAKE =
  "Take: ({ status }) => status === 'open' && ownerAfter(choose('node', [1, 2])) === 2 && { status: 'taken' }"

describe.each(['check --quick', 'exhaust --all'])('%s', (command) => {
  test.each([
    ["did you mean 'refunded'?", ['unknown', 'valid'], booking("always('p', (state) => !isRefunded(state))")],
    ['', ['valid', 'valid'], booking(HOLDS)],
    ['', ['invalid', 'valid'], booking("always('p', (state) => !isRefunded(state) && state.seats.size < 1)")],
    ['compares a set by identity', ['unknown', 'valid'], booking("always('p', (s) => s.seats !== s.paid.add(1))")],
    [
      'compares a set by identity',
      ['unknown', 'unknown'],
      booking(HOLDS, { actions: 'Undo: ({ seats, paid }) => seats === paid.add(1) && { status: Status.reversed }' }),
    ],
    ['the write to owner', ['unknown', 'unknown'], booking(HOLDS, { top: OWNER, actions: TAKE })],
    ["fairness: { weak: ['Reserve', 'Refund'] }", ['unknown', 'valid'], booking(endsWith('refunded'))],
    ['', ['valid', 'valid'], booking(endsWith('refunded', "{ fairness: { weak: ['Reserve', 'Refund'] } }"))],
    ['', ['invalid', 'valid'], booking(endsWith('reversed'))],
  ])('says "%s" with the verdicts %j (%#)', async (reason, verdicts, source) => {
    const { stdout, stderr } = await run(command, source)
    const output = JSON.parse(stdout) as CheckOutput | CheckOutput['targets'][number]
    const { properties } = 'targets' in output ? output.targets[0]! : output
    const [own, other] = ['p', 'other'].map((name) => properties.find((each) => each.name === name)!)
    expect([own!.verdict, other!.verdict], stderr).toEqual(verdicts)
    expect(own!.reason ?? '').toContain(reason)
  })
})

test('an unknown option is an error, with its line and the advice to delete it', async () => {
  const { code, stdout, stderr } = await run('check', booking(HOLDS, { options: "author: 'me'," }))
  expect(stdout + stderr).toMatch(/unknown option 'author'; delete it, or rename it .*model\.ts:9/)
  expect(code).toBe(254)
})

test('a fairness may name an action that only another configuration has', async () => {
  const source = booking(endsWith('refunded', "{ fairness: { weak: ['Reserve', 'Refund', 'Retry'] } }"), {
    actions: '...(retries && { Retry: () => false })',
  })
    .replace('{ only: {} }', '{ once: { retries: false }, again: { retries: true } }')
    .replace('actions: ()', 'actions: ({ retries })')
  expect((await run('exhaust', source)).code).toBe(0)
})

const { machine } = variables(() => ({ at: oneOf(0, 1, 2) }))
const inRange = always<{ readonly at: number }>('in range', ({ at }) => at < 3)
const verdictOf = async (suite: ReturnType<typeof machineSuite>) =>
  (await check(suite, { runs: 5 })).targets[0]!.verdict

describe('a suite that is passed as an object', () => {
  test('is unknown if an action keeps its first argument', async () => {
    let first: number | undefined
    const firstOf = (at: number): number => (first ??= at)
    const walker = machine({
      name: 'walker',
      configs: { only: {} },
      init: () => ({ at: 0 as const }),
      actions: () => ({ Step: ({ at }) => firstOf(at) === at && { at: 1 as const } }),
    })
    expect(await verdictOf(machineSuite(walker, [inRange]))).toBe('unknown')
  })

  test('passes with a lazy constant', async () => {
    let start: number | undefined
    const startOf = (): number => (start ??= Math.min(0, 1))
    const walker = machine({
      name: 'walker',
      configs: { only: {} },
      init: () => ({ at: 0 as const }),
      actions: () => ({ Step: ({ at }) => startOf() === at && { at: 1 as const } }),
    })
    expect(await verdictOf(machineSuite(walker, [inRange]))).toBe('valid')
  })
})
