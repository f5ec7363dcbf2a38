/** A workflow of pg-workflows whose event is triggered right after its start: the program. */
import pg from 'pg'
import { WorkflowEngine, workflow } from 'pg-workflows'

export async function app() {
  const pool = new pg.Pool({ connectionString: 'postgres://db/app' })
  const order = workflow('order', async ({ step }) => {
    await step.run('charge', async () => (await pool.query("insert into effects values ('charge')")).rowCount)
    await step.waitFor('approval', { eventName: 'approved' })
    await step.run('ship', async () => (await pool.query("insert into effects values ('ship')")).rowCount)
  })
  const engine = new WorkflowEngine({ pool, workflows: [order] })
  await engine.start()
  return {
    async order() {
      const run = await engine.startWorkflow({ workflowId: 'order', input: {} })
      await engine.triggerEvent({ runId: run.id, eventName: 'approved' })
    },
  }
}
