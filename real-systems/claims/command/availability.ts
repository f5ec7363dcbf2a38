/** Checks what a protocol does during a partition. The searches are small, and run on the calling thread. */
import { AVAILABLE, availabilityOf, violationDuringPartition } from '../../../explore/index.js'
import { namedTarget } from '../../../runner/loading/index.js'
import type { Stop } from '../../../runner/workers/index.js'
import { count } from '../../../traces/render/index.js'
import type { AvailabilityCheck, PartitionCheck } from '../statements/index.js'
import type { EvidenceOutcome } from './verdict.js'

export async function availabilityOutcome(check: AvailabilityCheck, stop: Stop): Promise<EvidenceOutcome> {
  const stopped = stop.reason()
  if (stopped !== undefined) return { result: 'unknown', property: AVAILABLE, basis: stopped }
  const found = availabilityOf((await namedTarget(check.target, 'check', {})).protocol, check)
  if (found.verdict === 'invalid')
    return {
      result: 'violated',
      property: AVAILABLE,
      basis: count(found.trace.steps.length, 'step'),
      trace: found.trace,
    }
  return found.verdict === 'valid'
    ? { result: 'holds', property: AVAILABLE, basis: found.bounds, isExhaustive: true }
    : { result: 'unknown', property: AVAILABLE, basis: found.reason }
}

export async function partitionOutcome(check: PartitionCheck, stop: Stop): Promise<EvidenceOutcome> {
  const { target, property } = check
  const stopped = stop.reason()
  if (stopped !== undefined) return { result: 'unknown', property, basis: stopped }
  const { protocol, properties } = await namedTarget(target, 'check', { config: check.config })
  const trace = violationDuringPartition(protocol, properties.find(({ name }) => name === property)!, check)
  return trace === undefined
    ? { result: 'unknown', property, basis: 'no violation was found during the partition' }
    : { result: 'violated', property, title: trace.property.title, basis: count(trace.steps.length, 'step'), trace }
}
