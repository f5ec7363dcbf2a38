/**
 * Collects a model's source for its pages: the functions that each step called, and the handlers of other steps and
 * variants.
 */

import { callAt } from '../../../explore/index.js'
import { type AnyFunction, type AnyProtocol, modelKind, protocolName, type Run } from '../../../kernel/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { replayOnModel } from '../../../runner/replay/index.js'
import { systemOf, type Trace } from '../../../traces/index.js'
import { escapeInvisible } from '../../../traces/render/index.js'
import {
  codePieces,
  type MissingSource,
  type ReportSources,
  type SourceFunction,
} from '../../../traces/report/index.js'
import { type Inspector, type Span, withInspector } from './inspector.js'
import { FunctionOrigins } from './origins.js'
import { programExcerptsOf } from './program-excerpts.js'

export interface ModelWithFile {
  /** Absolute path; null for a built-in protocol. */
  readonly file: string | null
  readonly protocol: AnyProtocol
  readonly suite: Suite
}

/**
 * Maximum characters of source per page, about a quarter of that after compression. Handlers that ran have priority.
 */
const LENGTH_MAX = 160_000
/** Maximum number of calls to profile. Each takes a few milliseconds. */
const CALLS_MAX = 300

/** Functions are located with V8's inspector, and Bun has another engine. */
export const CAN_LOCATE_SOURCE = !('bun' in process.versions)

/** `run` is a run of the protocol. Without one, only the handlers are collected. */
export function sourcesOf(model: ModelWithFile, config: object, run?: Run): ReportSources | undefined {
  const { runtime } = model.protocol.definition
  if (runtime !== undefined && run !== undefined) return programExcerptsOf(run, runtime.sourceFolder)
  if (!CAN_LOCATE_SOURCE) return undefined
  return withInspector((inspector) =>
    new SourceCollector(inspector, new FunctionOrigins(model.file)).of(model, config, run),
  )
}

export const protocolOfVariant = ({ protocol, variants }: Suite, variant: string | null): AnyProtocol =>
  [protocol, ...variants.map((bug) => bug.protocol)].find((each) => each.variant === variant) ?? protocol

export function sourcesOfTrace(
  trace: Trace,
  { suite, file }: Pick<ModelWithFile, 'suite' | 'file'>,
): ReportSources | undefined {
  const protocol = protocolOfVariant(suite, trace.variant)
  const system = systemOf(trace, protocol)
  return sourcesOf({ file, suite, protocol }, system.cluster.config, replayOnModel(system, trace, 'the trace'))
}

type FunctionSource = SourceFunction | MissingSource

class SourceCollector {
  readonly #functions: FunctionSource[] = []
  readonly #indices = new Map<string, number>()
  readonly #calls: (readonly number[])[] = []
  readonly #omitted = new Set<string>()
  #length = 0

  constructor(
    readonly inspector: Inspector,
    readonly origins: FunctionOrigins,
  ) {}

  of({ protocol, suite }: ModelWithFile, config: object, run: Run | undefined): ReportSources {
    const base = suite.protocol
    const own = modelKind(protocol).functions(protocol, config)
    const steps = run === undefined ? [] : this.#stepsOf(run, own)
    const handlers = modelKind(base).functions(base, config)
    const variants = [...new Set([protocol, ...suite.variants.map((bug) => bug.protocol)])].filter(
      (one) => one !== base,
    )
    const replaced = variants.map((variant) => [variant, this.#replacedBy(variant, handlers, config)] as const)
    const isShown = (name: string) =>
      !name.startsWith('rules.') || replaced.some(([, functions]) => functions.has(name))
    // Add the protocol that was violated first, so that the size limit cannot exclude it.
    const targets = [
      ...replaced.slice(0, protocol === base ? 0 : 1),
      [base, new Map([...handlers].filter(([name]) => isShown(name)))] as const,
      ...replaced.slice(protocol === base ? 0 : 1),
    ].map(([one, functions]) => [nameOf(one), this.#indicesByName(functions)] as const)
    const values = variants.flatMap((variant) => {
      const words = describeReplacedValue(variant, base)
      return words === undefined ? [] : [[nameOf(variant), words] as const]
    })
    return {
      functions: this.#functions,
      base: nameOf(base),
      targets: Object.fromEntries(targets),
      values: Object.fromEntries(values),
      steps,
      calls: this.#calls,
      ...(this.#omitted.size === 0
        ? {}
        : { missing: `To limit the page size, this omits the source of ${[...this.#omitted].join(', ')}.` }),
    }
  }

  #replacedBy(variant: AnyProtocol, base: ReadonlyMap<string, AnyFunction>, config: object) {
    return new Map(
      [...modelKind(variant).functions(variant, config)].filter(([name, given]) => base.get(name) !== given),
    )
  }

  #indicesByName(functions: ReadonlyMap<string, AnyFunction>): Record<string, number> {
    const spans = this.inspector.spansOf([...functions.values()])
    const entries = [...functions.keys()].flatMap((name, i) => {
      const index = this.#add(this.origins.of(spans[i]))
      if (index < 0) this.#omitted.add(name)
      return index < 0 ? [] : [[name, index] as const]
    })
    return Object.fromEntries(entries)
  }

  /** Adds a function and returns its index, or -1 if it would exceed the size limit. */
  #add(shown: FunctionSource): number {
    const key = JSON.stringify(shown)
    const known = this.#indices.get(key)
    if (known !== undefined) return known
    if (this.#length + key.length > LENGTH_MAX) return -1
    this.#length += key.length
    this.#indices.set(key, this.#functions.length)
    return this.#functions.push(shown) - 1
  }

  /** Returns, for each step, the index in `#calls` of the functions that its handler called. */
  #stepsOf(run: Run, handlers: ReadonlyMap<string, AnyFunction>): number[] {
    const steps = run.choices.map((_, at) => callAt(run, at))
    const calls = [...new Map(steps.flatMap((call) => (call === undefined ? [] : [[call.reaction, call] as const])))]
    const profiled = calls.slice(0, CALLS_MAX).map(([, call]) => call)
    const names = [...new Set(profiled.map(({ name }) => name))].filter((name) => handlers.has(name))
    const found = this.inspector.spansOf(names.map((name) => handlers.get(name)!))
    const spans = new Map(names.map((name, i) => [name, found[i]]))
    // Add the handlers first, because the size limit may exclude later functions.
    for (const span of found) this.#add(this.origins.of(span))
    const ran = this.inspector.functionsRunBy(profiled.map(({ repeat }) => repeat))
    const indices = new Map(
      profiled.map(({ reaction, name }, i) => [reaction, this.#addCalls(ran[i]!, spans.get(name))]),
    )
    return steps.map((call) => (call === undefined ? -1 : (indices.get(call.reaction) ?? -1)))
  }

  #addCalls(ran: readonly Span[], handler: Span | undefined): number {
    const helpers = ran.filter((span) => handler === undefined || !isInside(span, handler))
    const outermost = helpers.filter((span) => !helpers.some((other) => other !== span && isInside(span, other)))
    const shown = outermost.flatMap((span) => this.origins.modelSourceOf(span) ?? [])
    const first = handler === undefined ? undefined : this.origins.of(handler)
    const indices = sortByMention(first, shown).map((each) => this.#add(each))
    const called = [...new Set(indices)].filter((index) => index >= 0)
    const index = this.#calls.findIndex((each) => each.join() === called.join())
    return index >= 0 ? index : this.#calls.push(called) - 1
  }
}

const nameOf = (protocol: AnyProtocol): string => escapeInvisible(protocolName(protocol))

const isInside = (span: Span, other: Span): boolean =>
  span.script === other.script && span.start >= other.start && span.end <= other.end

const identifierCache = new WeakMap<FunctionSource, ReadonlySet<string>>()

function identifiersIn(shown: FunctionSource): ReadonlySet<string> {
  const words =
    identifierCache.get(shown) ?? new Set('text' in shown ? Array.from(codePieces(shown.text), ({ text }) => text) : [])
  identifierCache.set(shown, words)
  return words
}

/** Sorts functions breadth-first by mention, starting from the handler. Those called under another name come last. */
function sortByMention(handler: FunctionSource | undefined, called: readonly FunctionSource[]): FunctionSource[] {
  const left = new Set(called)
  const read = handler === undefined ? [] : [handler]
  for (const each of read) {
    for (const word of identifiersIn(each))
      for (const other of left)
        if ('name' in other && other.name === word) {
          left.delete(other)
          read.push(other)
        }
  }
  return [...read.slice(handler === undefined ? 0 : 1), ...left]
}

/** Describes a difference that is not a function: `server.durable is log; in raft it is currentTerm, votedFor, log`. */
function describeReplacedValue({ definition }: AnyProtocol, base: AnyProtocol): string | undefined {
  const durable = Object.entries(definition.roles).flatMap(([role, { definition: behaviour }]) => {
    const [now, before] = [behaviour, base.definition.roles[role]?.definition].map((one) => one?.durable?.join(', '))
    return now === before ? [] : `${role}.durable is ${now || 'empty'}; in ${nameOf(base)} it is ${before || 'empty'}`
  })
  const originals: Readonly<Record<string, unknown>> = { ...base.definition.rules }
  const rules = Object.entries(definition.rules ?? {}).flatMap(([name, rule]) =>
    rule === originals[name] || typeof rule === 'function'
      ? []
      : `rules.${name} is ${JSON.stringify(rule)}; in ${nameOf(base)} it is ${JSON.stringify(originals[name])}`,
  )
  return [...durable, ...rules].join('. ') || undefined
}
