/** A small protocol on which any event has something to act: an open operation, a message, a timer and stored state. */
import { Record } from 'immutable'
import type { EventDefinition } from '../../kernel/base/events/index.js'
import { type AnyProtocol, type OpId, vocabulary } from '../../kernel/index.js'
import type { RuntimeEvent } from '../../kernel/vocabulary/runtime.js'
import { erased } from '../protocols/minimal.js'

interface Vocabulary {
  role: 'server' | 'backup'
  message: { type: 'copy' } | { type: 'copied' }
  timer: 'flush'
  operation: { f: 'write' } | { f: 'read' }
}

const { role, next, send, setTimer, sync, complete, protocol } = vocabulary<Vocabulary>()
const Server = Record({ role: 'server' as const, stored: 0, waiting: null as OpId | null, last: '' })
const Backup = Record({ role: 'backup' as const })
type ServerState = ReturnType<typeof Server>

/** Returns the protocol with only the declarations that the event needs, since each one multiplies the states. */
export function probeFor({ name, requires, node, erasesState }: EventDefinition): AnyProtocol {
  const hasClock = name === 'tick' || requires === 'clock' || requires === 'synchronous clock'
  const buffered = erasesState || requires === 'buffered role'
  const server = role({
    init: () => Server(),
    durable: ['stored'],
    ...(buffered && { buffered }),
    invoke: {
      write: (state, { id }, { nodes }) =>
        next(state.merge({ stored: 1, waiting: id }), send(nodes.backup[0]!, { type: 'copy' }), setTimer('flush')),
      read: (state, { id }) => next(state, complete(id)),
    },
    receive: {
      copied: (state) => next(state.set('waiting', null), ...(state.waiting ? [complete(state.waiting)] : [])),
    },
    timeout: {
      flush: (state, context) =>
        next(state.set('last', hasClock && context.now > 0 ? 'late flush' : 'flush'), ...(buffered ? [sync()] : [])),
    },
    recover: (state) => next(state.set('last', 'recovery')),
  })
  const backup = role({
    init: () => Backup(),
    reliable: true,
    receive: { copy: (state, { from }) => next(state, send(from, { type: 'copied' })) },
  })
  const probe = erased(
    protocol({
      name: 'probe',
      roles: { server, backup },
      cluster: () => ({ server: 1, backup: 1 }),
      configs: { only: {} },
      workload: () => [[{ f: 'write' }, { f: 'read' }]],
      ...(hasClock && { clock: { horizon: 1, jumps: [1], skew: 1, synchronous: true } }),
      ...(requires === 'forgeries' && {
        byzantine: () => [{ node: 'backup', messages: [{ type: 'copied' as const }] }],
      }),
    }),
  )
  if (node?.effect.type === 'action') return extended(probe, { actions: ACTIONS })
  return node?.effect.type === 'runtime'
    ? extended(probe, { runtime: ROLE_RUNTIME }, { runtime: PROTOCOL_RUNTIME })
    : probe
}

const isMidStep = ({ waiting, last }: ServerState): boolean => waiting !== null && last === ''
const recording = (event: string) => (state: ServerState) => next(state.set('last', event))

const ACTIONS = { offered: (state: ServerState) => (isMidStep(state) ? ['compact'] : []), take: recording('act') }

const RUNTIME_HANDLERS: { readonly [event in RuntimeEvent]: unknown } = {
  proceed: recording('proceed'),
  callFailure: recording('callFailure'),
  eviction: recording('eviction'),
}

/** Stands in for a simulated program. It has none of the hooks for crashes. */
const ROLE_RUNTIME = {
  ...RUNTIME_HANDLERS,
  allows: (_: RuntimeEvent, state: ServerState) => isMidStep(state),
  isDue: () => true,
  isWaiting: ({ waiting }: ServerState) => waiting !== null,
  describe: () => [],
}

const PROTOCOL_RUNTIME = {
  stepCost: 1,
  properties: [],
  storedSteps: () => 0,
  areTimersIdle: () => false,
  expectedFailures: () => [],
}

/** Adds the members that only `programs/` sets, and that the vocabulary therefore rejects. */
function extended(probe: AnyProtocol, ofServer: object, ofProtocol: object = {}): AnyProtocol {
  const { roles } = probe.definition
  const server = { ...roles.server, definition: { ...roles.server!.definition, ...ofServer } }
  return { ...probe, definition: { ...probe.definition, ...ofProtocol, roles: { ...roles, server } } } as AnyProtocol
}
