/** The runtime of one node: applies an input to the program and collects the output of the step. */
import type {
  Located,
  NodeInput,
  NodeMemory,
  NodeOutput,
  WireEffect,
  WireMessage,
  WireResult,
  WireSegment,
} from '../../wire.js'
import { decodeValue, type Encoded } from '../environment/codec.js'
import { type HttpRequestData, type HttpRequestLine, isHttpDisconnect } from '../environment/http-message.js'
import { callMethod, encodeOrRefuse, loadProgram, methodNamesOf } from '../environment/node-support.js'
import type {
  ClientConnection,
  ConnectionListener,
  HttpCall,
  HttpProgressListener,
  ServerNode,
  SteppedNode,
  TimerRequest,
} from '../environment/port.js'
import { createRandomStream } from '../environment/random.js'
import { refuseUse } from '../environment/refusals.js'
import { type ModuleScope, type ProgramExports, running } from '../environment/running.js'
import { captureFrames, siteOfError } from '../environment/stack.js'
import { StepChoices } from './choices.js'
import { NodeClock } from './clock.js'
import { SimulatedConnection } from './connections.js'
import { DefectDetector } from './defects.js'
import { DriverTimers } from './driver-timers.js'
import { resolveHostOf } from './hosts.js'
import { HttpListeners } from './http-listeners.js'
import { httpReplyOf } from './http-replies.js'
import { IncomingCalls } from './incoming-calls.js'
import { createLockClient } from './lock-client.js'
import { OutgoingCalls } from './outgoing-calls.js'
import { OutputLog } from './output-log.js'
import { PendingStart } from './pending-start.js'
import { PollTimers } from './poll-timers.js'
import { describeProgramError, encodeOperationError } from './thrown.js'
import { TimerQueue } from './timer-queue.js'

type StartInput = Extract<NodeInput, { kind: 'start' }>

export class NodeRuntime implements SteppedNode {
  http!: HttpListeners
  private started!: StartInput
  private starting: PendingStart | undefined
  /** The output of the step up to the call of `process.exit`. */
  private finalOutput: string | undefined
  private scope!: ModuleScope
  private clock!: NodeClock
  private timers!: TimerQueue
  private random!: () => number
  private seed: number | undefined
  private methods: object = {}
  private disk: unknown
  private context: { disk: unknown; show: unknown } | undefined
  private readonly show = {}
  private calls!: OutgoingCalls
  private incoming!: IncomingCalls
  private polls: PollTimers | undefined
  private drawCount = 0
  private readonly connections = new Map<string, SimulatedConnection>()
  private connectionCount = 0
  private drivers: DriverTimers | undefined
  private log = new OutputLog()
  private choices = new StepChoices()
  private readonly defects = new DefectDetector((error) => this.reportUncaught(error))
  private readonly functions = {
    call: (to: string, method: string, ...args: unknown[]) => this.calls.call(to, method, args),
    send: (to: string, method: string, ...args: unknown[]) => void this.post(to, method, args),
    choose: (label: string, options: readonly unknown[]) => this.choices.choose(label, options),
  }

  begin(text: string): void {
    const input = JSON.parse(text) as NodeInput
    if (this.finalOutput !== undefined) return
    this.log = new OutputLog()
    this.choices = new StepChoices(input.picks)
    if (input.kind === 'start') this.prepare(input)
    if (input.kind === 'start' || input.seed !== this.seed) this.reseed(input.seed)
    this.clock.beginStep(input.now, input.aheadMs)
    this.calls.beginStep()
    this.timers.areTimersNext = input.kind === 'start'
    this.log.refusesConnection = input.refusesConnection
    if (this.drivers !== undefined) this.drivers.isRecovering = input.kind === 'reset' || 'isLast' in input
    this.apply(input)
  }

  end(exit?: string): string {
    if (this.finalOutput !== undefined) return this.finalOutput
    const { sends, completions, effects, methods, uncaught, httpReplies, drawsRandom } = this.log
    const { disk, show } = this.snapshot()
    const differs = (a: Encoded, b: Encoded) => JSON.stringify(a) !== JSON.stringify(b)
    const connections = Array.from(this.connections.values(), (connection) => connection.describe())
    const awaitsServer = connections.some(({ unanswered }) => unanswered > 0)
    const timers = this.timers.list(
      this.incoming.pendingCount > 0 && this.calls.pendingCount === 0 && !awaitsServer,
      awaitsServer,
    )
    const isAtRest = this.incoming.pendingCount + this.calls.pendingCount + timers.timers.length === 0 && !awaitsServer
    const output: NodeOutput = {
      sends,
      completions,
      effects: effects.map((effect) => ({
        list: effect.list,
        ...(differs(effect.disk, disk) && { disk: effect.disk }),
        ...(differs(effect.show, show) && { show: effect.show }),
      })),
      ...timers,
      connections: connections.length === 0 ? undefined : connections,
      opensConnection: this.log.opensConnection,
      disk,
      show,
      methods,
      starting: this.starting?.describe(this.http.ports),
      exit,
      uncaught,
      logged: this.started.keepsLogs ? this.log.logged : undefined,
      defect: this.defects.endStep([sends, completions, disk, show], isAtRest),
      httpReplies: httpReplies.length === 0 ? undefined : httpReplies,
      choices: this.choices.made.length === 0 ? undefined : this.choices.made,
      resumeMs: this.clock.resumeMs,
      readsClock: this.clock.wasRead || undefined,
      drawsRandom,
    }
    return JSON.stringify(output)
  }

  memory(): NodeMemory {
    return {
      // A server's handlers cannot be reached from here. No memory that holds a promise is compared.
      roots: [this.methods, this.disk, this.show, ...(this.http.hasServer || this.starting ? [Promise.resolve()] : [])],
      constants: Object.values(this.functions),
      counters: `${this.calls.count} ${this.drawCount} ${this.timers.lastId} ${this.clock}${this.connectionCount === 0 ? '' : ` ${this.connectionCount}`}`,
      changesBuiltIns: this.scope.changes.length > 0,
      ownGlobals: [...this.scope.modules.keys()].flatMap((key) => /^globalThis\.(.*)/.exec(key)?.[1] ?? []),
    }
  }

  now(): number {
    return this.clock.wall()
  }

  uptime(): number {
    return this.clock.uptime()
  }

  setTimer(request: TimerRequest): number {
    return this.timers.arm(request, this.locate())
  }

  clearTimer(id: number): void {
    this.timers.clear(id)
  }

  randomUint32(): number {
    this.log.drawsRandom = true
    this.drawCount++
    return this.started.isMirrored ? ~this.random() >>> 0 : this.random()
  }

  addresses(): string[] {
    return Object.values(this.started.nodes).flat()
  }

  resolveHost(host: string, port: number): string | undefined {
    return resolveHostOf(this.started, this.http.ports, host, port)
  }

  exit(call: string): never {
    const error = new Error(call)
    const site = siteOfError(error)
    this.calls.retractUnwritten()
    this.finalOutput = this.end(site === undefined ? error.message : `${error.message} (${site})`)
    throw error
  }

  request(to: string, request: HttpRequestData, onProgress: HttpProgressListener): HttpCall {
    return this.calls.request(to, request, onProgress)
  }

  servers(): ServerNode[] {
    const { servers = {}, nodes } = this.started
    return Object.entries(servers)
      .flatMap(([role, endpoint]) => nodes[role]!.map((node) => ({ node, ...endpoint })))
      .map((server, i) => ({ ...server, ip: `10.0.0.${i + 1}` }))
  }

  delaysConnections(): boolean {
    return this.started.driverTimers === true
  }

  connect(to: string, address: string, listener: ConnectionListener): ClientConnection | undefined {
    const { log, drivers, connections } = this
    const isRefused = log.refusesConnection && !log.opensConnection
    log.opensConnection = true
    drivers?.noteConnection()
    if (isRefused && drivers !== undefined) drivers.isRecovering = true
    if (isRefused) return undefined
    const id = `${this.started.life}.${++this.connectionCount}`
    const outlet = {
      emit: (segment: WireSegment) => this.emit(Object.assign(segment, this.locate())),
      isLatest: (segment: WireSegment) => this.isLatestEffect(segment),
    }
    connections.set(id, new SimulatedConnection(id, to, address, listener, outlet, () => connections.delete(id)))
    return connections.get(id)
  }

  reportUncaught(error: unknown): void {
    this.log.uncaught ??= { message: describeProgramError(error), site: siteOfError(error) }
  }

  reportCaught(error: unknown, by: 'clause' | 'handler'): void {
    this.starting?.noteCaught(error, by)
    this.defects.noteCaught(error, by)
  }

  reportLogged(value: unknown, isErrorLevel: boolean): void {
    this.starting?.noteLogged(value, isErrorLevel)
    this.defects.inspectLogged(value, isErrorLevel)
  }

  keepLog(format: () => string): void {
    if (this.started.keepsLogs) this.log.logged.push(format())
  }

  reportReply(request: HttpRequestLine, status: number | undefined, text: string, router?: object | string): void {
    if (!('isOperation' in request)) this.log.httpReplies.push(httpReplyOf(request, status, text, router))
    if (status !== undefined) this.defects.inspectStatus(status)
  }

  private apply(input: NodeInput): void {
    switch (input.kind) {
      case 'start':
        this.start(input)
        break
      case 'invoke':
        this.incoming.serve(input, encodeOperationError, (result) => {
          this.noteEffect('completions')
          this.log.completions.push({ id: input.id, result })
        })
        break
      case 'request':
        this.receive(input)
        break
      case 'reply':
        this.polls?.noteReply(input.id, input.result)
        this.calls.receive(input.id, input.result)
        break
      case 'timer':
        this.timers.fire(input.id)
        break
      default:
        this.connections.get(input.connection)?.apply(input)
    }
  }

  private prepare(input: StartInput): void {
    this.started = input
    this.scope = running.scope
    this.clock = new NodeClock(input.tickMs, input.resumeMs)
    if (input.servers !== undefined && !input.driverTimers) this.drivers = new DriverTimers()
    this.timers = new TimerQueue(this.clock, this.drivers)
    this.disk = decodeValue(input.disk)
    this.calls = new OutgoingCalls(input.life, (...call) => this.post(...call))
    this.polls =
      input.logs &&
      new PollTimers({
        logs: input.logs.flatMap((role) => input.nodes[role]!),
        hasTicks: input.tickMs !== undefined,
        setTimer: (request) => this.setTimer(request),
        clearTimer: (handle) => this.clearTimer(handle),
        send: this.functions.send,
      })
    this.http = new HttpListeners(input.process?.port, () => input.process && this.finishStart(['fetch']))
    this.incoming = new IncomingCalls({
      self: input.self,
      http: this.http,
      defects: this.defects,
      methods: () => this.methods,
      whenStarted: (action) => this.whenStarted(action),
      reportReply: (...reply) => this.reportReply(...reply),
    })
  }

  private reseed(seed: number | undefined): void {
    const { self, life, stream } = this.started
    const name = stream === undefined ? self : `${self}#${stream}`
    this.seed = seed
    // The seed includes the life, or a restarted node would draw the same UUIDs again.
    this.random = createRandomStream(`${name}/${life}${seed === undefined ? '' : `/${seed}`}`)
  }

  private start(input: StartInput): void {
    if (input.process !== undefined) this.starting = new PendingStart()
    const program = loadProgram()
    if (input.process !== undefined) return
    if (program instanceof Promise) {
      this.starting = new PendingStart()
      program.then((loaded) => this.createRole(loaded, input))
    } else this.createRole(program, input)
  }

  private finishStart(methods: string[]): void {
    this.log.methods = methods
    this.starting?.finish()
    this.starting = undefined
  }

  private whenStarted(action: () => void): void {
    if (this.starting === undefined) action()
    else this.starting.defer(action)
  }

  private createRole(program: ProgramExports, { role, self, nodes, config, isLock }: StartInput): void {
    const name = isLock ? 'connect' : role
    const create = program[name]
    if (typeof create !== 'function') throw new TypeError(`the program exports no function named ${name}`)
    const { disk, show, functions } = this
    const context = { self, nodes, config: decodeValue(config), disk, show, ...functions }
    this.context = context
    const methods: unknown = isLock ? createLockClient(create as never, context as never) : create(context)
    if (methods instanceof Promise) {
      this.starting ??= new PendingStart()
      methods.then((resolved) => this.publish(resolved))
    } else this.publish(methods)
  }

  private publish(methods: unknown): void {
    // A role that only runs in the background returns nothing.
    this.methods = methods ?? {}
    this.finishStart([...new Set([...methodNamesOf(this.methods), ...(this.http.hasServer ? ['fetch'] : [])])])
  }

  private receive({ id, from, method, args }: Extract<NodeInput, { kind: 'request' }>): void {
    if (id === undefined) {
      if (isHttpDisconnect(args[0])) this.incoming.disconnect(args[0].call)
      else this.whenStarted(() => callMethod(this.methods, method, args.map(decodeValue)))
      return
    }
    let last: WireMessage | undefined
    const answer = (result: WireResult): void => {
      // Each result includes the provisional one before it, which matters only if another effect lies between them.
      if (last !== undefined && this.isLatestEffect(last)) this.log.retract(last)
      last = { kind: 'reply', to: from, id, result }
      this.emit(last)
    }
    this.incoming.serve({ id, method, args }, encodeOrRefuse, answer)
  }

  private post(to: string, method: string, args: readonly unknown[], id?: string): () => boolean {
    const encoded = args.map((arg, i) => encodeOrRefuse(arg, `${method}.args[${i}]`))
    const message: WireMessage = { kind: 'request', to, ...(id && { id }), method, args: encoded, ...this.locate() }
    this.emit(message)
    if (id !== undefined) this.polls?.noteCall(to, method, encoded, id)
    return () => this.log.retract(message)
  }

  private emit(message: WireMessage): void {
    this.noteEffect('sends')
    this.log.sends.push(message)
  }

  private isLatestEffect(message: WireMessage): boolean {
    const effect = this.log.effects.at(-1)
    if (effect?.list !== 'sends' || this.log.sends.at(-1) !== message) return false
    return JSON.stringify(effect.disk) === JSON.stringify(this.snapshot().disk)
  }

  /** Records the disk as a crash right after the effect would leave it. */
  private noteEffect(list: WireEffect['list']): void {
    this.log.effects.push({ list, ...this.snapshot() })
  }

  private snapshot(): { disk: Encoded; show: Encoded } {
    for (const field of ['disk', 'show'] as const)
      if (this.context !== undefined && this.context[field] !== this[field])
        refuseUse(`${field} cannot be replaced; assign to its fields, as in ${field}.total = 1`)
    return { disk: encodeOrRefuse(this.disk, 'disk'), show: encodeOrRefuse(this.show, 'show') }
  }

  private locate(): Located | undefined {
    if (this.started.locates === false) return undefined
    const frames = captureFrames().flatMap(({ file, line }) =>
      file.includes('node_modules/') ? [] : `${file}:${line}`,
    )
    return { site: frames[0], frames }
  }
}
