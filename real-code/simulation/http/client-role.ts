/**
 * The memory of the clients that save values from their replies. The kernel's clients have none, and a service may crash or
 * be another one than that which answered. So a reliable node sends those requests, and receives their responses.
 */
import { Map as ImmutableMap, Record } from 'immutable'
import { type ErasedRole, type Json, Transition, toJson } from '../../../kernel/index.js'
import { returnedFailureOf } from '../nodes/failures.js'
import { callMessageOf, type ReplyMessage, resultOf } from '../nodes/messages.js'
import type { NodeContext } from '../nodes/program.js'
import { withBalancedRequests } from '../nodes/replicas.js'
import { encodeKernelValue } from '../nodes/values.js'
import { encodeRequest, httpCompletionOf, responseIn } from './exchange.js'
import type { RequestDetails } from './request.js'
import { fillPlaceholders, partOfResponse, placeholdersIn } from './saved-values.js'

export const CLIENTS_ROLE = 'clients'
/** The caller of the steps of the option `before`, and the owner of the values that they save. */
export const BEFORE = 'before'

const ClientsState = Record({
  /** JSON text, by client and name, as in `client1.id`. */
  saved: ImmutableMap<string, string>(),
  /** For each client that awaits a response, the JSON text of an `Awaited`. */
  awaited: ImmutableMap<string, string>(),
})
type ClientsState = ReturnType<typeof ClientsState>

interface Awaited {
  readonly id: string
  readonly save: NonNullable<RequestDetails['save']>
}

interface RelayedOperation {
  readonly id: string
  readonly client: string
  readonly f: string
  readonly value?: RequestDetails
  /** A role or a node. */
  readonly to: string
}

function invoke(state: ClientsState, { id, client, f, value, to }: RelayedOperation, context: NodeContext) {
  const details = toJson(value ?? {}) as RequestDetails
  const { save = {}, ...sent } = details
  const savedAs = (name: string) => state.saved.get(`${client}.${name}`) ?? state.saved.get(`${BEFORE}.${name}`)
  const missing = placeholdersIn([f, sent]).find((name) => savedAs(name) === undefined)
  if (missing !== undefined) {
    const error = `not sent, since no earlier reply had a value for {{${missing}}}`
    return new Transition(state.deleteIn(['awaited', client]), [{ effect: 'fail', operation: id, error }])
  }
  const filled = fillPlaceholders(f, details, (name): Json => JSON.parse(savedAs(name)!))
  const call = callMessageOf({ kind: 'request', to, id, method: 'fetch', args: [encodeRequest(...filled, to)] })
  const next = state
    .setIn(['awaited', client], JSON.stringify({ id, save } satisfies Awaited))
    .update('saved', (saved) => saved.deleteAll(Object.keys(save).map((name) => `${client}.${name}`)))
  const message = { ...call, $operation: f }
  return withBalancedRequests(new Transition(next, [{ effect: 'send', to, message }]), context)
}

function reply(state: ClientsState, message: ReplyMessage) {
  const client = message.$call.replace(/#.*/, '')
  const { id, save }: Partial<Awaited> = JSON.parse(state.awaited.get(client) ?? '{}')
  if (id !== message.$call) return new Transition(state, [])
  const result = resultOf(message)
  const [response, completion] = [responseIn(result), httpCompletionOf(id, result)]
  const found = Object.entries(save!).flatMap(([name, part]): [string, string][] => {
    const value = completion.effect === 'ok' ? partOfResponse(response!, part) : undefined
    return value === undefined ? [] : [[`${client}.${name}`, JSON.stringify(value)]]
  })
  const next = state.deleteIn(['awaited', client]).update('saved', (saved) => saved.merge(found))
  const failure = completion.effect === 'ok' ? returnedFailureOf(encodeKernelValue(completion.value)) : undefined
  const results = failure !== undefined && { results: { returnedFailures: { [id]: failure }, routes: [] } }
  return Object.assign(new Transition(next, [completion]), results)
}

/** The first state of the node, with the values that `before` has saved for all clients. */
export const clientsStateWith = (shared: ReadonlyMap<string, Json>): ClientsState =>
  ClientsState({
    saved: ImmutableMap(Array.from(shared, ([name, value]) => [`${BEFORE}.${name}`, JSON.stringify(value)] as const)),
  })

export const clientsRoleOf = (lines: readonly string[]): ErasedRole => ({
  reliable: true,
  hidden: ['awaited'],
  init: () => ClientsState(),
  invoke: Object.fromEntries(lines.map((line) => [line, invoke])),
  receive: { reply },
})
