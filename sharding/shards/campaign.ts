/** Verifies that shards belong to one run and cover all of it. */
import { isDeepStrictEqual } from 'node:util'
import { UsageError } from '../../runner/platform/index.js'
import type { VerifiedShard } from './envelope.js'
import type { Campaign } from './result.js'

const LISTED_MAX = 10

/** Returns one finished attempt per shard, in order. Throws `UsageError` if the shards disagree or one is missing. */
export function completeCampaign(attempts: readonly VerifiedShard[]): readonly VerifiedShard[] {
  const sorted = [...attempts].sort((a, b) => a.index - b.index)
  const [first] = sorted
  if (first === undefined) throw new UsageError('expected the results of shards to merge, got none')
  for (const other of sorted) {
    const difference = describeShardMismatch(first, other)
    if (difference !== undefined)
      throw new UsageError(`expected shards of one run, but ${first.source} and ${other.source} ${difference}`)
  }
  const finished = new Map<number, VerifiedShard>()
  for (const attempt of sorted.filter(({ output }) => output.interrupted === undefined)) {
    const earlier = finished.get(attempt.index)
    if (earlier === undefined) finished.set(attempt.index, attempt)
    else if (earlier.output.fingerprint !== attempt.output.fingerprint)
      throw new UsageError(
        `expected equal results for shard ${attempt.output.shard}, but ${earlier.source} and ${attempt.source} differ: ` +
          'check that the model is deterministic, and that both had the same saved failures and enough memory',
      )
  }
  if (finished.size < first.count) throw incompleteError(sorted, finished)
  return [...finished.values()]
}

/** Completes "a and b …". */
function describeShardMismatch(one: VerifiedShard, other: VerifiedShard): string | undefined {
  const [a, b] = [one.output.campaign, other.output.campaign]
  const { command } = one.output
  if (command !== other.output.command) return `come from different commands, ${command} and ${other.output.command}`
  if (one.count !== other.count)
    return `divide it differently, as ${one.output.shard} and ${other.output.shard}: remove the results of the earlier run`
  if (!isDeepStrictEqual(a.targets, b.targets))
    return `check different targets, ${targetsText(a)} and ${targetsText(b)}`
  for (const name of Object.keys({ ...a.options, ...b.options })) {
    const values = [a.options[name], b.options[name]]
    if (isDeepStrictEqual(values[0], values[1])) continue
    const [left, right] = values.map((value) => JSON.stringify(value) ?? 'not given')
    const flag = name === 'database' ? '--no-database' : `--${name}`
    return `differ in the option ${name} (${left} and ${right}): give every shard the same ${flag}`
  }
  if (a.inputs.length !== b.inputs.length)
    return `were given ${a.inputs.length} and ${b.inputs.length} files: give every shard all of them`
  const changed = a.inputs.find(({ digest }, i) => digest !== b.inputs[i]!.digest)
  if (changed !== undefined)
    return command === 'check'
      ? `checked different versions of ${changed.path} or of a file that it imports: run every shard on the same commit`
      : `read different content for ${changed.path}: give every shard the same files in the same order`
  if (a.specification?.digest !== b.specification?.digest)
    return 'used different specifications: give every shard the same version of the --model file'
  if (a.plan !== b.plan)
    return 'got different configurations, properties or simulated programs from the same model file: use the same commit, packages and environment'
  return undefined
}

function targetsText({ targets = [], inputs }: Campaign): string {
  const words = targets.map(({ input = -1, name }) => [inputs[input]?.path, name].filter(Boolean).join('/'))
  return words.join(' ') || 'the whole catalogue'
}

function incompleteError(attempts: readonly VerifiedShard[], finished: ReadonlyMap<number, VerifiedShard>): UsageError {
  const { count } = attempts[0]!
  const stopped = attempts.filter(({ index }) => !finished.has(index))
  const missing = Array.from({ length: count }, (_, i) => i + 1)
    .filter((index) => !finished.has(index) && !stopped.some((attempt) => attempt.index === index))
    .map((index) => `${index}/${count}`)
  const failing = attempts.filter(({ output }) => output.verdict === 'invalid').map(({ source }) => source)
  const lines = [
    `expected ${count} finished ${count === 1 ? 'shard' : 'shards'}, got ${finished.size}, so there is no verdict`,
    ...(missing.length === 0 ? [] : [`missing: ${listNames(missing)}`]),
    ...stopped
      .slice(0, LISTED_MAX)
      .map(({ source, output }) => `stopped early: ${output.shard} in ${source} (${output.interrupted})`),
    ...(failing.length === 0 ? [] : [`a violation was already found: see ${listNames(failing)}`]),
    'Run the missing or stopped shards to their end, and merge again.',
  ]
  return new UsageError(lines.join('\n  '))
}

function listNames(names: readonly string[]): string {
  const more = names.length > LISTED_MAX ? ` and ${names.length - LISTED_MAX} more` : ''
  return names.slice(0, LISTED_MAX).join(', ') + more
}
