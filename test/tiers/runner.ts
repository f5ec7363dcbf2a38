/** Vitest's runner, extended to tag each test with its tier and to measure its cost. */
import { type RunnerTask, type RunnerTestSuite, type TestContext, TestRunner } from 'vitest'
import { readCosts } from './costs.js'
import { treeCpuSeconds } from './cpu-time.js'
import { TestSelection } from './selection.js'
import { declaredTier } from './tiers.js'

declare module 'vitest' {
  interface TaskMeta {
    /** Of a suite: the time of its hooks alone. */
    cpuSeconds?: number
    hasDeclaredTier?: boolean
  }
}

const selection = new TestSelection(JSON.parse(process.env.FAULTLINE_TEST_SELECTION!), readCosts())

// biome-ignore lint/style/noDefaultExport: Vitest loads the default export.
export default class TieredRunner extends TestRunner {
  #measuredSeconds = 0

  /** Vitest calls this while it collects a test, and filters by tags afterwards. */
  override extendTaskContext(context: TestContext): TestContext {
    const { task } = context
    task.meta.hasDeclaredTier = declaredTier(task.tags ?? []) !== undefined
    Object.assign(task, { tags: selection.tagsOf(task.file.name, task.fullTestName, task.tags ?? []) })
    return super.extendTaskContext(context)
  }

  override onBeforeRunSuite(suite: RunnerTestSuite): Promise<void> {
    // The first file of a worker loads modules for all the others, so loading is charged to none.
    this.#charge(suite === suite.file ? undefined : (suite.suite ?? suite.file))
    return super.onBeforeRunSuite(suite)
  }

  override onAfterRunSuite(suite: RunnerTestSuite): Promise<void> {
    this.#charge(suite)
    return super.onAfterRunSuite(suite)
  }

  override onBeforeRunTask(test: RunnerTask): Promise<void> {
    if (test.mode === 'run') this.#charge(test.suite ?? test.file)
    return super.onBeforeRunTask(test)
  }

  override onAfterRunTask(test: RunnerTask): void {
    this.#charge(test)
    super.onAfterRunTask(test)
  }

  /** Adds the time since the last call to a task. */
  #charge(task: RunnerTask | undefined): void {
    const [before, now] = [this.#measuredSeconds, treeCpuSeconds()]
    this.#measuredSeconds = now
    // A process that outlives its parent takes its time out of the total.
    if (task !== undefined) task.meta.cpuSeconds = (task.meta.cpuSeconds ?? 0) + Math.max(0, now - before)
  }
}
