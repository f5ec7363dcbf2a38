import { PgBoss } from 'pg-boss'

export const app = () => ({
  async run() {
    const boss = await new PgBoss('postgres://ann:secret@db/shop').start()
    await boss.createQueue('mail')
    await boss.send('mail', { n: 1 })
    return new Promise((resolve) => boss.work('mail', async ([job]) => resolve(job.data.n)))
  },
})
