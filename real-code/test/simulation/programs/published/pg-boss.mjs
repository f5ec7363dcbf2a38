// timgit/pg-boss#535: a stately queue stops when a retry and a new job share a key.
import PgBoss from 'pg-boss'

export function app() {
  const boss = new PgBoss({ host: 'db', migrate: false, supervise: false, schedule: false })
  const opened = boss.getDb().open()
  return {
    enqueue: () => opened.then(() => boss.send('sync', {}, { singletonKey: 'k', retryLimit: 1 })),
    async workAndFail() {
      await opened
      for (const job of await boss.fetch('sync', { batchSize: 2 })) await boss.fail('sync', job.id)
    },
    async poll() {
      await opened
      const queued = await boss.getQueueSize('sync')
      const jobs = await boss.fetch('sync', { batchSize: 2 })
      return queued > 0 && jobs.length === 0 ? 'stuck' : 'fine'
    },
  }
}
