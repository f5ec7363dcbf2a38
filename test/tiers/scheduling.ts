/**
 * Orders the integration tests, and decides which files share a worker. Long files start first, so that no core is idle
 * at the end. A worker gets slower with every model and script that it has loaded, so each long file has its own.
 * A new worker spends seconds on loading modules, so a file whose long tests are left out of the run shares one.
 */
import { readFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import {
  BaseSequencer,
  ForksPoolWorker,
  type PoolRunnerInitializer,
  type PoolTask,
  type TestSpecification,
  type WorkerRequest,
} from 'vitest/node'
import type { TestSelection } from './selection.js'
import { isIntegrationFile } from './tiers.js'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const LONG_SECONDS_MIN = 25
const POOL_NAME = 'grouped-forks'

const SHARED_GROUPS = [
  // A page is built with V8's inspector, which visits every script of its process.
  /^test\/(viewer\/|site\/|cli\/page-models)/,
  // A simulation makes its whole process collect garbage more often.
  /^(test|programs)\/simulation\//,
]

/** Groups start in the order of their numbers. A worker runs the files of only one group. */
type Grouping = (absolutePath: string) => number

export function groupFiles(files: readonly string[], selection: TestSelection): Grouping {
  const longFiles = files
    .filter(isIntegrationFile)
    .map((file) => ({ file, seconds: selection.estimatedSeconds(file, readFileSync(join(ROOT, file), 'utf8')) }))
    .filter(({ seconds }) => seconds >= LONG_SECONDS_MIN)
    .sort((a, b) => b.seconds - a.seconds)
    .map(({ file }) => file)
  const defaultGroup = longFiles.length + SHARED_GROUPS.length
  return (absolutePath) => {
    const file = relative(ROOT, absolutePath).replaceAll(sep, '/')
    if (!isIntegrationFile(file)) return defaultGroup + 1
    if (longFiles.includes(file)) return longFiles.indexOf(file)
    const shared = SHARED_GROUPS.findIndex((pattern) => pattern.test(file))
    return shared < 0 ? defaultGroup : longFiles.length + shared
  }
}

export function groupSequencer(groupOf: Grouping): typeof BaseSequencer {
  return class extends BaseSequencer {
    override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
      return (await super.sort(files)).sort((a, b) => groupOf(a.moduleId) - groupOf(b.moduleId))
    }
  }
}

export function groupedForks(groupOf: Grouping): PoolRunnerInitializer {
  class GroupWorker extends ForksPoolWorker {
    override readonly name = POOL_NAME
    #group: number | undefined

    override send(message: WorkerRequest): void {
      if (message.type === 'run' || message.type === 'collect')
        this.#group = groupOf(message.context.files[0]!.filepath)
      super.send(message)
    }

    canReuse({ context }: PoolTask): boolean {
      return groupOf(context.files[0]!.filepath) === this.#group
    }
  }

  return { name: POOL_NAME, createPoolWorker: (options) => new GroupWorker(options) }
}
