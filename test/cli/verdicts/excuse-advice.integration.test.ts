/** Advice that excuses a failure as such is tried too: it works when it is followed, and is withheld if another failure survives it. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { quickly } from '../run.js'
import { projectWith } from '../sharded.js'

async function run(source: string, command: string) {
  const cwd = projectWith()
  writeFileSync(join(cwd, 'model.ts'), source)
  const { code, stdout, stderr } = await quickly(`${command} model.ts --workers 1`, { cwd })
  return { code, text: (stdout + stderr).replaceAll(/\s+/g, ' ') }
}

describe('mayWait', () => {
  // The server waits for more work by design. The buggy client can also wait for a second answer, which takes more steps.
  const service = (isBuggy: boolean, options = '') => `
    import { always } from 'faultline'
    import { choose, oneOf, variables } from 'faultline/machine'
    import { machineSuite } from 'faultline/properties'
    const { machine, sequence } = variables(() => ({ wire: oneOf('empty', 'request', 'answer') }))
    const server = sequence({
      ${options}
      steps: { Start: () => ({}), Serve: ({ wire }) => wire === 'request' && { wire: 'answer', goto: 'Serve' } },
    })
    const client = sequence({
      steps: {
        Ask: () => ({ wire: 'request' }),
        Read: ({ wire }) => wire === 'answer' && { wire: 'empty', ...(choose('again', [false, ${isBuggy}]) ? {} : { goto: 'done' }) },
        Prepare: () => ({}),
        Reread: ({ wire }) => wire === 'answer' && {},
      },
    })
    const service = machine({ name: 'service', configs: { default: {} }, init: () => ({ wire: 'empty' }), processes: () => ({ server, client }) })
    export const checks = machineSuite(service, [always('known', ({ wire }) => wire.length > 0)])`
  const ADVISED = 'mayWait: { Start: true, Serve: true }'

  test.each(['check --quick', 'exhaust'])(
    '%s advises the whole option, and only to the correct design',
    async (command) => {
      expect(await run(service(false), command)).toEqual({
        code: 1,
        text: expect.stringContaining(
          `May the real server wait at Serve forever? If so, give its sequence the option ${ADVISED}`,
        ),
      })
      const twin = await run(service(true), command)
      expect(twin).toEqual({ code: 1, text: expect.stringContaining('client waits at Reread') })
      expect(twin.text).not.toContain('If so')
    },
  )

  test('with that advice the design passes, and its twin fails', async () => {
    expect((await run(service(false, `${ADVISED},`), 'check --quick')).code).toBe(0)
    expect(await run(service(true, `${ADVISED},`), 'check --quick')).toEqual({
      code: 1,
      text: expect.stringMatching(
        /May the real client wait at Reread forever\?.*mayWait: \{ Ask: true, Reread: true \}/,
      ),
    })
  })

  test('an option that is there gets only the missing entry', async () => {
    const { text } = await run(service(false, 'mayWait: {},'), 'check --quick')
    expect(text).toContain('add to its option mayWait: { Serve: true }')
  })
})

describe('acceptedAnomalies', () => {
  // Each variant exceeds the first limit at once. The buggy one also exceeds the second, but later.
  const counter = (step: number, options = '{}') => `
    import { always, suite, vocabulary, vocabularyOf } from 'faultline'
    import { Record } from 'immutable'
    const { role, next, complete, protocol } = vocabulary()
    const add = { f: 'add' }
    const adding = (by) => (state, { id }) => next(state.set('n', state.n + by), complete(id))
    const base = protocol({
      name: 'counter',
      configs: { small: {} },
      roles: { store: role({ init: () => Record({ n: 0 })(), invoke: { add: adding(1) } }) },
      cluster: () => ({ store: 1 }),
      workload: () => [[add, add, add]],
    })
    const limits = [3, 9].map((most) => always('at most ' + most, ({ nodes }) => nodes.store.every(({ n }) => n <= most), { only: ['small'] }))
    const original = suite(base, limits)
    const mine = vocabularyOf(base).variant(base, 'mine', () => ({ store: { invoke: { add: adding(${step}) } } }))
    export const checks = suite(mine, original.properties, ${options})`
  const ADVISED = "acceptedAnomalies: { 'at most 3': { small: 'your reason' } }"

  test('the advice gives a pass', async () => {
    expect(await run(counter(2), 'check --quick --verbose')).toEqual({
      code: 1,
      text: expect.stringContaining(ADVISED),
    })
    expect((await run(counter(2, `{ ${ADVISED} }`), 'check --quick --expected')).code).toBe(0)
  })

  test('a violation that survives it is shown instead', async () => {
    const { code, text } = await run(counter(4), 'check --quick --verbose --bail')
    expect([code, text]).toEqual([1, expect.stringMatching(/at most 9 always violated/)])
    expect(text).not.toContain('acceptedAnomalies')
  })
})
