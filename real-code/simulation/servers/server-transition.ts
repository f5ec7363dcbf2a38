/** Builds one kernel transition of a node that is a real server. It takes at most one step of the server. */
import { fromJS, Map as ImmutableMap, Record } from 'immutable'
import { type ErasedEffect, Transition } from '../../../kernel/index.js'
import { type RequestSegment, type ResetMessage, type ResponseSegment, resequence } from '../nodes/segments.js'
import { ConnectionTable, NO_CONNECTIONS, splitConnectionName } from './connections.js'
import type { ServerEvent } from './driver.js'
import type { ServerEdge, ServerGraph, ServerVertex } from './state-graph.js'

/** The one kernel timer of a server. It is set while one of its actions is a timeout. */
export const SERVER_TIMER = 'timeout'

export const ServerState = Record({
  data: ImmutableMap<unknown, unknown>(),
  /** The key of the server's state in its graph. */
  vertex: '',
  connections: NO_CONNECTIONS,
})
export type ServerState = ReturnType<typeof ServerState>

export const isServerState = (state: unknown): state is ServerState =>
  Record.isRecord(state) && state.has('vertex' as never) && state.has('connections' as never)

/** What the operating system of a crashed client does for it: it closes the connections of that life. */
export interface CrashNotice {
  readonly type: 'disconnect'
  readonly $life: number
}

export type ServerMessage = (RequestSegment | ResetMessage | CrashNotice) & { readonly from: string }

export class ServerTransition {
  /** The step of the server, once one is taken. */
  edge: ServerEdge | undefined
  private readonly table: ConnectionTable
  private readonly effects: ErasedEffect[] = []
  private readonly before: ServerVertex

  constructor(
    private readonly graph: ServerGraph,
    private readonly state: ServerState,
    private readonly nowMs: () => number,
    /** The time of a request that runs later than the start of its tick. */
    private readonly atMs?: number,
  ) {
    this.table = new ConnectionTable(state.connections)
    this.before = graph.vertexOf(state.vertex)
  }

  receive(message: ServerMessage): this {
    if (message.type === 'disconnect') return this.close(this.table.closeLife(`${message.from}/${message.$life}`))
    const name = `${message.from}/${message.$connection}`
    if (message.type === 'reset') return this.close(this.table.open(name) === undefined ? [] : [name])
    const connection = this.table.open(name)
    if (connection === undefined) return this
    const wasReady = this.table.isReady(name)
    const { ready, inbox } = resequence(connection.inbox, message)
    connection.inbox = inbox
    for (const { $requests, $opening, $end } of ready) {
      connection.queue.push(...$requests)
      connection.opening ??= $opening
      connection.isEnding ||= $end === true
    }
    return !wasReady && this.table.isReady(name) ? this.serve(name) : this
  }

  /** Starts the next request of a connection that is ready. */
  serve(name: string): this {
    const connection = this.table.get(name)!
    const { opening, queue, sentCount } = connection
    const bytes = queue.shift()
    if (bytes === undefined) {
      if (connection.isBusy) this.respond(name, { $sequence: sentCount, $bytes: '', $answers: 0, $end: true })
      return this.close([name])
    }
    connection.isBusy = true
    delete connection.opening
    const { atMs } = this
    return this.take({
      kind: 'request',
      connection: name,
      bytes,
      ...(opening !== undefined && { opening }),
      ...(atMs !== undefined && { atMs }),
    })
  }

  act(id: string): this {
    return this.take({ kind: 'action', id })
  }

  finish(): Transition<ServerState> {
    const { state, before } = this
    const after = this.edge?.to ?? before
    const data = after.data === before.data ? state.data : (fromJS(JSON.parse(after.data)) as ServerState['data'])
    const hasTimeout = after.actions.some(({ dueMs }) => dueMs !== undefined)
    return new Transition(ServerState({ data, vertex: after.key, connections: this.table.toString() }), [
      ...this.effects,
      { effect: hasTimeout ? 'set-timer' : 'cancel-timer', timer: SERVER_TIMER },
    ])
  }

  private close(connections: readonly string[]): this {
    for (const name of connections) this.table.close(name)
    return connections.length === 0 ? this : this.take({ kind: 'close', connections })
  }

  private take(event: ServerEvent): this {
    this.edge = this.graph.follow(this.before, event, this.nowMs)
    for (const { connection: name, bytes, isReply, closes } of this.edge.step.outputs) {
      const connection = this.table.get(name)
      if (connection === undefined) continue
      connection.isBusy &&= !isReply
      const end = closes && { $end: true as const }
      this.respond(name, { $sequence: connection.sentCount++, $bytes: bytes, $answers: isReply ? 1 : 0, ...end })
      if (closes) this.table.close(name)
    }
    return this
  }

  private respond(name: string, fields: Omit<ResponseSegment, 'type' | '$connection'>): void {
    const { node, id } = splitConnectionName(name)
    const message: ResponseSegment = { type: 'response', $connection: id, ...fields }
    this.effects.push({ effect: 'send', to: node, message })
  }
}
