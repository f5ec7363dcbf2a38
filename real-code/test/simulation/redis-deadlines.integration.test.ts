/**
 * The order of deadlines in `redis()`, a missing tool, and the words of its transcripts.
 * @module-tag long
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { check, drawTrace, exhaust } from '../../../api/index.js'
import type { AnyView } from '../../../kernel/index.js'
import { always, finallyHolds, suite } from '../../../properties/kinds/index.js'
import { faultline, LONG } from '../../../test/cli/run.js'
import { redis } from '../../simulation/index.js'
import { fieldIn } from './inline-program.js'
import { outcomesOf, scripted, wordsIn } from './redis-scripts.js'
import { programPath } from './sandbox-driver.js'

/** The sets of the keys `a` and `b` that can be alive after the commands. */
const survivorsOf = (commands: string[], options = {}) =>
  [
    ...new Set(
      outcomesOf([[[...commands, 'MGET|a|b']]], options).map((bytes) =>
        (bytes.slice(bytes.lastIndexOf('*2')).match(/[AB]/g) ?? []).join(''),
      ),
    ),
  ].sort()

const [A_FIRST, ANY_ORDER] = [
  ['', 'AB', 'B'],
  ['', 'A', 'AB', 'B'],
]
const [SHORT, LONGER] = ['SET|a|A|PX|200', 'SET|b|B|PX|900']
const script = (call: string) => `EVAL|return redis.call(${call})|0`

describe('without a clock', () => {
  test.each([
    ['a shorter one that was set earlier', [SHORT, LONGER]],
    ['an equal one that was set earlier', ['SET|a|A|PX|900', LONGER]],
    ['a shorter one of the same transaction', ['MULTI', LONGER, SHORT, 'EXEC']],
    ['a shorter one, if a script sets it', [SHORT, script("'set', 'b', 'B', 'px', 900")]],
  ])('a key outlives %s', (_, commands) => expect(survivorsOf(commands)).toEqual(A_FIRST))

  test.each([
    ['is set later', [LONGER, SHORT]],
    ['is renewed', [SHORT, LONGER, 'PEXPIRE|a|200']],
    ['is renewed by a script', [SHORT, LONGER, script("'pexpire', 'a', 200")]],
    ['is renewed, and the renewal of the other fails', [LONGER, 'MULTI', SHORT, 'PEXPIRE|b|900|NX', 'EXEC']],
    ['comes before a date', [SHORT, 'SET|b|B|PXAT|1704067200900']],
    ['comes before a date in a script', [SHORT, script("'set', 'b', 'B', 'pxat', '1704067200900'")]],
    ['comes before a renaming', ['SET|c|B|PX|900', SHORT, 'RENAME|c|b']],
  ])('either key expires first if the shorter one %s', (_, commands) =>
    expect(survivorsOf(commands)).toEqual(ANY_ORDER),
  )

  test('renewing both keys together restores their order', () => {
    expect(survivorsOf([SHORT, LONGER, 'MULTI', SHORT, LONGER, 'EXEC'])).toEqual(A_FIRST)
  })

  test('one timeout is enough for the later key to expire', () => {
    expect(survivorsOf([SHORT, LONGER], { bounds: { timeout: 1 } })).toEqual(A_FIRST)
  })

  test('a key is gone after a longer wait', () => {
    expect(survivorsOf([SHORT, LONGER, 'BLPOP|q|0.5'])).toEqual(['', 'B'])
  })
})

describe('with a clock', () => {
  test('keys expire one by one within a tick, also in the last one', () => {
    expect(survivorsOf([SHORT, LONGER], { clock: { horizon: 1 } })).toEqual(A_FIRST)
    const roles = { cache: redis({ setup: ['SET a A PX 1200', 'SET b B PX 1900'] }) }
    expect(survivorsOf([], { roles, clock: { horizon: 1 } })).toEqual(A_FIRST)
  })

  test.each([
    ['is set later', [LONGER, SHORT]],
    ['is renewed', ['MULTI', 'SET|a|A|PX|600', LONGER, 'EXEC', 'PEXPIRE|a|600']],
    ['is renewed by a script', ['SET|a|A|PX|600', LONGER, script("'pexpire', 'a', 600")]],
    ['is set in the last tick of the other', ['SET|b|B|PX|2000', 'SET|a|A|PX|800']],
  ])('either key expires first if the shorter one %s', (_, commands) =>
    expect(survivorsOf(commands, { clock: { horizon: 2 } })).toEqual(ANY_ORDER),
  )

  test.each([
    ['an equal one that was set earlier', ['SET|a|A|PX|900', LONGER]],
    ['a shorter one of the same transaction', ['MULTI', LONGER, SHORT, 'EXEC']],
    [
      'a shorter one, if a script renews both',
      [SHORT, LONGER, "EVAL|redis.call('pexpire', 'a', 200) return redis.call('pexpire', 'b', 900)|0"],
    ],
  ])('a key outlives %s', (_, commands) => expect(survivorsOf(commands, { clock: { horizon: 1 } })).toEqual(A_FIRST))

  test('an expiry moves the time of the server', () => {
    const roles = { cache: redis({ setup: ['SET a A PX 200', 'SET b B PX 5000'] }) }
    expect(wordsIn([[['PTTL|b']]], { roles, clock: { horizon: 1 } })).toEqual(['4000', '4800', '5000'])
  })
})

describe('a missing tool', () => {
  const reason = expect.stringMatching(/^cache: .* depends on the server's clock.*apt install libfaketime/)
  const timedSuite = (setup: string) => suite(scripted([[[SHORT]]], { roles: { cache: redis({ setup }) } }), [])

  test.each(['SET untimed 1', 'SET timed 1 EX 1'])('libfaketime makes the verdict unknown after %s', async (setup) => {
    vi.stubEnv('FAULTLINE_LIBFAKETIME', '')
    onTestFinished(() => void vi.unstubAllEnvs())
    const unknown = {
      verdict: 'unknown',
      properties: [
        { verdict: 'unknown', reason },
        { verdict: 'unknown', reason },
      ],
    }
    expect(await exhaust(timedSuite(setup))).toMatchObject(unknown)
    const { targets } = await check(timedSuite(setup))
    expect(targets).toMatchObject([unknown])
    expect(targets[0]).not.toHaveProperty('error')
  })

  test('has its exit code and its message on the command line', { tags: ['long'], timeout: LONG.testMs }, async () => {
    const cwd = mkdtempSync(join(tmpdir(), 'faultline-'))
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    const options = `name: 'timed', file: ${JSON.stringify(programPath('raw-redis.mjs'))}, cluster: { app: 1 }`
    writeFileSync(
      join(cwd, 'timed.ts'),
      `import { suite } from 'faultline'
        import { redis, simulation } from 'faultline/simulation'
        const workload = [[{ f: 'run', value: [['TIME']] }]]
        export const timed = suite(simulation({ ${options}, roles: { cache: redis() }, workload }), [])`,
    )
    const run = (env: Record<string, string>, ...flags: string[]) =>
      faultline(['check', 'timed.ts', '--workers', '1', ...flags], { cwd, env, ...LONG })
    for (const flags of [[], ['--vary']]) {
      const unknown = await run({ FAULTLINE_LIBFAKETIME: '' }, ...flags)
      expect([unknown.code, unknown.stderr]).toEqual([2, ''])
      expect(unknown.stdout).toContain("TIME depends on the server's clock")
    }
    expect((await run({ PATH: cwd })).stderr).toMatch(
      /^error: \S*timed.ts: redis-server was not found on PATH. Install/,
    )
  })
})

describe('a transcript', () => {
  const transcriptOf = async (protocol: never, property: unknown) =>
    drawTrace((await exhaust(suite(protocol, [property as never]))).traces[0]!)

  test('names keys and expiries', async () => {
    const protocol = scripted([[['SET|n|1|EX|1', 'INCR|n', 'GET|n']]])
    const isKept = always<AnyView>(
      'is kept',
      ({ history }) => !history.some(({ value }) => String(value).endsWith(':2\r\n$-1\r\n')),
    )
    const text = await transcriptOf(protocol, isKept)
    expect(text).toContain('→ OK · new key n: 1, expires: 1000 ms')
    expect(text).toContain('→ 2 · key n: 1 → 2')
    expect(text).toMatch(/ the key n expires\n/)
    expect(text).toMatch(/^[ ▸] +\d+ +the key n expires$/m)
  })

  test('says that the server notices a crash', async () => {
    const roles = { cache: redis({ watch: { n: 'GET n' } }) }
    const protocol = scripted([[['INCR|n'], ['INCR|n']]], { roles, faults: { crash: 1 } })
    const isEven = finallyHolds('is even', (view) => fieldIn(view as never, 'cache', 'data').n !== '1')
    expect(await transcriptOf(protocol, isEven)).toMatch(/cache notices that app crashed in step \d/)
  })
})
