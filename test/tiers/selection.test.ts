/**
 * A test that no tier or slice selects would look green.
 * @module-tag quick
 */
import { expect, test } from 'vitest'
import { AREAS, listTestFiles } from './areas.js'
import { readCosts } from './costs.js'
import { hasOutgrownTier, measuredTests, updatedCosts } from './measurements.js'
import { type SelectionOptions, TEST_TAGS, TestSelection } from './selection.js'
import { TestSlices } from './slices.js'

const costs = readCosts()
const files = listTestFiles()

/** Every recorded test, and in every file a new test and one with each tier that any file may declare. */
const TESTS = [...files, 'new/a.test.ts', 'new/a.integration.test.ts'].map((file) => ({
  file,
  tests: [
    ...[...Object.keys(costs[file]?.tests ?? {}), 'new > test'].map((name) => ({ name, tags: [] })),
    ...['commit', 'slow'].map((tier) => ({ name: `declares ${tier}`, tags: [tier] })),
  ],
}))
const ALL = TESTS.flatMap(({ file, tests }) => tests.map(({ name }) => `${file} ${name}`)).sort()

/** The filters use only the operators that Vitest shares with JavaScript. */
function selectedBy(options: SelectionOptions): string[] {
  const selection = new TestSelection(options, costs)
  const matches = new Function(
    'tags',
    `return ${selection.tagsFilter?.replace(/[\w-]+/g, 'tags.includes("$&")') ?? true}`,
  )
  return TESTS.filter(({ file }) => selection.loads(file)).flatMap(({ file, tests }) =>
    tests.filter(({ name, tags }) => matches(selection.tagsOf(file, name, tags))).map(({ name }) => `${file} ${name}`),
  )
}

const inSlices = (count: number, options: SelectionOptions): string[] =>
  Array.from({ length: count }, (_, i) => selectedBy({ ...options, slice: `${i + 1}/${count}` })).flat()

test('the quick tier, the commit tier and its slices leave no test out', () => {
  const [quick, commit] = [selectedBy({ mode: 'quick' }), new Set(selectedBy({ mode: 'commit' }))]
  const slow = inSlices(7, { mode: 'commit' }).filter((name) => !commit.has(name))
  expect([...quick, ...commit, ...slow].sort()).toEqual(ALL)
})

test.each(['full', 'thorough'])('the slices and areas of the mode %s have every test once', (mode) => {
  expect(inSlices(20, { mode }).sort()).toEqual(ALL)
  expect(
    Object.keys(AREAS)
      .flatMap((area) => inSlices(2, { mode, area }))
      .sort(),
  ).toEqual(ALL)
})

test('the runner gives a test one tier', ({ task }) => {
  expect(task.meta.hasDeclaredTier).toBe(true)
  expect(task.tags![0]).toBe(TEST_TAGS[0]!.name)
})

test('slices cost about the same', () => {
  const { seconds } = new TestSlices(costs, 6)
  expect(Math.max(...seconds) / Math.min(...seconds)).toBeLessThan(1.2)
})

test('the estimate for a file has only the slow tests that may run', () => {
  const file = 'a.integration.test.ts'
  const estimate = (options: SelectionOptions, source = '') =>
    new TestSelection(options, { [file]: { tests: { first: 60, second: 40 }, others: 1 } }).estimatedSeconds(
      file,
      source,
    )
  expect(estimate({ mode: 'full' })).toBe(101)
  expect(estimate({ mode: 'commit' })).toBe(1)
  expect(estimate({ mode: 'commit', slice: '2/3' })).toBe(41)
  expect(estimate({ mode: 'commit' }, "test('first', { tags: ['commit'] })")).toBe(101)
})

test('every file with recorded costs exists', () => {
  expect(Object.keys(costs).filter((file) => !files.includes(file))).toEqual([])
})

test.each(['0/3', '4/3', '3', 'a/b'])('the slice %s is refused', (slice) => {
  expect(() => new TestSelection({ mode: 'full', slice }, {})).toThrow('expected a slice')
})

test('a test that has outgrown its tier is listed, and recording defers it', () => {
  const passed = (fullTestName: string, cpuSeconds: number) => ({
    type: 'test',
    fullTestName,
    meta: { cpuSeconds },
    result: { state: 'pass' },
    tags: ['quick'],
  })
  const tasks = [passed('cheap', 0), passed('dear', 30)]
  const measured = measuredTests({ type: 'suite', meta: { cpuSeconds: 0.02 }, tasks } as never)
  expect(measured.map(hasOutgrownTier)).toEqual([false, true])
  const recorded = updatedCosts('a.test.ts', measured, undefined)
  expect(recorded).toEqual({ tests: { dear: 30 }, others: 0.01 })
  expect(new TestSelection({ mode: 'quick' }, { 'a.test.ts': recorded }).tagsOf('a.test.ts', 'dear', [])).toEqual([
    'slow',
  ])
})
