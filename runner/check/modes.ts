/**
 * Says which options of `check` apply in which of its modes, such as `--vary` or `--against`. In any other mode an
 * option gets a warning, or is refused if `refusedIn` says so, and is thus never silently ignored.
 * `runner/options/modes.ts` enforces the table.
 */
import { WRITTEN_BY_MERGE } from '../options/across-commands.js'
import type { GivenOf } from '../options/declare.js'
import { ALL_MODES, defineModes } from '../options/modes.js'
import { CHECK_OPTIONS } from './options.js'

type Given = GivenOf<typeof CHECK_OPTIONS>

/** The kind of work that the flags ask for. */
export function checkModeOf({ vary, against, show, path }: Given): 'vary' | 'against' | 'show' | 'path' | 'default' {
  if (vary) return 'vary'
  if (against !== undefined) return 'against'
  if (show !== undefined) return 'show'
  return path === undefined ? 'default' : 'path'
}

const ONE_RUN = 'it executes a single run, which cannot be divided'
const NO_GUIDED_SEARCH = {
  vary: true,
  against: '--against compares random runs only',
  path: '--path executes one random run and no search',
} as const
const WITH_RANDOM_RUNS = ['default', 'shard', 'vary', 'against'] as const
const isPositive = (budget: number): boolean => budget > 0

export const CHECK_MODES = defineModes({
  options: CHECK_OPTIONS,
  labels: { default: null, shard: '--shard', vary: '--vary', against: '--against', show: '--show', path: '--path' },
  select(flags: Given) {
    const mode = checkModeOf(flags)
    if (flags.shard !== undefined) return ['shard', mode] as const
    return mode === 'against' && flags.path !== undefined ? ([mode, 'path'] as const) : [mode]
  },
  scopes: {
    config: ALL_MODES,
    variant: ALL_MODES,
    property: {
      in: ['default', 'shard', 'vary', 'path'],
      refusedIn: { against: '--against compares all behaviour', show: true },
    },
    faults: ALL_MODES,
    bounds: ALL_MODES,
    modelFile: ALL_MODES,

    runs: { in: WITH_RANDOM_RUNS },
    seed: { in: [...WITH_RANDOM_RUNS, 'path'] },
    depth: ALL_MODES,
    states: { in: ['default', 'shard', 'vary', 'show', 'path'], when: isPositive },
    guided: { in: ['default', 'shard'], refusedIn: NO_GUIDED_SEARCH, when: isPositive },
    strategy: { in: ['default', 'shard'], refusedIn: { vary: true } },
    scheduler: { in: [...WITH_RANDOM_RUNS, 'path'] },
    quick: {
      in: ['default', 'vary', 'path'],
      refusedIn: { shard: 'shards take their budgets as planned', against: true, show: true },
    },
    thorough: { in: WITH_RANDOM_RUNS },
    fuzz: {
      in: ['default'],
      refusedIn: {
        ...NO_GUIDED_SEARCH,
        shard:
          'the work that fits in a duration depends on the machine, so shards cannot divide it. ' +
          'Use --guided <steps>, or give each machine --fuzz and a --seed of its own',
      },
    },

    timeLimit: ALL_MODES,
    workers: ALL_MODES,
    memoryLimit: ALL_MODES,
    bail: {
      in: ['default', 'path'],
      refusedIn: {
        shard: 'a shard cannot know whether another has found an earlier violation',
        vary: true,
        against: true,
        show: true,
      },
    },

    html: { in: ['default', 'show', 'path'], refusedIn: { shard: WRITTEN_BY_MERGE, vary: true, against: true } },
    hasSource: ALL_MODES,
    embedData: ALL_MODES,
    report: { in: ['default', 'show', 'path'], refusedIn: { shard: WRITTEN_BY_MERGE, vary: true, against: true } },
    junit: { in: ['default', 'path'], refusedIn: { shard: WRITTEN_BY_MERGE, vary: true, against: true, show: true } },
    markdown: {
      in: ['default', 'path'],
      refusedIn: { shard: WRITTEN_BY_MERGE, vary: true, against: true, show: true },
    },
    out: { in: ['default', 'vary', 'against', 'show', 'path'], refusedIn: { shard: WRITTEN_BY_MERGE } },
    database: ALL_MODES,

    path: { in: ['path', 'against'], refusedIn: { shard: ONE_RUN, vary: true } },
    // Only `--path` takes a workload. The searches of a check make the configuration smaller, and a given workload may
    // not fit the result.
    workload: {
      in: ['path'],
      refusedIn: { default: 'it reproduces one run of check --vary', shard: ONE_RUN, vary: true, against: true },
    },

    watch: { in: ['default', 'vary', 'against', 'show', 'path'], refusedIn: { shard: 'a shard runs once' } },
    tolerance: {
      in: ['default'],
      refusedIn: { shard: 'its rows are not divided into shards', vary: true, against: true, show: true, path: true },
    },
    expected: { in: ['default', 'shard', 'vary', 'path'] },
    vary: { in: ['vary', 'shard'] },
    scenarios: { in: ['vary', 'shard'], refusedIn: { default: true, path: true } },
    against: { in: ['against', 'path'], refusedIn: { shard: 'comparisons are not divided into shards', vary: true } },
    show: { in: ['show'], refusedIn: { shard: 'it draws a single run, which cannot be divided', vary: true } },
    shard: { in: ['shard', 'default', 'vary'] },
  },
})
