/**
 * Decides which test files share a worker, and which start first. A new worker spends seconds on loading modules, but
 * gets slower with every model and script that it has loaded. So a worker runs the files of only one group.
 */
import { join, relative, sep } from 'node:path'
import {
  BaseSequencer,
  ForksPoolWorker,
  type PoolRunnerInitializer,
  type PoolTask,
  type TestSpecification,
  type WorkerRequest,
} from 'vitest/node'

const ROOT = join(import.meta.dirname, '../..')
const POOL_NAME = 'grouped-forks'

/** In the order in which they start. All other files form the last group. */
const GROUPS = [
  // These files run for minutes, and would leave cores idle if they started last.
  /^test\/(package|cli\/manual|soundness|variants)\//,
  // A page is built with V8's inspector, which visits every script of its process.
  /^test\/(viewer|site|cli\/reports)\//,
  // A simulation makes its whole process collect garbage more often.
  /^real-code\/(test\/)?simulation\//,
  /^test\/cli\/(check|variants)\//,
  /^(test\/cli|sharding\/test|real-systems\/test\/cli)\//,
  /(^|\/)test\//,
  /^explore\//,
]

function groupOf(absolutePath: string): number {
  const file = relative(ROOT, absolutePath).replaceAll(sep, '/')
  // The unit tests are too short to pay for workers of their own.
  const group = file.endsWith('.integration.test.ts') ? GROUPS.findIndex((pattern) => pattern.test(file)) : -1
  return group < 0 ? GROUPS.length : group
}

export class GroupSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((a, b) => groupOf(a.moduleId) - groupOf(b.moduleId))
  }
}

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
