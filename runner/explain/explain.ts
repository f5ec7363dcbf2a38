/** The implementation of `explain`: ranks the lines of a model by how likely they are to cause a counterexample. */
import {
  findDurableLine,
  isFiniteViolation,
  lineTextOf,
  type Ranking,
  rankSuspects,
  type Suspect,
} from '../../explore/analyses/causes/index.js'
import { Judge } from '../../explore/index.js'
import { expectationIn, expectedReason, isAssertionsProperty } from '../../properties/internal.js'
import { type AnyProperty, isLiveness, propertiesFor, type Suite } from '../../properties/kinds/index.js'
import type { DurableFields, Trace, TraceCode } from '../../traces/index.js'
import { instrumentedRun, withinWatchdog } from '../check/causes/instrumented-run.js'
import { findCode } from '../check/causes/trace-code.js'
import { hasHandlerSource, terminalNamer } from '../loading/instrumented-model.js'
import { modelOf } from '../loading/model-of-trace.js'
import { runReplay } from '../replay/replay.js'
import type { ReplayRequest } from '../workers/messages.js'

/** Far beyond what the counted work takes. Only a loop inside a package gets there. */
const RANKING_MS_MAX = 300_000

/** The output of `faultline explain --json`. */
export interface ExplainOutput extends Partial<Omit<Ranking, 'suspects'>> {
  readonly property: string
  /** Best first. Empty if there is a `reason`. */
  readonly suspects: readonly Suspect[]
  /** If present, the first suspect is the line that declares the durable fields. */
  readonly durable?: DurableFields
  /** Why no lines were ranked. */
  readonly reason?: string
}

export interface Explanation {
  readonly output: ExplainOutput
  readonly code?: TraceCode | undefined
}

/** Throws `UsageError` if the model does not behave as the trace records. */
export async function explainTrace(request: ReplayRequest): Promise<Explanation> {
  const { trace, file, modelFile } = request
  const unranked = (reason: string, code?: TraceCode): Explanation => ({
    output: { property: trace.property.name, suspects: [], ...(code?.durable && { durable: code.durable }), reason },
    code,
  })
  const model = await modelOf(trace, file, modelFile)
  if (!hasHandlerSource(model)) return unranked('only the code of a model file is ranked, not real code')
  const { verdict } = (await runReplay(request)).output
  if (verdict === 'valid') return unranked('the trace does not violate its property')
  if (isAssertionsProperty(model.suite, model.property.name))
    return unranked('a failed assertion or an exception names its own line')
  const code = await findCode(model, trace)
  if (!isFiniteViolation(trace))
    return unranked('the run never ends, so there are no passing runs to compare it with', code)
  const replayed = await instrumentedRun(model, trace)
  const property = replayed?.suite.properties.find(({ name }) => name === model.property.name)
  if (!replayed || !property || new Judge(replayed.run.system).failsAt(replayed.run, property) === undefined)
    return unranked('the source of the model cannot be instrumented (--verbose says why)', code)
  const nameOf = terminalNamer(model)
  const others = otherProperties(replayed.suite, trace)
  const ranking = withinWatchdog(
    () => rankSuspects({ ...replayed, trace, property, others }, nameOf, code?.edit),
    RANKING_MS_MAX,
  )
  if (ranking === undefined) return unranked('a changed version of the model does not return', code)
  const { suspects, ...work } = ranking
  const durable = code?.durable
  const declared = durable && findDurableLine(model.protocol, durable.role, replayed.run.system, replayed.probes)
  const first: Suspect[] = declared
    ? [{ file: nameOf(declared.source.file), line: declared.line, step: durable.step, source: lineTextOf(declared) }]
    : []
  if (first.length + suspects.length === 0) return unranked("the trace runs no handler in the model's own files", code)
  const remaining = suspects.filter(({ file, line }) => file !== first[0]?.file || line !== first[0].line)
  return {
    output: { property: property.name, suspects: [...first, ...remaining], ...(declared && { durable }), ...work },
    code,
  }
}

/** Expectations are declared for the configuration that was checked, which shrinking may have reduced. */
function otherProperties(suite: Suite, { config: { name, value, instead }, property }: Trace): AnyProperty[] {
  const isNamed = name !== null && Object.hasOwn(suite.protocol.definition.configs, name)
  const config = isNamed ? name : { ...Object(value), ...instead }
  return propertiesFor(suite, config).filter(
    (other) =>
      other.name !== property.name &&
      !isLiveness(other) &&
      expectedReason(expectationIn(suite, other, config)) === undefined,
  )
}

declare module '../workers/messages.js' {
  interface CommandJobs {
    explain: { readonly type: 'explain'; readonly request: ReplayRequest }
  }
  interface Answers {
    explain: Explanation
  }
}
