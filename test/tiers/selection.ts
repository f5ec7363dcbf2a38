/** Decides which files a run loads, which tags each test gets, and which tags run. */

import { areaOf, checkArea } from './areas.js'
import { fileSeconds, groupOf, sumSeconds, type TestCosts, testKey } from './costs.js'
import { TestSlices } from './slices.js'
import { declaredTier, isIntegrationFile, TIERS, tierByCost } from './tiers.js'

export interface SelectionOptions {
  /** Vitest's mode. `quick` and `commit` select that tier, and any other all tiers, so `vitest run FILE` runs a whole file. */
  readonly mode: string
  readonly area?: string | undefined
  /** As in `3/8`. It adds its slow tests to the tier `commit`, and restricts any other mode. */
  readonly slice?: string | undefined
}

const IN_SLICE = 'in-slice'
const DECLARES_COMMIT_TIER = /-tag commit|tags: \['commit'\]/

export const TEST_TAGS = [
  ...TIERS.map(({ name, description }) => ({ name, description })),
  { name: IN_SLICE, description: 'in the slice that FAULTLINE_TEST_SLICE names' },
]

/** The thorough tier has no costs of its own. Its longest cases are in files that take at least this long without it. */
const SPREAD_SECONDS_MIN = 10

function parseSlice(slice: string): { index: number; count: number } {
  const [, index, count] = /^([1-9]\d{0,2})\/([1-9]\d{0,2})$/.exec(slice)?.map(Number) ?? []
  if (index === undefined || count === undefined || index > count)
    throw new Error(`expected a slice such as 3/8, got ${slice}`)
  return { index, count }
}

export class TestSelection {
  readonly #slice: { readonly index: number; readonly all: TestSlices } | undefined

  constructor(
    readonly options: SelectionOptions,
    private readonly costs: TestCosts,
  ) {
    const { mode, area, slice } = options
    if (area) checkArea(area)
    if (!slice || mode === 'quick') return
    const { index, count } = parseSlice(slice)
    const inArea = Object.fromEntries(Object.entries(costs).filter(([file]) => this.#isInArea(file)))
    const isSpread = (file: string): boolean => mode === 'thorough' && fileSeconds(costs[file]) >= SPREAD_SECONDS_MIN
    this.#slice = { index, all: new TestSlices(inArea, count, isSpread) }
  }

  /** An expression for Vitest's `tagsFilter`; undefined if every test runs. */
  get tagsFilter(): string | undefined {
    if (this.options.mode === 'quick') return 'quick'
    if (this.options.mode === 'commit') return `commit || (slow && ${IN_SLICE})`
    return this.#slice && IN_SLICE
  }

  loads(file: string): boolean {
    if (!this.#isInArea(file)) return false
    if (this.options.mode === 'quick') return !isIntegrationFile(file)
    // Any file may declare a test of this tier.
    if (this.options.mode === 'commit') return true
    return this.#slice?.all.needsFile(this.#slice.index, file) ?? true
  }

  /** `declared` are the tags that the source gives the test. */
  tagsOf(file: string, fullName: string, declared: readonly string[]): string[] {
    const key = testKey(fullName)
    const tests = this.costs[file]?.tests ?? {}
    const recorded = [key, groupOf(key)].find((name) => Object.hasOwn(tests, name))
    const tier = declaredTier(declared) ?? tierByCost(file, recorded === undefined ? 0 : tests[recorded])
    if (tier.name === 'quick' && isIntegrationFile(file))
      throw new Error(`expected no tag quick in ${file}, because npm test does not load integration tests`)
    const isInSlice = this.#slice !== undefined && this.#slice.all.sliceOf(file, key) === this.#slice.index
    return isInSlice ? [tier.name, IN_SLICE] : [tier.name]
  }

  /** An estimate of what this run spends on a file. It orders the files, and never decides whether a test runs. */
  estimatedSeconds(file: string, source: string): number {
    // The costs do not say which tests declare their tier, so such a file counts whole.
    if (this.options.mode !== 'commit' || DECLARES_COMMIT_TIER.test(source)) return fileSeconds(this.costs[file])
    const { tests = {}, others = 0 } = this.costs[file] ?? {}
    const selected = Object.entries(tests).filter(([name]) =>
      this.tagsOf(file, name, []).some((tag) => tag === 'commit' || tag === IN_SLICE),
    )
    return others + sumSeconds(selected.map(([, seconds]) => seconds))
  }

  #isInArea(file: string): boolean {
    return !this.options.area || areaOf(file) === this.options.area
  }
}
