/** Seeded randomness, a virtual clock and a captured console for one node that runs in this process. */
/// <reference lib="esnext.temporal" />
import { format } from 'node:util'
import seedrandom from 'seedrandom'
import { guardState } from '../../../kernel/guards/index.js'
import type { AdapterReply, InitEvent, ObservedReply } from '../wire.js'

/** Midnight. */
const EPOCH_MS = Date.UTC(2020, 0, 1)
const TICK_MS = 1000
/** Without a clock in the protocol, each life of a node starts this much later than the one before. */
const LIFE_MS = 3_600_000
const CONSOLE_METHODS = ['log', 'info', 'warn', 'error', 'debug'] as const
/** Node.js defers these for warnings and for writes to standard error, neither of which affects a node. */
const HARMLESS_TICKS = new Set(['doEmitWarning', 'afterWriteTick', 'afterWrite'])

/** Returns the milliseconds that are added to the date of a node. */
export type DateOffset = (init: InitEvent) => number

/** The environment of the event in progress. */
let current: SeededEnvironment | undefined

/** Ends the check with an error, and not with a violation, even if the library catches what this throws. */
export function refuseEvent(problem: string): never {
  if (current !== undefined) current.misuse ??= problem
  throw new TypeError(problem)
}

export class SeededEnvironment {
  /** The lines that the last call logged. */
  private log: string[] = []
  /** The first function that the last call used although it has no substitute. The call may have caught the error. */
  refused: string | undefined
  /** The first problem that the last call gave to `refuseEvent`. */
  misuse: string | undefined
  private generator: (() => number) | undefined
  /** Whether the node has read its seed, itself or by drawing a random value. */
  private hasUsedSeed = false
  private events = 0
  private elapsedMs = 0

  constructor(
    private readonly init: Pick<InitEvent, 'seed' | 'restarts'>,
    private readonly dateOffsetMs = 0,
    /** Substitutes for further functions, by name. */
    private readonly others: Readonly<Record<string, (...args: never[]) => unknown>> = {},
  ) {
    const { seed } = init
    const read = (): number => {
      this.hasUsedSeed = true
      return seed
    }
    Object.defineProperty(init, 'seed', { get: read, enumerable: true })
  }

  /** Calls `action` for one event. `now` is the node's clock in ticks, if the protocol has one. */
  run<T>(now: number | undefined, action: () => T): T {
    // The guards leave it alone, because Node.js itself depends on it.
    const { nextTick } = process
    process.nextTick = (callback, ...args) =>
      HARMLESS_TICKS.has(callback.name) ? nextTick(callback, ...args) : this.refuse('process.nextTick')
    const leave = this.enter(now)
    try {
      return action()
    } finally {
      leave()
      process.nextTick = nextTick
    }
  }

  /** Begins an event, and returns the function that ends it. */
  enter(now: number | undefined): () => void {
    this.elapsedMs = (now === undefined ? this.init.restarts * LIFE_MS : now * TICK_MS) + this.events++
    this.log = []
    this.refused = undefined
    this.misuse = undefined
    current = this
    const originals = CONSOLE_METHODS.map((name) => console[name])
    for (const name of CONSOLE_METHODS) console[name] = this.capture
    guardState.substitute = this.substitute
    return () => {
      current = undefined
      guardState.substitute = undefined
      for (const [i, name] of CONSOLE_METHODS.entries()) console[name] = originals[i]!
    }
  }

  /** Adds what the node has logged, and whether it has drawn. */
  complete(reply: AdapterReply): ObservedReply {
    const logged = this.log.length === 0 ? reply : { ...reply, log: [...this.log, ...(reply.log ?? [])] }
    return this.hasUsedSeed ? { ...logged, drawsRandom: true } : logged
  }

  private readonly capture = (...args: unknown[]): void => void this.log.push(...format(...args).split('\n'))

  private readonly substitute = (name: string, args: readonly unknown[]): unknown => {
    switch (name) {
      case 'Math.random':
        return this.random()
      case 'crypto.getRandomValues':
        return this.fill(args[0] as ArrayBufferView)
      case 'crypto.randomFillSync':
        return this.fill(...(args as [ArrayBufferView, number?, number?]))
      case 'crypto.randomUUID':
        return this.fillDigits('xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx')
      case 'crypto.randomUUIDv7': {
        const time = Math.floor(this.dateMs).toString(16).padStart(12, '0')
        return this.fillDigits(`${time.slice(0, 8)}-${time.slice(8)}-7xxx-8xxx-xxxxxxxxxxxx`)
      }
      case 'crypto.randomBytes':
        return args.length === 1 ? this.fill(Buffer.alloc(args[0] as number)) : this.refuse(name)
      case 'crypto.randomInt': {
        if (typeof args.at(-1) === 'function') return this.refuse(name)
        const [min, max] = (args.length === 1 ? [0, ...args] : args) as [number, number]
        return min + this.below(max - min)
      }
      case 'Date.now':
        return this.dateMs
      case 'Temporal.Now.instant':
        return this.zonedDate().toInstant()
      case 'Temporal.Now.zonedDateTimeISO':
        return this.zonedDate(args[0])
      case 'Temporal.Now.plainDateTimeISO':
        return this.zonedDate(args[0]).toPlainDateTime()
      case 'Temporal.Now.plainDateISO':
        return this.zonedDate(args[0]).toPlainDate()
      case 'Temporal.Now.plainTimeISO':
        return this.zonedDate(args[0]).toPlainTime()
      case 'performance.now':
        return this.elapsedMs
      case 'process.uptime':
        return this.elapsedMs / 1000
      case 'process.hrtime.bigint':
        return BigInt(this.elapsedMs) * 1_000_000n
      case 'process.hrtime': {
        const [seconds = 0, nanoseconds = 0] = (args[0] ?? []) as number[]
        const ms = this.elapsedMs - seconds * 1000 - nanoseconds / 1e6
        return [Math.floor(ms / 1000), (ms % 1000) * 1e6]
      }
      default:
        return Object.hasOwn(this.others, name) ? this.others[name]!(...(args as never[])) : this.refuse(name)
    }
  }

  private get dateMs(): number {
    return EPOCH_MS + this.dateOffsetMs + this.elapsedMs
  }

  private zonedDate(zone: unknown = 'UTC'): Temporal.ZonedDateTime {
    return Temporal.Instant.fromEpochMilliseconds(Math.floor(this.dateMs)).toZonedDateTimeISO(zone as string)
  }

  /** Replaces each `x` with a random hexadecimal digit. */
  private fillDigits(pattern: string): string {
    return pattern.replace(/x/g, () => this.below(16).toString(16))
  }

  private refuse(name: string): never {
    this.refused ??= name
    throw new Error(`${name}() is not available in a step`)
  }

  private random(): number {
    this.generator ??= seedrandom.alea(String(this.init.seed))
    return this.generator()
  }

  private below(limit: number): number {
    return Math.floor(this.random() * limit)
  }

  private fill<T extends ArrayBufferView | ArrayBuffer>(target: T, offset = 0, count?: number): T {
    const bytes = ArrayBuffer.isView(target)
      ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
      : new Uint8Array(target as ArrayBuffer)
    const width = (target as { BYTES_PER_ELEMENT?: number }).BYTES_PER_ELEMENT ?? 1
    const end = count === undefined ? bytes.length : (offset + count) * width
    for (let i = offset * width; i < end; i++) bytes[i] = this.below(256)
    return target
  }
}
