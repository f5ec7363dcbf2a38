/** Advice that silences a violation is narrow, works when it is followed, and leaves the bug of a twin in plain sight. */
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { quickly } from '../run.js'
import { projectWith } from '../sharded.js'

async function check(expression: string, command = 'check --quick') {
  const cwd = projectWith('assuming.ts')
  const names = 'copying, deduplication, relaying, retrying, sized'
  writeFileSync(
    join(cwd, 'model.ts'),
    `import { ${names} } from './assuming.js'\nexport const checks = ${expression}\n`,
  )
  const { code, stdout } = await quickly(`${command} model.ts --workers 1 --out faultline-traces`, { cwd })
  return { code, stdout, cwd, text: stdout.replaceAll(/\s+/g, ' ') }
}

describe('a long delay', () => {
  test.each(['check --quick', 'exhaust'])(
    '%s advises nearly the longest one that the design survives',
    async (command) => {
      const { code, text } = await check('deduplication(1000)', command)
      expect(code).toBe(1)
      const [, advised] = /Does every real message arrive within.*maxDelay: (\d+)\. That stops checking longer/.exec(
        text,
      )!
      // The exact limit is 899, and the trials have a budget.
      expect(Number(advised)).toBeGreaterThan(850)
      expect(Number(advised)).toBeLessThan(900)
    },
  )

  test('with the exact limit the design passes, and one tick more fails', async () => {
    const followed = await check('deduplication(1000, { maxDelay: 899 })')
    expect([followed.code, followed.text]).toEqual([0, expect.stringMatching(/Assumes .*maxDelay/)])
    expect((await check('deduplication(1000, { maxDelay: 900 })')).code).toBe(1)
  })

  test('the twin gets no advice, and is shown a run that needs no delay and replays', async () => {
    const { code, text, cwd } = await check('deduplication(50)')
    expect(code).toBe(1)
    expect(text).not.toContain('maxDelay')
    const [trace] = readdirSync(join(cwd, 'faultline-traces'))
    const replayed = await quickly(`replay faultline-traces/${trace}`, { cwd })
    expect([replayed.code, replayed.stdout]).toEqual([1, expect.stringContaining('VIOLATED: once')])
    expect((await check('deduplication(50, { maxDelay: 899 })')).code).toBe(1)
  })
})

describe('a message that a crash loses', () => {
  test('the advice names its sender, also in JSON', async () => {
    const { targets } = JSON.parse((await check('relaying(false)', 'check --quick --json')).stdout)
    expect(targets[0].properties[0].assumptionAdvice).toEqual([
      {
        question: 'Does the real relay already store its messages with its writes?',
        edit: 'give that role the option durableSends: true',
        unchecked: 'crashes that lose a message of relay',
      },
    ])
  })

  test('with that advice the design passes, and its twin fails without any', async () => {
    expect((await check('relaying(false, { durableSends: true })')).code).toBe(0)
    for (const twin of ['relaying(true)', 'relaying(true, { durableSends: true })'])
      expect(await check(twin)).toMatchObject({ code: 1, text: expect.not.stringContaining('durableSends') })
  })
})

describe('a generated world', () => {
  const LARGE = '({ nodes }) => nodes > 5'
  const MIXED = '({ reads, writes }) => reads + writes > 3'

  test('the limit is just below what the failure needs, and keeps the limits that are stated', async () => {
    const { text } = await check(`sized(${LARGE}, { worlds: { reads: 2 } })`)
    expect(text).toContain('at most 5 nodes? If so, add this option to the suite: { worlds: { reads: 2, nodes: 5 } }')
    expect((await check(`sized(${LARGE}, { worlds: { nodes: 5 } })`)).code).toBe(0)
    expect((await check('sized(({ nodes }) => nodes > 3, { worlds: { nodes: 5 } })')).code).toBe(1)
  })

  test('mixed settings are named, and their rule is asked for', async () => {
    const { code, text } = await check(`sized(${MIXED})`)
    expect(code).toBe(1)
    expect(text).toContain(
      'rule out reads = 2 and writes = 2 together? If so, write the rule that relates reads and writes',
    )
    expect(text).not.toContain('worlds:')
    const rule = `(config) => ((${MIXED})(config) ? 'too many answers' : undefined)`
    expect((await check(`sized(${MIXED}, {}, ${rule})`)).code).toBe(0)
    expect((await check(`sized(({ nodes }) => nodes > 3, {}, ${rule})`)).code).toBe(1)
  })
})

test('a stated number of crashes is searched, also together with the other faults', async () => {
  const stated = '{ worlds: { faults: { crash: 2 } } }'
  expect((await check(`copying(false, ${stated})`)).code).toBe(0)
  expect(await check(`copying(true, ${stated})`)).toMatchObject({
    code: 1,
    text: expect.stringContaining('found with 2 crashes'),
  })
})

test('a design that gives up is first advised to allow that outcome, and then to limit the bound', async () => {
  const { code, text } = await check('retrying()')
  expect(code).toBe(1)
  expect(text).toMatch(
    /allow that outcome in the predicate.*at most 4 timeouts in a whole run.*\{ worlds: \{ bounds: \{ timeout: 4 \} \} \}/,
  )
  expect((await check('retrying({ worlds: { bounds: { timeout: 4 } } })')).code).toBe(0)
})
