/** The stepper's state for one setting: the system, its judge, and a cache of recently replayed paths. */
import {
  type AnyProtocol,
  canonicalText,
  type Json,
  Run,
  type ScheduledEvent,
  System,
  type SystemOptions,
  toJson,
} from '../../../kernel/index.js'
import { exceptionsPlaceholder } from '../../../properties/internal.js'
import { type AnyProperty, propertiesFor, type Suite } from '../../../properties/kinds/index.js'
import { StepRecorder, type TraceStep } from '../../../traces/index.js'
import type { StepperSetting, StepTextCache } from '../../../traces/report/index.js'
import { Judge } from '../../judging/judge.js'
import { StepperRequestError } from './validation.js'

export interface ReplayedPath {
  readonly run: Run
  /** Indices of the path's events that were not enabled. */
  readonly skipped: readonly number[]
  readonly steps: readonly TraceStep[]
}

interface CachedPath extends ReplayedPath {
  /** The canonical text of each event of the path. */
  readonly texts: readonly string[]
  readonly recorder: StepRecorder
}

/** Cache size. Later requests usually share a prefix with the main path, a branch or a recent attempt. */
const CACHED_PATHS_MAX = 12

/** Number of interned values above which the system is rebuilt, to bound memory. */
const TABLE_MAX = 750_000

export class Session {
  readonly protocol: AnyProtocol
  readonly properties: readonly AnyProperty[]
  /** The property that the user is trying to violate or reach. */
  readonly targetProperty: AnyProperty | undefined
  /** Name of the configuration whose properties apply, if it has one. */
  readonly configName: string | null
  readonly memory: StepTextCache = new WeakMap()
  readonly #options: SystemOptions
  #system: System
  #judge: Judge
  #cache: CachedPath[] = []

  /** Throws `StepperRequestError` for an unknown name, and `ModelError` if the protocol cannot be set up in this setting. */
  constructor(suite: Suite, setting: StepperSetting) {
    this.protocol = protocolOf(suite, setting.variant)
    const named = configNameOf(suite, setting)
    this.configName = named ?? setting.madeFrom ?? null
    this.#options = optionsOf(named ?? setting.config, setting)
    this.#system = new System(this.protocol, this.#options)
    this.#judge = new Judge(this.#system)
    const applicable = propertiesFor(suite, this.configName ?? setting.config)
    this.properties = applicable.length === 0 ? [exceptionsPlaceholder] : applicable
    this.targetProperty = setting.property === null ? undefined : this.propertyNamed(setting.property)
  }

  get system(): System {
    return this.#system
  }

  get judge(): Judge {
    return this.#judge
  }

  /** Throws `StepperRequestError` if the property does not exist, or does not apply. */
  propertyNamed(name: string): AnyProperty {
    const found = this.properties.find((property) => property.name === name)
    if (found !== undefined) return found
    const known = this.properties.map((property) => property.name).join(', ')
    throw new StepperRequestError(`expected a property that applies to the configuration (${known}), got ${name}`)
  }

  /** Replays the enabled events of a path, in order. Throws `ModelError`, with its schedule, if a handler fails. */
  take(path: readonly ScheduledEvent[]): ReplayedPath {
    if (this.#system.size > TABLE_MAX) this.#reset()
    const texts = path.map((event) => canonicalText(event as Json))
    const cached = this.#nearest(texts)
    const shared = cached === undefined ? 0 : commonPrefixLength(cached.texts, texts)
    const skipped = (cached?.skipped ?? []).filter((index) => index < shared)
    const run = cached === undefined ? new Run(this.#system) : cached.run.prefix(shared - skipped.length)
    for (let index = shared; index < path.length; index++) {
      const choice = run.resolveResumed(path[index]!)
      if (choice === undefined) skipped.push(index)
      else run.take(choice)
    }
    // A cached path that is a prefix of the new one is redundant.
    const others = this.#cache.filter((known) => known !== cached || known.texts.length > shared)
    const { steps, recorder } = this.#recordSteps(
      run,
      cached,
      shared - skipped.filter((index) => index < shared).length,
    )
    this.#cache = [{ run, skipped, texts, steps, recorder }, ...others].slice(0, CACHED_PATHS_MAX)
    // Return a copy, because the caller may extend the run.
    return { run: run.prefix(run.length), skipped, steps }
  }

  /** Records a run's steps, continuing from the cached run if that is a prefix of it. */
  #recordSteps(run: Run, cached: CachedPath | undefined, shared: number): Pick<CachedPath, 'steps' | 'recorder'> {
    const isBeginning = cached !== undefined && cached.run.length === shared
    const recorder = new StepRecorder(this.#system, isBeginning ? cached.recorder : undefined)
    const from = isBeginning ? shared : 0
    const more = run.choices.slice(from).map((_, i) => recorder.next(run, from + i))
    return { recorder, steps: isBeginning ? [...cached.steps, ...more] : more }
  }

  #nearest(texts: readonly string[]): CachedPath | undefined {
    let [best, shared] = [undefined as CachedPath | undefined, 0]
    for (const known of this.#cache) {
      const length = commonPrefixLength(known.texts, texts)
      if (length > shared) [best, shared] = [known, length]
    }
    return best
  }

  #reset(): void {
    this.#system = new System(this.protocol, this.#options)
    this.#judge = new Judge(this.#system)
    this.#cache = []
  }
}

function commonPrefixLength(left: readonly string[], right: readonly string[]): number {
  const most = Math.min(left.length, right.length)
  for (let i = 0; i < most; i++) if (left[i] !== right[i]) return i
  return most
}

function protocolOf({ protocol, variants }: Suite, variant: string | null): AnyProtocol {
  if (variant === null) return protocol
  const found = variants.find((each) => each.protocol.variant === variant)
  if (found !== undefined) return found.protocol
  const known = variants.map((each) => each.protocol.variant).join(', ') || 'none'
  throw new StepperRequestError(`expected a variant of ${protocol.name} (${known}), got ${variant}`)
}

export function configNameOf({ protocol }: Suite, { config, madeFrom }: StepperSetting): string | undefined {
  const { configs } = protocol.definition
  for (const name of [madeFrom, typeof config === 'string' ? config : undefined])
    if (name !== undefined && !Object.hasOwn(configs, name))
      throw new StepperRequestError(
        `expected a configuration of ${protocol.name} (${Object.keys(configs).join(', ')}), got ${name}`,
      )
  if (typeof config === 'string') return config
  const wanted = canonicalText(config)
  return Object.keys(configs).find((name) => canonicalText(toJson(configs[name])) === wanted)
}

/** Converts a setting to system options, in which an unlimited budget is `Infinity` rather than `null`. */
export function optionsOf(
  config: StepperSetting['config'],
  { faults = {}, workload, stream, clock }: Pick<StepperSetting, 'faults' | 'workload' | 'stream' | 'clock'>,
): SystemOptions {
  return {
    config,
    stream,
    lastTick: clock?.lastTick,
    leaps: clock?.leaps,
    faults: Object.fromEntries(Object.entries(faults).map(([name, limit]) => [name, limit ?? Infinity])),
    ...(workload === undefined ? {} : { workload }),
  }
}
