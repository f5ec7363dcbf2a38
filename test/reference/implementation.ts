/**
 * The reference implementation of the kernel: protocol semantics over plain objects, without interning, cached
 * reactions or state vectors. Start at `successors`, which lists what can happen in a state. It is short and slow, and
 * tests compare the kernel with it. It must not read the table of events, so that a wrong row cannot agree with itself.
 */

import { is } from 'immutable'
import type { AnyProtocol, Clock } from '../../kernel/index.js'
import { Delays, duplicatesOf, hasSlowEnd, isCopy, isCutOff } from './delays.js'
import type { Handler, Outcome, Plain, RoleTable } from './roles.js'
import { type ReferenceEvent, type ReferenceNode, type ReferenceState, written } from './state.js'
import { type Entry, optionsOf, type Request } from './workload.js'

export class Reference {
  readonly #roles: Record<string, RoleTable>
  readonly #roleOf: Record<string, string> = {}
  readonly #nodes: Record<string, string[]> = {}
  readonly #workload: Request[][][]
  readonly #config: object
  readonly #rules: object
  readonly #clock: Clock | undefined
  readonly #delays: Delays
  readonly #liars: { node: string; messages: object[] }[]
  readonly #fifo: boolean
  readonly #repeats: boolean
  readonly #keepsIgnored: boolean
  readonly #dropsToDead: boolean
  readonly initial: ReferenceState

  /** The timers that the bound on timeouts was not written for. */
  addedTimers: readonly string[] = []

  constructor({ definition }: AnyProtocol, configName?: string, faults: Record<string, number> = {}) {
    const given = definition as unknown as {
      roles: Record<string, { definition: RoleTable }>
      cluster: (config: object) => Record<string, number>
      workload: (config: object) => Entry[][]
    }
    const perConfig = <T = Record<string, number>>(value: unknown): T =>
      (typeof value === 'function' ? value(this.#config) : value) ?? {}
    this.#config = definition.configs[configName ?? Object.keys(definition.configs)[0]!]!
    this.#roles = Object.fromEntries(Object.entries(given.roles).map(([name, role]) => [name, role.definition]))
    for (const [role, count] of Object.entries(given.cluster(this.#config))) {
      this.#nodes[role] = count === 1 ? [role] : Array.from({ length: count }, (_, i) => `${role}${i + 1}`)
      for (const id of this.#nodes[role]) this.#roleOf[id] = role
    }
    this.#rules = definition.rules ?? {}
    this.#workload = given.workload(this.#config).map((entries) => entries.map(optionsOf))
    this.#clock = definition.clock ? perConfig<Clock>(definition.clock) : undefined
    this.#liars = definition.byzantine ? perConfig(definition.byzantine) : []
    this.#fifo = definition.network?.order === 'fifo'
    this.#delays = new Delays(this.#clock?.maxDelay ?? Infinity, this.#fifo)
    this.#repeats = definition.network?.delivery === 'repeated'
    this.#keepsIgnored = definition.network?.ignored === 'kept'
    const limits: Record<string, number> = {
      timeout: Infinity,
      ...perConfig(definition.faults),
      ...perConfig(definition.bounds),
      ...faults,
    }
    const unsent = limits.crash && definition.runtime === undefined ? Infinity : 0
    const budgets: Record<string, number> = {
      heal: limits.partition ?? 0,
      resume: limits.pause ?? 0,
      unsent,
      ...limits,
    }
    this.#dropsToDead = !budgets.restart
    let state: ReferenceState = {
      nodes: Object.fromEntries(Object.keys(this.#roleOf).map((id) => [id, { ...this.#blank(id), up: true }])),
      flight: [],
      clients: this.#workload.map(() => ({ ended: 0, openAt: null, option: 0, deaths: 0 })),
      history: [],
      groups: null,
      time: 0,
      skews: Object.fromEntries(Object.keys(this.#roleOf).map((id) => [id, 0])),
      budgets,
    }
    for (const id of Object.keys(this.#roleOf)) state = this.#react(state, id, this.#start(id))[0]!
    this.initial = state
  }

  #table = (id: string): RoleTable => this.#roles[this.#roleOf[id]!]!
  #context = (id: string, s?: ReferenceState) => ({
    self: id,
    nodes: this.#nodes,
    config: this.#config,
    rules: this.#rules,
    now: s ? s.time + s.skews[id]! : 0,
  })

  #start(id: string): Plain {
    const given = this.#table(id).init(this.#context(id))
    return 'effects' in given ? given : { state: given, effects: [] }
  }

  /** A node that is down, and has nothing on its disk. */
  #blank(id: string): ReferenceNode {
    const { state } = this.#start(id)
    return { state, disk: this.#table(id).buffered ? state : undefined, timers: [], up: false, marks: [] }
  }

  #durablePart(id: string, state: unknown): unknown {
    const old = state as { get(field: string): unknown }
    let kept = this.#start(id).state as { set(field: string, value: unknown): unknown }
    for (const field of this.#table(id).durable ?? []) kept = kept.set(field, old.get(field)) as typeof kept
    return kept
  }

  /** Returns all successors, including repeats. */
  successors(s: ReferenceState): ReferenceState[] {
    return [
      ...this.#network(s),
      ...this.#unsent(s),
      ...this.#nodeEvents(s),
      ...this.#clientEvents(s),
      ...this.#partitions(s),
      ...this.#timeEvents(s),
      ...this.#forgeries(s),
    ]
  }

  #network(s: ReferenceState): ReferenceState[] {
    return s.flight.flatMap(({ from, to, message }, i) => {
      if (!this.#delays.isTaken(s, i)) return []
      const gone = { ...s, flight: s.flight.filter((_, j) => j !== i) }
      const { state, marks } = s.nodes[to]!
      const { receive, healthChecks = [] } = this.#table(to)
      const { type } = message as { type: string }
      const handle = () => {
        const isDropped = marks.includes('gray') && !healthChecks.includes(type)
        const outcome = isDropped
          ? { state, effects: [] }
          : receive![type]!(state, { ...message, from }, this.#context(to, s))
        const after = this.#react(this.#repeats ? s : gone, to, outcome)
        return this.#keepsIgnored && this.#isIdle(s, to, outcome, after) ? [] : after
      }
      const duplicated = this.#repeats ? [s.flight] : duplicatesOf(s, i, this.#fifo)
      return [
        ...(this.#canDeliver(s, i) ? handle() : []),
        ...spend(gone, 'loss'),
        ...duplicated.flatMap((flight) => spend({ ...s, flight }, 'duplication')),
      ]
    })
  }

  /** Whether a step of a node has no effect. On a repeating network, nor has a send that adds nothing to the network. */
  #isIdle(s: ReferenceState, id: string, outcome: Outcome, after: readonly ReferenceState[]): boolean {
    const isUnchanged = ({ nodes, flight }: ReferenceState) =>
      nodeText(nodes[id]!) === nodeText(s.nodes[id]!) && flight.length <= s.flight.length
    return after.every(isUnchanged) && !hasEffect(outcome, 'operation') && (this.#repeats || !hasEffect(outcome, 'to'))
  }

  /** A message may not have left a node that is down. On a FIFO link, no later message has then left it either. */
  #unsent(s: ReferenceState): ReferenceState[] {
    return s.flight.flatMap(({ from, to }, i) => {
      const isFollowed = s.flight.slice(i + 1).some((other) => other.from === from && other.to === to)
      const isSafe = s.nodes[from]!.up || this.#table(from).durableSends
      const isTaken = this.#fifo ? !isFollowed : this.#delays.isTaken(s, i)
      return isSafe || !isTaken ? [] : spend({ ...s, flight: s.flight.toSpliced(i, 1) }, 'unsent')
    })
  }

  #canDeliver(s: ReferenceState, position: number): boolean {
    const envelope = s.flight[position]!
    const { from, to } = envelope
    const isBehind = this.#fifo && s.flight.slice(0, position).some((other) => other.from === from && other.to === to)
    return isRunning(s.nodes[to]!) && !isBehind && !isCutOff(s, envelope) && !this.#delays.isExpired(envelope)
  }

  #nodeEvents(s: ReferenceState): ReferenceState[] {
    return Object.entries(s.nodes).flatMap(([id, node]) => {
      if (!node.up) return this.#eventsWhileDown(s, id)
      return [
        ...(isRunning(node) ? this.#nodeSteps(s, id) : []),
        ...(this.#table(id).reliable ? [] : this.#nodeFaults(s, id)),
      ]
    })
  }

  #eventsWhileDown(s: ReferenceState, id: string): ReferenceState[] {
    const { state, disk } = s.nodes[id]!
    const blank = this.#blank(id)
    const recover = () => this.#table(id).recover?.(state, this.#context(id, s)) ?? { state, effects: [] }
    return [
      ...spend(s, 'restart').flatMap((next) => this.#react(next, id, recover())),
      ...(is(state, blank.state) && is(disk, blank.disk) ? [] : spend(withNode(s, id, blank), 'wipe')),
    ]
  }

  #nodeSteps(s: ReferenceState, id: string): ReferenceState[] {
    const { state, timers } = s.nodes[id]!
    const { timeout, runtime, actions } = this.#table(id)
    const run = (from: ReferenceState[], handler: Handler, ...args: unknown[]) =>
      from.flatMap((next) => this.#react(next, id, handler(state, ...args, this.#context(id, s))))
    const without = (timer: string) => withNode(s, id, { timers: timers.filter((other) => other !== timer) })
    const isAdded = (timer: string) => this.addedTimers.includes(timer.startsWith('{') ? JSON.parse(timer).type : timer)
    return [
      ...timers.flatMap((timer) => {
        const data = timer.startsWith('{') ? [JSON.parse(timer) as { type: string }] : []
        const fire = (from: ReferenceState[]) => run(from, timeout![data[0]?.type ?? timer]!, ...data)
        const isRetry = ({ nodes: { [id]: after } }: ReferenceState) =>
          is(after!.state, state) &&
          after!.timers.some((set) => isAdded(set) && (set === timer || !timers.includes(set)))
        const isFree = isAdded(timer) && !fire([without(timer)]).every(isRetry)
        const outcome = () => timeout![data[0]?.type ?? timer]!(state, ...data, this.#context(id, s))
        if (this.#repeats && this.#keepsIgnored && this.#isIdle(s, id, outcome(), fire([without(timer)]))) return []
        return fire(isFree ? [without(timer)] : spend(without(timer), 'timeout'))
      }),
      ...(runtime?.allows('proceed', state) ? run([s], runtime.proceed) : []),
      ...(runtime?.allows('callFailure', state) ? run(spend(s, 'callFailure'), runtime.callFailure) : []),
      ...(runtime?.allows('eviction', state) ? run(spend(s, 'eviction'), runtime.eviction!) : []),
      ...(actions?.offered(state).flatMap((label) => run([s], actions.take, label)) ?? []),
    ]
  }

  #nodeFaults(s: ReferenceState, id: string): ReferenceState[] {
    const { state, disk, marks } = s.nodes[id]!
    const mark = (name: string, budget: string) =>
      marks.includes(name) ? [] : spend(s, budget).map((next) => withNode(next, id, { marks: [...marks, name] }))
    const unmark = (name: string, budget: string) =>
      marks.includes(name) ? spend(withNode(s, id, { marks: marks.filter((other) => other !== name) }), budget) : []
    const crashes = spend(s, 'crash')
    const powerLosses = disk === undefined ? [] : crashes.flatMap((next) => spend(next, 'unsynced'))
    return [
      ...crashes.map((next) => this.#stop(next, id, { state: this.#durablePart(id, state) })),
      ...powerLosses.map((next) => this.#stop(next, id, { state: disk })),
      ...mark('paused', 'pause'),
      ...unmark('paused', 'resume'),
      ...mark('gray', 'gray'),
      ...mark('slow', 'slow'),
    ]
  }

  #stop(s: ReferenceState, id: string, remains: Partial<ReferenceNode>): ReferenceState {
    let next = withNode(s, id, { ...remains, timers: [], up: false, marks: [] })
    if (this.#dropsToDead) next = { ...next, flight: next.flight.filter(({ to }) => to !== id) }
    for (const [c, { openAt }] of s.clients.entries())
      if (openAt === id) next = this.#abandon(next, c, 'the node crashed')
    return next
  }

  #clientEvents(s: ReferenceState): ReferenceState[] {
    return s.clients.flatMap((client, c) => {
      if (client.openAt !== null)
        return spend(s, 'giveUp').map((next) => this.#abandon(next, c, 'the client stopped waiting'))
      const options = this.#workload[c]![client.ended] ?? []
      return options.flatMap(({ at, ...operation }, option) =>
        Object.entries(s.nodes).flatMap(([id, node]) => {
          const handler = this.#table(id).invoke?.[operation.f]
          if (!isRunning(node) || !handler || (at !== undefined && ![at].flat().includes(id))) return []
          const begun = record(s, c, { type: 'invoke', ...operation }, { ...client, openAt: id, option })
          if (node.marks.includes('gray')) return [begun]
          const invocation = { ...operation, id: `client${c + 1}#${client.ended + 1}`, client: `client${c + 1}` }
          return this.#react(begun, id, handler(node.state, invocation, this.#context(id, s)))
        }),
      )
    })
  }

  #partitions(s: ReferenceState): ReferenceState[] {
    if (s.groups !== null) return spend({ ...s, groups: null }, 'heal')
    const ids = Object.keys(s.nodes)
    const splits = Array.from({ length: 2 ** (ids.length - 1) - 1 }, (_, i) => [
      ids.filter((_, n) => n === 0 || (((i + 1) >> (n - 1)) & 1) === 0),
      ids.filter((_, n) => n > 0 && (((i + 1) >> (n - 1)) & 1) === 1),
    ])
    return splits.flatMap((groups) => spend({ ...s, groups }, 'partition'))
  }

  /** A leap is that many ticks, one after the other. Returns `undefined` if one of them is not allowed. */
  leap(s: ReferenceState, ticks: number): ReferenceState | undefined {
    const later = this.#timeEvents(s).find(({ time }) => time > s.time)
    return ticks === 1 || later === undefined ? later : this.leap(later, ticks - 1)
  }

  #timeEvents(s: ReferenceState): ReferenceState[] {
    if (this.#clock === undefined) return []
    const { horizon, jumps = [1, -1], skew = Infinity, synchronous } = this.#clock
    const isHeld = s.flight.some(
      (each, i) => this.#delays.holdsTime(s, i) || (synchronous && this.#canDeliver(s, i) && !hasSlowEnd(s, each)),
    )
    const ticked = { ...s, time: s.time + 1, flight: this.#delays.afterTick(s) }
    const jumped = Object.entries(s.skews).flatMap(([id, offset]) =>
      jumps
        .filter((jump) => !this.#table(id).reliable && Math.abs(offset + jump) <= skew)
        .flatMap((jump) => spend({ ...s, skews: { ...s.skews, [id]: offset + jump } }, 'clock')),
    )
    return [...(s.time < horizon && !isHeld ? [ticked] : []), ...jumped]
  }

  #forgeries(s: ReferenceState): ReferenceState[] {
    return this.#liars.flatMap(({ node: from, messages }) => {
      const receivers = isRunning(s.nodes[from]!) ? Object.keys(s.nodes).filter((to) => to !== from) : []
      return receivers.flatMap((to) =>
        messages
          .filter((message) => this.#table(to).receive?.[(message as { type: string }).type])
          .flatMap((message) => spend(this.#send(s, from, to, message), 'byzantine')),
      )
    })
  }

  #send(s: ReferenceState, from: string, to: string, message: object): ReferenceState {
    const vanishes = this.#dropsToDead && !s.nodes[to]!.up && to !== from
    const envelope = { from, to, message, age: 0 }
    const isPresent = this.#repeats && s.flight.some((other) => isCopy(other, envelope))
    return vanishes || isPresent ? s : { ...s, flight: [...s.flight, envelope] }
  }

  #react(s: ReferenceState, id: string, outcome: Outcome): ReferenceState[] {
    if ('options' in outcome) return outcome.options.flatMap(([, option]) => this.#react(s, id, option))
    const timers = new Set(s.nodes[id]!.timers)
    let next = s
    for (const { effect, to, message, timer, operation, value, error } of outcome.effects) {
      if (effect === 'set-timer') timers.add(timerText(timer))
      else if (effect === 'cancel-timer') timers.delete(timerText(timer))
      else if (effect === 'send') next = this.#send(next, id, to, message)
      else if (effect === 'sync') next = withNode(next, id, { disk: this.#durablePart(id, outcome.state) })
      else next = this.#complete(next, operation, effect as 'ok' | 'fail', value, error)
    }
    return [withNode(next, id, { state: outcome.state, timers: [...timers], up: true })]
  }

  #complete(
    s: ReferenceState,
    operation: string,
    type: 'ok' | 'fail',
    value: unknown,
    error: string | undefined,
  ): ReferenceState {
    const [name, number] = operation.split('#')
    const c = Number(name!.slice('client'.length)) - 1
    const client = s.clients[c]!
    if (client.openAt === null || client.ended !== Number(number) - 1) return s
    const { at: _, ...request } = this.#workload[c]![client.ended]![client.option]!
    const result = value === undefined ? request : { ...request, value }
    return record(
      s,
      c,
      { type, ...result, ...(error === undefined ? {} : { error }) },
      { ...client, ended: client.ended + 1, openAt: null, option: 0 },
    )
  }

  #abandon(s: ReferenceState, c: number, error: string): ReferenceState {
    const client = s.clients[c]!
    const { at: _, ...request } = this.#workload[c]![client.ended]![client.option]!
    return record(
      s,
      c,
      { type: 'info', ...request, error },
      { ended: client.ended + 1, openAt: null, option: 0, deaths: client.deaths + 1 },
    )
  }
}

function record(
  s: ReferenceState,
  c: number,
  event: Omit<ReferenceEvent, 'process'>,
  after: ReferenceState['clients'][number],
): ReferenceState {
  const process = c + s.clients[c]!.deaths * s.clients.length
  return {
    ...s,
    history: [...s.history, { process, ...event }],
    clients: s.clients.map((old, i) => (i === c ? after : old)),
  }
}

const timerText = (timer: string | object): string => (typeof timer === 'string' ? timer : written(timer))

/** Only a send has the field `to`, and only a response has `operation`. */
const hasEffect = (outcome: Outcome, field: 'to' | 'operation'): boolean =>
  'options' in outcome
    ? outcome.options.some(([, option]) => hasEffect(option, field))
    : outcome.effects.some((effect) => effect[field] !== undefined)

const nodeText = (node: ReferenceNode): string => written({ ...node, timers: node.timers.toSorted() })

const isRunning = ({ up, marks }: ReferenceNode): boolean => up && !marks.includes('paused')

const withNode = (s: ReferenceState, id: string, changes: Partial<ReferenceNode>): ReferenceState => ({
  ...s,
  nodes: { ...s.nodes, [id]: { ...s.nodes[id]!, ...changes } },
})

const spend = (s: ReferenceState, budget: string): ReferenceState[] =>
  (s.budgets[budget] ?? 0) > 0 ? [{ ...s, budgets: { ...s.budgets, [budget]: s.budgets[budget]! - 1 } }] : []
