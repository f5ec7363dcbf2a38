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

const ROOT = fileURLToPath(new URL('..', import.meta.url))
const SUFFIX = '.integration.test.ts'

/** Files that compute for over ten seconds in their worker, or take about a minute in all. */
export const LONG_FILES = [
  'test/package/package',
  // These use one thread and have no short timeouts, which suits the many processes of the package's tests.
  'test/cli/claims',
  'properties/catalogue-tests/remedies',
  'test/soundness/progress',
  'test/soundness/check-laws',
  'test/cli/copied-models',
  'test/cli/raft-guide',
  'test/cli/rounds',
  'test/cli/systems-sensitivity',
  'test/cli/claims-safeguards',
  'test/cli/sizes',
  'test/cli/systems-workloads',
  'properties/catalogue-tests/scenarios',
  'test/progress/progress',
  'properties/raft/suite',
  'test/cli/verdicts',
  'properties/kafka-replication/suite',
  'explore/sample/counterexample',
  'properties/raft-combined/combinations',
  'properties/raft-combined/suite',
  'explore/exhaust/agreement',
  'explore/engine/cluster/model',
  'systems/audit/command/decide',
  'test/steps/protocols',
  'explore/exhaust/long-proofs',
  // These mostly wait for other processes.
  'test/simulation/postgres/published-bugs',
  'test/simulation/frameworks',
  'test/libraries/published',
  'test/libraries/locks',
  'test/simulation/serial/postgres',
  'test/package/pnpm-commonjs',
  'test/cli/docs',
  'test/cli/tutorial',
  'test/implementation/libraries',
  'test/cli/mutate-catalogue',
  'test/cli/whole-catalogue',
  'test/cli/mutate',
  'test/cli/shards',
  'test/implementation/supported-properties',
  'test/cli/init-service',
  'test/cli/long-checks',
  'test/loader/projects',
].map((name) => name + SUFFIX)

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
  if (!path.endsWith(SUFFIX)) return DEFAULT_GROUP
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
