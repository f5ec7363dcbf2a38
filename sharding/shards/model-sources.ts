/** Identifies a model by the content of its sources, because its path differs between machines. */
import { createHash } from 'node:crypto'
import { readFileSync, realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import { displayPath } from '../../kernel/guards/index.js'
import { modelFiles } from '../../runner/loading/index.js'
import { UsageError } from '../../runner/platform/index.js'
import { isRegularFile } from '../../runner/platform/internal.js'
import type { PathNames } from './codec.js'
import type { CampaignFile } from './result.js'

export interface ModelSources {
  /** Absolute path of the entry file. */
  readonly file: string
  /** Covers the entry file and its local imports, but not packages. */
  readonly digest: string
  /** The real path of each source, by the digest of its content. */
  readonly sources: ReadonlyMap<string, string>
}

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')

/** Git may check the same commit out with either line ending. */
const contentDigest = (file: string): string => sha256(readFileSync(file, 'utf8').replaceAll('\r\n', '\n'))

/** Runs none of the model's code. */
export async function modelSourcesOf(path: string): Promise<ModelSources> {
  const file = resolve(path)
  if (!isRegularFile(file)) throw new UsageError(`expected a model file, got ${path}: there is no such file`)
  const files = (await modelFiles([file])).filter(isRegularFile)
  const sources = new Map(files.map((source) => [contentDigest(source), realpathSync(source)]))
  return { file, digest: sha256([contentDigest(file), ...[...sources.keys()].sort()].join()), sources }
}

/** Jobs and traces name a model by its absolute path, and warnings name a source by its display path. */
export function modelPathNames(models: readonly ModelSources[]): PathNames {
  const paths = new Map([
    ...models.flatMap(({ sources }) => [...sources].map(([digest, file]) => [digest, displayPath(file)] as const)),
    ...models.map(({ file }, i) => [`model ${i}`, file] as const),
  ])
  const names = new Map([...paths].map(([name, path]) => [path, name]))
  return { nameOf: (path) => names.get(path), pathOf: (name) => paths.get(name) }
}

/** `copies` has each shard's record of one file. Looks among the `given` files first, then at the recorded paths. */
export async function locateModel(copies: readonly CampaignFile[], given: readonly string[]): Promise<ModelSources> {
  const { path, digest } = copies[0]!
  const recorded = copies.map((copy) => copy.path).filter(isRegularFile)
  const candidates = [...new Set([...given, ...recorded])]
  for (const candidate of candidates) {
    const model = await modelSourcesOf(candidate)
    if (model.digest === digest) return model
  }
  throw new UsageError(
    candidates.length === 0
      ? `merge needs the model that the shards checked, but there is no ${path} here: run it in the project's folder, or name the file with --model-file`
      : `expected the version of ${path} that the shards checked, but ${candidates[0]} or a file that it imports differs: merge on the same commit`,
  )
}
