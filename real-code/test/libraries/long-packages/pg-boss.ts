/** A worker of pg-boss with its default housekeeping: the program. */
import { PgBoss } from 'pg-boss'

export async function app() {
  const boss = new PgBoss('postgres://db/app')
  boss.on('error', () => {})
  await boss.start()
  await boss.work('mail', () => boss.getDb().executeSql("insert into sent values ('ann')"))
  return { send: async () => void (await boss.send('mail', {})) }
}
