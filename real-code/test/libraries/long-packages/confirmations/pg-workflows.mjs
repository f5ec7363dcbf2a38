/** A run gets its event once it waits for it. Another gets it while it is still on its way to `waitFor`. */
import pg from 'pg'
import { WorkflowEngine, workflow } from 'pg-workflows'
import { finish, postgresUrl, startPostgres, until } from './servers.mjs'

// A worker enters the handler for each job: the start of a run, and each of its events.
let [entries, requiredEntries] = [0, 0]
const order = workflow('order', async ({ step }) => {
  entries++
  await until(() => entries >= requiredEntries)
  await step.run('charge', async () => 1)
  await step.waitFor('approval', { eventName: 'approved' })
  await step.run('ship', async () => 1)
})

const pool = new pg.Pool({ connectionString: postgresUrl(await startPostgres()) })
const engine = new WorkflowEngine({ pool, workflows: [order], logger: { log() {}, error: console.error } })
await engine.start()
const start = async () => (await engine.startWorkflow({ workflowId: 'order', input: {} })).id
const PENDING_JOBS = "select from pgboss_v12_pgworkflow.job where data ->> 'runId' = $1 and state < 'completed'"
const settle = (runId) => until(async () => (await pool.query(PENDING_JOBS, [runId])).rowCount === 0)
async function approve(runId) {
  await engine.triggerEvent({ runId, eventName: 'approved' })
  await settle(runId)
  return (await engine.getRun({ runId })).status
}

const waiting = await start()
await settle(waiting)
const late = await approve(waiting)
requiredEntries = entries + 2
finish({ late, early: await approve(await start()) })
