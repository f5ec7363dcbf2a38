/** Installs the schema of pg-boss, and one queue. */
import { PgBoss } from 'pg-boss'

const boss = new PgBoss(process.env.DATABASE_URL)
await boss.start()
await boss.createQueue('mail')
await boss.stop({ graceful: false })
