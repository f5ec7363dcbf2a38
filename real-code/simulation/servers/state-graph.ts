/**
 * The known states of a real server, and the steps between them. A server cannot be copied, so to take a new step from
 * a state, it is reset and the inputs that first led there are replayed. Every replay is compared with the recording.
 */
import { hash } from 'node:crypto'
import { KernelBug } from '../../../kernel/index.js'
import type {
  RecordedStep,
  ServerContents,
  ServerEvent,
  ServerInput,
  ServerRecords,
  ServerSpec,
  ServerStep,
} from './driver.js'
import { ServerThread, TransientServerError } from './server-thread.js'
import type { ServerJob, ServerStart } from './thread-protocol.js'

/**
 * A step that ends a run, or leads to a known state, is never part of a replay. So a step with a reply that is new is
 * replayed at once: each of the first ones, and then one in `VERIFIED_INTERVAL`.
 */
const VERIFIED_FIRST = 200
const VERIFIED_INTERVAL = 16
/** A replay checks all its steps, so after a long run it is due only once this many new replies have paid for them. */
const STEPS_PER_REPLY = 2
const SHORT_RUN_STEPS = 30

const ATTEMPTS_MAX = 8

const TEXT_PER_STEP = 5_000

export interface ServerEdge extends RecordedStep {
  readonly from: ServerVertex
  readonly to: ServerVertex
}

export interface ServerVertex {
  /** Depends only on the fingerprint or the inputs, so it is the same in every thread. */
  readonly key: string
  /** Identifies the state without the local requests in `locals`. */
  readonly shared: string
  /** For each connection, the local requests since its last other input. Their order among connections is irrelevant. */
  readonly locals: Readonly<Record<string, string>>
  /** The results of `watch`, as JSON text. */
  readonly data: string
  readonly actions: ServerStep['actions']
  /** The step that first led here. Absent in the initial state. */
  via?: ServerEdge
}

export class ServerGraph {
  readonly initial: ServerVertex
  readonly version: string
  readonly assumptions: readonly string[]
  private readonly vertices = new Map<string, ServerVertex>()
  private readonly edges = new Map<string, ServerEdge>()
  /** The text behind each key, to rule out collisions. */
  private readonly texts = new Map<string, string>()
  private readonly replies = new Set<string>()
  private readonly records = new Map<ServerVertex, ServerRecords>()
  /** Most states differ only in their connections, and share their records. */
  private readonly recordsByText = new Map<string, ServerRecords>()
  private textLength = 0
  private unverifiedReplies = 0
  private readonly threadId: string

  constructor(
    private readonly spec: ServerSpec,
    private readonly node: string,
  ) {
    this.threadId = `${node} ${hash('sha256', JSON.stringify(spec))}`
    const { version, initial } = this.thread().perform<ServerStart>({ resets: false, replays: [], task: 'start' }, node)
    const key = this.keyOf(`=${initial.fingerprint ?? ''}`)
    this.initial = { key, shared: key, locals: {}, data: JSON.stringify(initial.data ?? {}), actions: initial.actions }
    this.vertices.set(key, this.initial)
    this.version = version
    this.assumptions = initial.assumptions ?? []
  }

  /** In steps. Large fingerprints and replies count as several, so that a limit on the size bounds the memory. */
  get size(): number {
    return this.edges.size + Math.floor(this.textLength / TEXT_PER_STEP)
  }

  vertexOf(key: string): ServerVertex {
    const vertex = this.vertices.get(key)
    if (vertex === undefined) throw new KernelBug('a state of a server was used outside its system')
    return vertex
  }

  /** Returns the step for an event. The time distinguishes steps only if they read the clock. */
  follow(from: ServerVertex, event: ServerEvent, readClock: () => number): ServerEdge {
    const timeless = JSON.stringify(event)
    const anyTime = this.edges.get(from.key + timeless)
    if (anyTime !== undefined) return anyTime
    const nowMs = readClock()
    const timed = `${timeless}${nowMs}`
    const known = this.edges.get(from.key + timed)
    if (known !== undefined) return known
    const input: ServerInput = { ...event, nowMs }
    const thread = this.thread()
    const full = this.performAt<ServerStep>(thread, from, { input, origin: from.key + timed })
    if (this.needsVerification(from, full)) this.performAt(thread, from, 'none', { input, step: full })
    const inputText = full.readsClock ? timed : timeless
    const to = this.successorOf(from, event, inputText, full)
    const { data: _, fingerprint: __, ...step } = full
    const edge: ServerEdge = { from, to, input, step }
    if (to !== this.initial) to.via ??= edge
    this.edges.set(from.key + inputText, edge)
    this.textLength += step.outputs.reduce((sum, { bytes }) => sum + bytes.length, inputText.length)
    thread.position = to.key
    return edge
  }

  contentsAt(vertex: ServerVertex): ServerContents {
    return this.readAt(vertex, 'contents')
  }

  recordsAt(vertex: ServerVertex): ServerRecords {
    if (!this.records.has(vertex)) {
      const text = JSON.stringify(this.readAt(vertex, 'records'))
      if (!this.recordsByText.has(text)) this.textLength += text.length
      this.records.set(
        vertex,
        this.recordsByText.getOrInsertComputed(text, () => JSON.parse(text)),
      )
    }
    return this.records.get(vertex)!
  }

  private readAt<Result>(vertex: ServerVertex, task: 'contents' | 'records'): Result {
    const thread = this.thread()
    const result = this.performAt<Result>(thread, vertex, task)
    thread.position = vertex.key
    return result
  }

  private thread(): ServerThread {
    return ServerThread.of(this.spec, this.threadId)
  }

  private needsVerification(from: ServerVertex, { outputs }: ServerStep): boolean {
    const { replies } = this
    const knownCount = replies.size
    for (const { bytes } of outputs) replies.add(bytes)
    if (replies.size === knownCount) return false
    this.unverifiedReplies++
    if (knownCount >= VERIFIED_FIRST && replies.size % VERIFIED_INTERVAL !== 0) return false
    let length = 0
    for (let vertex = from; vertex.via !== undefined; vertex = vertex.via.from) length++
    if (length > SHORT_RUN_STEPS && length > this.unverifiedReplies * STEPS_PER_REPLY) return false
    this.unverifiedReplies = 0
    return true
  }

  /** `last` is replayed after the steps that lead to `vertex`. */
  private performAt<Result>(
    thread: ServerThread,
    vertex: ServerVertex,
    task: ServerJob['task'],
    last?: RecordedStep,
    attempt = 1,
  ): Result {
    const replays: RecordedStep[] = last === undefined ? [] : [last]
    let start = vertex
    for (; start.key !== thread.position && start.via !== undefined; start = start.via.from)
      replays.push({ input: start.via.input, step: start.via.step, key: start.key })
    const resets = start.key !== thread.position
    thread.position = undefined
    try {
      return thread.perform<Result>({ resets, replays: replays.reverse(), task }, this.node)
    } catch (error) {
      if (!(error instanceof TransientServerError) || attempt === ATTEMPTS_MAX) throw error
      return this.performAt(thread, vertex, task, last, attempt + 1)
    }
  }

  private successorOf(from: ServerVertex, event: ServerEvent, inputText: string, step: ServerStep): ServerVertex {
    const { shared, locals } = this.identityAfter(from, event, inputText, step)
    const entries = Object.entries(locals).sort(([a], [b]) => (a < b ? -1 : 1))
    const key = entries.length === 0 ? shared : this.keyOf(`+${shared}${JSON.stringify(entries)}`)
    const data = step.data === undefined ? from.data : JSON.stringify({ ...JSON.parse(from.data), ...step.data })
    if (!this.vertices.has(key)) this.vertices.set(key, { key, shared, locals, data, actions: step.actions })
    return this.vertices.get(key)!
  }

  private identityAfter(
    { shared, locals }: ServerVertex,
    event: ServerEvent,
    inputText: string,
    { fingerprint, isLocal }: ServerStep,
  ): Pick<ServerVertex, 'shared' | 'locals'> {
    if (fingerprint !== undefined) return { shared: this.keyOf(`=${fingerprint}`), locals: {} }
    if (isLocal && event.kind === 'request') {
      const own = this.keyOf(`.${locals[event.connection] ?? ''} ${inputText}`)
      return { shared, locals: { ...locals, [event.connection]: own } }
    }
    const involved = event.kind === 'request' ? [event.connection] : event.kind === 'close' ? event.connections : []
    return {
      shared: this.keyOf(`>${shared} ${involved.map((name) => locals[name] ?? '')} ${inputText}`),
      locals: Object.fromEntries(Object.entries(locals).filter(([name]) => !involved.includes(name))),
    }
  }

  private keyOf(text: string): string {
    const key = hash('sha256', text, 'base64url').slice(0, 20)
    if (!this.texts.has(key)) {
      this.texts.set(key, text)
      this.textLength += text.length
    } else if (this.texts.get(key) !== text) throw new KernelBug(`two states of a server have the digest ${key}`)
    return key
  }
}
