/**
 * Keeps `vitest -t` working with the former names of tests. Vitest matches its filter against the one name that a test
 * has, and a filter that selects nothing passes. So a test that the filter knows only by its former name is declared with it.
 */

import type { TestName } from './vitest-names.js'

/** A `describe` block. `suite` is the block around it, which the first releases of Vitest 3.0 set only later. */
export interface Block {
  readonly name: string
  readonly suite?: Block | undefined
}

/** Vitest 5 matches names with ' > ' between their parts, earlier versions with a space. */
const SEPARATORS = [' ', ' > ']

/** Vitest has no public function that gives a test file the filter. Every supported version has it in this global. */
const currentFilter = (): RegExp | undefined =>
  (globalThis as { __vitest_worker__?: { config?: { testNamePattern?: RegExp } } }).__vitest_worker__?.config
    ?.testNamePattern

const pathOf = (block: Block | undefined): string[] => (block === undefined ? [] : [...pathOf(block.suite), block.name])

/** Returns the name with which to declare a test of `block`. */
export function nameUnderFilter(
  { current, former }: TestName,
  block: Block | undefined,
  filter: RegExp | undefined = currentFilter(),
): string {
  if (filter === undefined) return current
  const selects = (name: string, separator: string): boolean =>
    [...pathOf(block), name].join(separator).match(filter) !== null
  // A filter may select a name or exclude it. Either way, it treats that name unlike the text that both names start with.
  const isUnlike = (name: string): boolean =>
    SEPARATORS.some((separator) => selects(name, separator) !== selects(commonStart(current, former), separator))
  return isUnlike(former) && !isUnlike(current) ? former : current
}

function commonStart(a: string, b: string): string {
  let length = 0
  while (length < a.length && a[length] === b[length]) length++
  return a.slice(0, length)
}
