/**
 * Divides the tests into slices of about equal cost. A file stays whole unless it would fill much of a slice. It is then
 * divided between its top-level tests and suites, since the tests of one suite may share their set-up.
 */
import { createHash } from 'node:crypto'
import { fileSeconds, groupOf, type TestCosts } from './costs.js'

/** A file is divided if it costs more than this share of a slice. */
const WHOLE_FILE_SHARE = 0.4

interface Part {
  readonly file: string
  /** The name of a top-level test or suite. Absent for the remainder of the file. */
  readonly group?: string
  readonly seconds: number
}

function partsOf(file: string, costs: TestCosts, secondsMax: number): Part[] {
  if (fileSeconds(costs[file]) <= secondsMax) return [{ file, seconds: fileSeconds(costs[file]) }]
  const { tests = {}, others } = costs[file]!
  const groups = new Map<string, number>()
  for (const [test, seconds] of Object.entries(tests))
    groups.set(groupOf(test), (groups.get(groupOf(test)) ?? 0) + seconds)
  return [{ file, seconds: others }, ...Array.from(groups, ([group, seconds]) => ({ file, group, seconds }))]
}

/** Slices are numbered from 1. */
export class TestSlices {
  /** The recorded cost of each slice. */
  readonly seconds: number[]
  /** By file and group. */
  readonly #assigned = new Map<string, Map<string | undefined, number>>()

  /** In the files for which `hasUnmeasuredCases` is true, groups are spread over all slices by their names. */
  constructor(
    costs: TestCosts,
    readonly count: number,
    private readonly hasUnmeasuredCases = (_file: string): boolean => false,
  ) {
    const total = Object.values(costs).reduce((sum, each) => sum + fileSeconds(each), 0)
    const parts = Object.keys(costs)
      .filter((file) => !hasUnmeasuredCases(file))
      .flatMap((file) => partsOf(file, costs, (WHOLE_FILE_SHARE * total) / count))
    this.seconds = Array(count).fill(0)
    for (const { file, group, seconds } of parts.sort((a, b) => b.seconds - a.seconds)) {
      const cheapest = this.seconds.indexOf(Math.min(...this.seconds))
      this.seconds[cheapest]! += seconds
      this.#assigned.set(file, (this.#assigned.get(file) ?? new Map()).set(group, cheapest + 1))
    }
  }

  sliceOf(file: string, test: string): number {
    if (this.hasUnmeasuredCases(file)) return this.#byName(`${file} ${groupOf(test)}`)
    const groups = this.#assigned.get(file)
    return groups?.get(groupOf(test)) ?? groups?.get(undefined) ?? this.#byName(file)
  }

  /** Whether the file may have a test in the slice. */
  needsFile(slice: number, file: string): boolean {
    return (
      this.hasUnmeasuredCases(file) || [...(this.#assigned.get(file)?.values() ?? [this.#byName(file)])].includes(slice)
    )
  }

  #byName(name: string): number {
    return (createHash('sha256').update(name).digest().readUInt32BE() % this.count) + 1
  }
}
