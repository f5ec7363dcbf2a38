/** The measured cost of the tests, from which their tiers and slices follow. `npm run test:record` updates it. */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

/** In CPU seconds, with those of child processes and a share of the set-up. */
export interface FileCosts {
  /** The tests that are over the limit of their file's first tier, by `testKey`, or by `groupOf` if they share their work. */
  readonly tests?: Readonly<Record<string, number>>
  /** All other tests together. */
  readonly others: number
}

/** By the path from the root. */
export type TestCosts = Readonly<Record<string, FileCosts>>

const FILE = new URL('./costs.json', import.meta.url)
const ROOT = fileURLToPath(new URL('../../', import.meta.url))
const KEY_LENGTH_MAX = 200

export const readCosts = (): TestCosts => JSON.parse(readFileSync(FILE, 'utf8'))

export function writeCosts(costs: TestCosts): void {
  const sorted = Object.entries(costs).sort(([a], [b]) => (a < b ? -1 : 1))
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`)
}

/** `fullName` includes the enclosing suites. Some names quote a whole input, or a path in this checkout. */
export const testKey = (fullName: string): string =>
  [...fullName.replaceAll(ROOT, '')].slice(0, KEY_LENGTH_MAX).join('')

/** The name of the top-level test or suite. */
export const groupOf = (test: string): string => test.split(' > ')[0]!

export const sumSeconds = (seconds: readonly number[]): number => seconds.reduce((sum, each) => sum + each, 0)

export const fileSeconds = ({ tests = {}, others }: FileCosts = { others: 0 }): number =>
  others + sumSeconds(Object.values(tests))
