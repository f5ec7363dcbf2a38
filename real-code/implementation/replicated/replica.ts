/** One replica of a data type as an adapter: it offers the user's updates and the ways to exchange them as actions. */
import { describeValue } from '../../../kernel/value/index.js'
import type { AdapterActionEvent, AdapterEvent, AdapterReply, InitEvent } from '../wire.js'
import { type AwaitingSteps, doubleTurns, type ReplicaTurn, singleTurns } from './turns.js'
import { type AnyReplicatedType, LETTERS, UPDATES_DEFAULT } from './type.js'
import { type Carried, UpdateSet } from './update-set.js'
import { comparableText, pack, unpack } from './values.js'

export type Packet = Carried & { readonly type: 'change' | 'state' | 'version' | 'diff'; readonly body: string }

export type ReplicaStatus = {
  readonly value: string
  /** The ids of its complete updates. */
  readonly updates: string
  /** The ids of the others. While there are any, the value is not judged. */
  readonly early: string
  /** The value that the replica had when it was saved, if it has just reopened with another. */
  readonly savedAs: string
  /** Present if the type has an invariant. */
  readonly breaksInvariant?: boolean
}

/** How often a replica may take each of these actions in a run. */
const LIMITS = {
  'send state': 2,
  'save and reopen': 1,
  'ask for a diff': 2,
  'go offline': 1,
  'catch up': 1,
  // Offering all pairs at every step would leave random runs few single updates and exchanges.
  'prepare two updates': Infinity,
}
type Exchange = keyof typeof LIMITS
const EXCHANGES = Object.keys(LIMITS) as Exchange[]

export class Replica {
  private doc: unknown
  private value = ''
  private readonly seen = new UpdateSet()
  private readonly peers: readonly string[]
  private readonly rank: number
  private readonly left = { ...LIMITS }
  private updateCount = 0
  private idCount = 0
  private offered = new Map<string, ReplicaTurn>()
  private isPairNext = false
  private readonly emitted: string[] = []
  private sent: { to: string; message: Packet }[] = []
  /** The changes that causal delivery holds back. */
  private readonly held: Packet[] = []
  /** The changes that the library has got or made, which a saved state may lack for as long as they are early. */
  private readonly given: Packet[] = []
  /** The changes that wait for the replica, while it is offline. */
  private missed: Packet[] | undefined

  constructor(
    private readonly type: AnyReplicatedType,
    private readonly init: InitEvent,
    private readonly idle: () => unknown,
  ) {
    this.peers = init.nodes.replica!.filter((id) => id !== init.node)
    this.rank = init.nodes.replica!.indexOf(init.node)
  }

  *handle(event: AdapterEvent<Packet> | AdapterActionEvent): AwaitingSteps<AdapterReply<ReplicaStatus, Packet>> {
    const { type, seen, value: before } = this
    this.sent = []
    const label = event.type === 'action' ? event.label : ''
    const update = event.type === 'action' ? this.offered.get(label) : undefined
    let log: string[] = []
    if (event.type === 'init') this.doc = yield type.create(event.node, this.emit)
    else if (event.type === 'receive') yield* this.receive(event.message, event.from)
    else if (update === undefined) yield* this.exchange(label as Exchange)
    else {
      log = yield* update.run()
      this.updateCount += update.updateCount
      this.isPairNext = false
    }
    yield this.idle()
    const value = yield type.read(this.doc)
    this.value = comparableText(value)
    const changes = this.emitted.splice(0)
    if (type.apply === undefined) {
      if (update !== undefined) seen.addOwn(this.newId())
    } else if (update !== undefined && changes.length === 0 && this.value !== before)
      return { exception: `no change for '${label}': the value became ${this.value}, but nothing was passed to emit` }
    // A change that the library makes by itself, such as a clean-up after a merge, is an update too.
    else
      for (const body of changes) {
        const change: Packet = { type: 'change', ...seen.addOwn(this.newId()), body }
        this.given.push(change)
        this.broadcast(change)
      }
    const { ids, perhaps } = seen.saved()
    const isAltered = label === 'save and reopen' && perhaps.length === 0 && this.value !== before
    const state = {
      value: this.value,
      updates: ids.join(' '),
      early: perhaps.join(' '),
      savedAs: isAltered ? before : '',
      ...(type.invariant && { breaksInvariant: !(yield* this.satisfiesInvariant(value)) }),
    }
    return { state, sent: this.sent, actions: yield* this.actions(), ...(log.length > 0 && { log }) }
  }

  private *satisfiesInvariant(value: unknown): AwaitingSteps<boolean> {
    const result = yield this.type.invariant!(value)
    if (typeof result === 'boolean') return result
    throw new TypeError(`expected invariant to return true or false, got ${describeValue(result)}`)
  }

  private readonly emit = (change: unknown): void => void this.emitted.push(pack(change, 'update'))

  private newId(): string {
    return `${this.rank + 1}.${++this.idCount}`
  }

  private broadcast(message: Packet): void {
    for (const to of this.peers) this.sent.push({ to, message })
  }

  private *actions(): AwaitingSteps<string[]> {
    const { type, seen, missed } = this
    const { updatesEach = UPDATES_DEFAULT } = type
    const updatesLeft = updatesEach - this.updateCount
    const list = (position: number) =>
      updatesLeft > 0 ? type.updates(this.doc, LETTERS[this.rank * updatesEach + this.updateCount + position]!) : {}
    const turns = yield* this.isPairNext ? doubleTurns(list, this.rank + this.updateCount) : singleTurns(list)
    // An update with the label of an exchange would take its place, and that scenario would go unchecked.
    this.offered = new Map(
      turns.map(([label, turn]) => [Object.hasOwn(LIMITS, label) ? `${label} (update)` : label, turn]),
    )
    const isPossible: Record<Exchange, unknown> = {
      'send state': type.save && type.merge && !seen.isEmpty,
      'save and reopen': type.save && !seen.isEmpty,
      'ask for a diff': type.diff,
      'go offline': type.combine,
      'catch up': missed?.length,
      'prepare two updates': !this.isPairNext && updatesLeft > 1 && turns.length > 0,
    }
    return [...this.offered.keys(), ...EXCHANGES.filter((label) => this.left[label] > 0 && isPossible[label])]
  }

  private *exchange(label: Exchange): AwaitingSteps {
    const { type, seen } = this
    this.left[label]--
    if (label === 'send state')
      this.broadcast({ type: 'state', ...seen.saved(), body: pack(yield type.save!(this.doc), 'save()') })
    else if (label === 'ask for a diff')
      this.broadcast({
        type: 'version',
        ids: [],
        after: [],
        perhaps: [],
        body: pack(yield type.version!(this.doc), 'version()'),
      })
    else if (label === 'go offline') this.missed = []
    else if (label === 'prepare two updates') this.isPairNext = true
    else yield* label === 'catch up' ? this.catchUp() : this.reopen()
  }

  private *reopen(): AwaitingSteps {
    const { type } = this
    const [saved, id] = [unpack(pack(yield type.save!(this.doc), 'save()')), `${this.init.node}-1`]
    this.doc = yield type.load ? type.load(saved, id, this.emit) : type.create(id, this.emit)
    if (!type.load) yield type.merge!(this.doc, saved)
    // They come again, as they would from a server. Otherwise the replica could never be judged again.
    for (const { ids, body } of this.given) if (!this.seen.hasAll(ids)) yield type.apply!(this.doc, unpack(body))
  }

  /** Applies the missed changes as one batch. Those that causal delivery would hold back follow singly. */
  private *catchUp(): AwaitingSteps {
    this.held.push(...this.missed!)
    this.missed = undefined
    const batch: unknown[] = []
    for (let next = this.takeReady(); next !== undefined; next = this.takeReady()) batch.push(unpack(next.body))
    if (batch.length > 0) yield this.type.apply!(this.doc, unpack(pack(yield this.type.combine!(batch), 'combine()')))
  }

  private *receive(packet: Packet, from: string): AwaitingSteps {
    const { type, seen } = this
    if (packet.type === 'version') {
      const body = pack(yield type.diff!(this.doc, unpack(packet.body)), 'diff()')
      this.sent.push({ to: from, message: { type: 'diff', ...seen.saved(), body } })
    } else if (packet.type === 'change') (this.missed ?? this.held).push(packet)
    else {
      yield type.merge!(this.doc, unpack(packet.body))
      seen.add(packet)
    }
    for (let next = this.takeReady(); next !== undefined; next = this.takeReady())
      yield type.apply!(this.doc, unpack(next.body))
  }

  /** Removes the oldest held change that the library is ready for, and counts it as arrived. */
  private takeReady(): Packet | undefined {
    const { held, seen } = this
    const { delivery = 'any' } = this.type
    const index = held.findIndex(({ after }) => delivery === 'any' || seen.hasAll(after))
    const [next] = index < 0 ? [] : held.splice(index, 1)
    if (next === undefined) return undefined
    if (delivery === 'causal-once' && seen.hasAll(next.ids)) return this.takeReady()
    seen.add(next)
    this.given.push(next)
    return next
  }
}
