/** Declares the options of `exhaust`. Each declaration yields the flag, its help text and the option of the library. */
import type { Reductions } from '../../explore/exhaustive/index.js'
import {
  LIMIT_OPTIONS,
  PAGE_OPTION,
  SOURCE_OPTION,
  TARGET_OPTIONS,
  TRACE_FILE_OPTIONS,
} from '../options/across-commands.js'
import { described, type FlagsOf, inGroup, option } from '../options/declare.js'
import { type OptionType, optionTypes } from '../options/option-types.js'

const { boolean, folder, folderWith, integer, memory, oneOf, text } = optionTypes

/** Parses `obsolete`, `symmetry`, both with a comma, `all` or `none`; undefined for anything else. */
function parseReductions(value: unknown): Reductions | undefined {
  const given = String(value)
  const names = given.split(',').map((name) => name.trim())
  const isKnown = names.every((name) => name === 'obsolete' || name === 'symmetry')
  if (given !== 'all' && given !== 'none' && !isKnown) return undefined
  const has = (name: string): boolean => given === 'all' || names.includes(name)
  return { obsolete: has('obsolete'), symmetry: has('symmetry') }
}

const reductions: OptionType<Reductions, 'obsolete' | 'symmetry' | 'all' | 'none'> = {
  expected: 'obsolete, symmetry, all or none',
  parse: parseReductions,
  word: {
    placeholder: 'names',
    parse: parseReductions,
    error: 'Expected obsolete, symmetry, obsolete,symmetry, all or none.',
  },
}

export const EXHAUST_OPTIONS = {
  ...inGroup('What to check', {
    ...TARGET_OPTIONS,
    /** Find a shortest run that reaches the `sometimes` property with this name, and return it in `traces`. */
    show: option(text, 'draw a shortest run that reaches this `sometimes`, or the run of this script', {
      conflicts: { property: true },
    }),
  }),
  ...inGroup('Search', {
    /**
     * Breadth-first (the default) finds the shortest counterexamples; depth-first finds deep ones early; symbolic stores sets
     * of states as decision diagrams, and can prove safety properties of far larger configurations. `auto` tries
     * breadth-first, then symbolic search while its diagrams compress, then breadth-first without a limit.
     */
    search: option(
      oneOf(['breadth-first', 'depth-first', 'symbolic', 'auto'], 'order'),
      'breadth-first finds the shortest counterexamples, depth-first finds deep ones early, symbolic proves larger configurations, auto chooses',
      { default: 'breadth-first', see: 'guide/getting-a-proof.md' },
    ),
    all: option(boolean, 'continue after the first violation, until every property is decided'),
    bail: option(boolean, 'stop at the first violation, even of a lemma or an accepted one', {
      conflicts: { all: true },
    }),
    /** State-space reductions. Default: `obsolete`, or `none` if a liveness property is checked. */
    reductions: option(
      reductions,
      'obsolete (drop obsolete messages), symmetry (merge symmetric states), all or none',
      {
        defaultText: 'obsolete; none with liveness',
        see: 'guide/getting-a-proof.md',
      },
    ),
    checkReductions: option(boolean, 'search without reductions, and verify the declarations that they rely on'),
  }),
  ...inGroup('Limits', {
    /** Maximum path length, in steps. Default: no limit. */
    depth: option(integer(0, 1e6), 'maximum path length, in steps'),
    /** Stop after this many states. Default: no limit. */
    states: option(integer(1, 1e9), 'stop after this many states'),
    ...LIMIT_OPTIONS,
    memoryLimit: option(memory, 'memory of the search, such as 2g', { defaultText: '70% of the machine' }),
  }),
  ...inGroup('Long searches', {
    checkpoint: option(
      folderWith({ 'previous.checkpoint': 'checkpoint' }),
      'save the search in this folder periodically, so that it can be resumed',
    ),
    /** Resume the search that is saved in `checkpoint`. */
    resume: option(boolean, 'resume the search saved in the --checkpoint folder'),
    disk: option(folder, 'move states to this folder when memory is full', {
      conflicts: { states: 'use --depth to bound a search on disk' },
    }),
  }),
  html: described(PAGE_OPTION.html, 'also write an HTML page of charts, and one page per counterexample next to it'),
  ...SOURCE_OPTION,
  ...TRACE_FILE_OPTIONS,
  /** Save unexpected failures in `.faultline/`, where `check` replays them first. Default: false. */
  database: described(TRACE_FILE_OPTIONS.database, 'do not save unexpected failures in .faultline/'),
}

export interface ExhaustFlags extends FlagsOf<typeof EXHAUST_OPTIONS> {
  /** Without `out`, the folder for traces that do not enter the database. If absent, they are not written. */
  readonly defaultOut?: string
  /** Whether the caller's report suggests more faults, which are then tried first. Default: false. */
  readonly suggestsFaults?: boolean
  /** Search the configuration that `check` runs, instead of one that is declared for exhaustive search. */
  readonly prefersCheckedConfig?: boolean
  /** The state limit if `states` gives none. It does not apply to scripts, which have their own. */
  readonly defaultStates?: number
}
