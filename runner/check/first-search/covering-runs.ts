/**
 * The runs that cover the situations of a shipped model, with which the first search of a changed model begins. They were chosen
 * on the correct model, without regard to any bug or property. `npm run records` makes them.
 */
import type { PathStep } from '../../../explore/random/guided/index.js'
import { type AnyProtocol, isShipped } from '../../../kernel/index.js'
// biome-ignore lint/correctness/useImportExtensions: the rule would rewrite .json to .js
import recorded from './recorded-runs.json' with { type: 'json' }

/**
 * By model and configuration. A run is a list of steps, separated by spaces. A step is its position among the enabled events,
 * followed by a colon and the alternative of its handler if that is not the first.
 */
const RUNS: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = recorded

export function coveringRunsOf(base: AnyProtocol, config: string | object): PathStep[][] {
  const byConfig = isShipped(base) && Object.hasOwn(RUNS, base.name) ? RUNS[base.name]! : {}
  return typeof config === 'string' && Object.hasOwn(byConfig, config) ? byConfig[config]!.map(parseRun) : []
}

const parseRun = (text: string): PathStep[] =>
  text.split(' ').map((step) => {
    const [position, alternative = 0] = step.split(':').map(Number)
    return { position: position!, alternative }
  })
