/** Installs the schema of pg-workflows. */
import { WorkflowEngine } from 'pg-workflows'

const engine = new WorkflowEngine({ connectionString: process.env.DATABASE_URL, workflows: [] })
await engine.start(false)
await engine.stop()
