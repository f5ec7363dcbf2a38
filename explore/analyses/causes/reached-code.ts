/**
 * Records which code of a protocol a job has reached, for the line `Never ran` of a report. Searches run the model as it is written and
 * cache its results, so they cannot tell. This file therefore repeats each distinct handler call once in an instrumented copy, in which
 * each *site*, a function or a branch, announces that it runs. The result does not depend on what earlier jobs left in the caches.
 *
 * A call counts only if properties judged its step. So a call that merely probes whether a run can finish, perhaps far beyond the bound
 * on timeouts, does not count. A call that changes nothing always counts, because the kernel may leave it out of the enabled steps.
 */
import { is } from 'immutable'
import { type AnyProtocol, Choice, protocolName, type System, Transition } from '../../../kernel/index.js'
import { type LookupListener, lookups } from '../../../kernel/internal.js'
import type { Reaction } from '../../../kernel/system/index.js'
import { handlerOf } from '../../judging/coverage/handlers.js'
import { type StepListener, stepListeners } from '../../judging/coverage/judged-steps.js'
import { callHandlerOf } from './handlers.js'
import type { CodeRecorder, ProbeListener, Probes } from './probes.js'

type Reactions = System['reactions']

/** The sites that a call ran, in the order of their first execution. It is a node of a trie, so calls that start alike share a prefix. */
interface SitePath {
  readonly site: number
  readonly parent: SitePath | undefined
  readonly children: Map<number, SitePath>
  /** The last recording, from `start` to `stop`, to which this path has been added. */
  lastRecording: number
}

/** The calls of one system that have been repeated in the copy. */
interface RepeatedCalls {
  /** By the id of a call's first reaction. It is null if the event runs no handler, and `undefined` until the call is repeated. */
  readonly paths: (SitePath | null | undefined)[]
  /** For each node, the context that the copy's handlers get. */
  readonly contexts: readonly object[]
  /** For each node, the path of its `init`. */
  readonly inits: readonly SitePath[]
}

const doesNothing = ({ before, after, sends, completions }: Reaction): boolean =>
  before === after && sends.length + completions.length === 0

export class ReachedCode implements CodeRecorder, StepListener {
  readonly #root: SitePath = { site: -1, parent: undefined, children: new Map(), lastRecording: 0 }
  /** Null for a system of another protocol, such as the base of a variant, whose calls do not count. */
  readonly #callsBySystem = new WeakMap<Reactions, RepeatedCalls | null>()
  /** For each site, the number of the last call that reached it. A site in a loop thus enters a path only once. */
  readonly #lastCallBySite: Int32Array
  #reachedSites = new Set<number>()
  /** The entry of `#callsBySystem` that was used last. */
  #currentSystem: readonly [Reactions, RepeatedCalls | null] | undefined
  #currentPath = this.#root
  #recording = 1
  #callNumber = 0
  /** The time that the repeated call reads as `context.now`. */
  #now = 0
  /** False once the copy has behaved unlike the original, as it may if the model compares objects by identity. No result is given then. */
  #isFaithful = true

  constructor(
    readonly protocol: AnyProtocol,
    readonly probes: Probes,
  ) {
    this.#lastCallBySite = new Int32Array(probes.sites.length)
  }

  start(): void {
    lookups.listener = this.#onLookup
    stepListeners.add(this)
  }

  onStep({ reactions }: System, id: number): void {
    if (id >= 0) this.#recordCall(reactions, id - reactions.reaction(id).alternative)
  }

  onSearch(system: System, taken: readonly number[]): void {
    this.#recordCall(system.reactions)
    for (const id of taken) this.onStep(system, id)
  }

  readonly #onLookup: LookupListener = (reactions, first) => {
    if (reactions.countFrom(first) === 1 && doesNothing(reactions.reaction(first))) this.#recordCall(reactions, first)
  }

  /** Marks the code of the system's `init` handlers as reached, and that of the call whose first reaction has the id `first`. */
  #recordCall(reactions: Reactions, first?: number): void {
    if (!this.#isFaithful) return
    try {
      if (this.#currentSystem?.[0] !== reactions) this.#switchTo(reactions)
      const calls = this.#currentSystem![1]
      if (calls === null || first === undefined) return
      if (calls.paths[first] === undefined) {
        this.#now = reactions.timed.readingOf(first)
        calls.paths[first] = this.#repeat(reactions, reactions.reaction(first), calls)
      }
      this.#markReached(calls.paths[first]!)
    } catch {
      this.#isFaithful = false
    }
  }

  stop(): number[] | null {
    lookups.listener = undefined
    stepListeners.delete(this)
    const reached = [...this.#reachedSites].sort((a, b) => a - b)
    this.#reachedSites = new Set()
    this.#currentSystem = undefined
    this.#recording++
    return this.#isFaithful ? reached : null
  }

  /** Stops at a prefix that this recording has already marked, so each path is walked only once. */
  #markReached(end: SitePath | null): void {
    for (let path = end; path?.parent !== undefined && path.lastRecording !== this.#recording; path = path.parent) {
      path.lastRecording = this.#recording
      this.#reachedSites.add(path.site)
    }
  }

  #switchTo(reactions: Reactions): void {
    const isSameProtocol = protocolName(reactions.cluster.protocol) === protocolName(this.protocol)
    if (!this.#callsBySystem.has(reactions))
      this.#callsBySystem.set(reactions, isSameProtocol ? this.#setUpCopy(reactions) : null)
    this.#currentSystem = [reactions, this.#callsBySystem.get(reactions)!]
    for (const path of this.#currentSystem[1]?.inits ?? []) this.#markReached(path)
  }

  /** Builds the contexts for the copy's handlers, and repeats the `init` of each node. */
  #setUpCopy({ cluster: { nodes } }: Reactions): RepeatedCalls {
    const { roles, rules = {} } = this.protocol.definition
    // The original context would lead to the original rules, and would record a read of the clock.
    const contexts = nodes.map(({ context }) =>
      Object.create(Object.prototype, {
        ...Object.getOwnPropertyDescriptors(context),
        rules: { value: rules, enumerable: true },
        now: { get: () => this.#now, enumerable: true },
      }),
    )
    this.#now = 0
    const inits = nodes.map(({ role }, i) => {
      this.#callWithProbes(() => roles[role]!.definition.init(contexts[i] as never))
      return this.#currentPath
    })
    return { paths: [], contexts, inits }
  }

  /** Repeats the call behind a reaction in the copy, and checks that it gives the same state and as many messages. */
  #repeat(reactions: Reactions, reaction: Reaction, { contexts }: RepeatedCalls): SitePath | null {
    const { cluster, locals, messages } = reactions
    const tables = { cluster, locals, messages, reactions }
    if (handlerOf(tables, reaction) === undefined) return null
    const node = locals.nodeOf(reaction.before)
    const { definition } = this.protocol.definition.roles[cluster.nodes[node]!.role]!
    const result = this.#callWithProbes(() => callHandlerOf(tables, reaction, definition, contexts[node]!))
    const withAddedFields = definition.addFields?.(result, locals.stateOf(reaction.before)) ?? result
    const first: unknown = withAddedFields instanceof Choice ? withAddedFields.options[0]?.[1] : withAddedFields
    this.#isFaithful &&=
      first instanceof Transition &&
      first.effects.filter(({ effect }) => effect === 'send').length === reaction.sends.length &&
      is(first.state, locals.stateOf(reaction.after))
    return this.#currentPath
  }

  readonly #listener: ProbeListener = {
    reach: (_, site) => {
      if (this.#lastCallBySite[site] === this.#callNumber) return
      this.#lastCallBySite[site] = this.#callNumber
      const parent = this.#currentPath
      const known = parent.children.get(site)
      this.#currentPath = known ?? { site, parent, children: new Map(), lastRecording: 0 }
      if (known === undefined) parent.children.set(site, this.#currentPath)
    },
    compareIdentity: () => {
      this.#isFaithful = false
    },
    pass: (_, value) => value,
  }

  /** Makes a call in the copy, and returns its result. Afterwards, `#currentPath` has the sites that it ran. */
  #callWithProbes(call: () => unknown): unknown {
    this.#callNumber++
    this.#currentPath = this.#root
    return this.probes.during(this.#listener, call)
  }
}
