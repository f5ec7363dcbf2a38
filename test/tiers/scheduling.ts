/**
 * Orders the integration tests, and decides which files share a worker. Long files start first, so that no core is idle
 * at the end. A worker gets slower with every model and script that it has loaded, so each long file has its own.
 */
import { relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import {
  BaseSequencer,
  ForksPoolWorker,
  type PoolRunnerInitializer,
  type PoolTask,
  type TestSpecification,
  type WorkerRequest,
} from 'vitest/node'
import { fileSeconds, readCosts } from './costs.js'
import { isIntegrationFile } from './tiers.js'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const LONG_SECONDS_MIN = 25

const LONG_FILES = Object.entries(readCosts())
  .filter(([, costs]) => fileSeconds(costs) >= LONG_SECONDS_MIN)
  .sort(([, a], [, b]) => fileSeconds(b) - fileSeconds(a))
  .map(([file]) => file)

const SHARED_GROUPS = [
  // A page is built with V8's inspector, which visits every script of its process.
  /^test\/(viewer\/|site\/|cli\/page-models)/,
  // A simulation makes its whole process collect garbage more often.
  /^(test|programs)\/simulation\//,
]
const DEFAULT_GROUP = LONG_FILES.length + SHARED_GROUPS.length

/** Groups start in the order of their numbers. A worker runs the files of only one group. */
function groupOf(file: string): number {
  const path = relative(ROOT, file).replaceAll(sep, '/')
  if (!isIntegrationFile(path)) return DEFAULT_GROUP + 1
  if (LONG_FILES.includes(path)) return LONG_FILES.indexOf(path)
  const shared = SHARED_GROUPS.findIndex((pattern) => pattern.test(path))
  return shared < 0 ? DEFAULT_GROUP : LONG_FILES.length + shared
}

export class GroupSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((a, b) => groupOf(a.moduleId) - groupOf(b.moduleId))
  }
}

const POOL_NAME = 'grouped-forks'

class GroupWorker extends ForksPoolWorker {
  override readonly name = POOL_NAME
  #group: number | undefined

  override send(message: WorkerRequest): void {
    if (message.type === 'run' || message.type === 'collect') this.#group = groupOf(message.context.files[0]!.filepath)
    super.send(message)
  }

  canReuse({ context }: PoolTask): boolean {
    return groupOf(context.files[0]!.filepath) === this.#group
  }
}

export const groupedForks: PoolRunnerInitializer = {
  name: POOL_NAME,
  createPoolWorker: (options) => new GroupWorker(options),
}
