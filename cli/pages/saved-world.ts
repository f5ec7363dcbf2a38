/** The notes on a saved failure of a generated world, as the check that found it gave them. */
import { Ledger } from '../../explore/verdicts/ledger/index.js'
import { canonicalText, type Json, protocolName, toJson } from '../../kernel/index.js'
import { noWork } from '../../runner/check/index.js'
import type { Target } from '../../runner/loading/index.js'
import type { TracedModel } from '../../runner/replay/index.js'
import type { Trace } from '../../traces/index.js'
import type { Note } from '../../traces/render/index.js'
import { scopeNotes } from './page-data.js'

type Fields = Readonly<Record<string, Json>>

/** Empty for any other trace. The command names the world but no run, since a check of that world finds the failure again. */
export function savedWorldNotes({ file, key, suite, protocol, property }: TracedModel, trace: Trace): Note[] {
  if (!trace.origin.world) return []
  const smallest = trace.config.value as Fields
  const first = toJson(Object.values(protocol.definition.configs)[0]) as Fields
  const isChanged = ([field, value]: [string, Json]): boolean =>
    !(field in first) || canonicalText(value) !== canonicalText(first[field]!)
  const target: Target = {
    reference: { file, suite: key, variant: null },
    name: protocolName(protocol),
    suite,
    protocol,
    config: Object.fromEntries(Object.entries(smallest).filter(isChanged)),
    properties: [property],
    caughtBy: null,
    isWorld: true,
  }
  return scopeNotes({
    ...noWork(target),
    ledger: new Ledger(),
    verdict: 'invalid',
    properties: [],
    asExpected: false,
    counterexamples: new Map([[property.name, trace]]),
    world: { seed: 0, path: undefined, depth: 0, smallest },
  })
}
