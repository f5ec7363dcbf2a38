/** Finds the ways in which a scenario demands less of a design than another one. */
import { BUDGETS, canStopNodes, hasFaultThat } from '../../../kernel/base/events/index.js'
import type { Cluster } from '../../../kernel/system/index.js'
import { workloadCountOf } from '../../../kernel/system/workload/index.js'

/** Returns a phrase for each, such as `a lower budget of crash`. What only `own` has, such as an added role, does not count. */
export function listRelaxations(own: Cluster, original: Cluster): string[] {
  const lowered = BUDGETS.filter((name) => own.budgets[name] < original.budgets[name])
  const shapes = partitionShapesOf(own)
  return [
    lowered.length > 0 && `a lower budget of ${lowered.join(', ')}`,
    ...ofRoles(own, original),
    own.clients.flat().length < original.clients.flat().length && 'fewer operations',
    workloadCountOf(own) < workloadCountOf(original) && 'fewer workloads',
    own.clients.length < original.clients.length && 'fewer clients',
    own.fifo && !original.fifo && 'FIFO links',
    !own.repeats && original.repeats && 'no repeated delivery',
    own.keepsIgnored && !original.keepsIgnored && 'a network that keeps ignored messages',
    partitionShapesOf(original).some((shape) => !shapes.includes(shape)) && 'fewer shapes of partition',
    ...ofClock(own, original),
  ].filter((each) => each !== false)
}

const partitionShapesOf = ({ protocol }: Cluster): readonly string[] =>
  protocol.definition.network?.partitions ?? ['split']

/** The roles that only one side has may have been renamed, so they are compared together. */
function ofRoles(own: Cluster, original: Cluster): (string | false)[] {
  const has = ({ protocol }: Cluster, role: string): boolean => Object.hasOwn(protocol.definition.roles, role)
  const roles = Object.keys(original.protocol.definition.roles)
  const compare = (name: string, isMember: (role: string) => boolean): string | false => {
    const now = own.nodes.filter(({ role }) => isMember(role))
    const before = original.nodes.filter(({ role }) => isMember(role))
    if (now.length < before.length) return `fewer nodes of ${name}`
    if (countFallible(now) < countFallible(before)) return `a reliable ${name}`
    const losesSends = canStopNodes(original.budgets) && hasFaultThat(original.budgets, 'drops')
    return losesSends && countLosingSends(now) < countLosingSends(before) && `durable sends of ${name}`
  }
  const missing = roles.filter((role) => !has(own, role))
  return [
    ...roles.filter((name) => has(own, name)).map((name) => compare(name, (role) => role === name)),
    compare(missing.join(' or '), (role) => !has(own, role) || !has(original, role)),
  ]
}

const countFallible = (nodes: Cluster['nodes']): number => nodes.filter(({ definition }) => !definition.reliable).length

const countLosingSends = (nodes: Cluster['nodes']): number =>
  countFallible(nodes.filter(({ definition }) => !definition.durableSends))

function ofClock({ clock }: Cluster, { clock: original }: Cluster): (string | false)[] {
  if (clock === null || original === null) return []
  return [
    clock.horizon < original.horizon && 'an earlier horizon',
    (clock.skew < original.skew || original.jumps.some((jump) => !clock.jumps.includes(jump))) && 'less clock skew',
    clock.synchronous && !original.synchronous && 'a synchronous network',
    clock.maxDelay < original.maxDelay && 'a lower maxDelay',
    clock.punctual && !original.punctual && 'punctual timers',
  ]
}
