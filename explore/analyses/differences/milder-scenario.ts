/** Finds the ways in which a scenario demands less of a design than another one. */
import { BUDGETS } from '../../../kernel/base/events/index.js'
import type { Cluster } from '../../../kernel/system/index.js'

/** Returns a phrase for each, such as `a lower budget of crash`. What only `own` has, such as an added role, does not count. */
export function listRelaxations(own: Cluster, original: Cluster): string[] {
  const lowered = BUDGETS.filter((name) => own.budgets[name] < original.budgets[name])
  const shapes = partitionShapesOf(own)
  return [
    lowered.length > 0 && `a lower budget of ${lowered.join(', ')}`,
    ...ofRoles(own, original),
    own.clients.flat().length < original.clients.flat().length && 'fewer operations',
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

function ofRoles(own: Cluster, original: Cluster): (string | false)[] {
  return [...new Set(original.nodes.map(({ role }) => role))].flatMap((role) => {
    const [now, before] = [own, original].map(({ nodes }) => nodes.filter((node) => node.role === role))
    return [
      now!.length < before!.length && `fewer nodes of ${role}`,
      now![0]?.definition.reliable === true && before![0]!.definition.reliable !== true && `a reliable ${role}`,
    ]
  })
}

function ofClock({ clock }: Cluster, { clock: original }: Cluster): (string | false)[] {
  if (clock === null || original === null) return []
  return [
    clock.horizon < original.horizon && 'an earlier horizon',
    (clock.skew < original.skew || original.jumps.some((jump) => !clock.jumps.includes(jump))) && 'less clock skew',
    clock.synchronous && !original.synchronous && 'a synchronous network',
    clock.punctual && !original.punctual && 'punctual timers',
  ]
}
