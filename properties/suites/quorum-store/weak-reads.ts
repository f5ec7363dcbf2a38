/** What a reader can rely on where the store is not linearizable. These properties read only the history. */
import type { ViewOf } from '../../../kernel/index.js'
import type { quorumStore } from '../../../models/quorum-store/index.js'
import { always, none } from '../../kinds/property.js'
import type { Property } from '../../kinds/property-types.js'
import { derivedFromHistory } from '../../oracles/derived.js'
import { operationSpans } from '../../oracles/operations.js'
import { canReadWritten } from '../../oracles/workload.js'
import {
  hasQuorums,
  type QuorumStoreConfig,
  readsAreMonotonic,
  readsMeetWrites,
  versionsFollowRealTime,
} from './levels.js'

type View = ViewOf<typeof quorumStore>
type Span = ReturnType<typeof operationSpans>[number]

interface Read {
  readonly read: Span
  /** All writes of its key, and those of them that it may have read from. */
  readonly writes: readonly Span[]
  readonly sources: readonly Span[]
}

const precedes = (a: Span, b: Span): boolean => a.end < b.begin
const readText = ({ key, value }: Span): string => `A read of ${key} returned ${value ?? 'nothing'}`

const completedReads = derivedFromHistory((history): readonly Read[] => {
  const spans = operationSpans({ history })
  return spans
    .filter(({ f, isOk }) => f === 'read' && isOk)
    .map((read) => {
      const writes = spans.filter(({ f, key }) => f === 'write' && key === read.key)
      return { read, writes, sources: writes.filter((write) => write.value === read.value && !precedes(read, write)) }
    })
})

const isAbd = (config: QuorumStoreConfig): boolean => versionsFollowRealTime(config) && readsAreMonotonic(config)

/** `findFlaw` describes what is wrong with one read. */
function ofEachRead(
  name: string,
  only: (config: QuorumStoreConfig) => boolean,
  findFlaw: (read: Read, all: readonly Read[]) => string | undefined,
): Property<View> {
  const flaws = ({ history }: View) => completedReads(history).flatMap((each, _, all) => findFlaw(each, all) ?? [])
  return always<View>(name, none(flaws), {
    only: (config) => canReadWritten(config.clients) && hasQuorums(config) && !isAbd(config) && only(config),
    explain: flaws,
  })
}

function findInventedValue({ read, sources }: Read): string | undefined {
  return read.value === null || sources.length > 0 ? undefined : `${readText(read)}, which nobody had written to it.`
}

function findEmptyRead({ read, writes }: Read): string | undefined {
  const missed = read.value === null ? writes.find((write) => precedes(write, read)) : undefined
  return missed && `${readText(read)}, although the write of ${missed.value} was acknowledged before it began.`
}

function findOverwrittenValue({ read, writes, sources }: Read): string | undefined {
  const newer = sources.map((source) => writes.find((write) => precedes(source, write) && precedes(write, read)))
  if (newer.length === 0 || newer.includes(undefined)) return undefined
  return `${readText(read)}, although a later write of ${newer[0]!.value} was acknowledged before it began.`
}

/** Whatever the order of versions is, a write that has given way to another does not return. Another write of its value may. */
function findReturningValue({ read, sources }: Read, all: readonly Read[]): string | undefined {
  const earlier = all.filter((other) => other.read.key === read.key && precedes(other.read, read))
  const others = earlier.map((each) => each.read).filter(({ value }) => value !== read.value)
  const findReplacement = (source: Span): Span | undefined => {
    const readers = earlier.filter((each) => each.sources.length === 1 && each.sources[0] === source)
    const sightings = [source, ...readers.map((each) => each.read)]
    return others.find((other) => sightings.some((seen) => precedes(seen, other)))
  }
  const replacements = read.value === null ? others : sources.map(findReplacement)
  const newer = replacements.includes(undefined) ? undefined : replacements[0]
  return newer && `${readText(read)}, although an earlier read had shown that ${newer.value} replaced that.`
}

export const weakReadGuarantees = [
  ofEachRead('a read never invents a value', () => true, findInventedValue),
  ofEachRead(
    'a read returns the last acknowledged write, or a concurrent one',
    versionsFollowRealTime,
    (read) => findEmptyRead(read) ?? findOverwrittenValue(read),
  ),
  ofEachRead('a read after an acknowledged write finds a value', readsMeetWrites, findEmptyRead),
  ofEachRead(
    'reads never return to a replaced value',
    (config) => readsMeetWrites(config) && config.reads === 'write-back',
    findReturningValue,
  ),
]
