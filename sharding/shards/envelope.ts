/** Builds the result of a shard, and verifies one that comes from elsewhere. */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { isRecord } from '../../kernel/base/index.js'
import { asPrinted, type Shard } from '../../runner/options/index.js'
import { parseShard, shardName } from '../../runner/options/internal.js'
import { PACKAGE, UsageError } from '../../runner/platform/index.js'
import { BUILD } from '../../runner/platform/internal.js'
import { compressJson, decompressJson } from './codec.js'
import type { Campaign, ShardOutput } from './result.js'

const KIND = 'faultline-shard'

export interface VerifiedShard extends Shard {
  /** Names the shard in messages: its file, or its position among the results. */
  readonly source: string
  readonly output: ShardOutput
}

interface ShardContent extends Pick<ShardOutput, 'errors' | 'work' | 'traces'> {
  readonly isInvalid: boolean
  readonly interrupted: string | undefined
  readonly campaign: Omit<Campaign, 'version' | 'build'>
  /** JSON that is equal in every attempt at this shard. */
  readonly summary: unknown
  /** JSON for `merge`. */
  readonly data: unknown
}

/** Independent of the order of fields, which tools that pass JSON along may change. */
export function jsonDigest(json: unknown): string {
  const sortFields = (_: string, value: unknown): unknown =>
    isRecord(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value
  return createHash('sha256').update(JSON.stringify(json, sortFields)).digest('hex')
}

function ownBuild(): Pick<Campaign, 'version' | 'build'> {
  const { version } = JSON.parse(readFileSync(PACKAGE, 'utf8')) as { version: string }
  return { version, build: existsSync(BUILD) ? readFileSync(BUILD, 'utf8') : 'unbuilt' }
}

export function sealShard<Command extends ShardOutput['command']>(
  command: Command,
  shard: Shard,
  { isInvalid, interrupted, errors, work, traces, campaign, summary, data }: ShardContent,
): ShardOutput<Command> {
  const content = asPrinted<Omit<ShardOutput<Command>, 'checksum'>>({
    kind: KIND,
    command,
    shard: shardName(shard),
    partial: true,
    verdict: isInvalid ? 'invalid' : 'unknown',
    ...(interrupted !== undefined && { interrupted }),
    errors,
    work,
    traces,
    campaign: { ...ownBuild(), ...campaign },
    fingerprint: jsonDigest(summary),
    data: compressJson(data),
  })
  return { ...content, checksum: jsonDigest(content) }
}

/** Says what a value is instead of a shard; undefined if it claims to be one. */
export function describeNonShard(value: unknown): string | undefined {
  if (isRecord(value) && value.kind === KIND) return undefined
  if (typeof value === 'string') return 'it is a string, not parsed JSON'
  const isReport = isRecord(value) && 'verdict' in value && ('targets' in value || 'files' in value)
  return isReport ? 'it is the report of a run without --shard' : 'it is not the output of --shard with --json'
}

/** Throws `UsageError` unless `value` is an unmodified result of this build. */
export function verifyShard(value: unknown, source: string): VerifiedShard {
  const other = describeNonShard(value)
  if (other !== undefined) throw new UsageError(`expected the result of a shard, got ${source}: ${other}`)
  const output = value as ShardOutput
  const { checksum, ...content } = output
  const { campaign, command } = output
  if (!isRecord(campaign)) throw damagedShard(source, 'it has no campaign')
  const [theirs, ours] = [campaign, ownBuild()].map(
    ({ version, build }) => `${version} (build ${String(build).slice(0, 12)})`,
  )
  if (theirs !== ours)
    throw new UsageError(
      `expected a shard of Faultline ${ours}, got ${source} from ${theirs}: install the same package for the shards and the merge`,
    )
  if (checksum !== jsonDigest(content)) throw damagedShard(source, 'its checksum does not match, so it was modified')
  const shard = parseShard(output.shard)
  const isWellFormed =
    (command === 'history' || (command === 'check' && Array.isArray(campaign.targets))) &&
    isRecord(campaign.options) &&
    Array.isArray(campaign.inputs) &&
    campaign.inputs.every((input) => typeof input?.path === 'string')
  if (shard === undefined || !isWellFormed) throw damagedShard(source, 'its fields are malformed')
  return { ...shard, source, output }
}

export function shardData({ source, output }: VerifiedShard): unknown {
  try {
    return decompressJson(output.data)
  } catch {
    throw damagedShard(source, 'its data cannot be decompressed')
  }
}

export const damagedShard = (source: string, problem: string): UsageError =>
  new UsageError(`expected an intact shard, got ${source}: ${problem}. Run that shard again`)
