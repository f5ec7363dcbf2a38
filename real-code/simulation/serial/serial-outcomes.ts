/** Compares an observed outcome with that of one serial run, making only the experiments that the answer needs. */
import { Numbering } from '../../../kernel/base/integers/index.js'
import { restingNodesOf } from '../../../kernel/system/index.js'
import { type ClockReadings, latestReadingOf } from './clock-readings.js'
import type { Entry } from './entries.js'
import { Matcher, type ObservedReplies, type Strictness } from './matching.js'
import type { SerialRun } from './serial-runs.js'
import type { Moment, SerialWorld } from './serial-world.js'
import { type StoredData, storedDataOf } from './stored-data.js'
import { type OutcomeTree, Template, type TwinOutcome } from './template.js'
import { type Twin, type TwinExperiment, twinOf } from './twins.js'
import { BAG, leavesOf, makeBranch } from './value-tree.js'

export type RunMatch =
  /** `codes` names the random numbers that were renamed. */
  | { readonly type: 'equal'; readonly codes: readonly string[] }
  | { readonly type: 'ambiguous'; readonly names: readonly string[] }
  | { readonly type: 'different' }

const NO_DATA = makeBranch('', BAG, [])

const DRIFT: TwinExperiment = { origin: 'clock', shiftMs: 0 }
const MIRRORED: TwinExperiment = { origin: 'randomness', streams: 'mirrored' }
const PER_REQUEST: TwinExperiment = { origin: 'randomness', streams: 'per-request' }

/** From each reading on, a time may differ in one more field. The shift is no larger, since it also lets data expire. */
const SHIFTS: readonly (readonly [readingMs: number, shiftMs: number])[] = [
  [86_400_000, 90_061_111],
  [3_600_000, 3_661_111],
  [60_000, 61_111],
  [1, 1_111],
]
/** A server that is less ahead shows the same second. */
const LEAD_IN_SECOND_MS = 500

export class SerialOutcomes {
  private readonly texts = new Numbering<string>()
  private readonly twins = new Map<string, Twin | undefined>()
  private readonly templates = new Map<string, Template>()

  constructor(readonly world: SerialWorld) {}

  /** Whether the run may yet get these replies, which are in its order. */
  mayGive(run: SerialRun, replies: readonly ObservedReplies[], clock: ClockReadings): boolean {
    const own = this.world.repliesOf(run)
    const { compared } = replies.at(-1)!
    if (compared.length === 0 || compared.some(({ key }) => key === own.at(-1)!.key)) return true
    const none = storedDataOf([], clock)
    return this.matcherOf(run, 'replies', none, 'loose').matchOutcome(replies, none.tree) !== undefined
  }

  match(run: SerialRun, moment: Moment, replies: readonly ObservedReplies[], data: StoredData): RunMatch {
    const own = this.treeOf(this.world, run, moment)
    const isIdentical = ({ compared, successes }: ObservedReplies, i: number) =>
      [...compared, ...successes].every(({ key }) => key === own.replies[i]!.key)
    if (own.data.key === data.tree.key && replies.every(isIdentical)) return { type: 'equal', codes: [] }
    const attempt = (strictness: Strictness, isThorough = false) =>
      this.matcherOf(run, moment, data, strictness, isThorough).matchOutcome(replies, data.tree)
    if (attempt('loose') === undefined) return { type: 'different' }
    const renaming = attempt('strict') ?? attempt('strict', true)
    if (renaming !== undefined) return { type: 'equal', codes: renaming.codes }
    const { doubts, codes } = attempt('lenient', true) ?? {}
    if (doubts === undefined) return { type: 'different' }
    return { type: 'ambiguous', names: [doubts, codes!].find(({ length }) => length > 0) ?? ['a random value'] }
  }

  /**
   * If the run stores more when time passes between its requests, returns what it then stores. One of them has
   * overwritten what another stored under the same time.
   */
  withoutCollision(run: SerialRun): readonly Entry[] | undefined {
    const twin = run.done.length === 0 ? undefined : this.twin(run, 'now', DRIFT)
    if (twin === undefined) return undefined
    const { entries } = twin.world.dataAt(twin.run.state)
    const hasMore = entries.length > this.world.dataAt(run.state).entries.length
    if (!hasMore) return undefined
    if (!this.mayOutliveExpiry(run, twin)) return entries
    const plain = this.world.plainRun(run.done.map(({ operation }) => operation))
    return plain === run ? entries : plain && this.withoutCollision(plain)
  }

  /** Whether the twin has more only in keys, which it has set later, while time has passed in the run. */
  private mayOutliveExpiry(run: SerialRun, twin: Twin): boolean {
    const [own, other] = [
      restingNodesOf(this.world.system, run.state),
      restingNodesOf(twin.world.system, twin.run.state),
    ]
    const { reader } = twin.world
    const hasMoreRows = other.some(
      (node, i) =>
        !reader.recordsOf(node)?.keys.length &&
        reader.entriesOf([node]).length > this.world.reader.entriesOf([own[i]!]).length,
    )
    return !hasMoreRows && (run.hasEarlyTimer || own[0]!.now > 0)
  }

  /** The default run of each client's part of this one. */
  soloRunsOf({ done }: SerialRun): SerialRun[] {
    const operations = done.map(({ operation }) => operation)
    return [...new Set(operations.map(({ client }) => client))].flatMap(
      (client) => this.world.plainRun(operations.filter((each) => each.client === client)) ?? [],
    )
  }

  /** A thorough one also knows a second random stream, and which values depend on no other client. */
  matcherOf(run: SerialRun, given: Moment, data: StoredData, strictness: Strictness, isThorough = false): Matcher {
    const { world } = this
    const nodes = restingNodesOf(world.system, run.state)
    const own = given === 'replies' ? undefined : world.dataAt(run.state, given)
    const moment = own !== undefined && own === world.dataAt(run.state) ? 'now' : given
    const clock = own?.clock ?? world.reader.clockOf(nodes)
    const leadMs = Math.max(clock.leadMs, data.clock.leadMs)
    const latestMs = Math.max(
      latestReadingOf(clock),
      latestReadingOf(data.clock),
      leadMs < LEAD_IN_SECOND_MS ? 0 : leadMs,
    )
    const [, shiftMs] = SHIFTS.find(([readingMs]) => latestMs >= readingMs) ?? []
    const isClockFixed = latestMs + leadMs === 0
    const key = JSON.stringify([this.keyOf(run, moment), shiftMs, isClockFixed, isThorough])
    const template = this.templates.getOrInsertComputed(key, () => {
      const experiments: TwinExperiment[] = [
        DRIFT,
        ...(shiftMs === undefined ? [] : [{ origin: 'clock', shiftMs } as const]),
        { origin: 'sequences' },
        MIRRORED,
        ...(isThorough ? [PER_REQUEST] : []),
      ]
      const twins = experiments.map((experiment) => this.outcomeOfTwin(run, moment, experiment))
      return new Template(this.treeOf(world, run, moment), twins, world.dataAt(world.system.initial).tree, isClockFixed)
    })
    return new Matcher(template, strictness, clock, data.clock)
  }

  private outcomeOfTwin(run: SerialRun, moment: Moment, experiment: TwinExperiment): TwinOutcome {
    const twin = this.twin(run, moment, experiment)
    const { world } = twin ?? this
    const outcomes = (experiment === PER_REQUEST ? this.soloRunsOf(run) : []).flatMap((solo) => {
      const alone = this.twin(solo, moment, experiment)
      return alone === undefined ? [] : this.treeOf(alone.world, alone.run, moment)
    })
    return {
      origin: experiment.origin,
      outcome: twin && this.treeOf(world, twin.run, moment),
      initialData: world.dataAt(world.system.initial).tree,
      soloTexts: outcomes.flatMap(({ replies, data }) => [...replies, data].flatMap(leavesOf)).map(({ text }) => text),
    }
  }

  treeOf(world: SerialWorld, run: SerialRun, moment: Moment): OutcomeTree {
    const data = moment === 'replies' ? NO_DATA : world.dataAt(run.state, moment).tree
    return { replies: world.repliesOf(run), data }
  }

  private twin(run: SerialRun, moment: Moment, experiment: TwinExperiment): Twin | undefined {
    const key = JSON.stringify([this.keyOf(run, moment), experiment])
    if (!this.twins.has(key)) this.twins.set(key, twinOf(this.world, run, experiment))
    return this.twins.get(key)
  }

  /** Many schedules have one outcome, and share the twins of the first. */
  keyOf(run: SerialRun, moment: Moment): string {
    const { replies, data } = this.treeOf(this.world, run, moment)
    return `${moment} ${[...replies, data].map(({ key }) => this.texts.of(key))}`
  }
}
