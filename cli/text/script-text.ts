/** Draws the scripts that were not followed, each up to the line that failed. */

import { isScript } from '../../kernel/base/property-kinds/index.js'
import { renderTrace, type Trace } from '../../traces/index.js'
import type { TargetFindings } from './counterexample-text.js'
import type { Style } from './style.js'

/** An impossibility that the suite expects needs no diagram, unless `isShown` asks for every script. */
export const scriptRuns = ({ properties, counterexamples }: TargetFindings, isShown = false): Trace[] =>
  properties.flatMap((property) => {
    const trace = isScript(property) ? counterexamples.get(property.name) : undefined
    const isExpected = property.expected === 'refuted' && trace?.origin.script === 'impossible'
    return trace !== undefined && (isShown || !isExpected) ? trace : []
  })

export const scriptsText = (runs: readonly Trace[], style: Style): string =>
  runs.map((trace) => renderTrace(trace, style.render)).join('\n')
