/**
 * Tests whether a counterexample depends on a field that a crash forgets, by making the field durable. It needs no source. The
 * result is advice, so the changed model must keep the other promises of its suite too.
 */
import { isNodeStop } from '../../../kernel/base/events/index.js'
import type { AnyProtocol } from '../../../kernel/index.js'
import { type AnyProperty, isLiveness } from '../../../properties/index.js'
import type { DurableFields, Trace } from '../../../traces/index.js'
import { Judge } from '../../judging/judge.js'
import {
  changedSystem,
  isFiniteViolation,
  passingCounterpart,
  RECHECK_RUNS,
  recheckRuns,
  unlessBroken,
} from './neighbourhood.js'
import { keepsPromises, type Promises } from './suite-recheck.js'

type Candidate = Omit<DurableFields, 'runs'>

/** The counterexamples of one target often have the same candidate. */
const suiteRechecks = new WeakMap<AnyProtocol, Map<string, boolean>>()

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

/** For each role, the volatile fields that its crashes change, and the first of those crashes. */
function forgottenFields({ steps, nodes }: Trace, { definition: { roles } }: AnyProtocol): Candidate[] {
  const found = new Map<string, Candidate>()
  for (const [i, { event, changes }] of steps.entries()) {
    if (!isNodeStop(event)) continue
    const { role } = nodes.find(({ id }) => id === event.node)!
    const { durable = [] } = roles[role]!.definition
    const lost = changes.flatMap(({ path: [field] }) => (field === undefined || durable.includes(field) ? [] : field))
    const { fields = [], step = i + 1 } = found.get(role) ?? {}
    if (lost.length > 0) found.set(role, { role, step, fields: [...new Set([...fields, ...lost])] })
  }
  return [...found.values()]
}

function withDurable(protocol: AnyProtocol, { role, fields }: Candidate): AnyProtocol {
  const { roles } = protocol.definition
  const { definition } = roles[role]!
  const changed = { ...roles[role], definition: { ...definition, durable: [...(definition.durable ?? []), ...fields] } }
  return { ...protocol, definition: { ...protocol.definition, roles: { ...roles, [role]: changed } } }
}
