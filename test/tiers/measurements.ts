/** Turns the times that the runner measured into recorded costs, and into the list of tests that have outgrown their tier. */
import { readFileSync } from 'node:fs'
import type { RunnerTask, RunnerTestCase, RunnerTestFile } from 'vitest'
import { type FileCosts, groupOf, sumSeconds, testKey } from './costs.js'
import { declaredTier, tierByCost } from './tiers.js'

export interface MeasuredTest {
  readonly test: RunnerTestCase
  /** With an equal share of the hooks of each enclosing suite. */
  readonly seconds: number
}

/** Machines differ, and the first test to use some code pays for compiling it. */
const OUTGROWN = { factor: 3, extraSeconds: 1 }

export function measuredTests(task: RunnerTask): MeasuredTest[] {
  const own = task.meta.cpuSeconds ?? 0
  if (task.type === 'test') return [{ test: task, seconds: own }]
  const below = task.tasks.flatMap(measuredTests)
  return below.map(({ test, seconds }) => ({ test, seconds: seconds + own / below.length }))
}

/** The tests of `testSuite` share their checks, and the first to run pays. In such a file, each suite is measured as one test. */
export function measuredFile(file: RunnerTestFile): MeasuredTest[] {
  const measured = measuredTests(file)
  if (!/^ {0,2}testSuite\(/m.test(readFileSync(file.filepath, 'utf8'))) return measured
  const suites = new Map<string, MeasuredTest>()
  for (const { test, seconds } of measured) {
    const fullTestName = groupOf(test.fullTestName)
    suites.set(fullTestName, {
      test: { ...test, fullTestName },
      seconds: seconds + (suites.get(fullTestName)?.seconds ?? 0),
    })
  }
  return [...suites.values()]
}

export function hasOutgrownTier({ test, seconds }: MeasuredTest): boolean {
  if (test.result?.state !== 'pass' || test.meta.hasDeclaredTier) return false
  return seconds > declaredTier(test.tags!)!.secondsMax * OUTGROWN.factor + OUTGROWN.extraSeconds
}

/** Keeps the earlier cost of a test that did not pass, since it may not have run to its end. */
export function updatedCosts(
  file: string,
  measured: readonly MeasuredTest[],
  earlier: FileCosts | undefined,
): FileCosts {
  const round = (seconds: number): number => Number(seconds.toPrecision(2))
  const tests = new Map<string, number>()
  const others: number[] = []
  for (const { test, seconds: now } of measured) {
    const key = testKey(test.fullTestName)
    const seconds = round(test.result?.state === 'pass' ? now : Math.max(now, earlier?.tests?.[key] ?? 0))
    if (tierByCost(file, seconds) === tierByCost(file)) others.push(seconds)
    else tests.set(key, Math.max(seconds, tests.get(key) ?? 0))
  }
  return { ...(tests.size > 0 && { tests: Object.fromEntries(tests) }), others: round(sumSeconds(others)) }
}
