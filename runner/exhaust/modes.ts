/**
 * Says which options of `exhaust` apply to which kind of search (`--search`). An option that a search cannot honour is
 * refused with the reason given here, so that it is never silently ignored. `runner/options/modes.ts` enforces the
 * table.
 */
import { ALL_MODES, defineModes } from '../options/modes.js'
import { EXHAUST_OPTIONS, type ExhaustFlags } from './options.js'

/** `auto` is breadth-first if it has an option that symbolic search cannot honour. */
const BREADTH_FIRST = ['breadth-first', 'auto'] as const
const EXPLICIT = [...BREADTH_FIRST, 'depth-first'] as const
const NOT_SAVED = 'only a breadth-first search can be saved'
const IN_MEMORY = 'only a breadth-first search can move states to disk'

export const EXHAUST_MODES = defineModes({
  options: EXHAUST_OPTIONS,
  labels: {
    'breadth-first': null,
    'depth-first': '--search depth-first',
    symbolic: '--search symbolic',
    auto: '--search auto',
  },
  select: ({ search }: ExhaustFlags) => [search],
  scopes: {
    config: ALL_MODES,
    variant: ALL_MODES,
    property: ALL_MODES,
    faults: ALL_MODES,
    bounds: ALL_MODES,
    modelFile: ALL_MODES,
    show: ALL_MODES,

    search: ALL_MODES,
    all: ALL_MODES,
    bail: ALL_MODES,
    reductions: {
      in: EXPLICIT,
      refusedIn: { symbolic: 'the search supports `obsolete` and `none`, but not `symmetry`' },
      when: ({ symmetry }) => symmetry === true,
    },
    checkReductions: {
      in: EXPLICIT,
      refusedIn: { symbolic: 'the search verifies `obsolete` in every proof, and does not use `symmetric`' },
    },

    depth: {
      in: EXPLICIT,
      refusedIn: { symbolic: 'the search knows no distances; bound it with --faults or --time-limit' },
    },
    states: {
      in: EXPLICIT,
      refusedIn: {
        symbolic: 'the search does not add states one by one; bound it with --time-limit or --memory-limit',
      },
    },
    timeLimit: ALL_MODES,
    workers: ALL_MODES,
    memoryLimit: ALL_MODES,

    checkpoint: { in: BREADTH_FIRST, refusedIn: { 'depth-first': NOT_SAVED, symbolic: NOT_SAVED } },
    resume: { in: BREADTH_FIRST, refusedIn: { 'depth-first': NOT_SAVED, symbolic: NOT_SAVED } },
    disk: { in: BREADTH_FIRST, refusedIn: { 'depth-first': IN_MEMORY, symbolic: IN_MEMORY } },

    html: {
      in: EXPLICIT,
      refusedIn: { symbolic: 'the page shows states by depth; `faultline show` draws a saved counterexample' },
    },
    hasSource: ALL_MODES,
    embedData: ALL_MODES,
    out: ALL_MODES,
    database: ALL_MODES,
  },
})
