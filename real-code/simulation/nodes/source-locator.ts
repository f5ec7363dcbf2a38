/**
 * Relates the steps of a trace to the program's source. Searches capture no stacks, which are slow; the histories of a
 * trace are replayed once more with them.
 */
import { readFileSync } from 'node:fs'
import { relative, resolve, sep } from 'node:path'
import v8 from 'node:v8'
import { maskSource } from '../../../kernel/base/secrets/index.js'
import type { ServerTraffic } from '../../../kernel/index.js'
import { PROGRAM_FILE } from '../guest/environment/boundary.js'
import { packageOf } from '../sandbox/module-paths.js'
import type { Sandbox } from '../sandbox/sandbox.js'
import type { Located, NodeInput, NodeOutput, WireRequest, WireSegment } from '../wire.js'
import type { InputStep } from './input-step.js'
import type { ProgramState } from './node-state.js'
import type { LoadedProgram, NodeContext } from './program.js'
import { locateRequests } from './request-sites.js'
import { callText } from './values.js'

const LINE_WIDTH_MAX = 160
const WAITS_MAX = 3
/** Deep enough to reach the user's code through an ORM, a pool and a driver. */
const STACK_DEPTH = 60

/** A promise that is neither settled nor being reacted to. */
interface OpenPromise {
  /** The position in the history of the input that its chain of reactions goes back to. */
  readonly origin: number
  /** The line that created it, unless that is in a package. */
  readonly site: string | undefined
  readonly isReaction: boolean
}

interface SentRequest {
  readonly node: string
  readonly connection: string
  readonly bytes: string
}

export class SourceLocator {
  private readonly outputs = new WeakMap<InputStep, NodeOutput>()
  private readonly requestSites = new WeakMap<InputStep, ReturnType<typeof locateRequests>>()
  private readonly files = new Map<string, readonly string[]>()

  /** The names of files in descriptions start from `folder`. */
  constructor(
    private readonly program: LoadedProgram,
    private readonly sandbox: Sandbox,
    private readonly folder: string,
  ) {}

  /** The source of the timer that fired, and of each call that the transition sends. */
  describe(before: ProgramState, after: ProgramState, context: NodeContext): string[] {
    const [previous, step] = [before, after].map((state) => this.program.stepOf(state.step, context)) as [
      InputStep,
      InputStep,
    ]
    // A refusal applies to the first call only.
    const refusal = { isPending: before.isRefused && !after.isRefused }
    const exits = step.exit !== undefined && after.partsLeft === 0 && (step !== previous || before.partsLeft > 0)
    const exit = exits ? [`exits with ${step.exit}`] : []
    if (step === previous) return [...this.callsOf(step, before.partsLeft, after.partsLeft, refusal), ...exit]
    // The step of a service may be represented by one with another history.
    if (this.program.treeOf(context).isRepresentative(step)) return []
    const history = step.history()
    const earlier = history.includes(previous) ? history.slice(history.indexOf(previous), -1) : []
    const timer =
      step.facts.firedTimer !== undefined &&
      step.parent &&
      this.outputOf(step.parent).timers.find(({ id }) => id === step.facts.firedTimer)
    return [
      ...(previous.exit === undefined ? [] : ['starts again after its exit']),
      ...(!timer || timer.site === undefined ? [] : [`timer set at ${this.quote(timer)}`]),
      ...earlier.flatMap((each) =>
        this.callsOf(each, each === previous ? before.partsLeft : each.parts.length, 0, refusal),
      ),
      ...(step.input.includes('"refusesConnection":true') ? ['opens a connection, which is refused'] : []),
      ...this.callsOf(step, step.parts.length, after.partsLeft, refusal),
      ...(after.partsLeft === step.parts.length
        ? [`is about to call ${callText(step.parts[0]!.message as WireRequest)}`]
        : []),
      ...exit,
      ...(step.parent !== undefined && !exits && isSilent(before, after, step) ? [describeSilence(step)] : []),
    ]
  }

  /** What the program logs in a transition. Its inputs are found by repeating it, since a service's state may have another history. */
  logOf(after: ProgramState, context: NodeContext, repeat: () => unknown): string[] {
    const end = this.program.stepOf(after.step, context)
    const taken = this.program.treeOf(context).stepsTakenBy(repeat)
    const history = taken.find((step) => step === end || step.representative === end)?.history() ?? []
    if (history.length === 0) return []
    const outputs = this.replayWith({ keepsLogs: true }, history)
    return history.flatMap((step, i) => (taken.includes(step) ? (outputs[i]!.logged ?? []) : []))
  }

  /** The requests that the transition sends to real servers, in order. */
  trafficOf(before: ProgramState, after: ProgramState, context: NodeContext): ServerTraffic | undefined {
    const previous = this.program.stepOf(before.step, context)
    const history = this.program.stepOf(after.step, context).history()
    // A restart begins a new history.
    const steps = history.slice(Math.max(0, history.indexOf(previous)))
    const requests = steps.flatMap((step, i) => {
      const { length } = step.parts
      const from = step === previous ? length - before.partsLeft : 0
      return step.parts
        .slice(from, i === steps.length - 1 ? length - after.partsLeft : length)
        .flatMap(({ message, sendIndex }) => {
          if (message?.kind !== 'segment') return []
          const connection = `${context.self}/${message.connection}`
          return this.framesOfRequests(step, message, sendIndex!).map(([source]) => ({
            connection,
            ...(source !== undefined && { source: this.shown(source) }),
          }))
        })
    })
    return requests.length === 0 ? undefined : { requests }
  }

  /** The lines at which an operation is suspended, or without `slot` the start of the node. */
  describeWait(step: InputStep, slot?: number): string[] {
    const history = step.history()
    const inputs = history.map(({ input }) => JSON.parse(input) as NodeInput)
    const origin =
      slot === undefined ? 0 : inputs.findLastIndex((input) => input.kind === 'invoke' && input.id === slot)
    const own = this.openPromisesAfter(history).filter((open) => open.origin === origin && open.site !== undefined)
    const reactions = own.filter(({ isReaction }) => isReaction)
    const sites = new Set((reactions.length > 0 ? reactions : own.slice(-1)).map(({ site }) => site!))
    return [...sites].slice(0, WAITS_MAX).map((site) => this.quote({ frames: [site] }))
  }

  /** The line that made one of the requests of a step, with its text. */
  sourceOf(step: InputStep, request: WireRequest): string | undefined {
    const { sendIndex } = step.parts.find(({ message }) => message === request)!
    const located = this.outputOf(step).sends[sendIndex!] as Located
    return located.site && this.quote(located)
  }

  /** The user's line and the packages through which a node made a request to a server, outermost first. */
  callersOf({ node, connection, bytes }: SentRequest, context: NodeContext): string[] {
    const requestsOf = ({ parts }: InputStep) =>
      parts.flatMap(({ message }) =>
        message?.kind === 'segment' && message.connection === connection ? message.requests : [],
      )
    const step = this.program
      .treeOf(context)
      .search((each) => requestsOf(each).includes(bytes) && JSON.parse(each.history()[0]!.input).self === node)
    if (step === undefined) return []
    const requests = requestsOf(step)
    const sites = locateRequests(this.sandbox, step, () => this.callers()).get(connection)
    return [...(sites?.at(requests.indexOf(bytes) - requests.length) ?? [])]
  }

  /** Describes the calls among the parts that happen while the number of remaining parts falls from `from` to `to`. */
  private callsOf(step: InputStep, from: number, to: number, refusal: { isPending: boolean }): string[] {
    const { length } = step.parts
    return step.parts.slice(length - from, length - to).flatMap(({ message, sendIndex }) => {
      if (message?.kind === 'segment') return this.requestsOf(step, message, sendIndex!)
      if (message?.kind !== 'request') return []
      const located = this.outputOf(step).sends[sendIndex!] as Located | undefined
      const source = located?.site === undefined ? [] : [`at ${this.quote(located)}`]
      if (!refusal.isPending || message.id === undefined) return source
      refusal.isPending = false
      return [`calls ${callText(message)}, which is refused and never sent`, ...source]
    })
  }

  /** One line for each request that has a source. */
  private requestsOf(step: InputStep, segment: WireSegment, sendIndex: number): string[] {
    return this.framesOfRequests(step, segment, sendIndex).flatMap((frames) =>
      frames.length === 0 ? [] : `at ${this.quote({ frames: frames.slice(0, 1) })}`,
    )
  }

  private framesOfRequests(step: InputStep, segment: WireSegment, sendIndex: number): (readonly string[])[] {
    const { connection, requests } = segment
    if (requests.length === 0) return []
    if (!this.requestSites.has(step))
      this.requestSites.set(
        step,
        locateRequests(this.sandbox, step, () => this.userFrames()),
      )
    const fromHere = step.parts.flatMap(({ message, sendIndex: index }) =>
      message?.kind === 'segment' && message.connection === connection && index! >= sendIndex ? message.requests : [],
    )
    const sites = this.requestSites.get(step)!.get(connection)?.slice(-fromHere.length) ?? []
    // A request with a callback has no promise, but is often written while its caller is on the stack.
    const ofWrite = () => (this.outputOf(step).sends[sendIndex] as Located).frames ?? []
    return requests.map((_, i) => (sites[i]?.length ? sites[i] : i === 0 ? ofWrite() : []))
  }

  /** Prefers the line with the `await` to that of a helper which only passes the call on. */
  private quote({ frames = [] }: Located): string {
    const site = frames.find((frame) => /\bawait\b/.test(this.lineAt(frame))) ?? frames[0]!
    const text = maskSource(this.lineAt(site))
    if (text === '') return this.shown(site)
    const continues = text.length > LINE_WIDTH_MAX || /[([{,]$/.test(text)
    return `${this.shown(site)}: ${text.slice(0, LINE_WIDTH_MAX)}${continues ? '…' : ''}`
  }

  private shown(site: string): string {
    return relative(this.folder, resolve(this.sandbox.bundle.folder, site)).replaceAll(sep, '/')
  }

  private lineAt(site: string): string {
    const [, file = '', line] = /^(.*):(\d+)$/.exec(site) ?? []
    if (!this.files.has(file)) this.files.set(file, readLines(resolve(this.sandbox.bundle.folder, file)))
    return this.files.get(file)![Number(line) - 1]?.trim() ?? ''
  }

  private outputOf(step: InputStep): NodeOutput {
    if (!this.outputs.has(step)) {
      const history = step.history()
      for (const [i, output] of this.replayWith({ locates: true }, history).entries())
        this.outputs.set(history[i]!, output)
    }
    return this.outputs.get(step)!
  }

  /** Replays a history on a new node, whose start has these further fields. */
  private replayWith(fields: { locates: true } | { keepsLogs: true }, history: readonly InputStep[]): NodeOutput[] {
    const { sandbox } = this
    const inputs = history.map(({ input }, i) => (i > 0 ? input : JSON.stringify({ ...JSON.parse(input), ...fields })))
    return Array.from(sandbox.run(sandbox.create(), inputs), (text) => JSON.parse(text) as NodeOutput)
  }

  /** Replays a history, and follows each promise back to the input that caused it. In order of creation. */
  private openPromisesAfter(history: readonly InputStep[]): OpenPromise[] {
    const { sandbox } = this
    const instance = sandbox.create()
    const origins = new WeakMap<object, number>()
    const open = new Map<object, OpenPromise>()
    let origin = 0
    const stop = v8.promiseHooks.createHook({
      init: (promise, parent) => {
        origins.set(promise, origin)
        open.set(promise, { origin, site: this.currentSite(), isReaction: parent !== undefined })
      },
      before: (promise) => {
        origin = origins.get(promise) ?? origin
        open.delete(promise)
      },
      settled: (promise) => open.delete(promise),
    })
    try {
      for (const [i, { input }] of history.entries()) {
        origin = i
        sandbox.run(instance, [input])
      }
    } finally {
      stop()
    }
    return [...open.values()]
  }

  /** The program's innermost frame on the stack, unless it is in a package. */
  private currentSite(): string | undefined {
    const frame = programCallSites().find((site) => !site.isAsync())
    return frame && this.userLineOf(frame)
  }

  /** The lines outside packages on the stack, innermost first, including the callers that await it. */
  private userFrames(): string[] {
    return programCallSites().flatMap((site) => this.userLineOf(site) ?? [])
  }

  /** The innermost line of the user's code on the stack, if any, and then the packages that it called. */
  private callers(): string[] {
    const callers: string[] = []
    for (const site of programCallSites()) {
      const source = this.sandbox.locate(site.getLineNumber()!, site.getColumnNumber()!)
      if (source === undefined) continue
      const name = packageOf(source.file)
      callers.unshift(name ?? this.shown(`${source.file}:${source.line}`))
      if (name === undefined) break
    }
    return [...new Set(callers)]
  }

  private userLineOf(site: NodeJS.CallSite): string | undefined {
    const source = this.sandbox.locate(site.getLineNumber()!, site.getColumnNumber()!)
    return source === undefined || source.file.includes('node_modules/') ? undefined : `${source.file}:${source.line}`
  }
}

function programCallSites(): NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error
  Error.prepareStackTrace = (_, sites) => sites
  Error.stackTraceLimit = STACK_DEPTH
  const sites = new Error().stack as unknown as NodeJS.CallSite[] | string
  Object.assign(Error, { prepareStackTrace, stackTraceLimit })
  return typeof sites === 'object' ? sites.filter((site) => site.getFileName() === PROGRAM_FILE) : []
}

const isSilent = (before: ProgramState, after: ProgramState, { parts }: InputStep): boolean =>
  before.partsLeft === 0 &&
  parts.every(({ message, completion }) => message === undefined && completion === undefined) &&
  before.disk === after.disk &&
  before.show === after.show &&
  before.uncaught === after.uncaught

function describeSilence({ timers, parent }: InputStep): string {
  const started = timers.filter(({ id }) => !parent?.timers.some((timer) => timer.id === id))
  return started.length === 0 ? 'no visible effect' : `starts a timer of ${started[0]!.delayMs} ms`
}

function readLines(file: string): string[] {
  try {
    return readFileSync(file, 'utf8').split(/\r\n?|\n/)
  } catch {
    return [] // The file was removed after it was bundled; its name and the line number still help.
  }
}
