/**
 * Tests whether a counterexample depends on a field that a crash forgets, by making the field durable. It needs no source. The
 * result is advice, so the changed model must keep the other promises of its suite too.
 */
import { onReload } from '../../../kernel/base/index.js'
import type { AnyProtocol, SystemOptions } from '../../../kernel/index.js'
import { type AnyProperty, isLiveness } from '../../../properties/kinds/index.js'
import type { DurableFields, Trace } from '../../../traces/index.js'
import { Judge } from '../../judging/judge.js'
import { forgottenFields, withDurable } from '../rechecks/changes.js'
import { changedSystem, isFiniteViolation, passingCounterpart, unlessBroken } from '../rechecks/counterpart.js'
import { Trial } from '../rechecks/trial.js'
import { RECHECK_RUNS, recheckRuns } from './neighbourhood.js'

/** The setting that was checked, before shrinking reduced it, and the properties that must hold there. */
interface Promises {
  readonly setting: SystemOptions
  readonly properties: readonly AnyProperty[]
}

type Candidate = Omit<DurableFields, 'runs'>

/** The counterexamples of one target often have the same candidate. */
let suiteRechecks = new WeakMap<AnyProtocol, Map<string, boolean>>()
onReload(() => {
  suiteRechecks = new WeakMap()
})

/** `findPromises` is called only if some field removes the violation. */
export function findDurableFields(
  trace: Trace,
  protocol: AnyProtocol,
  property: AnyProperty,
  findPromises: () => Promises | undefined,
): DurableFields | undefined {
  if (!isFiniteViolation(trace) || protocol.definition.runtime !== undefined) return undefined
  const passes = (candidate: Candidate): boolean =>
    unlessBroken(() => {
      const changed = withDurable(protocol, candidate)
      const system = changedSystem(trace, changed)
      const near = passingCounterpart(trace, system, property)
      const promises = near && findPromises()
      if (near === undefined || promises === undefined) return false
      const { setting, properties } = promises
      const others = properties.filter((each) => !isLiveness(each) && each.appliesTo?.(system.cluster.config) !== false)
      if (!recheckRuns(near, new Judge(system), [...new Set([property, ...others])]).hasPassed) return false
      const key = JSON.stringify([candidate.role, candidate.fields, setting, properties.map(({ name }) => name)])
      const known = suiteRechecks.getOrInsertComputed(protocol, () => new Map<string, boolean>())
      return known.getOrInsertComputed(key, () => keepsPromises(changed, promises))
    }) === true
  for (const all of forgottenFields(trace, protocol)) {
    const alone = all.fields.map((field) => ({ ...all, fields: [field] })).find(passes)
    if (alone !== undefined) return { ...alone, runs: RECHECK_RUNS }
    if (all.fields.length === 1 || !passes(all)) continue
    const needed = all.fields.reduce((kept, field) => {
      const fewer = kept.filter((other) => other !== field)
      return fewer.length > 1 && passes({ ...all, fields: fewer }) ? fewer : kept
    }, all.fields)
    return { ...all, fields: needed, runs: RECHECK_RUNS }
  }
  return undefined
}

/** A change can remove a violation by stopping the work in which it occurred, so a lack of progress counts too. */
function keepsPromises(protocol: AnyProtocol, { setting, properties }: Promises): boolean {
  const [first, ...others] = properties
  if (first === undefined) return true
  const options = { system: { ...setting, checkPurity: false }, seed: 1, depth: 100, batchRuns: RECHECK_RUNS / 4 }
  const trial = new Trial(protocol, properties, {
    ...options,
    wanted: properties,
    watched: [],
    shouldStop: () => false,
  })
  const { isViolated, hasStall } = trial.recheck(
    first,
    { runs: RECHECK_RUNS, continuations: RECHECK_RUNS / 10 },
    others,
  )
  return !isViolated && !hasStall
}
