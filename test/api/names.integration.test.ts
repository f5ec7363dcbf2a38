/** Every public function rejects an unknown name with the nearest known one, and refuses an unknown option. */
import { readFileSync } from 'node:fs'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { NAMELESS, PROBES, type Probe } from './name-probes.js'
import { entries, WRITE_SKEW } from './name-subjects.js'

const subpaths = Object.keys(JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')).exports)
const { checkers } = entries

/** The functions of an entry point, including those in its tables, such as `deliveryCheckers.bank`. */
const functionsOf = (module: object): string[] =>
  Object.entries(module).flatMap(([name, value]) => {
    if (typeof value === 'function') return [name]
    const members = typeof value === 'object' && !Array.isArray(value) ? Object.entries(value) : []
    const isTable = members.length > 0 && members.every(([, member]) => typeof member === 'function')
    return isTable ? members.map(([key]) => `${name}.${key}`) : []
  })

afterEach(() => vi.restoreAllMocks())

/** Returns what a call reports: its error, the warnings that it emits, and those in its result. */
async function complaintsOf(call: () => unknown): Promise<{ error?: Error; warnings: string[] }> {
  const warnings: string[] = []
  vi.spyOn(process, 'emitWarning').mockImplementation((message) => void warnings.push(String(message)))
  try {
    const result = (await call()) as { warnings?: { message: string }[] } | undefined
    return { warnings: [...warnings, ...(result?.warnings ?? []).map(({ message }) => message)] }
  } catch (error) {
    return { error: error as Error, warnings }
  }
}

// The functions of `models/*` are handlers and their helpers. They take a model's own data, and no options.
test('the table covers every entry point', () => {
  const names = subpaths.filter((path) => !['./package.json', './models/*'].includes(path))
  expect(names.map((path) => path.slice(2) || 'root').sort()).toEqual(Object.keys(entries).sort())
})

describe.each(Object.entries(entries))('%s', (entry, module) => {
  const probes: Readonly<Record<string, readonly Probe[]>> = PROBES[entry] ?? {}

  test('every function has probes, or is listed as taking no name', () => {
    expect([...Object.keys(probes), ...(NAMELESS[entry] ?? [])].sort()).toEqual(functionsOf(module).sort())
  })

  const rows = Object.entries(probes).flatMap(([name, own]) => own.map((probe) => [name, probe.says, probe] as const))
  test.each(rows)('%s says %s', async (_, says, { call, outcome }) => {
    const { error, warnings } = await complaintsOf(call)
    if (outcome === 'warning') {
      expect(error).toBeUndefined()
      expect(warnings).toEqual([expect.stringContaining(says)])
    } else {
      expect(error?.message).toContain(says)
      expect(['UsageError', 'ModelError', 'HistoryError']).toContain(error?.name)
    }
  })
})

test.each(['PL-3', 'SERIALIZABLE', 'repeatable read', 'conflict-serializable', ':strict_serializable', 'G2-item'])(
  'the level %s finds write skew, as on the command line',
  (name) => {
    const level = name as never
    expect(checkers.checkHistory(WRITE_SKEW, level).verdict).toBe('invalid')
    expect(checkers.isolation(level).check(WRITE_SKEW).verdict).toBe('invalid')
    expect(checkers.isolation(level).name).toBe(checkers.levelNamed(name))
    expect(checkers.historyMatchers.toBeIsolated(WRITE_SKEW, level).pass).toBe(false)
    expect(checkers.implies(level, 'PL-2' as never)).toBe(true)
  },
)

test('a lattice takes aliases for its levels and its pins', () => {
  const pinned = { one: { strongest: ['PL-SI'], untested: ['PL-1'] } } as never
  const lattice = entries.properties.isolationLattice(pinned, ['PL-1', 'PL-SI', 'PL-3'] as never)
  expect(lattice.map(({ name, only, refuted }) => [name, only, Object.keys(refuted!)])).toEqual([
    ['read-uncommitted', [], []],
    ['snapshot-isolation', ['one'], []],
    ['serializable', ['one'], ['one']],
  ])
})

test('the defaults of a history, and the options of another specification, cause no warning', async () => {
  const defaults = { model: 'cas-register', check: 'linearizable', initial: 0, failedCas: 'constrains' } as const
  const call = () =>
    checkers.specificationNames
      .filter((name) => /register|kv/.test(name))
      .map((name) => checkers.specificationNamed(name, defaults))
  expect(await complaintsOf(call)).toEqual({ warnings: [] })
})

test('a misspelt option of a checker is refused, with the nearest name', () => {
  expect(() => checkers.checkHistory(WRITE_SKEW, 'causal', { definitoin: 'adya' } as never)).toThrow(
    "checkHistory: unknown option 'definitoin'; did you mean definition?",
  )
})
