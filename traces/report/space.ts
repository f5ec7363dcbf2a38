/** Page data for a searched state space and for a plain machine's run. */

import type { Json } from '../../kernel/index.js'
import type { ScriptEnd } from '../trace.js'

export const SPACE_PAGE_VERSION = 1

export interface SpacePage {
  readonly kind: 'space'
  readonly version: typeof SPACE_PAGE_VERSION
  readonly target: string
  readonly config: string
  readonly verdict: 'valid' | 'invalid' | 'unknown'
  /** Phrases such as `252 states` or `every reachable state`. */
  readonly facts: readonly string[]
  readonly properties: readonly SpaceProperty[]
  /** Further labelled results: reductions, actions that never ran, budgets. */
  readonly notes: readonly { readonly name: string; readonly text: string }[]
  readonly statesPerDepth: readonly number[]
  /** Successor statistics for some or all states. */
  readonly steps?: SpaceSteps
  readonly graph?: SpaceGraph
  /** Sentences on what the page omits, and why. */
  readonly missing: readonly string[]
}

export interface SpaceProperty {
  readonly name: string
  readonly kind: string
  readonly verdict: 'valid' | 'invalid' | 'unknown'
  readonly story: string
  readonly expected: 'holds' | 'refuted' | null
  /** File name of the counterexample's page, in the same folder. */
  readonly page?: string
}

export interface SpaceSteps {
  /** Number of states expanded: all, or a prefix. */
  readonly states: number
  readonly isAll: boolean
  /** For each depth: the states expanded, their total transitions, and the maximum of one state. */
  readonly perDepth: readonly { readonly states: number; readonly steps: number; readonly max: number }[]
  /** Sorted by descending frequency. */
  readonly actions: readonly { readonly name: string; readonly steps: number }[]
}

export interface SpaceGraph {
  readonly states: readonly SpaceState[]
  readonly edges: readonly { readonly from: number; readonly to: number; readonly action: string }[]
  /** For each violated property, the states on the path to the violation. */
  readonly paths: readonly { readonly property: string; readonly states: readonly number[] }[]
}

export interface SpaceState {
  readonly depth: number
  readonly fields: readonly { readonly name: string; readonly value: Json }[]
  readonly violates: readonly string[]
}

export interface MachinePage {
  readonly kind: 'machine'
  readonly version: typeof SPACE_PAGE_VERSION
  readonly machine: string
  /** The violated property; absent for a plain run, and for another tool's trace, which does not name it. */
  readonly property?: { readonly name: string; readonly kind: string }
  /** Set if the steps reach the property, which is a `sometimes`. */
  readonly isWitness?: true
  /** Present for the run of a script, which violates nothing. */
  readonly script?: ScriptEnd
  readonly facts: readonly string[]
  readonly why: readonly string[]
  readonly steps: readonly {
    readonly action: string | null
    readonly state: { readonly [variable: string]: Json }
    readonly details?: readonly string[]
  }[]
  /** The states after index `start` repeat forever. */
  readonly lasso?: { readonly start: number }
}
