/** Builds the system in which the log of a protocol is matched, and refuses names that it does not have. */
import { KINDS } from '../../../kernel/base/events/index.js'
import { UsageError } from '../../../kernel/base/index.js'
import { type AnyProtocol, BUDGETS, type State, System } from '../../../kernel/index.js'
import { buildCluster, FLAG, isBound } from '../../../kernel/system/index.js'
import { TIME_MAX } from '../../../kernel/system/time/index.js'
import type { LogStart } from '../../../properties/kinds/logs/index.js'
import { expectKnownName, type Line, lineError, type StepFields } from '../lines.js'
import type { SpaceSettings } from '../space.js'
import { assignLanes, isInvocation, type OperationLanes } from './clients.js'

export interface ProtocolSettings extends SpaceSettings {
  readonly workload: readonly (readonly object[])[] | undefined
  readonly start: LogStart | undefined
}

export interface ProtocolSetup {
  readonly system: System
  readonly lanes: OperationLanes
  readonly start: State
  /** Whether the configuration lets a client stop waiting. */
  readonly allowsGivingUp: boolean
}

/** A fault that the configuration allows at all is unlimited, since a real system does not count them. */
export function setUpProtocol(
  protocol: AnyProtocol,
  settings: ProtocolSettings,
  sequences: readonly (readonly Line[])[],
): ProtocolSetup {
  const config = settings.config === undefined ? {} : { config: settings.config }
  if (protocol.definition.runtime !== undefined)
    throw new UsageError(`expected a model for a log to be matched with, got ${protocol.name}, which runs real code`)
  const { budgets } = buildCluster(protocol, config)
  if (budgets.byzantine > 0)
    throw new UsageError(
      `expected a configuration of ${protocol.name} without Byzantine messages, got one with the fault byzantine: ` +
        'a log cannot be matched with forged messages, so give the mapping a config without that fault',
    )
  const faults = Object.fromEntries(BUDGETS.map((name) => [name, budgets[name] > 0 || isBound(name) ? Infinity : 0]))
  const lines = sequences.flat()
  const options = { ...config, faults, lastTick: TIME_MAX }
  const bare = new System(protocol, { ...options, workload: [] })
  const check = nameCheckOf(bare, settings)
  for (const line of lines) check(line.fields, line)
  for (const pattern of settings.unlogged) check(pattern, 'unlogged')
  for (const sequence of sequences) expectTimesInOrder(sequence)
  const lanes = assignLanes(sequences, settings.workload ?? [], settings.start?.pending ?? [])
  const system = new System(protocol, { ...options, workload: lanes.workload })
  const start = settings.start === undefined ? system.origin : startOf(system, settings.start, lines)
  return { system, lanes, start, allowsGivingUp: budgets.giveUp > 0 }
}

function nameCheckOf({ cluster, nodeEvents, locals, origin }: System, { workload }: ProtocolSettings) {
  const { nodes, clock, budgets, timers } = cluster
  const ids = nodes.map(({ id }) => id)
  const idsAndRoles = [...new Set([...ids, ...nodes.map(({ role }) => role)])]
  const faults = [...new Set(nodeEvents.map(({ kind }) => KINDS[kind]!.type)), ...(budgets.clock > 0 ? ['clock'] : [])]
  const types = ['deliver', 'timeout', 'invoke', ...faults]
  const namesOf = (node: number) => ({
    fields: Object.keys(locals.wholeJsonOf(origin[node]!) as object),
    operations: Object.keys(nodes[node]!.definition.invoke!),
  })
  const names = [...nodes.keys()].map(namesOf)
  const messageTypes = [...new Set(nodes.flatMap(({ definition }) => Object.keys(definition.receive!)))]
  const isOpen = nodes.some(({ definition }) => definition.receiveAny !== undefined)
  return (fields: StepFields, where: Line | 'unlogged'): void => {
    const { node, from, type, message, timer, state, operation, time } = fields
    if (where !== 'unlogged') expectKnownName(where, 'a node', node, ids)
    else if (node !== undefined) expectKnownName(where, 'a node or a role', node, idsAndRoles)
    if (from !== undefined) expectKnownName(where, 'a sender', from, ids)
    if (type !== undefined) expectKnownName(where, 'a step, or a fault of a node in this configuration', type, types)
    if (message !== undefined && 'type' in message && !isOpen)
      expectKnownName(where, 'a type of message', message.type, messageTypes)
    if (typeof timer === 'string') expectKnownName(where, 'a timer', timer, timers.names)
    if (time !== undefined && clock === null) throw lineError(where, 'expected no time, since the model has no clock')
    if (time !== undefined && time > TIME_MAX) throw lineError(where, `expected the ticks since the start, got ${time}`)
    if (type === 'invoke' && workload === undefined && (where === 'unlogged' || operation === undefined))
      throw lineError(where, 'expected an operation in each line of an invocation, or the option workload, got neither')
    if (where === 'unlogged') return
    const own = names[ids.indexOf(node!)]!
    for (const field in state) expectKnownName(where, `a field of ${node}`, field, own.fields)
    if (isInvocation(fields))
      expectKnownName(where, `an operation of ${node}`, (operation as { f?: string }).f, own.operations)
  }
}

function expectTimesInOrder(lines: readonly Line[]): void {
  let latest = 0
  for (const line of lines) {
    const { time = latest } = line.fields
    if (time < latest)
      throw lineError(line, `expected a time of at least ${latest}, as in an earlier line, got ${time}`)
    latest = time
  }
}

/** A log that begins in mid-run begins at its earliest time. */
function startOf(system: System, start: LogStart, lines: readonly Line[]): State {
  const { cluster, locals, messages, origin, at } = system
  const ids = cluster.nodes.map(({ id }) => id)
  const indexOf = (id: string): number => {
    expectKnownName('start', 'a node', id, ids)
    return ids.indexOf(id)
  }
  for (const name in start)
    expectKnownName('start', 'a part of the start', name, ['state', 'timers', 'down', 'inFlight', 'pending'])
  const state = origin.slice(0, at.network)
  for (const id of [...Object.keys({ ...start.state, ...start.timers }), ...(start.down ?? [])]) {
    const node = indexOf(id)
    let own = locals.stateOf(origin[node]!) as { set(field: string, value: unknown): typeof own; toObject(): object }
    for (const [field, value] of Object.entries(start.state?.[id] ?? {})) {
      expectKnownName('start', `a field of ${id}`, field, Object.keys(own.toObject()))
      if (value === undefined) throw lineError('start', `expected a value for ${field} of ${id}, got undefined`)
      own = own.set(field, value)
    }
    const timers = start.timers?.[id]?.reduce<number>((set, timer) => {
      expectKnownName('start', 'a timer', (timer as { type?: string }).type ?? timer, cluster.timers.names)
      return cluster.timers.with(set, cluster.timers.idOf(timer as string, 'start'), true)
    }, 0)
    const [isDown, { buffered, durable = [] }] = [start.down?.includes(id), cluster.nodes[node]!.definition]
    const kept = durable.reduce(
      (disk, field) => disk.set(field, Reflect.get(own.toObject(), field)),
      locals.stateOf(system.reactions.start(node).before) as typeof own,
    )
    const set = isDown ? 0 : (timers ?? locals.timersOf(origin[node]!))
    state[node] = locals.idOf(
      node,
      isDown ? kept : own,
      set,
      isDown ? 0 : FLAG.up,
      `start: ${id}`,
      buffered ? kept : undefined,
    )
  }
  for (const { from, to, message } of start.inFlight ?? [])
    state.push(messages.envelopeOf(indexOf(from), indexOf(to), message, 'start'))
  const time = lines.reduce((earliest, { fields }) => Math.min(earliest, fields.time ?? Infinity), Infinity)
  return time === Infinity ? state : system.withTime(state, time)
}
