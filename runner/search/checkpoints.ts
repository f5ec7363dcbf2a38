/**
 * Saves the state of a long search to a file, and restores it for `--resume`. A checkpoint is one file: a JSON header
 * line, followed by raw memory images whose layout is specific to `IMAGE_VERSION`.
 *
 * Resuming trusts that the stored states were searched under the present model and semantics, or it would yield a false
 * proof. Most of this file tests that. A checkpoint of another search is refused. If an earlier version's checkpoint no
 * longer fits the engine or the model, or changed properties cannot be judged on it, the file is set aside, and the
 * search starts over and reports why.
 */
import { createHash } from 'node:crypto'
import { closeSync, existsSync, openSync, readFileSync, readSync, renameSync, rmSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import {
  CannotRejudge,
  type Checkpoint,
  type Checkpoints,
  type Disk,
  IMAGE_VERSION,
  ModelMismatch,
  type SearchLimits,
} from '../../explore/exhaustive/index.js'
import { holdsSecret, rememberSecretsIn } from '../../kernel/base/secrets/index.js'
import { reusesTimerName } from '../../kernel/protocol/changes/index.js'
import { type Cluster, duplicatesOnFifoLinks } from '../../kernel/system/index.js'
import { UsageError } from '../platform/errors.js'
import { writeBytes } from '../platform/files.js'
import { PACKAGE } from '../platform/package-paths.js'
import { removeAbandonedFiles, temporaryFileOf, tryRemove } from '../platform/temporary-files.js'
import type { CheckpointRequest } from './request.js'

const CHECKPOINT_FILE = 'search.checkpoint'
/** Name under which a checkpoint that could not be restored is kept. */
const PREVIOUS_CHECKPOINT_FILE = 'previous.checkpoint'
const FORMAT = 'faultline-checkpoint'
/** `madeBy` of the release that wrote image version 1 without recording the version. */
const UNVERSIONED_RELEASE = '0.1.0 b217c539d666bbb7'
/**
 * Tells apart the builds of one package version. Increase it when a shipped model or property reads or writes the state
 * differently, so that a mismatch is not blamed on the user's model.
 */
const CATALOGUE_REVISION = 3
/**
 * The bug fixes that gave some clusters more steps, oldest first. A checkpoint from before such a fix has states whose
 * new successors were never searched. Resuming normally detects a change by repeating the engine's recorded queries to
 * the model, but the engine takes these steps without a query. So a header records how many of these fixes its version
 * had, and new ones must be added at the end.
 */
const CORRECTIONS: readonly { readonly affects: (cluster: Cluster) => boolean; readonly reason: string }[] = [
  {
    affects: duplicatesOnFifoLinks,
    reason: 'its search did not try a duplicate right after its original on a FIFO link',
  },
  {
    affects: ({ protocol, budgets }) => budgets.freeTimers !== undefined && reusesTimerName(protocol.definition),
    reason: "its search took an added timer for another role's timer of the same name",
  },
]

/**
 * Minimum pause between checkpoints. It grows to `INTERVAL_FACTOR` times the last write, which keeps writing under 5% of
 * the time.
 */
const INTERVAL_MIN_MS = 1_000
const INTERVAL_FACTOR = 20
/** A stopped search has little time to report. If writing takes longer than this, it leaves only its last periodic checkpoint. */
const STOP_WRITE_MAX_MS = 500
/** The name that earlier releases gave to a checkpoint while they wrote it. */
const FORMER_TEMPORARY_NAME = /^search\.checkpoint\.(\d+)\.tmp$/

interface Header {
  readonly format: typeof FORMAT
  readonly imageVersion?: number
  readonly madeBy: string
  readonly catalogueRevision?: number
  readonly corrections?: number
  /** Present if added timers did not count against the bound on timeouts. */
  readonly freeTimers?: 1
  /** The budget of `unsent`, as text. Absent if the search began in a release without that fault. */
  readonly unsent?: string
  readonly search: string
  readonly progress: Checkpoint['progress']
  readonly growth: Checkpoint['growth']
  readonly lengths: readonly number[]
  readonly digest: string
}

/** What decides whether the checkpoint of an earlier release still applies. */
interface SearchedModel {
  /** Returns the digest under which an earlier release knew the simulated program of the search. */
  readonly formerDigest?: () => string | undefined
  readonly cluster?: () => Cluster
}

export interface CheckpointStore extends Checkpoints {
  /** Set if the restored states were searched without the fault `unsent`, which the model now has. The search must leave it out. */
  readonly lacksUnsent?: true
}

/** `search` identifies the search. Throws `UsageError` if the folder's contents do not match the request. */
export function openCheckpointStore(
  { folder, isResumed, ...model }: CheckpointRequest & SearchedModel,
  search: object,
  /** Holds the states that were spilled from memory. */
  disk?: Disk,
  /** Write every checkpoint that is offered, without pauses. */
  isEager = false,
): CheckpointStore {
  const file = join(folder, CHECKPOINT_FILE)
  const name = JSON.stringify(search)
  removeUnfinishedWrites(folder)
  if (!isResumed && existsSync(file))
    throw new UsageError(
      `expected a folder without a checkpoint, got ${folder}, which has one (resume it with --resume, or remove ${file})`,
    )
  const saved = isResumed ? read(file, name, disk, model) : {}
  const budgets = model.cluster?.().budgets
  const identity = {
    search: name,
    ...(budgets?.freeTimers && { freeTimers: budgets.freeTimers }),
    ...(budgets && !saved.lacksUnsent && { unsent: String(budgets.unsent) }),
  }
  let nextWriteAt = isEager ? 0 : performance.now() + INTERVAL_MIN_MS
  let lastWriteMs = 0
  const offer: Checkpoints['offer'] = (take, cut) => {
    const begin = performance.now()
    const isFinal = cut !== undefined && (cut !== 'stop' || lastWriteMs < STOP_WRITE_MAX_MS)
    if (begin < nextWriteAt && !isFinal) return
    write(file, identity, take(), disk)
    const end = performance.now()
    lastWriteMs = end - begin
    if (!isEager) nextWriteAt = end + Math.max(INTERVAL_MIN_MS, INTERVAL_FACTOR * lastWriteMs)
  }
  return { offer, ...saved }
}

interface SavedSearch {
  readonly config?: string | object
  /** Their names. */
  readonly properties?: readonly string[]
}

/** What a folder's checkpoint was searching, or `undefined` if it has no readable header. */
export function savedSearchIn(folder: string): SavedSearch | undefined {
  const file = join(folder, CHECKPOINT_FILE)
  if (!existsSync(file)) return undefined
  const descriptor = openSync(file, 'r')
  try {
    const header = readHeader(descriptor)?.value
    return header?.format === FORMAT ? (JSON.parse(header.search) as SavedSearch) : undefined
  } finally {
    closeSync(descriptor)
  }
}

/** Runs `search`, and converts a mismatch between the model and the checkpoint into a `UsageError`. */
export function withCheckpointMismatchError<T>(search: () => T): T {
  try {
    return search()
  } catch (error) {
    if (!(error instanceof ModelMismatch)) throw error
    throw new UsageError(
      `expected the model to be as it was when the checkpoint was written, but ${error.message}: start a new search in another folder`,
    )
  }
}

export const hasCheckpoint = (folder: string): boolean => existsSync(join(folder, CHECKPOINT_FILE))

export function removeCheckpoint({ folder }: CheckpointRequest): void {
  rmSync(join(folder, CHECKPOINT_FILE), { force: true })
  removeUnfinishedWrites(folder)
}

/** They are as large as a checkpoint. One with our own id is from a killed process too, as in a container that was restarted. */
function removeUnfinishedWrites(folder: string): void {
  tryRemove(temporaryFileOf(join(folder, CHECKPOINT_FILE)))
  removeAbandonedFiles(folder)
  removeAbandonedFiles(folder, FORMER_TEMPORARY_NAME)
}

const version = (): string => (JSON.parse(readFileSync(PACKAGE, 'utf8')) as { version: string }).version

const imageVersionOf = ({ imageVersion, madeBy }: Header): number =>
  imageVersion ?? (madeBy === UNVERSIONED_RELEASE ? 1 : 0)

/**
 * Says how the search of a checkpoint differs from the current one, apart from its limits and the code of a simulated program.
 *
 * - `properties`: only their lists of properties differ.
 * - `reductions`: so do the reductions, whose default depends on the properties.
 * - `model`: the configuration has other fields, as the same command can yield after an upgrade.
 * - `request`: anything else differs, so the user has asked for another search.
 */
function compareSearches(saved: string, current: string): 'same' | 'properties' | 'reductions' | 'model' | 'request' {
  const [a, b] = [JSON.parse(saved), JSON.parse(current)] as [Record<string, unknown>, Record<string, unknown>]
  const differing = Object.keys({ ...a, ...b }).filter(
    (key) => !['program', 'limits'].includes(key) && !isDeepStrictEqual(a[key], b[key]),
  )
  if (differing.length === 0) return 'same'
  if (differing.includes('properties') && differing.every((key) => key === 'properties' || key === 'reductions'))
    return differing.includes('reductions') ? 'reductions' : 'properties'
  const fieldsOf = (config: unknown) => (config instanceof Object ? Object.keys(config).sort().join() : undefined)
  const [before, after] = [fieldsOf(a.config), fieldsOf(b.config)]
  const hasOtherFields = before !== undefined && after !== undefined && before !== after
  return differing.every((key) => key === 'properties' || (key === 'config' && hasOtherFields)) ? 'model' : 'request'
}

/** The stored states do not depend on the limits, so those may change, unless the search has already passed a new one. */
function allowsLimitsOf(search: string, { search: saved, progress }: Header): boolean {
  const limitsOf = (text: string): SearchLimits => (JSON.parse(text) as { limits?: SearchLimits }).limits ?? {}
  const [before, now] = [limitsOf(saved), limitsOf(search)]
  if (progress.cut !== undefined) return isDeepStrictEqual(before, now)
  const allows = (limit: 'depth' | 'states', reached: number): boolean =>
    now[limit] === before[limit] || (now[limit] ?? Infinity) > reached
  return allows('depth', progress.levels.length - 1) && allows('states', progress.judged)
}

const programOf = (search: string): unknown => (JSON.parse(search) as { program?: string }).program

const CHUNK_BYTES = 2 ** 26

function* readChunks(disk: Disk | undefined, length: number): Generator<Uint8Array> {
  for (let at = 0; at < length; at += CHUNK_BYTES) {
    const chunk = new Uint8Array(Math.min(CHUNK_BYTES, length - at))
    disk!.read(chunk, at)
    yield chunk
  }
}

function write(
  file: string,
  identity: Pick<Header, 'search' | 'freeTimers' | 'unsent'>,
  { progress, growth, image }: Checkpoint,
  disk: Disk | undefined,
): void {
  const { tables, states, stored } = image
  const held = [tables, states, new Uint8Array(image.log.buffer, image.log.byteOffset, image.log.byteLength)]
  const all = function* (): Generator<Uint8Array> {
    yield* held
    yield* readChunks(disk, 8 * stored)
  }
  const header: Header = {
    format: FORMAT,
    imageVersion: IMAGE_VERSION,
    madeBy: version(),
    catalogueRevision: CATALOGUE_REVISION,
    corrections: CORRECTIONS.length,
    ...identity,
    progress,
    growth,
    lengths: [...held.map(({ length }) => length), 8 * stored],
    digest: digestOf(all()),
  }
  const whole = function* (): Generator<Uint8Array> {
    yield Buffer.from(`${JSON.stringify(header)}\n`)
    yield* all()
  }
  // The images hold only the ids of values, but the header has the configuration.
  const search: unknown = JSON.parse(identity.search)
  rememberSecretsIn(search)
  writeBytes(file, whole(), { isPrivate: holdsSecret(search) })
}

function digestOf(chunks: Iterable<Uint8Array>): string {
  const digest = createHash('sha256')
  for (const chunk of chunks) digest.update(chunk)
  return digest.digest('hex')
}

/** Reads and verifies a checkpoint, and copies its spilled states back to `disk`. */
function read(
  file: string,
  search: string,
  disk: Disk | undefined,
  { formerDigest, cluster }: SearchedModel,
): Omit<CheckpointStore, 'offer'> {
  if (!existsSync(file)) throw new UsageError(`expected a checkpoint to resume, got none: there is no ${file}`)
  const damaged = (what: string) =>
    new UsageError(`expected an intact checkpoint, got ${file}: ${what}; it was left as it is`)
  const descriptor = openSync(file, 'r')
  try {
    const header = readHeader(descriptor)
    if (header?.value.format !== FORMAT) throw damaged('it has no checkpoint header')
    const { value, length } = header
    const imageVersion = imageVersionOf(value)
    if (imageVersion > IMAGE_VERSION)
      throw new UsageError(
        `expected checkpoint format ${IMAGE_VERSION}, got format ${imageVersion} from Faultline ${value.madeBy} in ${file}: resume it with that version, or start a new search in another folder`,
      )
    const program = programOf(value.search)
    const isOtherVersion =
      value.madeBy !== version() ||
      value.catalogueRevision !== CATALOGUE_REVISION ||
      value.corrections !== CORRECTIONS.length ||
      program !== programOf(search)
    if (program !== programOf(search) && (program === undefined || program !== formerDigest?.()))
      throw new UsageError(
        `expected the simulated program to be as it was when ${file} was written, but its code has changed, or the way in which Faultline bundles it: start a new search in another folder`,
      )
    const difference = compareSearches(value.search, search)
    if (difference === 'request' || (difference === 'model' && !isOtherVersion))
      throw new UsageError(`expected a checkpoint of this search, ${search}, got one of ${value.search} in ${file}`)
    if (!allowsLimitsOf(search, value))
      throw new UsageError(
        value.progress.cut === undefined
          ? `expected limits beyond the ${value.progress.judged} states and the depth of ${value.progress.levels.length - 1} that ${file} has reached: raise or remove --states and --depth`
          : `expected the limits of ${value.search}, because ${file} was written after one of them was reached`,
      )
    const size = value.lengths.reduce((sum, each) => sum + each, length)
    if (statSync(file).size !== size) throw damaged(`it has ${statSync(file).size} bytes, and should have ${size}`)
    const setAside = (reason: string): string => {
      renameSync(file, join(dirname(file), PREVIOUS_CHECKPOINT_FILE))
      return isOtherVersion
        ? `the checkpoint is from Faultline ${value.madeBy}, and ${reason}; it was kept as ${PREVIOUS_CHECKPOINT_FILE}`
        : `${reason}; the checkpoint was kept as ${PREVIOUS_CHECKPOINT_FILE}`
    }
    const setAsideForModel = (how: string): string => setAside(`its tables do not fit this version's model (${how})`)
    if (imageVersion < IMAGE_VERSION) return { restartReason: setAside('its tables have an earlier format') }
    const missed = cluster && CORRECTIONS.slice(value.corrections ?? 0).find(({ affects }) => affects(cluster()))
    if (missed !== undefined) return { restartReason: setAside(missed.reason) }
    const budgets = cluster?.().budgets
    if (budgets !== undefined && budgets.timeout < Infinity && budgets.freeTimers !== value.freeTimers)
      return {
        restartReason: setAside(
          `its search ${value.freeTimers ? 'did not count' : 'counted'} the added timers against the bound on timeouts`,
        ),
      }
    if (budgets !== undefined && value.unsent !== undefined && value.unsent !== String(budgets.unsent))
      return { restartReason: setAside('its search had another budget of unsent messages') }
    if (difference === 'model')
      return { restartReason: setAsideForModel('its properties or configuration fields differ') }
    if (difference === 'reductions')
      return { restartReason: setAside('the properties have changed, and with them the reductions') }
    let at = length
    const digest = createHash('sha256')
    const next = (bytes: number): Uint8Array => {
      const section = new Uint8Array(bytes)
      for (let read = 0; read < bytes;)
        read += readSync(descriptor, section, read, Math.min(bytes - read, CHUNK_BYTES), at + read)
      at += bytes
      digest.update(section)
      return section
    }
    const [tables, states, log] = value.lengths.slice(0, -1).map(next) as [Uint8Array, Uint8Array, Uint8Array]
    const stored = value.lengths.at(-1)!
    if (stored > 0 && disk === undefined)
      throw new UsageError(
        `expected --disk <dir>, since the search of ${file} has moved ${stored / 8} states to a disk; got none`,
      )
    for (let done = 0; done < stored; done += CHUNK_BYTES) disk!.write(next(Math.min(CHUNK_BYTES, stored - done)), done)
    if (digest.digest('hex') !== value.digest) throw damaged('its checksum does not match')
    const last = {
      progress: value.progress,
      growth: value.growth,
      image: { tables, states, stored: stored / 8, log: new Int32Array(log.buffer) },
    }
    // The engine calls this if it finds a mismatch while it restores the tables. A reason lets the search start over.
    // `undefined` means that only an edit of the model can explain the mismatch, which is then an error.
    const setAsideAfter = (mismatch: ModelMismatch): string | undefined => {
      if (mismatch instanceof CannotRejudge)
        return setAside(`the properties or the model have changed, and ${mismatch.message}`)
      if (isOtherVersion) return setAsideForModel(mismatch.message)
      // A property can affect the ids of values: a `finally` runs handlers to test quiescence.
      return difference === 'properties'
        ? setAside('the stored tables do not fit the new list of properties')
        : undefined
    }
    const lacksUnsent = value.unsent === undefined && budgets !== undefined && budgets.unsent > 0
    return { last, setAside: setAsideAfter, ...(lacksUnsent && { lacksUnsent }) }
  } finally {
    closeSync(descriptor)
  }
}

/** Returns the header and its length in bytes, or `undefined` if it is malformed. */
function readHeader(descriptor: number): { readonly value: Header; readonly length: number } | undefined {
  const bytes = Buffer.alloc(2 ** 20)
  const length = bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, 0)).indexOf('\n') + 1
  try {
    return { value: JSON.parse(bytes.toString('utf8', 0, length)) as Header, length }
  } catch {
    return undefined
  }
}
